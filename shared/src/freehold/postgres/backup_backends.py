from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from freehold.postgres.bootstrap import ARCHIVE_PLUGIN
from freehold.postgres.effective import EffectiveSpec
from freehold.postgres.names import ClusterNames
from freehold.postgres.objects import omit_none


@dataclass(frozen=True, slots=True)
class BackupBackend:
    """Adapter for one backup method, so that other code does not depend on specific methods.

    Attributes:
        name: Field name in `status.backupStatus`.
        schedule_name: Returns the name of the ScheduledBackup.
        method: Fields that select this method in a Backup or ScheduledBackup.
        cluster_fields: Returns the Cluster fields that configure the method. Empty if the cluster does not use it.
    """

    name: str
    schedule_name: Callable[[ClusterNames], str]
    method: Mapping[str, Any]
    cluster_fields: Callable[[EffectiveSpec, ClusterNames], dict[str, Any]]

    def backup_spec(self, effective: EffectiveSpec, names: ClusterNames) -> dict[str, Any]:
        """Return the spec of a Backup, which is also part of the spec of a ScheduledBackup."""
        return {"cluster": {"name": names.cluster}, **_target_field(effective), **self.method}


def _target_field(effective: EffectiveSpec) -> dict[str, Any]:
    return omit_none(target=effective.cnpg.backup and effective.cnpg.backup.target)


def _snapshot_fields(effective: EffectiveSpec, _names: ClusterNames) -> dict[str, Any]:
    if effective.snapshots is None:
        return {}
    snapshots = effective.snapshots.model_dump(by_alias=True, exclude_none=True)
    return {"backup": {**_target_field(effective), "volumeSnapshot": snapshots}}


def _archiver_fields(effective: EffectiveSpec, names: ClusterNames) -> dict[str, Any]:
    if effective.archive is None:
        return {}
    parameters = {"barmanObjectName": names.object_store}
    return {"plugins": [{"name": ARCHIVE_PLUGIN, "enabled": True, "isWALArchiver": True, "parameters": parameters}]}


BACKUP_BACKENDS = (
    BackupBackend(
        "volumeSnapshot", lambda names: names.snapshot_backup, {"method": "volumeSnapshot"}, _snapshot_fields
    ),
    BackupBackend(
        "objectStore",
        lambda names: names.archive_backup,
        {"method": "plugin", "pluginConfiguration": {"name": ARCHIVE_PLUGIN}},
        _archiver_fields,
    ),
)


def enabled_backends(effective: EffectiveSpec, names: ClusterNames) -> tuple[BackupBackend, ...]:
    """Return the backup methods that a cluster uses."""
    return tuple(each for each in BACKUP_BACKENDS if each.cluster_fields(effective, names))
