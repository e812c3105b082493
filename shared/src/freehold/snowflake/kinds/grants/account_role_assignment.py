"""The AccountRoleAssignment kind."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Annotated

from freehold.api.common import Name, Reference
from freehold.api.resource import Domain, Rule, exactly_one
from freehold.api.text import Names
from freehold.base.identifiers import InvalidName
from freehold.snowflake.kinds.grants import _assignments
from freehold.snowflake.kinds.grants._assignments import grant_option
from freehold.snowflake.model.fields import immutable, ref
from freehold.snowflake.model.kind import BindingKind, Kind
from freehold.snowflake.model.references import BindingsResolver, resolve_field
from freehold.snowflake.model.spec import SnowflakeSpec
from freehold.snowflake.sql import bindings


class AccountRoleAssignmentSpec(SnowflakeSpec):
    """An account role that is granted to a role or to a user, who then has all that it has."""

    role_name: Annotated[Name, Names("ROLE", "grantOn")] | None = immutable()
    """The role's stored name."""
    role_ref: Reference | None = ref("AccountRole", resolves_to="role_name", parent=True)
    """The AccountRole, in place of its name."""
    to_role: Annotated[Name, Names("ROLE", "grantTo")] | None = immutable()
    """Stored name of the role that gets it."""
    to_role_ref: Reference | None = ref("AccountRole", resolves_to="to_role", parent=True)
    """The AccountRole that gets it, in place of its name."""
    to_user: Annotated[Name, Names("USER", "grantTo")] | None = immutable()
    """Stored name of the user who gets it."""
    to_user_ref: Reference | None = ref("User", resolves_to="to_user", parent=True)
    """The User who gets it, in place of the name."""
    with_grant_option: bool | None = grant_option()
    """Whether the role that gets it may pass it on."""


def _bindings(spec: AccountRoleAssignmentSpec, namespace: str, kinds: Mapping[str, Kind]) -> BindingsResolver:
    role = yield from resolve_field(spec, "role_name", namespace, kinds)
    if role == ("PUBLIC",):
        raise InvalidName("everybody has PUBLIC without a grant: name another role")
    grantee_type = "USER" if spec.to_user or spec.to_user_ref else "ROLE"
    name = yield from resolve_field(spec, f"to_{grantee_type.lower()}", namespace, kinds)
    return (bindings.assignment(bindings.object_part("ROLE", *role), bindings.object_part(grantee_type, *name)),)


ACCOUNT_ROLE_ASSIGNMENT = BindingKind(
    spec=AccountRoleAssignmentSpec,
    domain=Domain.ACCOUNT,
    namespace="ROLE ASSIGNMENT",
    short_names=("ara",),
    bindings=_bindings,
    statements=_assignments.ASSIGNMENT_STATEMENTS,
    rules=(
        exactly_one("roleName", "roleRef"),
        exactly_one("toRole", "toRoleRef", "toUser", "toUserRef"),
        Rule(
            "!has(self.roleName) || !has(self.toRole) || self.roleName != self.toRole",
            "a role can't be granted to itself",
            "toRole",
        ),
        Rule("!has(self.roleName) || self.roleName != 'PUBLIC'", "everybody has PUBLIC without a grant", "roleName"),
        Rule(
            "!has(self.withGrantOption) || has(self.toRole) || has(self.toRoleRef)",
            "users can't pass roles on: remove withGrantOption",
            "withGrantOption",
        ),
    ),
)
