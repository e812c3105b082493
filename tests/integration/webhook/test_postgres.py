"""Tests of the admission of PostgreSQL kinds, by CRD validation and by the webhook."""

from __future__ import annotations

import asyncio
import secrets
from collections.abc import AsyncIterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
import yaml

from freehold.claims import CLAIM
from freehold.kinds.resource import ResourceType
from freehold.kube.client import KubeClient
from freehold.kube.errors import ApiError
from freehold.kube.objects import Object
from freehold.postgres.common import CLUSTER_CLASSES, CLUSTERS, DATABASES
from tests.integration.webhook.harness import Site

SAMPLES = Path(__file__).parents[3] / "docs/samples"


CLASS: Mapping[str, Any] = {
    "provisioner": "postgresql.cnpg.io",
    "config": {"instances": 3, "postgresVersion": "17", "connectionPooler": {"enabled": True}},
    "cnpg": {"connectionPooler": {}},
}


@dataclass(frozen=True)
class Platform:
    """A per-test class, and a cluster of that class that allows all namespaces.

    Attributes:
        kube: Client with administrator permissions.
        namespace: Namespace of the cluster.
        name: Name of both the class and the cluster.
    """

    kube: KubeClient
    here: str
    elsewhere: str
    mark: str

    async def create(
        self,
        path: ResourceType,
        name: str,
        spec: Mapping[str, Any],
        namespace: str | None = None,
        *,
        dry: bool = False,
    ) -> Object | str:
        """Create a resource. Return it, or the error message if it is denied."""
        metadata = {"name": name, "labels": {"replica": "0"}}
        body = {"apiVersion": path.api_version, "kind": path.kind, "metadata": metadata, "spec": dict(spec)}
        where = (namespace or self.here) if path.namespaced else None
        try:
            return await self.kube.create(path, body, where, dry_run=dry)
        except ApiError as error:
            return error.message

    async def cluster(self, name: str, **spec: Any) -> Object | str:
        return await self.create(CLUSTERS, name, {"class": self.mark, **spec})

    async def database(
        self, name: str, *databases: str, namespace: str | None = None, dry: bool = False, **facts: Any
    ) -> Object | str:
        """Create a PostgresDatabase on the cluster."""
        reference = {"name": self.mark, "namespace": self.here}
        spec = {"clusterRef": reference, "databases": [{"name": each, **facts} for each in databases]}
        return await self.create(DATABASES, name, spec, namespace, dry=dry)

    async def change(self, path: ResourceType, name: str, spec: Mapping[str, Any]) -> Object | str:
        where = self.here if path.namespaced else None
        try:
            return await self.kube.patch(path, name, where, {"spec": spec})
        except ApiError as error:
            return error.message

    async def claimed(self) -> set[str]:
        """Return the identities that are claimed on the cluster."""
        claims = await self.kube.list_all(CLAIM.path)
        mine = [each.spec["identity"] for each in claims if self.mark in each.spec["identity"]["account"]["key"]]
        return {f"{each['namespaceClass']} {each['fqn']}" for each in mine}


@pytest.fixture
async def platform(site: Site, kube: KubeClient) -> AsyncIterator[Platform]:
    mark = f"c{secrets.token_hex(4)}"
    found = Platform(kube, *site.namespaces, mark)
    assert isinstance(await found.create(CLUSTER_CLASSES, mark, CLASS), Object)
    assert isinstance(await found.cluster(mark, allowedNamespaces=["*"]), Object)
    yield found
    await kube.delete(CLUSTER_CLASSES, mark)


async def test_samples_are_admitted(platform: Platform) -> None:
    for path in (CLUSTER_CLASSES, CLUSTERS, DATABASES):
        sample = yaml.safe_load((SAMPLES / f"{path.kind.lower()}.yaml").read_text())
        assert isinstance(await platform.create(path, sample["metadata"]["name"], sample["spec"]), Object)


async def test_database_and_roles_have_one_owner_across_namespaces(platform: Platform) -> None:
    assert isinstance(await platform.database("first", "app", dry=True), Object)
    assert await platform.claimed() == set()
    assert isinstance(await platform.database("first", "app"), Object)
    assert await platform.claimed() == {'DATABASE "app"', 'ROLE "app_admin"', 'ROLE "app_rw"'}
    place = f"on PostgresCluster {platform.here}/{platform.mark} is owned by"
    second = await platform.database("second", "app", adminRoleName="a", rwRoleName="b")
    assert f'database "app" {place} PostgresDatabase {platform.here}/first' in str(second)
    third = await platform.database("third", "web", namespace=platform.elsewhere, rwRoleName="app_rw")
    assert f'role "app_rw" {place} a PostgresDatabase in another namespace' in str(third)
    assert await platform.claimed() == {'DATABASE "app"', 'ROLE "app_admin"', 'ROLE "app_rw"'}


async def test_one_of_many_concurrent_requests_gets_role(platform: Platform) -> None:
    asked = (platform.database(f"racer-{n}", f"db{n}", rwRoleName="shared") for n in range(8))
    answers = await asyncio.gather(*asked)
    (winner,) = (each for each in answers if isinstance(each, Object))
    told = [each for each in answers if isinstance(each, str)]
    assert all(f"is owned by PostgresDatabase {platform.here}/{winner.name}" in each for each in told)


async def test_cluster_admits_only_allowed_namespaces(platform: Platform) -> None:
    await platform.change(CLUSTERS, platform.mark, {"allowedNamespaces": None})
    closed = await platform.database("tenant", "app", namespace=platform.elsewhere)
    assert f"isn't open to namespace {platform.elsewhere}" in str(closed)
    await platform.change(CLUSTERS, platform.mark, {"allowedNamespaces": [platform.elsewhere]})
    assert isinstance(await platform.database("tenant", "app", namespace=platform.elsewhere), Object)


async def test_reserved_names_are_denied(platform: Platform) -> None:
    for name in ("postgres", "template0", "template1"):
        assert "is a database of PostgreSQL's own" in str(await platform.database("x", name))
    for name in ("pg", "cnpg"):
        assert "which is reserved" in str(await platform.database("x", name))
    for name in ("postgres", "streaming_replica"):
        refused = await platform.database("x", "app", rwRoleName=name)
        assert "is a role of PostgreSQL's or CloudNativePG's own" in str(refused)


async def test_unsupported_pooler_settings_are_denied_and_class_can_be_updated(
    platform: Platform,
) -> None:
    statement = {**CLASS, "cnpg": {"connectionPooler": {"mode": "statement"}}}
    assert "Unsupported value" in str(await platform.create(CLUSTER_CLASSES, f"{platform.mark}-x", statement))
    unknown = {**CLASS, "cnpg": {"connectionPooler": {"config": {"listen_port": "1"}}}}
    assert "listen_port" in str(await platform.create(CLUSTER_CLASSES, f"{platform.mark}-x", unknown))
    mended = {"cnpg": {"connectionPooler": {"config": {"max_client_conn": "500"}, "mode": "session"}}}
    assert isinstance(await platform.change(CLUSTER_CLASSES, platform.mark, mended), Object)


async def test_wal_snapshot_requires_wal_storage(platform: Platform) -> None:
    source = {"volumeSnapshot": {"storage": "data", "walStorage": "wal"}}
    assert "set spec.walStorage to the size of that volume" in str(
        await platform.cluster("restored", bootstrapFrom=source)
    )
    assert isinstance(await platform.cluster(f"{platform.mark}-r", bootstrapFrom=source, walStorage="10Gi"), Object)


async def test_bootstrap_source_cannot_be_added_to_existing_cluster(platform: Platform) -> None:
    refused = await platform.change(CLUSTERS, platform.mark, {"bootstrapFrom": {"cluster": {"name": "other"}}})
    assert "bootstrapFrom can't be added or removed" in str(refused)


async def test_backup_destination_is_required_only_if_backups_are_enabled(platform: Platform) -> None:
    on = {"enabled": True, "schedule": "0 2 * * *"}
    assert "the class doesn't say where backups go" in str(await platform.cluster("kept", backup=on))
    assert isinstance(await platform.cluster(f"{platform.mark}-b", backup={**on, "enabled": False}), Object)


async def test_read_only_pooler_without_standbys_is_denied_only_if_explicit(
    platform: Platform,
) -> None:
    refused = await platform.cluster("single", instances=1, connectionPooler={"readOnly": True})
    assert "spec.connectionPooler.readOnly: there are no standbys with 1 instance" in str(refused)
    assert isinstance(await platform.cluster(f"{platform.mark}-s", instances=1), Object)


async def test_terminating_class_or_cluster_accepts_no_new_dependents(platform: Platform) -> None:
    going = f"{platform.mark}-going"
    held = [(CLUSTER_CLASSES, None, CLASS), (CLUSTERS, platform.here, {"class": platform.mark})]
    for path, where, spec in held:
        await platform.create(path, going, spec)
        await platform.kube.patch(path, going, where, {"metadata": {"finalizers": ["freehold.dev/test"]}})
        await platform.kube.delete(path, going, where)
    databases = {"clusterRef": {"name": going}, "databases": [{"name": "app"}]}
    refused = [
        await platform.create(CLUSTERS, "late", {"class": going}),
        await platform.create(DATABASES, "late", databases),
    ]
    for path, where, _ in held:
        await platform.kube.patch(path, going, where, {"metadata": {"finalizers": None}})
    assert all("is being deleted" in str(each) for each in refused)


async def test_names_invalid_for_services_are_denied(platform: Platform) -> None:
    for name in ("1db", "a.b", "x" * 51):
        for refused in (await platform.cluster(name), await platform.database(name, "app")):
            assert "metadata.name must have at most 50 characters" in str(refused)


async def test_storage_inherited_from_class_cannot_shrink(platform: Platform) -> None:
    refused = await platform.change(CLUSTERS, platform.mark, {"storage": "10Gi"})
    assert "10Gi is less than the 50Gi that there is" in str(refused)
    assert isinstance(await platform.change(CLUSTERS, platform.mark, {"storage": "60Gi"}), Object)


async def test_missing_class_is_denied(platform: Platform) -> None:
    refused = await platform.create(CLUSTERS, "new", {"class": f"{platform.mark}-not"})
    assert f"there is no PostgresClusterClass {platform.mark}-not" in str(refused)
