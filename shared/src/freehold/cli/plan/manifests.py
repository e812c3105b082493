"""Steps that the Snowflake and PostgreSQL plans share. They must work without the Snowflake driver."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from freehold.api.resource import ResourceType
from freehold.catalog.registry import DECLARED_KINDS
from freehold.claims.store import ClaimStore
from freehold.cli.explanation import CheckResult, explain_change
from freehold.cli.plan.output import PlanAction, PlanEntry
from freehold.kube.client import ResourceGetter
from freehold.kube.objects import Key, Object


def overlay_manifests(get: ResourceGetter, manifests: Mapping[Key, Object]) -> ResourceGetter:
    """Wrap `get` so that the manifests take precedence over stored resources."""

    async def get_overlaid(path: ResourceType, namespace: str, name: str) -> Object | None:
        return manifests.get(Key(path.kind, namespace, name)) or await get(path, namespace, name)

    return get_overlaid


async def check_admission(
    store: ClaimStore, resource: Object, stored: Object | None, notes: list[str], configs: Sequence[Object] = ()
) -> PlanEntry | None:
    """Return the only entry of a resource that is denied or not reconciled, or None. Add warnings to `notes`."""
    rows = await explain_change(store, DECLARED_KINDS[resource.kind], resource, stored, configs)
    notes += [
        each.message for each in rows if each.verdict in (CheckResult.NOTE, CheckResult.UNKNOWN) and not each.stalls
    ]
    denials = [each.message for each in rows if each.verdict is CheckResult.DENIED]
    if not (reasons := denials or [each.message for each in rows if each.stalls]):
        return None
    action = PlanAction.DENY if denials else PlanAction.NONE
    return PlanEntry(resource.key, "", action, reason="; ".join(reasons), notes=tuple(notes))
