from __future__ import annotations

from typing import Any

from freehold.postgres.credentials import SUPERUSER
from freehold.postgres.effective import EffectiveSpec
from freehold.postgres.names import ClusterNames
from freehold.postgres.objects import omit_none
from freehold.postgres.recovery import BootstrapFrom, RecoveryTarget, SnapshotSource

SOURCE_NAME = "origin"
"""Name of the bootstrap source in `externalClusters`."""

ARCHIVE_PLUGIN = "barman-cloud.cloudnative-pg.io"
"""CloudNativePG's plugin for backups in object storage."""

_RECOVERY_TARGET_FIELDS = {"time": "targetTime", "lsn": "targetLSN", "xid": "targetXID", "name": "targetName"}


def build_bootstrap(effective: EffectiveSpec, names: ClusterNames, superuser_secret: str) -> dict[str, Any]:
    """Build the `bootstrap` and `externalClusters` fields of the Cluster.

    By default CloudNativePG creates a database named app, with a role and a Secret. To prevent that, the application
    database is set to the existing `postgres`, with the superuser and its Secret.
    """
    application = {"database": "postgres", "owner": SUPERUSER, "secret": {"name": superuser_secret}}
    source = effective.spec.bootstrap_from
    if source is None:
        return {"bootstrap": {"initdb": application}}
    if source.cluster:
        origin = _streaming_source(ClusterNames(names.namespace, source.cluster.name))
        return {
            "bootstrap": {"pg_basebackup": {"source": SOURCE_NAME, **application}},
            "externalClusters": [origin],
        }
    recovery = {**application, **_build_recovery(source)}
    archive = {"externalClusters": [_archive_source(names, source.archive)]} if source.archive else {}
    return {"bootstrap": {"recovery": recovery}, **archive}


def _build_recovery(source: BootstrapFrom) -> dict[str, Any]:
    return omit_none(
        source=SOURCE_NAME if source.archive else None,
        volumeSnapshots=source.volume_snapshot and _snapshot_references(source.volume_snapshot),
        recoveryTarget=source.recovery_target and _build_recovery_target(source.recovery_target),
    )


def _snapshot_references(source: SnapshotSource) -> dict[str, Any]:
    return omit_none(
        storage=_snapshot_reference(source.storage),
        walStorage=source.wal_storage and _snapshot_reference(source.wal_storage),
    )


def _snapshot_reference(name: str) -> dict[str, Any]:
    return {"name": name, "kind": "VolumeSnapshot", "apiGroup": "snapshot.storage.k8s.io"}


def _build_recovery_target(target: RecoveryTarget) -> dict[str, Any]:
    if target.type == "immediate":
        return {"targetImmediate": True}
    return omit_none(**{_RECOVERY_TARGET_FIELDS[target.type]: target.postgres_value}, exclusive=target.exclusive)


def _archive_source(names: ClusterNames, server: str) -> dict[str, Any]:
    parameters = {"barmanObjectName": names.object_store, "serverName": server}
    return {"name": SOURCE_NAME, "plugin": {"name": ARCHIVE_PLUGIN, "parameters": parameters}}


def _streaming_source(origin: ClusterNames) -> dict[str, Any]:
    """Build the external cluster for cloning a running Cluster, using the client certificate of its standbys."""
    client = f"{origin.cluster}-replication"
    return {
        "name": SOURCE_NAME,
        "connectionParameters": {
            "host": origin.host(origin.service("rw")),
            "user": "streaming_replica",
            "dbname": "postgres",
            "sslmode": "verify-full",
        },
        "sslKey": {"name": client, "key": "tls.key"},
        "sslCert": {"name": client, "key": "tls.crt"},
        "sslRootCert": {"name": f"{origin.cluster}-ca", "key": "ca.crt"},
    }
