"""Backup methods of a cluster, and the manifests of its ScheduledBackups and ObjectStore."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from freehold.postgres.api.children import OBJECT_STORES, SCHEDULED_BACKUPS, ChildOwner, build_child, omit_none
from freehold.postgres.api.common import ClusterNames
from freehold.postgres.api.effective import EffectiveSpec
from freehold.postgres.cnpg.diff import METADATA, AbsentPolicy, Leaf, Struct

ARCHIVE_PLUGIN = "barman-cloud.cloudnative-pg.io"
"""CloudNativePG's plugin for backups in object storage."""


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


_SELECTOR = Struct({"name": Leaf(), "key": Leaf()})

SCHEDULE_FIELDS = Struct(
    {
        "metadata": METADATA,
        "spec": Struct(
            {
                "schedule": Leaf(lambda text: " ".join(str(text).split())),
                "suspend": Leaf(default=False),
                "target": Leaf(),
                "method": Leaf(default="barmanObjectStore"),
                "pluginConfiguration": Struct({"name": Leaf()}, absent=AbsentPolicy.REMOVE),
                "backupOwnerReference": Leaf(default="none"),
            }
        ),
    }
)
"""Managed fields of an existing ScheduledBackup. `spec.cluster` is immutable."""

OBJECT_STORE_FIELDS = Struct(
    {
        "metadata": METADATA,
        "spec": Struct(
            {
                "configuration": Struct(
                    {
                        "destinationPath": Leaf(),
                        "endpointURL": Leaf(),
                        "s3Credentials": Struct({"accessKeyId": _SELECTOR, "secretAccessKey": _SELECTOR}),
                        "wal": Struct({"compression": Leaf(), "encryption": Leaf()}),
                    }
                ),
                "retentionPolicy": Leaf(),
            }
        ),
    }
)
"""Managed fields of an existing ObjectStore."""


def build_schedules(effective: EffectiveSpec, owner: ChildOwner) -> tuple[dict[str, Any], ...]:
    """Build one ScheduledBackup for each enabled backup method."""
    names = ClusterNames(owner.namespace, owner.name)
    timing = omit_none(
        # CloudNativePG's cron format starts with a seconds field.
        schedule=effective.settings.backup and f"0 {effective.settings.backup.schedule}",
        # Backups of a hibernated cluster would fail.
        suspend=effective.spec.hibernated or None,
        backupOwnerReference="cluster",
    )
    return tuple(
        build_child(
            SCHEDULED_BACKUPS, each.schedule_name(names), owner, spec=timing | each.backup_spec(effective, names)
        )
        for each in enabled_backends(effective, names)
    )


def build_object_store(effective: EffectiveSpec, owner: ChildOwner) -> dict[str, Any] | None:
    """Build the ObjectStore, or return None if neither backups nor the bootstrap use one."""
    store = effective.object_store
    if store is None:
        return None
    configuration = store.model_dump(by_alias=True, exclude_none=True, exclude={"retention_policy"})
    # Barman identifies a cluster only by name, which is not unique across namespaces.
    configuration["destinationPath"] = f"{store.destination_path.rstrip('/')}/{owner.namespace}"
    spec = omit_none(configuration=configuration, retentionPolicy=store.retention_policy)
    return build_child(OBJECT_STORES, ClusterNames(owner.namespace, owner.name).object_store, owner, spec=spec)
