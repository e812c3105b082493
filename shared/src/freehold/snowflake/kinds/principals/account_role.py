"""The AccountRole kind."""

from __future__ import annotations

from freehold.api.common import OwnName
from freehold.api.resource import Domain, Rule
from freehold.api.text import Text
from freehold.snowflake.kinds.principals._roles import ROLE_RISK, ownership_drop_blockers
from freehold.snowflake.model.capabilities import (
    Adoption,
    AlterOptions,
    DropOptions,
    Health,
    ImportOptions,
    ObjectType,
    StatusOptions,
    VerifyOptions,
)
from freehold.snowflake.model.fields import comment, object_name
from freehold.snowflake.model.kind import ObjectKind
from freehold.snowflake.model.observation import Observation
from freehold.snowflake.model.spec import ObjectSpec, RenamableSpec, RoleSpec
from freehold.snowflake.sql.privileges import SYSTEM_ROLES
from freehold.snowflake.sql.securables import Scope

_PROVIDED_ROLES = ("AUTO_FULFILLMENT_EXECUTOR", "SNOWFLAKE_LEARNING_ROLE", "WORKSHEETS_APP_RL")
"""The roles that Snowflake creates besides the system roles."""


class AccountRoleSpec(RoleSpec, RenamableSpec, ObjectSpec):
    """A Snowflake account role. No user or role, including its owner, inherits its privileges until it is granted."""

    name: OwnName = object_name()
    """Name of the role in Snowflake. Case-sensitive."""
    comment: Text | None = comment()
    """Comment on the role."""


def _adoption_blocker(observation: Observation) -> str | None:
    """Reject adoption of the session's current role, which this session cannot drop and no other session should."""
    return "it is Freehold's role" if observation.row.get("is_current") == "Y" else None


ACCOUNT_ROLE = ObjectKind(
    spec=AccountRoleSpec,
    domain=Domain.ACCOUNT,
    type=ObjectType("ROLE", Scope.ACCOUNT),
    health=Health.unchecked("It only holds grants, and does not run or expire."),
    risk=ROLE_RISK,
    holds_data=False,
    short_names=("ar",),
    status=StatusOptions(volatile={"is_inherited", "assigned_to_users", "granted_to_roles", "granted_roles"}),
    alter=AlterOptions(create_or_alter=True),
    drop=DropOptions(blockers=ownership_drop_blockers("ROLE")),
    adoption=Adoption(check=_adoption_blocker),
    rules=(
        Rule(
            f"!(self.name in {list(SYSTEM_ROLES)})",
            f"name must not be a system-defined role: {', '.join(SYSTEM_ROLES)}",
            "name",
        ),
    ),
    imports=ImportOptions(is_system=lambda row: row["name"] in (*SYSTEM_ROLES, *_PROVIDED_ROLES)),
    verify=VerifyOptions(edits=({"comment": "Reads the orders"},)),
)
