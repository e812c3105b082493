"""Manifests of a cluster's PgBouncer Poolers and of the ConfigMap with its endpoints."""

from __future__ import annotations

from typing import Any

from freehold.postgres.clusterclass import PoolerConfig
from freehold.postgres.cnpg_cluster import POOLER_METRICS_PORT, SCRAPE_ANNOTATIONS, scrape_metadata
from freehold.postgres.effective import EffectiveSpec
from freehold.postgres.names import AccessMode, ClusterNames
from freehold.postgres.normal_form import METADATA, KeyedList, Leaf, Map, PartialMap, Struct
from freehold.postgres.objects import POOLERS, ChildOwner, build_child, omit_none

POOLER_CONTAINER = "pgbouncer"

POOLER_FIELDS = Struct(
    {
        "metadata": METADATA,
        "spec": Struct(
            {
                "type": Leaf(default="rw"),
                "instances": Leaf(default=1),
                "pgbouncer": Struct({"poolMode": Leaf(default="session"), "parameters": Map()}),
                "template": Struct(
                    {
                        "metadata": Struct({"annotations": PartialMap(SCRAPE_ANNOTATIONS)}),
                        "spec": Struct({"containers": KeyedList(Struct({}))}),
                    }
                ),
            }
        ),
    }
)
"""Managed fields of an existing Pooler. `spec.cluster` is immutable."""


def build_poolers(effective: EffectiveSpec, owner: ChildOwner) -> tuple[dict[str, Any], ...]:
    """Build the manifests of the enabled Poolers."""
    return tuple(_build_pooler(access, effective, owner) for access in effective.poolers)


def _build_pooler(access: AccessMode, effective: EffectiveSpec, owner: ChildOwner) -> dict[str, Any]:
    config = effective.cnpg.connection_pooler or PoolerConfig()
    spec = {
        "cluster": {"name": owner.name},
        "type": access,
        "instances": config.instances,
        "pgbouncer": omit_none(poolMode=config.mode, parameters=config.config or None),
        # A pod template needs a container. CloudNativePG fills in the one with this name.
        "template": {
            **({"metadata": scrape_metadata(POOLER_METRICS_PORT)} if effective.pooler_metrics else {}),
            "spec": {"containers": [{"name": POOLER_CONTAINER}]},
        },
    }
    return build_child(POOLERS, ClusterNames(owner.namespace, owner.name).pooler(access), owner, spec=spec)
