from __future__ import annotations

from collections.abc import Mapping
from types import MappingProxyType

from freehold.postgres.common import CLUSTER_CLASSES, CLUSTERS, DATABASES

Destinations = Mapping[str, tuple[str, str]]
"""CloudNativePG kind and field path by spec path. An empty field path means the whole object."""

_SETTINGS_DESTINATIONS: Destinations = {
    "instances": ("Cluster", "spec.instances"),
    "storage": ("Cluster", "spec.storage.size"),
    "walStorage": ("Cluster", "spec.walStorage.size"),
    "postgresVersion": ("Cluster", "spec.imageName"),
    "postgresImage": ("Cluster", "spec.imageName"),
    "imagePullSecrets": ("Cluster", "spec.imagePullSecrets"),
    "resources": ("Cluster", "spec.resources"),
    "postgresqlConfig": ("Cluster", "spec.postgresql.parameters"),
    "pgHBA": ("Cluster", "spec.postgresql.pg_hba"),
    "connectionPooler.enabled": ("Pooler", ""),
    "connectionPooler.readWrite": ("Pooler", ""),
    "connectionPooler.readOnly": ("Pooler", ""),
    "backup.enabled": ("ScheduledBackup", ""),
    "backup.schedule": ("ScheduledBackup", "spec.schedule"),
    "synchronousReplication": ("Cluster", "spec.postgresql.synchronous"),
}

_CLASS_DESTINATIONS: Destinations = {
    **{f"config.{field}": place for field, place in _SETTINGS_DESTINATIONS.items()},
    "config.monitoring.postgresqlMetrics.enabled": ("Cluster", "spec.inheritedMetadata.annotations"),
    "config.monitoring.connectionPoolerMetrics.enabled": ("Pooler", "spec.template.metadata.annotations"),
    "cnpg.primaryUpdateMethod": ("Cluster", "spec.primaryUpdateMethod"),
    "cnpg.connectionPooler.instances": ("Pooler", "spec.instances"),
    "cnpg.connectionPooler.mode": ("Pooler", "spec.pgbouncer.poolMode"),
    "cnpg.connectionPooler.config": ("Pooler", "spec.pgbouncer.parameters"),
    "cnpg.backup.target": ("ScheduledBackup", "spec.target"),
    "cnpg.backup.volumeSnapshot": ("Cluster", "spec.backup.volumeSnapshot"),
    "cnpg.backup.barmanObjectStore": ("ObjectStore", "spec.configuration"),
    "cnpg.backup.barmanObjectStore.retentionPolicy": ("ObjectStore", "spec.retentionPolicy"),
    "cnpg.storageClass": ("Cluster", "spec.storage.storageClass"),
    "cnpg.walStorageClass": ("Cluster", "spec.walStorage.storageClass"),
    "cnpg.affinity": ("Cluster", "spec.affinity"),
    "cnpg.topologySpreadConstraints": ("Cluster", "spec.topologySpreadConstraints"),
}

_CLUSTER_DESTINATIONS: Destinations = {
    **_SETTINGS_DESTINATIONS,
    "monitoring.postgresqlMetrics": ("Cluster", "spec.inheritedMetadata.annotations"),
    "monitoring.connectionPoolerMetrics": ("Pooler", "spec.template.metadata.annotations"),
    "monitoring.customQueriesConfigMap": ("Cluster", "spec.monitoring.customQueriesConfigMap"),
    "bootstrapFrom": ("Cluster", "spec.bootstrap"),
    "passwordConfig.superuserExternalSecretRef": ("Cluster", "spec.superuserSecret"),
    "hibernated": ("Cluster", "metadata.annotations"),
}

_MANAGED_ROLES = ("Cluster", "spec.managed.roles")
_DATABASE_DESTINATIONS: Destinations = {
    "clusterRef": ("Database", "spec.cluster"),
    "databases[].name": ("Database", "spec.name"),
    "databases[].adminRoleName": ("Database", "spec.owner"),
    "databases[].rwRoleName": _MANAGED_ROLES,
    "databases[].readOnlyRole": _MANAGED_ROLES,
    "databases[].roRoleName": _MANAGED_ROLES,
    "databases[].passwordConfig": _MANAGED_ROLES,
    **{
        f"databases[].{field}": ("Database", f"spec.{field}")
        for field in (
            *("schemas", "extensions", "template", "encoding", "locale", "localeProvider", "localeCollate"),
            *("localeCType", "icuLocale", "icuRules", "builtinLocale", "collationVersion", "isTemplate"),
            *("allowConnections", "connectionLimit", "tablespace"),
        )
    },
}

DESTINATIONS: Mapping[str, Destinations] = MappingProxyType(
    {
        CLUSTER_CLASSES.kind: _CLASS_DESTINATIONS,
        CLUSTERS.kind: _CLUSTER_DESTINATIONS,
        DATABASES.kind: _DATABASE_DESTINATIONS,
    }
)
"""By kind."""
