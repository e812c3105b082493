"""Manifest and managed fields of the CloudNativePG Cluster of a PostgresCluster.

PostgreSQL parameters and roles are written separately. The bootstrap source is set on creation and is never compared or
updated.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from freehold.kinds.model import Model
from freehold.kube.objects import Object
from freehold.postgres import bootstrap, images, versions
from freehold.postgres.backup_backends import BACKENDS
from freehold.postgres.bootstrap import ARCHIVE_PLUGIN
from freehold.postgres.effective import Effective
from freehold.postgres.names import ClusterNames
from freehold.postgres.normal_form import (
    Absent,
    Among,
    Beside,
    Grown,
    Image,
    Item,
    Items,
    Keys,
    Leaf,
    Map,
    Struct,
    by_value,
    filled,
)
from freehold.postgres.objects import CNPG_CLUSTERS, Owner, made, present
from freehold.postgres.phases import HIBERNATION
from freehold.postgres.quantities import parse
from freehold.postgres.versions import Upgrade

SERVER_METRICS, POOLER_METRICS = 9187, 9127
"""Ports."""

SCRAPE = frozenset({"prometheus.io/scrape", "prometheus.io/path", "prometheus.io/port"})
"""Pod annotations that enable Prometheus scraping."""

_DEFAULT_QUERIES = "cnpg-default-monitoring"
_VOLUME = Struct({"size": Grown(), "storageClass": Leaf()}, absent=Absent.KEPT)

FIELDS = Struct(
    {
        "metadata": Struct({"labels": Keys(), "annotations": Keys(frozenset({HIBERNATION}))}),
        "spec": Struct(
            {
                "imageName": Image(),
                "imagePullSecrets": Leaf(filled),
                "instances": Leaf(),
                "primaryUpdateMethod": Leaf(default="restart"),
                "storage": _VOLUME,
                "walStorage": _VOLUME,
                "resources": Struct({"requests": Map(by_value), "limits": Map(by_value), "claims": Leaf(filled)}),
                "superuserSecret": Struct({"name": Leaf()}),
                "enableSuperuserAccess": Leaf(default=False),
                "postgresql": Struct(
                    {
                        "pg_hba": Leaf(),
                        "synchronous": Struct(
                            {"method": Leaf(), "number": Leaf(), "dataDurability": Leaf(default="required")},
                            absent=Absent.GONE,
                        ),
                    }
                ),
                "affinity": Struct(
                    {
                        "enablePodAntiAffinity": Leaf(default=True),
                        "topologyKey": Leaf(),
                        "podAntiAffinityType": Leaf(default="preferred"),
                        "nodeSelector": Map(),
                        "nodeAffinity": Leaf(filled),
                        "tolerations": Leaf(filled),
                    }
                ),
                "topologySpreadConstraints": Leaf(filled),
                "inheritedMetadata": Struct({"annotations": Keys(SCRAPE)}),
                "backup": Struct(
                    {
                        "target": Leaf(default="prefer-standby"),
                        "volumeSnapshot": Struct(
                            {
                                "className": Leaf(),
                                "walClassName": Leaf(),
                                "snapshotOwnerReference": Leaf(default="none"),
                                "online": Leaf(default=True),
                                "labels": Map(),
                                "annotations": Map(),
                            },
                            absent=Absent.GONE,
                        ),
                    }
                ),
                "plugins": Item(
                    ARCHIVE_PLUGIN,
                    Struct({"enabled": Leaf(default=True), "isWALArchiver": Leaf(default=False), "parameters": Map()}),
                ),
                "certificates": Struct({"serverAltDNSNames": Among()}),
                "monitoring": Struct({"customQueriesConfigMap": Beside(frozenset({_DEFAULT_QUERIES}))}),
            }
        ),
    }
)
"""Managed fields of an existing Cluster."""

ROLES = Struct(
    {
        "spec": Struct(
            {
                "managed": Struct(
                    {
                        "roles": Items(
                            Struct(
                                {
                                    "ensure": Leaf(default="present"),
                                    "login": Leaf(default=False),
                                    "passwordSecret": Struct({"name": Leaf()}),
                                    "disablePassword": Leaf(default=False),
                                    "connectionLimit": Leaf(default=-1),
                                    "inherit": Leaf(default=True),
                                    "inRoles": Leaf(),
                                    "superuser": Leaf(default=False),
                                    "createdb": Leaf(default=False),
                                    "createrole": Leaf(default=False),
                                    "replication": Leaf(default=False),
                                    "bypassrls": Leaf(default=False),
                                    "validUntil": Leaf(),
                                    "comment": Leaf(),
                                }
                            )
                        )
                    }
                )
            }
        )
    }
)
"""Compared fields of the role list. The list is replaced as a whole, and only with the result of `merge_roles`."""


def desired(effective: Effective, owner: Owner, superuser_secret: str, live: Object | None = None) -> dict[str, Any]:
    """Build the Cluster manifest.

    Args:
        superuser_secret: Name of the Secret with the superuser password.
        live: The existing Cluster, if any. Its image is kept while a major version change is blocked.
    """
    names = ClusterNames(owner.namespace, owner.name)
    settings, cnpg = effective.settings, effective.cnpg
    hibernated = {HIBERNATION: "on"} if effective.spec.hibernated else None
    spec = present(
        imageName=_image(effective, live),
        imagePullSecrets=[_plain(each) for each in settings.image_pull_secrets or ()] or None,
        instances=effective.instances,
        primaryUpdateMethod=cnpg.primary_update_method,
        storage=present(size=settings.storage, storageClass=cnpg.storage_class),
        walStorage=settings.wal_storage and present(size=settings.wal_storage, storageClass=cnpg.wal_storage_class),
        resources=settings.resources and _plain(settings.resources),
        superuserSecret={"name": superuser_secret},
        enableSuperuserAccess=True,
        postgresql=present(
            pg_hba=settings.pg_hba or None,
            synchronous=effective.synchronous and _plain(effective.synchronous),
        )
        or None,
        affinity=cnpg.affinity and _plain(cnpg.affinity),
        topologySpreadConstraints=[_plain(each) for each in cnpg.topology_spread_constraints or ()] or None,
        inheritedMetadata=scraped(SERVER_METRICS) if effective.postgresql_metrics else None,
        certificates={"serverAltDNSNames": sorted(_pooler_hosts(effective, names))} if effective.poolers else None,
        monitoring=_queries(effective),
        **bootstrap.sources(effective, names, superuser_secret),
    )
    for backend in BACKENDS:
        spec |= backend.cluster(effective, names)
    return made(CNPG_CLUSTERS, owner.name, owner, annotations=hibernated, spec=spec)


def major(live: Object) -> int | None:
    """Return the major version of the Cluster's data, or None if there is no data yet."""
    found = (live.status.get("pgDataImageInfo") or {}).get("majorVersion")
    return int(found) if found else None


def upgrade(effective: Effective, live: Object) -> Upgrade | None:
    """Return the major version change that the spec requests, or None."""
    found = major(live) or images.major(str(live.spec.get("imageName", "")))
    config = effective.spec.postgres_major_upgrade_config
    return versions.upgrade(found, versions.major(effective.version), allowed=bool(config and config.allow))


def larger_than_wanted(wanted: Mapping[str, Any], live: Object) -> tuple[str, ...]:
    """Return an error for each volume that `desired` would shrink or remove."""
    return tuple(_larger(wanted["spec"], live.spec))


def _larger(wanted: Mapping[str, Any], live: Mapping[str, Any]) -> Iterator[str]:
    for field in ("storage", "walStorage"):
        size = (wanted.get(field) or {}).get("size")
        found = (live.get(field) or {}).get("size")
        if found and (size is None or parse(str(size)) < parse(str(found))):
            wish = f"made {size}" if size else "taken away"
            yield f"spec.{field}: the volume has {found}, and can't be {wish}: volumes only grow; set {found}"


def archives(live: Object) -> bool:
    """Return True if the Cluster archives its WAL to object storage."""
    return any(each.get("name") == ARCHIVE_PLUGIN for each in live.spec.get("plugins") or ())


def archiving_fault(live: Object) -> str | None:
    """Return CloudNativePG's message if WAL archiving is failing, otherwise None."""
    failed = {each["type"]: each for each in live.status.get("conditions") or () if each["status"] == "False"}
    return str(failed["ContinuousArchiving"].get("message")) if "ContinuousArchiving" in failed else None


def certifies_poolers(effective: Effective, live: Object) -> bool:
    """Return True if the server certificate has the pooler names, which verifying clients require."""
    there = (live.status.get("certificates") or {}).get("serverAltDNSNames") or ()
    return set(_pooler_hosts(effective, ClusterNames(live.namespace, live.name))).issubset(there)


def scraped(port: int) -> dict[str, Any]:
    """Return pod metadata that enables Prometheus scraping on a port."""
    values = {"scrape": "true", "path": "/metrics", "port": str(port)}
    return {"annotations": {f"prometheus.io/{name}": value for name, value in values.items()}}


def _image(effective: Effective, live: Object | None) -> str | None:
    change = upgrade(effective, live) if live else None
    return live.spec.get("imageName") if live and change and change.hold else effective.image


def _pooler_hosts(effective: Effective, names: ClusterNames) -> Iterator[str]:
    """Yield the DNS names of the poolers. Poolers present the server certificate, so it must include them."""
    for access in effective.poolers:
        pooler = names.pooler(access)
        yield from (pooler, f"{pooler}.{names.namespace}", f"{pooler}.{names.namespace}.svc", names.host(pooler))


def _queries(effective: Effective) -> dict[str, Any] | None:
    monitoring = effective.spec.monitoring
    queries = monitoring.custom_queries_config_map if monitoring else None
    return {"customQueriesConfigMap": [_plain(each) for each in queries]} if queries else None


def _plain(model: Model) -> dict[str, Any]:
    return model.model_dump(by_alias=True, exclude_none=True)
