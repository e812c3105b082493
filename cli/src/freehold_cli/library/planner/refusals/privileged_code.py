"""Denies new code that would run as the ProviderConfig's role while that has MANAGE GRANTS.

Such a task can grant any privilege to anybody, also on behalf of whoever may change a procedure that it calls.
"""

from __future__ import annotations

from collections.abc import AsyncIterator, Collection, Iterable

from freehold.kube.objects import Key, Object
from freehold.snowflake.client.client import SnowflakeClient
from freehold.snowflake.client.effects import Created
from freehold.snowflake.client.errors import SnowflakeError
from freehold.snowflake.client.settings import ConnectionSettings
from freehold_cli.library.dry_run.reconciler import DryRun
from freehold_cli.library.planner.access.section import TAG
from freehold_cli.library.planner.snowflake.reconciled import find_code_owner
from freehold_cli.library.planning.output import PlanAction, PlanEntry

_RUNS_STATEMENTS = frozenset({"ALERT", "NOTEBOOK", "PROCEDURE", "SERVICE", "STREAMLIT", "TASK"})
"""The types whose code can send a GRANT as its owner. That of a view or a function can only query."""


async def find_privileged_code(
    snowflake: SnowflakeClient, run: DryRun, entries: Iterable[PlanEntry], base: Collection[Key]
) -> AsyncIterator[tuple[Key, str]]:
    """Yield each denied resource with the reason. Code that the `base`, the cluster or the account has is exempt."""
    manages_grants: dict[tuple[ConnectionSettings, str], bool] = {}
    for entry in entries:
        key = entry.resource
        role = _find_owner_of_new_code(entry)
        if role is None or key in base:
            continue
        resource = Object({"metadata": {"namespace": key.namespace}, "spec": entry.after})
        login = await run.deps.connector.login(key, *run.deps.provider_of(resource))
        if (login.settings.provider, role) in run.snowflake.assumed_roles:
            continue
        if (login.settings, role) not in manages_grants:
            manages_grants[login.settings, role] = await _has_manage_grants(snowflake, login.settings, role)
        if manages_grants[login.settings, role]:
            problem = f"spec.useRole is not set, so its code would run as role {role}, which has MANAGE GRANTS"
            yield key, f"{problem}. Set it to a role that has only the access that the code needs, or else to {role}"


def _find_owner_of_new_code(entry: PlanEntry) -> str | None:
    """Return the ProviderConfig's role if a new resource creates code that sends statements as that role, or None."""
    if entry.action is not PlanAction.CREATE or entry.before is not None:
        return None
    for effect in entry.effects:
        if isinstance(effect, Created) and effect.kind.object_type in _RUNS_STATEMENTS:
            return find_code_owner(effect)
    return None


async def _has_manage_grants(snowflake: SnowflakeClient, settings: ConnectionSettings, role: str) -> bool:
    try:
        return await snowflake.has_account_privilege(settings, ["MANAGE GRANTS"], TAG, role)
    except SnowflakeError:
        # The plan lists all new code under "Not known", so the gate still stops it.
        return False
