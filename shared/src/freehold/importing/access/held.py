"""A grant that exists in an account, with its grantee, and the rows of SHOW GRANTS that it is parsed from."""

from __future__ import annotations

from datetime import datetime
from typing import NamedTuple

from freehold.base.identifiers import qualified_as_needed, unquote, with_arguments
from freehold.base.identity import Name
from freehold.snowflake.kinds.common.grant_rows import is_inherited, is_system_grant, normalize_type
from freehold.snowflake.kinds.grants.access_grants import (
    ROLE_TYPES,
    Grant,
    parse_future_row,
    parse_grant_row,
    parse_member_row,
)
from freehold.snowflake.model.observation import Row, has_grant_option
from freehold.snowflake.sql.securables import SECURABLES

OWNERSHIP = "OWNERSHIP"
IMPORTED_PRIVILEGES = "IMPORTED PRIVILEGES"

_SYSTEM_DATABASE = "SNOWFLAKE"
_TYPE_BY_SHOWN = {each.show_name or each.keyword: each.keyword for each in SECURABLES.values()}


class Principal(NamedTuple):
    """A grantee. `type` is SQL keywords, such as `DATABASE ROLE` or `USER`, and `parts` are exact names."""

    type: str
    parts: tuple[str, ...]

    @classmethod
    def role(cls, *parts: str) -> Principal:
        """Return an account role for one name part, and a database role for two."""
        return cls(ROLE_TYPES[len(parts) - 1], parts)

    @property
    def is_role(self) -> bool:
        return self.type in ROLE_TYPES

    @property
    def name(self) -> str:
        """The name in SQL syntax."""
        return qualified_as_needed(self.parts)

    def to_json(self) -> dict[str, object]:
        """Return the fields for the output of the CLI."""
        return {"type": self.type, "name": self.name}

    def __str__(self) -> str:
        return f"{self.type} {self.name}"


PUBLIC = Principal.role("PUBLIC")


class HeldGrant(NamedTuple):
    """One grant to one grantee. A role is always granted as USAGE on that role.

    Attributes:
        inherited: It is an inherited grant. `grant` then has the form of a future grant, without parts for the account.
        built_in: Snowflake made the grant, and it cannot be revoked.
        recognized: If False, the type and the only name part of `grant` are the text of the row.
    """

    grantee: Principal
    grant: Grant
    grant_option: bool = False
    inherited: bool = False
    built_in: bool = False
    recognized: bool = True
    grantor: str = ""
    created_on: datetime | None = None

    @property
    def granted_role(self) -> Principal | None:
        """The role that the grantee inherits from, or None for a privilege."""
        return Principal(self.grant.type, self.grant.parts) if self.recognized and self.grant.is_membership else None

    @property
    def object_type(self) -> str:
        """The keywords that follow ON, such as `TABLE` or `FUTURE TABLES IN SCHEMA`."""
        grant = self.grant
        if not (grant.future and self.recognized):
            return grant.type
        container = ("ACCOUNT", "DATABASE", "SCHEMA")[len(grant.parts)]
        return f"{'ALL' if self.inherited else 'FUTURE'} {SECURABLES[grant.type].plural} IN {container}"

    @property
    def object_name(self) -> str:
        """The name of the object or container in SQL syntax. Empty for the account."""
        if not self.recognized:
            return self.grant.parts[0]
        return with_arguments(qualified_as_needed(self.grant.parts), self.grant.arguments)

    @property
    def privilege(self) -> str:
        """The privilege as in GRANT."""
        return f"INHERITED {self.grant.privilege}" if self.inherited else self.grant.privilege

    @property
    def sort_key(self) -> tuple[object, ...]:
        grant = self.grant
        return self.grantee, grant.parts, grant.future, grant.type, grant.arguments or (), self.privilege

    def to_json(self) -> dict[str, object]:
        """Return the fields for the output of the CLI."""
        return {
            "privilege": self.privilege,
            "on": {"type": self.object_type, "name": self.object_name},
            "to": self.grantee.to_json(),
            "grantOption": self.grant_option,
        }

    def __str__(self) -> str:
        securable = f"{self.object_type} {self.object_name}".rstrip()
        granted = securable if self.granted_role else f"{self.privilege} ON {securable}"
        return f"{granted} TO {self.grantee}"


def parse_held(grantee: Principal, row: Row) -> HeldGrant:
    """Parse a row of SHOW GRANTS TO or of SHOW FUTURE GRANTS."""
    shown_type = normalize_type(row.get("grant_on") or row.get("granted_on"))
    privilege, name = str(row.get("privilege") or ""), str(row.get("name") or "")
    if inherited := is_inherited(row):
        grant = _parse_inherited(privilege, shown_type, row)
    elif grantee.type == "USER" and row.get("role"):
        grant = Grant("USAGE", "ROLE", (unquote(str(row["role"])),))
    else:
        grant = parse_future_row(row) if "grant_on" in row else parse_grant_row(row)
    if grantee.type == "ROLE" and grant == Grant("USAGE", "DATABASE", (_SYSTEM_DATABASE,)):
        # This grant never has a grantor, and can be revoked.
        return HeldGrant(grantee, Grant(IMPORTED_PRIVILEGES, "DATABASE", (_SYSTEM_DATABASE,)))
    if grant is None and shown_type == "DATABASE ROLE" and name and row.get("granted_by") == "":
        # The roles that Snowflake grants to PUBLIC are listed without their database.
        grant = Grant(privilege, shown_type, (_SYSTEM_DATABASE, name))
    return _held(grantee, grant or Grant(privilege, shown_type, (name,)), row, inherited, recognized=bool(grant))


def parse_holder(securable: Grant, row: Row) -> HeldGrant:
    """Parse a row of SHOW GRANTS ON. `securable` is any grant on the object."""
    grantee, privilege = _parse_grantee(securable.parts, row), str(row.get("privilege") or "")
    # ON TABLE also accepts a view, and the row then has the actual type.
    object_type = _TYPE_BY_SHOWN.get(normalize_type(row.get("granted_on")), securable.type)
    if is_inherited(row) and (grant := _parse_inherited(privilege, object_type, row)):
        return _held(grantee, grant, row, inherited=True)
    return _held(grantee, securable._replace(privilege=privilege, type=object_type), row)


def parse_member(role: Principal, row: Row) -> HeldGrant:
    """Parse a row of SHOW GRANTS OF, which does not show the grant option."""
    return _held(_parse_grantee(role.parts, row), Grant("USAGE", role.type, role.parts), row)


def _parse_grantee(near: tuple[str, ...], row: Row) -> Principal:
    """Return the grantee of a row. A database role is in the database of `near`, unless the row says otherwise."""
    if member := parse_member_row(near or ("",), row):
        return Principal(member.type, member.parts)
    grantee_type, shown = normalize_type(row.get("granted_to")), str(row.get("grantee_name") or "")
    if not shown:
        return Principal("GRANTEE", ("without a name",))
    # Snowflake prefixes a share with its account.
    return Principal(grantee_type, (unquote(shown.partition(".")[2] or shown if grantee_type == "SHARE" else shown),))


def _parse_inherited(privilege: str, shown_type: str, row: Row) -> Grant | None:
    depth = {"ACCOUNT": 0, "DATABASE": 1, "SCHEMA": 2}.get(str(row.get("inherited_from")))
    parts = tuple(unquote(str(row.get(f"inherited_from_{each}") or "")) for each in ("database", "schema"))[:depth]
    object_type = _TYPE_BY_SHOWN.get(shown_type, shown_type)
    is_known = privilege and depth is not None and all(parts) and object_type in SECURABLES
    return Grant(privilege, object_type, parts, future=True) if is_known else None


def _held(grantee: Principal, grant: Grant, row: Row, inherited: bool = False, *, recognized: bool = True) -> HeldGrant:
    grantor, created_on = row.get("granted_by"), row.get("created_on")
    is_own_database = grantee.type == "DATABASE ROLE" and grant == Grant("USAGE", "DATABASE", grantee.parts[:1])
    built_in = is_own_database or is_system_grant(grantee.type, Name(grantee.parts), row)
    return HeldGrant(
        grantee,
        grant,
        has_grant_option(row) and grant.privilege != OWNERSHIP,
        inherited,
        built_in,
        recognized,
        unquote(str(grantor)) if grantor else "",
        created_on if isinstance(created_on, datetime) else None,
    )
