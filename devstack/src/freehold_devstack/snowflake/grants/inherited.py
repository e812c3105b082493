"""Inherited grants: privileges on all current and future objects of a kind in an account, database or schema."""

from collections.abc import Sequence
from dataclasses import dataclass

from freehold_devstack.snowflake import errors
from freehold_devstack.snowflake.access import INHERITED, OWNERSHIP
from freehold_devstack.snowflake.catalog import Grant
from freehold_devstack.snowflake.context import Context
from freehold_devstack.snowflake.grants.grantees import DATABASE_ROLE, ROLE, Grantee, parse_grantee
from freehold_devstack.snowflake.grants.privileges import (
    check_grantee,
    check_kind,
    manages_grants,
    parse_privileges,
    represented,
)
from freehold_devstack.snowflake.grants.securables import AllObjects, parse_securable
from freehold_devstack.snowflake.object_type import Form, Statement
from freehold_devstack.snowflake.object_types import Types
from freehold_devstack.snowflake.parser import Parser
from freehold_devstack.snowflake.results import DONE, Result

_PREPOSITIONS = {"GRANT": "TO", "REVOKE": "FROM"}


def is_enabled(context: Context) -> bool:
    """Return True if the account has enabled inherited grants."""
    return context.parameter(context.catalog.account, "FEATURE_RBAC_INHERITED_GRANTS").value == "ENABLED"


def is_inherited(grant: Grant) -> bool:
    """Return True for an inherited grant. These are stored among a container's future grants."""
    return (grant.future or "").startswith(INHERITED)


@dataclass(frozen=True)
class Inherited:
    """{ GRANT | REVOKE } INHERITED <privileges> ON ALL <plural> IN <scope> { TO | FROM } [DATABASE] ROLE <role>."""

    verb: str
    privileges: Sequence[str]
    objects: AllObjects
    grantee: Grantee

    @property
    def form(self) -> Form:
        what = f"{INHERITED}{', '.join(self.privileges) or 'ALL'} ON {self.objects}"
        return Form(self.verb, "", (), f"{what} {_PREPOSITIONS[self.verb]} {self.grantee}")

    def execute(self, context: Context) -> Result:
        if not is_enabled(context):
            raise errors.unsupported("INHERITED GRANTS")
        check_kind(self.privileges, self.objects)
        container = self.objects.scope.resolve(context, self.verb)
        grantee = self.grantee.resolve(context, self.verb)
        if not manages_grants(context):
            raise errors.grant_refused() if self.verb == "GRANT" else errors.revoke_refused()
        check_grantee(context, container, grantee, ())
        kind, by, catalog = INHERITED + self.objects.object_type.kind, represented(context, container), context.catalog
        held = {it.privilege: it for it in catalog.future_grants(container) if (it.future, it.to) == (kind, grantee.id)}
        for privilege in sorted({*self.privileges} or self.objects.privileges):
            if self.verb == "GRANT" and privilege not in held:
                catalog.grant(Grant(privilege, container.id, grantee.id, by, context.now, future=kind))
            elif self.verb == "REVOKE" and privilege in held:
                catalog.revoke(held[privilege])
        return DONE


def parse_inherited(verb: str, parser: Parser, types: Types) -> Statement:
    """Parse the rest of GRANT INHERITED or REVOKE INHERITED."""
    start = parser.token
    privileges = parse_privileges(parser, types)
    objects = parse_securable(parser, types, in_account=True)
    if OWNERSHIP in privileges or not isinstance(objects, AllObjects):
        raise parser.unexpected(start)
    parser.expect(_PREPOSITIONS[verb])
    return Inherited(verb, privileges, objects, parse_grantee(parser, ROLE, DATABASE_ROLE))
