from __future__ import annotations

from typing import Any

from freehold.postgres.credentials import SUPERUSER
from freehold.postgres.effective import Effective
from freehold.postgres.names import ClusterNames
from freehold.postgres.objects import present
from freehold.postgres.recovery import BootstrapFrom, RecoveryTarget, SnapshotSource

ORIGIN = "origin"
"""Name of the bootstrap source in `externalClusters`."""

ARCHIVE_PLUGIN = "barman-cloud.cloudnative-pg.io"
"""CloudNativePG's plugin for backups in object storage."""

_TARGETS = {"time": "targetTime", "lsn": "targetLSN", "xid": "targetXID", "name": "targetName"}


def sources(effective: Effective, names: ClusterNames, superuser_secret: str) -> dict[str, Any]:
    """Build the `bootstrap` and `externalClusters` fields of the Cluster.

    By default CloudNativePG creates a database named app, with a role and a Secret. To prevent that, the application
    database is set to the existing `postgres`, with the superuser and its Secret.
    """
    application = {"database": "postgres", "owner": SUPERUSER, "secret": {"name": superuser_secret}}
    source = effective.spec.bootstrap_from
    if source is None:
        return {"bootstrap": {"initdb": application}}
    if source.cluster:
        origin = _streaming(ClusterNames(names.namespace, source.cluster.name))
        return {
            "bootstrap": {"pg_basebackup": {"source": ORIGIN, **application}},
            "externalClusters": [origin],
        }
    recovery = {**application, **_recovery(source)}
    archive = {"externalClusters": [_archive(names, source.archive)]} if source.archive else {}
    return {"bootstrap": {"recovery": recovery}, **archive}


def _recovery(source: BootstrapFrom) -> dict[str, Any]:
    return present(
        source=ORIGIN if source.archive else None,
        volumeSnapshots=source.volume_snapshot and _snapshots(source.volume_snapshot),
        recoveryTarget=source.recovery_target and _target(source.recovery_target),
    )


def _snapshots(source: SnapshotSource) -> dict[str, Any]:
    return present(storage=_snapshot(source.storage), walStorage=source.wal_storage and _snapshot(source.wal_storage))


def _snapshot(name: str) -> dict[str, Any]:
    return {"name": name, "kind": "VolumeSnapshot", "apiGroup": "snapshot.storage.k8s.io"}


def _target(target: RecoveryTarget) -> dict[str, Any]:
    if target.type == "immediate":
        return {"targetImmediate": True}
    return present(**{_TARGETS[target.type]: target.postgres_value}, exclusive=target.exclusive)


def _archive(names: ClusterNames, server: str) -> dict[str, Any]:
    parameters = {"barmanObjectName": names.object_store, "serverName": server}
    return {"name": ORIGIN, "plugin": {"name": ARCHIVE_PLUGIN, "parameters": parameters}}


def _streaming(origin: ClusterNames) -> dict[str, Any]:
    """Build the external cluster for cloning a running Cluster, using the client certificate of its standbys."""
    client = f"{origin.cluster}-replication"
    return {
        "name": ORIGIN,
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
