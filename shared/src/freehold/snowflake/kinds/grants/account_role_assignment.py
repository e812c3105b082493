"""The AccountRoleAssignment kind."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Annotated

from freehold.api.common import Name, Reference
from freehold.api.resource import Domain, Rule, exactly_one
from freehold.api.text import Names, Text
from freehold.base.identifiers import InvalidName
from freehold.snowflake.grants.expiration import parse_until
from freehold.snowflake.model.capabilities import GrantImport, ImportOptions, VerifyOptions
from freehold.snowflake.model.fields import checked, identifying, prop, ref
from freehold.snowflake.model.kind import GrantKind, Kind
from freehold.snowflake.model.property import set_to
from freehold.snowflake.model.references import BindingsResolver, resolve_field
from freehold.snowflake.model.spec import GranteeSpec
from freehold.snowflake.sql import bindings


class AccountRoleAssignmentSpec(GranteeSpec):
    """Grants an account role to another role or to a user. The grantee inherits all privileges of the role."""

    role_name: Annotated[Name, Names("ROLE", "grantOn")] | None = identifying()
    """Name of the role to grant. Case-sensitive."""
    role_ref: Reference | None = ref("AccountRole", resolves_to="role_name", parent=True)
    """Reference to the AccountRole resource to grant. Alternative to roleName."""
    to_role: Annotated[Name, Names("ROLE", "grantTo")] | None = identifying()
    """Name of the grantee role in Snowflake. Case-sensitive."""
    to_role_ref: Reference | None = ref("AccountRole", resolves_to="to_role", parent=True)
    """Reference to the grantee AccountRole resource. Alternative to toRole."""
    to_user: Annotated[Name, Names("USER", "grantTo")] | None = identifying()
    """Name of the grantee user in Snowflake. Case-sensitive."""
    to_user_ref: Reference | None = ref("User", resolves_to="to_user", parent=True)
    """Reference to the grantee User resource. Alternative to toUser."""
    with_grant_option: bool | None = prop("WITH GRANT OPTION", show="grant_option", reset=set_to(False))
    """Allows the grantee role to grant the role to others."""
    until: Text | None = checked(parse_until, default=None, max_length=64)
    """Time at which the user loses the role, with a time zone, such as 2027-01-08T17:00:00Z. Only for a user. Snowflake
    ends the grant, even while Freehold is down.
    """


def _bindings(spec: AccountRoleAssignmentSpec, namespace: str, kinds: Mapping[str, Kind]) -> BindingsResolver:
    role = yield from resolve_field(spec, "role_name", namespace, kinds)
    if role == ("PUBLIC",):
        raise InvalidName("PUBLIC is granted to all users and roles automatically; use another role")
    grantee_type = "USER" if spec.to_user or spec.to_user_ref else "ROLE"
    name = yield from resolve_field(spec, f"to_{grantee_type.lower()}", namespace, kinds)
    return (bindings.assignment(bindings.object_part("ROLE", *role), bindings.object_part(grantee_type, *name)),)


ACCOUNT_ROLE_ASSIGNMENT = GrantKind(
    spec=AccountRoleAssignmentSpec,
    domain=Domain.ACCOUNT,
    namespace="ROLE ASSIGNMENT",
    assigns_roles=True,
    short_names=("ara",),
    bindings=_bindings,
    rules=(
        exactly_one("roleName", "roleRef"),
        exactly_one("toRole", "toRoleRef", "toUser", "toUserRef"),
        Rule(
            "!has(self.roleName) || !has(self.toRole) || self.roleName != self.toRole",
            "a role cannot be granted to itself",
            "toRole",
        ),
        Rule(
            "!has(self.roleName) || self.roleName != 'PUBLIC'",
            "PUBLIC is granted to all users and roles automatically",
            "roleName",
        ),
        Rule(
            "!has(self.withGrantOption) || has(self.toRole) || has(self.toRoleRef)",
            "withGrantOption is not supported for a user; remove the field",
            "withGrantOption",
        ),
        Rule(
            "!has(self.until) || has(self.toUser) || has(self.toUserRef)",
            "only the grant of a role to a user can expire; use toUser or toUserRef, or remove until",
            "until",
        ),
    ),
    imports=ImportOptions(
        grants=GrantImport(
            grantees={"ROLE": "toRole", "USER": "toUser"},
            accepts=lambda privilege, object_type: (privilege, object_type) == ("USAGE", "ROLE"),
            fields=lambda found: {"roleName": found.name},
        )
    ),
    listed_by=("roleName", "roleRef"),
    sql_reference="sql/grant-role",
    verify=VerifyOptions(edits=({"withGrantOption": True},)),
)
