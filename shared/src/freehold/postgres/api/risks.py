"""The risks of the PostgreSQL kinds.

A plan compares their children, so most values are the kind of a child, or a path in it. The others are the spec fields
that no child shows. Their names have no prefix, and no index for a list.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from typing import Any, NamedTuple

from freehold.api.annotations import ROTATE_ANNOTATION
from freehold.api.quantity import parse_quantity
from freehold.api.risks import (
    ACCESS,
    COST,
    DATA,
    FIRST_SET,
    GAINS_ITEM,
    HARMLESS,
    IS_SET,
    LOSES_ITEM,
    PROTECTION,
    REPLACED,
    TURNED_OFF,
    Direction,
    KindRisk,
    Risks,
    becomes,
    falls,
    limit,
    rises,
)
from freehold.postgres.api.children import CNPG_CLUSTERS, CNPG_DATABASES, OBJECT_STORES, POOLERS, SCHEDULED_BACKUPS
from freehold.postgres.api.versions import image_major_version, image_repository


def _quantity(value: object) -> float | None:
    with suppress(ValueError):
        return float(parse_quantity(str(value or 0)))
    return None


def _days(retention: object) -> float | None:
    return limit(retention and _quantity(str(retention).removesuffix("d")))


def _custom_containers(containers: object) -> list[object]:
    """Return the containers of a pooler without their resources, and without those that CloudNativePG has anyway."""
    built_in = ({"name": "pgbouncer"}, {"name": "bootstrap-controller"})
    items = containers if isinstance(containers, list) else []
    stripped = (
        {key: value for key, value in item.items() if key != "resources"} for item in items if isinstance(item, dict)
    )
    return [container for container in stripped if container not in built_in]


def _names_other_store(old: object, new: object) -> bool:
    before, after = (backup.get("objectStoreName") if isinstance(backup, Mapping) else None for backup in (old, new))
    return after not in (None, before)


def _absent_names(items: object) -> set[str]:
    listed = items if isinstance(items, list) else []
    return {item["name"] for item in listed if item.get("ensure") == "absent"}


def _major(version: object) -> str:
    return str(version).partition(".")[0]


_CREATED = replace(FIRST_SET, description="is created")
_DROPPED = replace(REPLACED, description="is dropped")
_AMOUNT = COST.when(rises(_quantity))
_OTHER_STORE = Direction("names another ObjectStore", _names_other_store)
_OTHER_REPOSITORY = Direction(
    "names another repository", lambda old, new: image_repository(str(old)) != image_repository(str(new))
)
_OTHER_CONTAINERS = Direction(
    "changes in more than its resources", lambda old, new: _custom_containers(old) != _custom_containers(new)
)
_OTHER_MAJOR = Direction(
    "changes to another major version", lambda old, new: old is not None and _major(old) != _major(new)
)
"""A cluster that sets its version for the first time may only pin a minor version. Its image shows an upgrade."""
_IMAGE_OF_OTHER_MAJOR = Direction(
    "names another major version", lambda old, new: image_major_version(str(old)) != image_major_version(str(new))
)
_DROPS_EXTENSION = Direction("loses an item", lambda old, new: bool(_absent_names(new) - _absent_names(old)))
_ZERO_CHANGES = Direction("becomes or is no longer 0", lambda old, new: 0 in (old, new))
_KEEPS_MORE = Direction("becomes Keep, or is no longer Terminate", lambda old, new: new == "Keep" or old == "Terminate")
_ADOPTION = ACCESS.when(becomes("adopt"), "so it may take over existing data")
_LESS_PROTECTION = PROTECTION.because("which may protect less")
_DELETION = PROTECTION.when(becomes("Delete"), "so a later deletion drops the data")

_SETTINGS = (
    "connectionPooler", "imagePullSecrets", "instances", "monitoring", "pgHBA", "postgresImage", "postgresqlConfig",
    "resources", "storage", "synchronousReplication", "walStorage",
)  # fmt: skip
_SNAPSHOT_SETTINGS = ("annotations", "className", "labels", "online", "snapshotOwnerReference", "walClassName")

_POD_PLACEMENT = ("affinity*", "nodeSelector*", "priorityClassName", "tolerations", "topologySpreadConstraints")

_TUNING_PARAMETERS = (
    "*_buffers", "*_cost", "*_mem", "*_wal_size", "autovacuum_*", "checkpoint_*", "effective_*",
    "default_statistics_target", "jit", "max_connections", "max_parallel_*", "max_worker_processes",
    "log_min_duration_statement", "*lock_timeout", "*_session_timeout", "statement_timeout", "transaction_timeout",
)  # fmt: skip
"""Not every timeout: `archive_timeout` limits what a restore loses, and `idle_replication_slot_timeout` ends slots."""

_PARAMETER_FIELDS = ("databases.parameters", "databases.roles.parameters")
_SESSION_PARAMETERS = (
    "application_name", "default_statistics_target", "effective_cache_size", "effective_io_concurrency",
    "idle_in_transaction_session_timeout", "idle_session_timeout", "jit", "lock_timeout", "maintenance_work_mem",
    "max_parallel_maintenance_workers", "max_parallel_workers_per_gather", "plan_cache_mode", "random_page_cost",
    "seq_page_cost", "statement_timeout", "temp_buffers", "transaction_timeout", "work_mem",
)  # fmt: skip
"""Listed in full, because a pattern would also match a custom parameter, such as `app.tenant_cost`."""

CLUSTER_RISK = KindRisk(
    _LESS_PROTECTION,
    values={
        "acceptedRoles": PROTECTION.when(GAINS_ITEM, "so the access of its members fires no alert"),
        "adoptionPolicy": _ADOPTION,
        "allowedNamespaces": ACCESS.when(GAINS_ITEM, "so another namespace may use the cluster"),
        "allowedAdoptions": ACCESS.when(GAINS_ITEM, "so another namespace may take over existing data"),
        "allowedExtensions": ACCESS.when(GAINS_ITEM, "and the superuser installs extensions"),
        "allowedRoleOptions": ACCESS.when(GAINS_ITEM, "so roles may get more privileges"),
        "backup": ACCESS.when(_OTHER_STORE, "so that store receives the data", at_creation=True),
        "bootstrapFrom": ACCESS.when(IS_SET, "so it has the data of its source", at_creation=True),
        "class": PROTECTION.because("and that class may keep backups for less time"),
        "clusterDeletionPolicy": _DELETION,
        "hibernated": COST.when(TURNED_OFF, "so its instances start"),
        "passwordConfig": ACCESS.because("so the superuser gets another password"),
        "paused": HARMLESS,  # The gate judges a pause alike for all kinds.
        "privilegedRoles": ACCESS.when(GAINS_ITEM, "so a role may get privileges on the whole server"),
        "postgresMajorUpgradeConfig": PROTECTION.when(IS_SET, "so a major upgrade may start"),
        "postgresVersion": PROTECTION.when(_OTHER_MAJOR, "and a major upgrade cannot be undone"),
        CNPG_CLUSTERS.kind: COST.when(_CREATED, "with its instances and volumes", at_creation=True)
        | DATA.when(_DROPPED, "with all its databases"),
        OBJECT_STORES.kind: ACCESS.when(_CREATED, "so that store receives the data")
        | PROTECTION.when(_DROPPED, "so WAL archiving ends"),
        POOLERS.kind: HARMLESS,
        SCHEDULED_BACKUPS.kind: PROTECTION.when(_DROPPED, "so its backups end"),
        "metadata.*": HARMLESS,
        **{f"spec.{field}": HARMLESS for field in _POD_PLACEMENT},
        "spec.backup*": PROTECTION.when(REPLACED),
        "spec.certificates.serverAltDNSNames": PROTECTION.when(LOSES_ITEM, "so clients may fail to verify the server"),
        "spec.configuration.*.compression": HARMLESS,
        "spec.imageName": ACCESS.when(_OTHER_REPOSITORY, "whose code can read all data")
        | PROTECTION.when(_IMAGE_OF_OTHER_MAJOR, "and a major upgrade cannot be undone"),
        "spec.inheritedMetadata*": HARMLESS,
        "spec.instances": _AMOUNT,
        "spec.managed.services.additional": ACCESS.when(IS_SET, "so other networks may reach the servers"),
        "spec.pgbouncer.poolMode": HARMLESS,
        "spec.plugins": PROTECTION.when(REPLACED),
        # Custom parameters, such as `app.tenant_cost`, which must not match the patterns below.
        "spec.postgresql.parameters.*.*": _LESS_PROTECTION,
        **{f"spec.postgresql.parameters.{pattern}": HARMLESS for pattern in _TUNING_PARAMETERS},
        "spec.postgresql.synchronous*": PROTECTION.when(REPLACED),
        "spec.primaryUpdateMethod": HARMLESS,
        "spec.replicationSlots*": PROTECTION.when(REPLACED),
        "spec.resources.requests.*": _AMOUNT,
        "spec.resources*": HARMLESS,
        "spec.retentionPolicy": DATA.when(falls(_days)),
        "spec.serviceAccount*": ACCESS.when(IS_SET, "so the pods may get another identity")
        | PROTECTION.when(REPLACED, "so backups may fail"),
        "spec.serviceTemplate*": ACCESS.because("so other networks may reach the poolers"),
        "spec.storage.size": _AMOUNT,
        "spec.template.metadata*": HARMLESS,
        **{f"spec.template.spec.{field}": HARMLESS for field in (*_POD_PLACEMENT, "resources*")},
        "spec.template.spec.*[cC]ontainers": ACCESS.when(
            _OTHER_CONTAINERS, "and their code can read all pooled queries"
        ),
        "spec.walStorage.size": _AMOUNT,
    },
    shown_by_children=frozenset(_SETTINGS),
)

CLASS_RISK = KindRisk(
    HARMLESS,
    values={
        "provisioner": HARMLESS,
        "cnpg.backup.volumeSnapshot.retentionPolicy": DATA.when(falls(_days), "so older snapshots are deleted"),
    },
    shown_by_children=frozenset({
        *(f"config.{field}" for field in (*_SETTINGS, "backup", "postgresVersion")),
        "cnpg.backup.barmanObjectStore", "cnpg.backup.target", "cnpg.connectionPooler", "cnpg.primaryUpdateMethod",
        "cnpg.sharedPreloadLibraries", "cnpg.storageClass", "cnpg.template", "cnpg.walStorageClass",
        *(f"cnpg.backup.volumeSnapshot.{field}" for field in _SNAPSHOT_SETTINGS),
    }),
)  # fmt: skip
"""A class has no objects. A plan judges its change in each of its clusters."""

_COMPARED = HARMLESS
"""A plan compares the logins of each database before and after, and judges the gains and losses."""
_LOGIN_FIELDS = (
    "adminRoleName", "allowedAccess", "readOnlyRole", "roRoleName", "roles.createdb", "roles.disabled", "roles.inRoles",
    "roles.replication", "rwRoleName",
)  # fmt: skip

ROLE_RISK = KindRisk(
    ACCESS,
    values={
        **dict.fromkeys(("databases", "disabled", "monitor", "replication"), _COMPARED),
        **dict.fromkeys(("clusterRef", "connectionLimit", "name", "paused"), HARMLESS),
        "role": _COMPARED,
        "passwordSecretRef": ACCESS,
        "secret": ACCESS,
        f"metadata.annotations.{ROTATE_ANNOTATION}": ACCESS,
        "metadata.*": HARMLESS,
    },
)

DATABASE_RISK = KindRisk(
    ACCESS,
    values={
        "clusterRef": HARMLESS,  # Immutable.
        "paused": HARMLESS,  # The gate judges a pause alike for all kinds.
        **{f"databases.{field}": _COMPARED for field in _LOGIN_FIELDS},
        "databases.adoptionPolicy": _ADOPTION,
        "databases.deletionPolicy": _DELETION,
        "databases.passwordConfig": ACCESS,
        "databases.roles.connectionLimit": HARMLESS,
        "databases.sessionsOnRotation": PROTECTION.when(_KEEPS_MORE, "so sessions outlast their password"),
        **{f"{field}.{name}": HARMLESS for field in _PARAMETER_FIELDS for name in _SESSION_PARAMETERS},
        # Such as role, search_path, or a setting that a row security policy reads.
        **{f"{field}.*": ACCESS for field in _PARAMETER_FIELDS},
        # Names and labels decide who reads a Secret, and a template can send the password to another host.
        "databases.roles.secret": ACCESS,
        "databases.secrets": ACCESS,
        f"metadata.annotations.{ROTATE_ANNOTATION}": ACCESS,
        CNPG_DATABASES.kind: _COMPARED,
        "database": DATA.when(_DROPPED),
        "metadata.*": HARMLESS,
        "spec.connectionLimit": ACCESS.when(_ZERO_CHANGES),
        "spec.databaseReclaimPolicy": PROTECTION.when(becomes("delete")),
        "spec.extensions": ACCESS | DATA.when(_DROPS_EXTENSION, "so an extension is dropped"),
        "spec.schemas": ACCESS,
        "spec.tablespace": HARMLESS,
    },
    shown_by_children=frozenset(f"databases.{field}" for field in (
        "allowConnections", "builtinLocale", "collationVersion", "connectionLimit", "encoding", "extensionOptions",
        "extensions", "icuLocale", "icuRules", "isTemplate", "locale", "localeCType", "localeCollate", "localeProvider",
        "name", "roles.name", "schemas", "tablespace", "template",
    )),
)  # fmt: skip


class FieldChange(NamedTuple):
    """A changed spec field. `path` has the names of the list items, as in `spec.databases[app].deletionPolicy`."""

    path: str
    old: object
    new: object
    risks: Risks


def changed_fields(
    risk: KindRisk, before: Mapping[str, Any], after: Mapping[str, Any], *, prefix: str = "", path: str = "spec"
) -> Iterator[FieldChange]:
    """Yield the changes between two specs that no child shows. Both must omit their default values.

    `prefix` starts the names in the declaration. It has no names of list items, so that these cannot match a pattern.
    """
    for key in sorted({*before, *after}):
        name = f"{prefix}{key}"
        old = before.get(key)
        new = after.get(key)
        if old == new or name in risk.shown_by_children:
            continue
        if name in ("databases", "databases.roles") and name not in risk.values:
            for item, old_item, new_item in _pair_items(old or (), new or (), all_names=name != "databases"):
                yield from changed_fields(risk, old_item, new_item, prefix=f"{name}.", path=f"{path}.{key}[{item}]")
        elif name not in risk.values and (isinstance(old, Mapping) or isinstance(new, Mapping)):
            yield from changed_fields(risk, old or {}, new or {}, prefix=f"{name}.", path=f"{path}.{key}")
        else:
            yield FieldChange(f"{path}.{key}", old, new, risk.of_value(name))


def _pair_items(
    before: Iterable[Mapping[str, Any]], after: Iterable[Mapping[str, Any]], *, all_names: bool
) -> Iterator[tuple[str, Mapping[str, Any], Mapping[str, Any]]]:
    """Yield the name and both versions of each item that is in both lists, or with `all_names` in the later one."""
    old = {item["name"]: item for item in before}
    new = {item["name"]: item for item in after}
    for name in sorted(new.keys() if all_names else old.keys() & new.keys()):
        yield name, old.get(name, {}), new[name]
