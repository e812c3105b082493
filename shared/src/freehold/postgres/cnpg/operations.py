"""One-time operations requested by annotations on a PostgresCluster: restart, switchover and backup.

The same annotation on the CloudNativePG Cluster records the last handled value. An operation runs when the two differ.
To repeat a restart or backup, change the value. To repeat a switchover to the same instance, remove the annotation
first.
"""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from freehold.api.annotations import BACKUP_ANNOTATION, RESTART_ANNOTATION, SWITCHOVER_ANNOTATION
from freehold.base.text import micro_time
from freehold.kube.objects import Object
from freehold.postgres.api.children import ChildOwner
from freehold.postgres.api.effective import EffectiveSpec
from freehold.postgres.cnpg import backups
from freehold.postgres.cnpg.phases import HEALTHY_PHASE, RESTARTED_AT

OPERATION_ANNOTATIONS = (RESTART_ANNOTATION, SWITCHOVER_ANNOTATION, BACKUP_ANNOTATION)

_SWITCHOVER_PHASE = "Switchover in progress"


def pending_operations(annotations: Mapping[str, str], live: Object) -> dict[str, str | None]:
    """Return the PostgresCluster annotations that differ from the Cluster's record. Removed ones map to None."""
    requested = {name: annotations.get(name) for name in OPERATION_ANNOTATIONS}
    return {name: value for name, value in requested.items() if value != live.annotations.get(name)}


def mark_handled(name: str, value: str | None, live: Object) -> dict[str, Any]:
    """Return the Cluster patch that records a value as handled, or clears it for None. It also triggers a restart."""
    annotations = {name: value}
    if name == RESTART_ANNOTATION and value is not None:
        annotations[RESTARTED_AT] = value
    return {"metadata": {"resourceVersion": live.resource_version, "annotations": annotations}}


def switchover_blocker(live: Object, instance: str) -> str | None:
    """Return the reason an instance cannot be promoted now, or None."""
    healthy = (live.status.get("instancesStatus") or {}).get("healthy") or ()
    if instance not in healthy:
        names = ", ".join(sorted(healthy)) or "none"
        return f"annotation {SWITCHOVER_ANNOTATION}: {instance} is not a healthy instance; healthy instances: {names}"
    if live.status.get("phase") != HEALTHY_PHASE:
        return f"annotation {SWITCHOVER_ANNOTATION}: waiting until the cluster is healthy"
    return None


def switchover_patch(live: Object, instance: str, now: datetime) -> dict[str, Any] | None:
    """Return the status patch of `kubectl cnpg promote`, or None if the instance is the current or target primary."""
    if instance in (live.status.get("targetPrimary"), live.status.get("currentPrimary")):
        return None
    return {
        "metadata": {"resourceVersion": live.resource_version},
        "status": {
            "targetPrimary": instance,
            "targetPrimaryTimestamp": micro_time(now),
            "phase": _SWITCHOVER_PHASE,
            "phaseReason": f"Switching over to {instance}",
        },
    }


def build_backups(effective: EffectiveSpec, owner: ChildOwner, live: Object, value: str) -> tuple[dict[str, Any], ...]:
    """Build one on-demand Backup per enabled method, owned by the Cluster. `value` makes the names unique."""
    enabled = backups.enabled_backends(effective)
    return tuple(backups.build_backup(each, effective, owner, live, value) for each in enabled)
