"""Applies and deletes manifests in a cluster, and waits for the result."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator

from freehold_devstack.base.processes import wait_until
from freehold_devstack.cluster.cluster import Cluster
from tests.harness.scenarios import Manifest

SNOWFLAKE, COMMON = "snowflake.freehold.dev/v1alpha1", "freehold.dev/v1alpha1"
"""API versions of the Snowflake kinds, and of FieldExport and Claim."""


def to_list_json(manifests: Iterable[Manifest]) -> str:
    """Serialize manifests as a List for kubectl."""
    return json.dumps({"apiVersion": "v1", "kind": "List", "items": list(manifests)})


class Scenario:
    """The scenario's resources in a cluster."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster

    def apply(self, manifests: Iterable[Manifest]) -> None:
        self._cluster.kubectl("apply", "-f", "-", input=to_list_json(manifests))

    def delete(self, manifests: Iterable[Manifest]) -> None:
        """Request deletion without waiting."""
        self._cluster.kubectl("delete", "-f", "-", "--wait=false", input=to_list_json(manifests))

    def wait_ready(self, seconds: float) -> None:
        """Wait until every resource is Ready."""
        wait_until(
            lambda: not any(self._unready()), seconds, "the scenario to be Ready", lambda: "\n".join(self._unready())
        )

    def wait_deleted(self, seconds: float) -> None:
        """Wait until all resources and claims are deleted."""

        def remaining() -> str:
            return "\n".join([*self._unready(), *(str(each["spec"]) for each in self._claims())])

        wait_until(
            lambda: not self._claims() and not any(self._resources()), seconds, "the scenario to be deleted", remaining
        )

    def _unready(self) -> Iterable[str]:
        for resource in self._resources():
            conditions = resource.get("status", {}).get("conditions", ())
            ready: Manifest = next((condition for condition in conditions if condition["type"] == "Ready"), {})
            if ready.get("status") != "True":
                name = f"{resource['kind']} {resource['metadata']['namespace']}/{resource['metadata']['name']}"
                yield f"{name}: {ready.get('reason')}: {ready.get('message')}"

    def _resources(self) -> Iterator[Manifest]:
        """Yield all resources but ProviderConfigs. Kinds are listed one by one, so that a caller can stop early."""
        api = self._cluster.api
        for each in api.request("GET", f"/apis/{SNOWFLAKE}").json()["resources"]:
            if "/" not in each["name"] and each["kind"] != "ProviderConfig":
                yield from api.items(f"/apis/{SNOWFLAKE}/{each['name']}")
        yield from api.items(f"/apis/{COMMON}/fieldexports")

    def _claims(self) -> list[Manifest]:
        """Return the claims, except those of removed rules that wait for a dropped object to be restored."""
        claims = self._cluster.api.items(f"/apis/{COMMON}/claims")
        return [each for each in claims if not each["spec"].get("grant", {}).get("revoked")]
