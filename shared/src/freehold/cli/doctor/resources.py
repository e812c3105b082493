"""Doctor checks for ProviderConfigs, resources, claims and the account privileges of Snowflake roles."""

from __future__ import annotations

from freehold.claim_rules import Liveness
from freehold.claim_store import ClaimStore
from freehold.cli.cluster import Snapshot
from freehold.cli.doctor.findings import Finding, Findings, Status, some
from freehold.cli.doctor.installation import Installation
from freehold.cli.register import judged, search
from freehold.kinds.account.providerconfig import PROVIDER_CONFIG
from freehold.kinds.kind import Domain
from freehold.kinds.resource import GroupResource
from freehold.kube.conditions import conditions_of
from freehold.kube.objects import Object


def unready(resource: Object) -> tuple[str, str] | None:
    """Return the reason and message if a resource is not Ready at its current generation, or None."""
    ready = next((each for each in conditions_of(resource) if each.type == "Ready"), None)
    if ready is None or ready.observed_generation != resource.generation:
        return "not reconciled", "no controller has reported on its present spec"
    return None if ready.status == "True" else (ready.reason, ready.message)


async def providers(installation: Installation) -> Findings:
    """Check that each ProviderConfig is Ready. Its status reflects the network and identity of the controllers."""
    if Domain.ACCOUNT not in installation.domains:
        return
    configs = await installation.resources(PROVIDER_CONFIG.path)
    if not configs:
        yield Finding(Status.WARNING, "there is no ProviderConfig yet", "apply one, as docs/install.md shows")
    for each in configs:
        name, status = f"{each.namespace}/{each.name}", each.status
        if why := unready(each):
            yield Finding(Status.ERROR, ": ".join((name, *why)), _describe(PROVIDER_CONFIG.path, each))
        else:
            who = f"{status.get('user')} with role {status.get('role')}"
            yield Finding(Status.OK, f"{name} logs in to {status['account']['name']} as {who}")


async def resources(installation: Installation) -> Findings:
    """Report unready resources by kind and reason. This includes missing privileges on databases and schemas."""
    ready = 0
    for kind in installation.enabled:
        path = kind.resource.path
        by_reason: dict[str, list[Object]] = {}
        for each in await installation.resources(path):
            if why := unready(each):
                by_reason.setdefault(why[0], []).append(each)
            else:
                ready += 1
        for reason, found in by_reason.items():
            names = some([f"{each.namespace}/{each.name}".lstrip("/") for each in found])
            yield Finding(Status.WARNING, f"{kind.name}, {reason}: {names}", _describe(path, found[0]))
    yield Finding(Status.OK, f"{ready:,} Ready")


async def claims(installation: Installation) -> Findings:
    """Report claims whose holder is deleted or unknown, or whose last statement has an unknown outcome."""
    store = ClaimStore(installation.kube, get=Snapshot(installation.kube).get)
    entries = await judged(store, await search(store, lambda spec: installation.covers(spec.holder.namespace)))
    doubts = (
        (
            [each for each in entries if each.liveness is Liveness.FREE and each.claim.spec.telling],
            "owned by a resource that is gone",
            "apply the resource again to keep the object, or give it up with freehold claims release",
        ),
        (
            [each for each in entries if each.liveness is Liveness.UNKNOWN],
            "the holder can't be checked",
            "freehold claims list --liveness unknown",
        ),
        (
            [each for each in entries if each.claim.spec.unsettled],
            "a statement is under way or its outcome unknown",
            "if this stays, describe the resource that freehold claims show names",
        ),
    )
    for found, what, remedy in doubts:
        if found:
            yield Finding(Status.WARNING, f"{what}: {some([each.claim.spec.identity.fqn for each in found])}", remedy)
    yield Finding(Status.OK, f"{sum(each.liveness is Liveness.LIVE for each in entries):,} with a live holder")


def _describe(path: GroupResource, resource: Object) -> str:
    where = f" -n {resource.namespace}" if resource.namespace else ""
    return f"kubectl{where} describe {path.definition} {resource.name}"
