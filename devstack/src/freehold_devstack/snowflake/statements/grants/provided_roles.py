"""GRANT and REVOKE of application roles and service roles. The seed provides the roles, and they have no privileges.

https://docs.snowflake.com/en/sql-reference/sql/grant-application-role, grant-service-role
"""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from freehold_devstack.snowflake.catalog.model import Context, StatementForm
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.sql.parser import Name, Parser, format_name
from freehold_devstack.snowflake.sql.results import DONE, ResultSet
from freehold_devstack.snowflake.sql.values import Scalar
from freehold_devstack.snowflake.statements.grants.privileges import USAGE, manages_grants
from freehold_devstack.snowflake.statements.grants.targets import ROLE, Grantee, parse_grantee

APPLICATION_ROLE, SERVICE_ROLE = "APPLICATION ROLE", "SERVICE ROLE"

_PROVIDED_ROLES = "PROVIDED ROLES"
"""Property of an account role: the cells of its grants, by the type and name of the granted role."""


@dataclass(frozen=True)
class ProvidedRoleGrant:
    """{ GRANT | REVOKE } { APPLICATION ROLE <application>.<role> | SERVICE ROLE <service>!<role> } { TO | FROM } ROLE.

    Attributes:
        container: Name of the application or service.
    """

    verb: str
    kind: str
    container: Name
    role: str
    grantee: Grantee

    @property
    def form(self) -> StatementForm:
        preposition = "TO" if self.verb == "GRANT" else "FROM"
        return StatementForm(self.verb, self.kind, (*self.container, self.role), f"{preposition} {self.grantee}")

    def execute(self, context: Context) -> ResultSet:
        context.require_provided(self.kind.removesuffix(" ROLE"), self.container)
        grantee = self.grantee.resolve(context, self.verb)
        separator = "." if self.kind == APPLICATION_ROLE else "!"
        name = f"{format_name(self.container)}{separator}{format_name((self.role,))}"
        if not manages_grants(context):
            raise context.missing(self.kind, name)
        granted, key = _granted(grantee), f"{self.kind} {name}"
        if self.verb == "GRANT":
            cells = {"created_on": context.now, "granted_on": self.kind.replace(" ", "_"), "name": name}
            granted.setdefault(key, {**cells, "granted_by": context.catalog[context.session.role].name})
        else:
            granted.pop(key, None)
        context.catalog.update(grantee, grantee.with_properties({_PROVIDED_ROLES: granted}))
        return DONE


def _granted(grantee: CatalogObject) -> dict[str, Any]:
    stored: Any = grantee.properties.get(_PROVIDED_ROLES)
    return dict(stored or {})


def provided_role_cells(grantee: CatalogObject) -> Iterator[dict[str, Scalar]]:
    """Yield the rows of SHOW GRANTS TO for the application roles and service roles of a grantee."""
    common = {"privilege": USAGE, "granted_to": ROLE, "grantee_name": format_name((grantee.name,))}
    for cells in _granted(grantee).values():
        yield {**common, **cells, "grant_option": "false"}


def parse_provided_role(verb: str, parser: Parser) -> ProvidedRoleGrant | None:
    """Parse the rest of a GRANT or REVOKE. Return None if it is not about an application role or service role."""
    container: Name
    if parser.accept_phrase(APPLICATION_ROLE):
        kind, container = APPLICATION_ROLE, (parser.identifier(),)
        parser.expect(".")
    elif parser.accept_phrase(SERVICE_ROLE):
        kind, container = SERVICE_ROLE, parser.name(parts=3)
        parser.expect("!")
    else:
        return None
    role = parser.identifier()
    parser.expect("TO" if verb == "GRANT" else "FROM")
    return ProvidedRoleGrant(verb, kind, container, role, parse_grantee(parser, ROLE))
