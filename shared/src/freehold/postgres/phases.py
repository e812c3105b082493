"""Derive the health of a PostgresCluster from the phase of its CloudNativePG Cluster.

CloudNativePG does not report an observed generation, so its phase is stale right after a write.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from enum import Enum, StrEnum
from typing import Any

from freehold.identity import digest
from freehold.kube.objects import Object

HEALTHY = "Cluster in healthy state"

HIBERNATION = "cnpg.io/hibernation"
"""Annotation that hibernates a Cluster, and the condition type that confirms it."""
RESTARTED_AT = "kubectl.kubernetes.io/restartedAt"
"""Cluster annotation that restarts the instances whenever its value changes."""

SETTLING = timedelta(seconds=10)
"""Time after a write during which an unchanged healthy phase is not trusted. Some changes never affect the phase."""


class Phase(StrEnum):
    """Values of `status.phase`."""

    PENDING = "Pending"
    PROVISIONING = "Provisioning"
    CONFIGURING = "Configuring"
    READY = "Ready"
    HIBERNATED = "Hibernated"
    FAILED = "Failed"


class Severity(Enum):
    """Level of operator attention that a phase needs."""

    NONE = "nothing: it passes"
    WARNING = "attention: the database may be out of reach for now"
    ERROR = "help: it won't pass by itself"


class Use(Enum):
    """Availability of the database during a phase."""

    NO = "there is no primary"
    IF_PRIMARY = "if the primary is among the healthy instances"


@dataclass(frozen=True, slots=True)
class Meaning:
    """Our phase, condition reason, availability and severity for a CloudNativePG phase."""

    phase: Phase
    reason: str
    use: Use = Use.IF_PRIMARY
    severity: Severity = Severity.NONE


_PROVISIONING = Meaning(Phase.PROVISIONING, "CNPGClusterProvisioning")
_RECOVERY = Meaning(Phase.CONFIGURING, "CNPGClusterRecovery", severity=Severity.WARNING)
_RESTARTING = Meaning(Phase.CONFIGURING, "CNPGRestarting")
_UPGRADING = Meaning(Phase.CONFIGURING, "CNPGUpgrading")


def _failed(reason: str, use: Use = Use.IF_PRIMARY) -> Meaning:
    return Meaning(Phase.FAILED, reason, use, Severity.ERROR)


UNKNOWN = Meaning(Phase.PENDING, "CNPGPhaseUnknown", severity=Severity.WARNING)
"""Mapping for unknown phases, such as those of a newer CloudNativePG."""

PHASES: Mapping[str, Meaning] = {
    "": Meaning(Phase.PENDING, "CNPGClusterProvisioning", Use.NO),
    HEALTHY: Meaning(Phase.READY, "CNPGClusterHealthy"),
    "Setting up primary": Meaning(Phase.PROVISIONING, "CNPGClusterProvisioning", Use.NO),
    "Creating a new replica": _PROVISIONING,
    "Waiting for the instances to become active": _PROVISIONING,
    "Switchover in progress": Meaning(Phase.CONFIGURING, "CNPGSwitchover"),
    "Failing over": Meaning(Phase.CONFIGURING, "CNPGFailingOver", Use.NO, Severity.WARNING),
    "Primary instance is being restarted in-place": _RESTARTING,
    "Primary instance is being restarted without a switchover": _RESTARTING,
    "Upgrading cluster": _UPGRADING,
    "Upgrading Postgres major version": Meaning(Phase.CONFIGURING, "CNPGUpgrading", Use.NO),
    "Cluster upgrade delayed": _UPGRADING,
    "Online upgrade in progress": _UPGRADING,
    "Applying configuration": Meaning(Phase.CONFIGURING, "CNPGApplyingConfiguration"),
    "Promoting to primary cluster": Meaning(Phase.CONFIGURING, "CNPGPromoting"),
    "Waiting for user action": _failed("CNPGWaitingForUser"),
    "Cluster is unrecoverable and needs manual intervention": _failed("CNPGUnrecoverable", Use.NO),
    "Unable to create required cluster objects": _failed("CNPGProvisioningFailed"),
    "Cluster cannot proceed to reconciliation due to an unknown plugin being required": _failed("CNPGPluginError"),
    "Cluster cannot proceed to reconciliation due to an error while interacting with plugins": _failed(
        "CNPGPluginError"
    ),
    "Cluster has incomplete or invalid image catalog": _failed("CNPGImageError"),
    "Cluster cannot execute instance online upgrade due to missing architecture binary": _failed("CNPGImageError"),
    "Invalid cluster definition": _failed("CNPGInvalidDefinition"),
    # CloudNativePG's controller has these two as string literals, not as constants.
    "Not enough disk space": _failed("CNPGDiskFull", Use.NO),
    "Instance Status Extraction Error: HTTP communication issue": Meaning(
        Phase.CONFIGURING, "CNPGInstanceUnreachable", severity=Severity.WARNING
    ),
}
"""Mappings for all phases of CloudNativePG 1.28 to 1.30."""


@dataclass(frozen=True, slots=True)
class Written:
    """The last write to a Cluster's spec. It is stored in the status to survive controller restarts.

    Attributes:
        generation: Generation of the Cluster after the write.
        acknowledged: True if CloudNativePG has since reported a new phase other than healthy.
        phase: Phase at the time of the write, which does not count as an acknowledgment.
    """

    generation: int
    at: datetime
    answered: bool = False
    phase: str = ""

    def seen(self, live: Object) -> Written:
        """Return this write, marked as acknowledged if the Cluster's phase shows a reaction."""
        moved = live.status.get("phase", "") not in ("", HEALTHY, self.phase)
        return replace(self, answered=True) if moved and live.generation >= self.generation else self


def asked_of_servers(live: Object) -> str:
    """Hash the Cluster's spec and its restart and hibernation annotations, excluding roles.

    The generation is unsuitable: it misses the annotations and counts role changes, which PostgresDatabases track.
    """
    spec = {name: value for name, value in live.spec.items() if name != "managed"}
    annotations = [live.annotations.get(each) for each in (HIBERNATION, RESTARTED_AT)]
    return digest(json.dumps([live.uid, spec, annotations], sort_keys=True))[:16]


@dataclass(frozen=True, slots=True)
class Standing:
    """Health of a cluster.

    Attributes:
        available: True if CloudNativePG reports a healthy primary.
        settled: True if CloudNativePG has applied all our writes. Ready also requires our own steps to succeed.
        requeue_after: Delay before observing again, or None to wait for a watch event.
    """

    phase: Phase
    reason: str
    message: str
    available: bool
    settled: bool = False
    severity: Severity = Severity.NONE
    again: timedelta | None = None


def standing(live: Object, wanted_instances: int, written: Written | None, now: datetime) -> Standing:
    """Return the health of a CloudNativePG Cluster.

    Args:
        last_write: Our last write, or None if CloudNativePG has applied all known writes.
    """
    said = str(live.status.get("phase", ""))
    meaning = PHASES.get(said, UNKNOWN)
    available = usable(live)
    hibernates = live.annotations.get(HIBERNATION) == "on"
    if _hibernated(live):
        message = "it is hibernated: its data is kept, and no server runs"
        return Standing(Phase.HIBERNATED, "ClusterHibernated", message, available, settled=hibernates)
    if said == HEALTHY and hibernates:
        return Standing(Phase.CONFIGURING, "CNPGHibernating", "CloudNativePG stops its servers", available)
    if said == HEALTHY:
        return _healthy(live, wanted_instances, written, now, available=available)
    if said == "Waiting for the instances to become active" and _had_all(live, wanted_instances) and written is None:
        meaning = _RECOVERY
    return Standing(meaning.phase, meaning.reason, _message(said, live.status), available, severity=meaning.severity)


def usable(live: Object) -> bool:
    """Return True if CloudNativePG reports a healthy primary, regardless of roles, backups and poolers."""
    if _hibernated(live) or PHASES.get(str(live.status.get("phase", "")), UNKNOWN).use is Use.NO:
        return False
    primary = live.status.get("currentPrimary")
    healthy = (live.status.get("instancesStatus") or {}).get("healthy") or ()
    return bool(primary) and primary in healthy


def _healthy(
    live: Object, wanted_instances: int, written: Written | None, now: datetime, *, available: bool
) -> Standing:
    again: timedelta | None = None
    if written and live.generation < written.generation:
        unsettled = "what was read of it is older than what we have written"
    elif written and not written.answered and (rest := written.at + SETTLING - now) > timedelta():
        unsettled, again = "CloudNativePG hasn't answered our last change yet", rest
    elif live.status.get("image") not in (None, live.spec.get("imageName")):
        unsettled = f"the servers still have the image {live.status['image']}"
    elif _short(live, wanted_instances):
        ready = live.status.get("readyInstances") or 0
        unsettled = f"{ready} of {wanted_instances} servers are ready"
    elif claims := live.status.get("resizingPVC"):
        unsettled = f"volumes grow: {', '.join(sorted(claims))}"
    else:
        meaning = PHASES[HEALTHY]
        return Standing(meaning.phase, meaning.reason, "CloudNativePG says that it is healthy", available, settled=True)
    return Standing(_PROVISIONING.phase, _PROVISIONING.reason, unsettled, available, again=again)


def _short(live: Object, wanted_instances: int) -> bool:
    return any(int(live.status.get(count) or 0) != wanted_instances for count in ("instances", "readyInstances"))


def _had_all(live: Object, wanted_instances: int) -> bool:
    """Return True if all instances have been created, so that waiting for one means recovery."""
    return int(live.status.get("instances") or 0) == wanted_instances


def _hibernated(live: Object) -> bool:
    return any(
        each.get("type") == HIBERNATION and each.get("status") == "True" for each in live.status.get("conditions") or ()
    )


def _message(said: str, status: Mapping[str, Any]) -> str:
    if not said:
        return "CloudNativePG hasn't begun with it: see that its operator runs"
    why = " ".join(str(status.get("phaseReason") or "").split())
    return f"CloudNativePG says: {said}{f': {why}' if why and why != said else ''}"
