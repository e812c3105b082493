"""Doctor checks for shard coverage and clock skew, based on the Leases of the controller replicas.

A Lease records its last renewal twice: `renewTime` uses the holder's clock and `managedFields` uses the API server's.
The latter shows whether the holder is alive. The difference is the holder's clock skew.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import UTC, datetime, timedelta

from freehold.cli.doctor.findings import Finding, Findings, Status, some
from freehold.cli.doctor.installation import Installation
from freehold.kube.objects import LEASES, Object
from freehold.placement import CONTROLLER_LABEL, PARTITIONS, Assignment, holder_of, is_member

_SKEW = 30
"""Snowflake rejects a key pair token that arrives more than 60 seconds after its issue time."""


async def leases(installation: Installation) -> Findings:
    """Check that every shard is owned by a live replica."""
    found = await _leases(installation)
    for domain in installation.domains:
        status, message = coverage(f"freehold-{domain.value}", found, installation.kube.server_time)
        remedy = (
            "" if status is Status.OK else f"unless replicas are just changing, see {installation.logs(domain.value)}"
        )
        yield Finding(status, f"{domain.value}: {message}", remedy)


def coverage(controller: str, found: Sequence[Object], now: datetime) -> tuple[Status, str]:
    """Report whether the shards of a controller are all owned, given the API server's time `now`."""
    alive = {holder_of(each) for each in found if is_member(each, controller) and _alive(each, now)}
    if not alive:
        return Status.ERROR, "no replica renews a Lease, so nothing is reconciled"
    try:
        assignment = next((Assignment.of(each) for each in found if each.name == controller), Assignment())
    except ValueError:
        return Status.ERROR, f"the assignment in Lease {controller} can't be read"
    shares = sorted((len(assignment.held_by(each)) for each in alive), reverse=True)
    if idle := PARTITIONS - sum(shares):
        return Status.WARNING, f"{idle} of {PARTITIONS} partitions have no live holder"
    by = f"{len(shares)} replicas ({' + '.join(map(str, shares))})" if len(shares) > 1 else "1 replica"
    return Status.OK, f"all {PARTITIONS} partitions are held, by {by}"


async def clocks(installation: Installation) -> Findings:
    """Check that the clocks of the controllers and of this machine match the API server's."""
    found = await _leases(installation)
    yield agreement(found, installation.kube.server_time, datetime.now(UTC))


def agreement(found: Iterable[Object], now: datetime, here: datetime) -> Finding:
    """Report clocks that differ from the API server's time, `now`."""
    members = (each for each in found if is_member(each, each.labels[CONTROLLER_LABEL]) and _alive(each, now))
    offsets = {holder_of(each): datetime.fromisoformat(each.spec["renewTime"]) - _written(each) for each in members}
    offsets["this machine"] = here - now
    if off := [
        f"{who} ({by.total_seconds():+.0f} s)" for who, by in offsets.items() if abs(by.total_seconds()) > _SKEW
    ]:
        remedy = "synchronize them by NTP: log-ins by key pair and certificates depend on the time"
        return Finding(Status.WARNING, f"clocks differ from the API server's: {some(off)}", remedy)
    return Finding(Status.OK, f"the controllers and this machine are within {_SKEW} s of the API server")


async def _leases(installation: Installation) -> Sequence[Object]:
    return await installation.kube.list_all(LEASES, installation.namespace, label_selector=CONTROLLER_LABEL)


def _written(lease: Object) -> datetime:
    times = (each["time"] for each in lease.metadata.get("managedFields", ()) if "time" in each)
    return datetime.fromisoformat(max(times, default=lease.spec["renewTime"]))


def _alive(lease: Object, now: datetime) -> bool:
    return bool(holder_of(lease)) and now - _written(lease) <= timedelta(seconds=lease.spec["leaseDurationSeconds"])
