from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from freehold.postgres.bootstrap import ARCHIVE_PLUGIN
from freehold.postgres.effective import Effective
from freehold.postgres.names import ClusterNames
from freehold.postgres.objects import present


@dataclass(frozen=True, slots=True)
class Backend:
    """Adapter for one backup method, so that other code does not depend on specific methods.

    Attributes:
        name: Field name in `status.backupStatus`.
        schedule_name: Returns the name of the ScheduledBackup.
        method: Fields that select this method in a Backup or ScheduledBackup.
        cluster_fields: Returns the Cluster fields that configure the method. Empty if the cluster does not use it.
    """

    name: str
    schedule: Callable[[ClusterNames], str]
    method: Mapping[str, Any]
    cluster: Callable[[Effective, ClusterNames], dict[str, Any]]

    def backup(self, effective: Effective, names: ClusterNames) -> dict[str, Any]:
        """Return the spec of a Backup, which is also part of the spec of a ScheduledBackup."""
        return {"cluster": {"name": names.cluster}, **_target(effective), **self.method}


def _target(effective: Effective) -> dict[str, Any]:
    return present(target=effective.cnpg.backup and effective.cnpg.backup.target)


def _snapshots(effective: Effective, _names: ClusterNames) -> dict[str, Any]:
    if effective.snapshots is None:
        return {}
    snapshots = effective.snapshots.model_dump(by_alias=True, exclude_none=True)
    return {"backup": {**_target(effective), "volumeSnapshot": snapshots}}


def _archiver(effective: Effective, names: ClusterNames) -> dict[str, Any]:
    if effective.archive is None:
        return {}
    parameters = {"barmanObjectName": names.object_store}
    return {"plugins": [{"name": ARCHIVE_PLUGIN, "enabled": True, "isWALArchiver": True, "parameters": parameters}]}


BACKENDS = (
    Backend("volumeSnapshot", lambda names: names.snapshot_backup, {"method": "volumeSnapshot"}, _snapshots),
    Backend(
        "objectStore",
        lambda names: names.archive_backup,
        {"method": "plugin", "pluginConfiguration": {"name": ARCHIVE_PLUGIN}},
        _archiver,
    ),
)


def used(effective: Effective, names: ClusterNames) -> tuple[Backend, ...]:
    """Return the backup methods that a cluster uses."""
    return tuple(each for each in BACKENDS if each.cluster(effective, names))
