"""Turns the entries of a plan into denials, by the checks of this package."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace

from freehold.api.messages import FieldMessage
from freehold.kube.objects import Key
from freehold.snowflake.client.client import SnowflakeClient
from freehold_cli.library.dry_run.reconciler import DryRun
from freehold_cli.library.manifests.locations import locate_errors
from freehold_cli.library.planner.refusals.kept_access import find_kept_access
from freehold_cli.library.planner.refusals.login_names import find_taken_login_names
from freehold_cli.library.planner.refusals.owned_objects import find_owned_objects
from freehold_cli.library.planner.refusals.privileged_code import find_privileged_code
from freehold_cli.library.planner.request import PlanRequest
from freehold_cli.library.planner.snowflake.names import as_denial, with_revocations
from freehold_cli.library.planning.output import PlanAction, PlanEntry


async def with_refusals(
    snowflake: SnowflakeClient, run: DryRun, request: PlanRequest, entries: Sequence[PlanEntry]
) -> list[PlanEntry]:
    """Return the entries with the denials. One that is denied already keeps its reason."""
    allowed = [entry for entry in entries if entry.action is not PlanAction.DENY]
    reasons = defaultdict[Key, list[str]](list)
    for key, reason in (*find_kept_access(run, allowed), *await find_owned_objects(run, allowed, request.progress)):
        reasons[key].append(reason)
    async for key, reason in find_privileged_code(snowflake, run, allowed, request.declared_before.keys()):
        reasons[key].append(FieldMessage(reason, "spec.useRole"))
    async for key, reason in find_taken_login_names(snowflake, run, allowed):
        reasons[key].append(FieldMessage(reason, "spec.loginName"))
    return [_deny(entry, request, reasons[entry.resource]) if entry.resource in reasons else entry for entry in entries]


def _deny(entry: PlanEntry, request: PlanRequest, reasons: Sequence[str]) -> PlanEntry:
    """Return a denial without statements, which would be shown as the only ones that take effect."""
    errors = locate_errors(request.declared.get(entry.resource, {}), reasons)
    return with_revocations(as_denial(replace(entry, statements=(), is_retained=False), errors))
