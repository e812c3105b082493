"""CloudNativePG objects with the defaults that its schema and webhook add."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from freehold.kube.memory import deep_copy
from freehold.kube.objects import Object
from freehold.postgres.api.children import ChildOwner
from freehold.postgres.api.common import CLUSTERS

OWNER = ChildOwner(CLUSTERS, "dbs", "orders", "u-1")

DEFAULTS: Mapping[str, Any] = {
    "enablePDB": True,
    "failoverDelay": 0,
    "logLevel": "info",
    "maxSyncReplicas": 0,
    "minSyncReplicas": 0,
    "postgresUID": 26,
    "primaryUpdateStrategy": "unsupervised",
    "smartShutdownTimeout": 180,
    "affinity": {"podAntiAffinityType": "preferred"},
    "monitoring": {
        "customQueriesConfigMap": [{"name": "cnpg-default-monitoring", "key": "queries"}],
        "disableDefaultQueries": False,
        "enablePodMonitor": False,
    },
    "postgresql": {"parameters": {"wal_level": "logical", "max_worker_processes": "32"}},
    "probes": {"liveness": {"isolationCheck": {"enabled": True, "requestTimeout": 1000}}},
    "replicationSlots": {"highAvailability": {"enabled": True, "slotPrefix": "_cnpg_"}, "updateInterval": 30},
    "storage": {"resizeInUseVolumes": True},
}


def merge_patch(target: Any, patch: Any) -> Any:
    """Apply a JSON merge patch (RFC 7386)."""
    if not isinstance(patch, Mapping):
        return deep_copy(patch) if isinstance(patch, list) else patch
    result = dict(target) if isinstance(target, Mapping) else {}
    for key, value in patch.items():
        if value is None:
            result.pop(key, None)
        else:
            result[key] = merge_patch(result.get(key), value)
    return result


def stored_cluster(desired: Mapping[str, Any], **spec: Any) -> Object:
    """Return the Cluster as the API server would store it, with `spec` merged in as a later change."""
    body = merge_patch(desired, {"metadata": {"resourceVersion": "7", "uid": "c-1", "generation": 1}})
    defaults = deep_copy(dict(DEFAULTS))
    if "backup" in body["spec"]:
        defaults["backup"] = {"volumeSnapshot": {"onlineConfiguration": {"waitForArchive": True}}}
    if "walStorage" in body["spec"]:
        defaults["walStorage"] = {"resizeInUseVolumes": True}
    created = merge_patch(defaults, body["spec"])
    queries = [*defaults["monitoring"]["customQueriesConfigMap"]]
    queries += body["spec"].get("monitoring", {}).get("customQueriesConfigMap", [])
    created["monitoring"]["customQueriesConfigMap"] = queries
    return Object({**body, "spec": merge_patch(created, spec)})


def patched(live: Object, patch: Mapping[str, Any]) -> Object:
    """Return the object with a merge patch applied."""
    return Object(merge_patch(live.raw, patch))
