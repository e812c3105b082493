"""Grantees: account roles, database roles, users and shares."""

from dataclasses import dataclass

from freehold_devstack.snowflake.catalog.context import Context
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Name, Parser, format_name

ROLE, DATABASE_ROLE, USER, SHARE = "ROLE", "DATABASE ROLE", "USER", "SHARE"
KINDS = (DATABASE_ROLE, ROLE, USER, SHARE)


@dataclass(frozen=True)
class Grantee:
    """An unresolved reference to a role, user or share."""

    kind: str
    name: Name

    def __str__(self) -> str:
        return f"{self.kind} {format_name(self.name)}"

    def resolve(self, context: Context, verb: str) -> CatalogObject:
        """Return the grantee object. It need not be visible to the session, but a database role's database must be.

        Raises:
            SqlError: 002003 if the grantee or its database is missing, 090105 without a current database.
        """
        object_type = context.types.get(self.kind)
        parent = context.catalog.account
        if object_type is not None:
            parent = context.container(object_type, self.name, verb)
        grantee = context.catalog.find(self.kind, self.name[-1], parent.id)
        if grantee is None:
            raise context.missing_in(parent, self.kind, self.name[-1])
        return grantee


def parse_grantee(parser: Parser, *kinds: str) -> Grantee:
    """Parse a grantee kind and name.

    Raises:
        SqlError: 001003 if the kind is not in `kinds`, 000002 for an application.
    """
    if parser.at("APPLICATION"):
        raise errors.unsupported("GRANT TO APPLICATION")
    kind = next((kind for kind in KINDS if kind in kinds and parser.accept_phrase(kind)), None)
    if kind is None:
        raise parser.unexpected()
    return Grantee(kind, parser.name(parts=2 if kind == DATABASE_ROLE else 1))
