"""The objects in an account that Snowflake or a team has made. They are found in listings that every import reads."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field

from freehold.snowflake.access.listed_grant import Principal
from freehold.snowflake.kinds.all_kinds import kind_of
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.sql.privileges import SYSTEM_ROLES
from freehold.snowflake.sql.reserved_names import is_reserved_name
from freehold_cli.commands.importing.account.claimed import is_hidden
from freehold_cli.library import team_roles
from freehold_cli.library.account.inventory import Inventory, ListedObject, is_system_database

SYSTEM_OBJECT = "system object"
TEAM_OBJECT = "belongs to a team of `freehold tenant create`"

ObjectKey = tuple[str, tuple[str, ...]]
"""The type of an object in SQL keywords, and its exact name."""

_TYPES = ("DATABASE", "WAREHOUSE", "ROLE", "USER")


@dataclass(frozen=True, slots=True)
class Foreign:
    """The databases, warehouses, roles and users that an import skips with their contents and grants.

    Attributes:
        reasons: The reason for each of them.
        team_roles: The roles that `tenant create` has made.
        sees_all_owners: An empty owner means that no role owns the object.
    """

    reasons: Mapping[ObjectKey, str] = field(default_factory=dict)
    team_roles: Collection[str] = frozenset()
    sees_all_owners: bool = False

    @property
    def databases(self) -> list[str]:
        """The databases that Snowflake has made."""
        found = (key for key, reason in self.reasons.items() if reason == SYSTEM_OBJECT)
        return [parts[0] for object_type, parts in found if object_type == "DATABASE"]

    @property
    def principals(self) -> dict[Principal, str]:
        """The roles and users, each with its reason."""
        return {Principal(*key): reason for key, reason in self.reasons.items() if key[0] in ("ROLE", "USER")}

    def reason(self, kind: Kind, listed: ListedObject) -> str:
        """Return the reason that the row of an object shows it to be foreign, or an empty string."""
        may_have_owner = not self.sees_all_owners or "owner" not in listed.row or is_hidden(kind, listed)
        if is_reserved_name(listed.parts) or not (listed.owner or may_have_owner):
            return SYSTEM_OBJECT
        is_login = kind.object_type in ("ROLE", "USER") and listed.parts[0] in self.team_roles
        return TEAM_OBJECT if is_login or listed.owner in self.team_roles else ""


async def read_foreign(
    inventory: Inventory, own_role: str, named_roles: Collection[str], *, keeps_teams: bool = False
) -> Foreign:
    """Return the foreign objects. A team imports its own objects, so the team of `own_role` is not foreign.

    The access of a team's role is imported if it is among the `named_roles`. The members of system roles and the
    access to the databases of every account are imported too, although these have no owner. With `keeps_teams`, no
    team is foreign, because `--unmanaged` also lists what a team has made by hand.
    """
    roles = () if keeps_teams else {role.parts[0] for role in await inventory.objects(kind_of("ROLE"))}
    teams = (team for team in team_roles.find_teams(roles) if team_roles.login_role(team) != own_role)
    names = {role for team in teams for role in (team_roles.login_role(team), team_roles.code_role(team))}
    rules = Foreign({}, names, await inventory.sees_all_owners())
    reasons = {}
    for object_type in _TYPES:
        kind = kind_of(object_type)
        for listed in await inventory.objects(kind):
            (name,) = listed.parts
            is_system_role = object_type == "ROLE" and name in SYSTEM_ROLES
            is_named = object_type == "ROLE" and name in named_roles and listed.owner in names
            is_kept = is_system_role or is_named or (object_type == "DATABASE" and is_system_database(name))
            if not is_kept and (reason := rules.reason(kind, listed)):
                reasons[object_type, listed.parts] = reason
    return Foreign(reasons, names, rules.sees_all_owners)
