"""Backup methods of a cluster, and the manifests of its ScheduledBackups and ObjectStore."""

from __future__ import annotations

from typing import Any

from freehold.postgres import backup_backends
from freehold.postgres.effective import EffectiveSpec
from freehold.postgres.names import ClusterNames
from freehold.postgres.normal_form import METADATA, AbsentPolicy, Leaf, Struct
from freehold.postgres.objects import OBJECT_STORES, SCHEDULED_BACKUPS, ChildOwner, build_child, omit_none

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
        for each in backup_backends.enabled_backends(effective, names)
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
