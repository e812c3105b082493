"""Each PostgreSQL spec field affects the child object field that the reference documents."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from copy import deepcopy
from typing import Any

import pytest

from freehold.catalog.all_kinds import CUSTOM_KINDS
from freehold.catalog.crd import structural_schema
from freehold.postgres.api.children import ChildOwner
from freehold.postgres.api.cluster import PostgresClusterSpec
from freehold.postgres.api.cluster_class import PostgresClusterClassSpec
from freehold.postgres.api.common import CLUSTER_CLASSES, CLUSTERS, DATABASES, DatabaseNames
from freehold.postgres.api.database import PostgresDatabaseSpec
from freehold.postgres.api.effective import merge_with_class
from freehold.postgres.cnpg.desired import desired_cluster_objects, desired_database
from release.generate.kind_reference import DESTINATIONS
from tests.harness.postgres_specs import STORE

UNMAPPED_FIELDS = {
    ("PostgresClusterClass", "provisioner"),
    *(
        ("PostgresCluster", field)
        for field in (
            *("class", "clusterDeletionPolicy", "adoptionPolicy", "postgresMajorUpgradeConfig.allow"),
            *("postgresMajorUpgradeConfig.strategy", "allowedNamespaces", "paused"),
            *("allowedExtensions", "allowedAdoptions", "allowedRoleOptions", "acceptedRoles", "privilegedRoles"),
        )
    ),
    *(("PostgresDatabase", field) for field in ("paused", "databases[].adoptionPolicy", "databases[].secrets")),
    ("PostgresDatabase", "databases[].deletionPolicy"),
    ("PostgresDatabase", "databases[].sessionsOnRotation"),
    ("PostgresDatabase", "databases[].allowedAccess"),
    *(("PostgresRole", field) for field in ("clusterRef", "databases", "monitor", "secret", "paused")),
    *(("PostgresDatabase", f"databases[].{field}") for field in ("parameters", "roles[].parameters", "roles[].secret")),
}
"""Fields that only control Freehold's behavior, or that it applies without CloudNativePG."""

CLASS: Mapping[str, Any] = {
    "provisioner": "postgresql.cnpg.io",
    "config": {
        "instances": 3,
        "postgresVersion": "17",
        "connectionPooler": {"enabled": True},
        "backup": {"enabled": True, "schedule": "0 2 * * *"},
        "walStorage": "1Gi",
    },
    "cnpg": {"connectionPooler": {}, "backup": {"volumeSnapshot": {}, "barmanObjectStore": STORE}},
}
ENTRY: Mapping[str, Any] = {"name": "app", "localeProvider": "icu", "extensions": ["citext"]}

SETTINGS: Mapping[str, Any] = {
    "instances": 2,
    "storage": "60Gi",
    "walStorage": "5Gi",
    "postgresVersion": "17.5",
    "postgresImage": "registry/postgres:17.4",
    "imagePullSecrets": [{"name": "pull"}],
    "resources": {"limits": {"cpu": "2"}},
    "postgresqlConfig": {"work_mem": "1MB"},
    "pgHBA": ["host all all all reject"],
    "connectionPooler.enabled": False,
    "connectionPooler.readWrite": False,
    "connectionPooler.readOnly": False,
    "backup.enabled": False,
    "backup.schedule": "1 2 * * *",
    "synchronousReplication": {"number": 1},
}
VALUES: Mapping[str, Mapping[str, Any]] = {
    CLUSTER_CLASSES.kind: {
        **{f"config.{path}": value for path, value in SETTINGS.items()},
        "config.monitoring.postgresqlMetrics.enabled": True,
        "config.monitoring.connectionPoolerMetrics.enabled": True,
        "cnpg.primaryUpdateMethod": "switchover",
        "cnpg.connectionPooler.instances": 5,
        "cnpg.connectionPooler.mode": "session",
        "cnpg.connectionPooler.config": {"max_client_conn": "5"},
        "cnpg.backup.target": "primary",
        "cnpg.backup.volumeSnapshot": {"className": "fast"},
        "cnpg.backup.barmanObjectStore": {**STORE, "destinationPath": "s3://other"},
        "cnpg.backup.barmanObjectStore.retentionPolicy": "7d",
        "cnpg.sharedPreloadLibraries": ["timescaledb"],
        "cnpg.storageClass": "fast",
        "cnpg.walStorageClass": "fast",
        "cnpg.template.cluster": {"priorityClassName": "high"},
        "cnpg.template.pooler": {"deploymentStrategy": {"type": "Recreate"}},
        "cnpg.template.objectStore": {"configuration": {"wal": {"compression": "gzip"}}},
    },
    CLUSTERS.kind: {
        **SETTINGS,
        "monitoring.postgresqlMetrics": True,
        "monitoring.connectionPoolerMetrics": True,
        "monitoring.customQueriesConfigMap": [{"name": "queries", "key": "q"}],
        "bootstrapFrom": {"cluster": {"name": "other"}},
        "passwordConfig.superuserExternalSecretRef": {"name": "brought"},
        "backup.objectStoreName": "own",
        "hibernated": True,
    },
    DATABASES.kind: {
        "clusterRef": {"name": "other"},
        "databases[].name": "shop",
        "databases[].adminRoleName": "boss",
        "databases[].schemas": ["audit"],
        "databases[].extensions": ["pgcrypto"],
        "databases[].extensionOptions": [{"name": "citext", "version": "1.6"}],
        "databases[].localeProvider": "builtin",
        "databases[].isTemplate": True,
        "databases[].allowConnections": True,
        "databases[].connectionLimit": 5,
        **{
            f"databases[].{field}": "C"
            for field in (
                *("template", "encoding", "locale", "localeCollate", "localeCType", "icuLocale", "icuRules"),
                *("builtinLocale", "collationVersion", "tablespace"),
            )
        },
    },
}

CASES = [(kind, path) for kind, values in VALUES.items() for path in values]


def _with_field(spec: Mapping[str, Any], path: str, value: Any) -> dict[str, Any]:
    changed = deepcopy(dict(spec))
    node = changed
    *steps, last = path.split(".")
    for step in steps:
        node = node.setdefault(step, {})
    node[last] = value
    return changed


def _objects(kind: str, path: str, value: Any) -> list[Mapping[str, Any]]:
    """Return the desired objects for the base spec with one field set. An empty path leaves the spec unchanged."""
    if kind == DATABASES.kind:
        entry = (
            _with_field(ENTRY, path.removeprefix("databases[]."), value)
            if path.startswith("databases")
            else dict(ENTRY)
        )
        reference = value if path == "clusterRef" else {"name": "orders"}
        declared = PostgresDatabaseSpec.model_validate({"clusterRef": reference, "databases": [entry]})
        owner = ChildOwner(DATABASES, "a", "app", "1")
        names = DatabaseNames("a", "app", "app", "a")
        return [desired_database(declared.databases[0], names, declared.cluster_ref.name, owner, None).body]
    class_ = _with_field(CLASS, path, value) if path and kind == CLUSTER_CLASSES.kind else CLASS
    cluster = (
        _with_field({"class": "standard"}, path, value) if path and kind == CLUSTERS.kind else {"class": "standard"}
    )
    spec = PostgresClusterSpec.model_validate(cluster)
    effective = merge_with_class(PostgresClusterClassSpec.model_validate(class_), spec)
    config = spec.password_config
    secret = config.superuser_external_secret_ref.name if config else "orders-secret"
    children = desired_cluster_objects(effective, ChildOwner(CLUSTERS, "a", "orders", "1"), secret, None)
    return [child.manifest for child in children]


def _values_at(objects: list[Mapping[str, Any]], kind: str, path: str) -> list[Any]:
    """Return the value at the path in each object of the kind."""
    values: list[Any] = []
    for obj in objects:
        if obj["kind"] == kind:
            node: Any = obj
            for step in path.split(".") if path else ():
                node = (node or {}).get(step)
            values.append(node)
    return values


@pytest.mark.parametrize(("kind", "path"), CASES)
def test_field_maps_to_documented_destination(kind: str, path: str) -> None:
    destination = DESTINATIONS[kind][path]
    plain, changed = _objects(kind, "", None), _objects(kind, path, VALUES[kind][path])
    assert _values_at(changed, *destination) != _values_at(plain, *destination)


def _leaves(path: str, node: Mapping[str, Any]) -> Iterator[str]:
    inside = node.get("items", node)
    if not inside.get("properties"):
        yield path
    for name, child in inside.get("properties", {}).items():
        yield from _leaves(f"{path}[].{name}" if "items" in node else f"{path}.{name}".lstrip("."), child)


def _is_within(leaf: str, destination: str) -> bool:
    return leaf == destination or leaf.startswith((f"{destination}.", f"{destination}["))


@pytest.mark.parametrize("kind", DESTINATIONS)
def test_every_field_has_destination_or_is_listed_as_unmapped(kind: str) -> None:
    leaves = set(_leaves("", structural_schema(CUSTOM_KINDS[kind].resource.spec)))
    mapped = {leaf for leaf in leaves if any(_is_within(leaf, destination) for destination in DESTINATIONS[kind])}
    assert {
        leaf
        for leaf in leaves - mapped
        if not any(_is_within(leaf, field) for field_kind, field in UNMAPPED_FIELDS if field_kind == kind)
    } == set()
    assert [
        destination for destination in DESTINATIONS[kind] if not any(_is_within(leaf, destination) for leaf in leaves)
    ] == []
    assert not {field for field_kind, field in UNMAPPED_FIELDS if field_kind == kind} & mapped
