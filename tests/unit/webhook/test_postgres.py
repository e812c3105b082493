"""Tests for admission of PostgreSQL kinds: class and cluster rules, and claims on databases and roles."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import pytest

from freehold.kinds.resources import CUSTOM_KINDS
from freehold.kube.objects import Object
from freehold_webhook.review import AdmissionRequest, AdmissionResult, Cause, Outcome
from tests.unit.webhook.test_admission import World

CLASS: Mapping[str, Any] = {
    "provisioner": "postgresql.cnpg.io",
    "config": {"instances": 3, "postgresVersion": "17", "connectionPooler": {"enabled": True}},
    "cnpg": {"connectionPooler": {}},
}
CLUSTER: Mapping[str, Any] = {"class": "standard"}
APP: Mapping[str, Any] = {"clusterRef": {"name": "orders"}, "databases": [{"name": "app"}]}


class Site(World):
    """Admission with the class `standard` and the cluster a/orders."""

    def __init__(self) -> None:
        super().__init__()
        self.put("PostgresClusterClass", "standard", "", CLASS)
        self.put("PostgresCluster", "orders", "a", CLUSTER)

    def put(self, kind: str, name: str, namespace: str, spec: Mapping[str, Any], **metadata: Any) -> Object:
        path = CUSTOM_KINDS[kind].resource.path
        return self.kube.put(path, name, namespace, spec=dict(spec), metadata=metadata)

    async def request(
        self,
        kind: str,
        name: str,
        spec: Mapping[str, Any],
        *,
        namespace: str = "a",
        old: Mapping[str, Any] | None = None,
        dry_run: bool = False,
    ) -> AdmissionResult:
        """Review a CREATE request, or an UPDATE request if `old` is given."""
        path = CUSTOM_KINDS[kind].resource.path
        metadata = {"name": name, "namespace": namespace, "uid": name}

        def resource(of: Mapping[str, Any]) -> Object:
            return Object({"apiVersion": path.api_version, "kind": kind, "metadata": metadata, "spec": of})

        before = None if old is None else resource(old)
        operation = "CREATE" if old is None else "UPDATE"
        return await self.admission.review(
            AdmissionRequest("7", operation, path.group, kind, namespace, "", "jane", dry_run, resource(spec), before)  # type: ignore[arg-type]
        )

    async def cluster(self, name: str = "new", **spec: Any) -> AdmissionResult:
        """Review a new cluster of the class `standard`."""
        return await self.request("PostgresCluster", name, {**CLUSTER, **spec})

    async def databases(self, name: str, *names: str, namespace: str = "a", **facts: Any) -> AdmissionResult:
        """Review a new PostgresDatabase on cluster a/orders and store it if allowed."""
        reference = {"name": "orders", "namespace": "a"}
        spec = {"clusterRef": reference, "databases": [{"name": each, **facts} for each in names]}
        verdict = await self.request("PostgresDatabase", name, spec, namespace=namespace)
        if verdict.outcome is Outcome.ALLOWED:
            self.put("PostgresDatabase", name, namespace, spec)
        return verdict


@pytest.fixture
def site() -> Site:
    return Site()


async def test_cluster_with_missing_class_is_denied(site: Site) -> None:
    verdict = await site.request("PostgresCluster", "new", {"class": "standart"})
    assert (verdict.outcome, verdict.cause) == (Outcome.DENIED, Cause.INVALID)
    assert verdict.message.startswith("spec.class: there is no PostgresClusterClass standart")


async def test_cluster_with_deleted_class_can_be_paused_and_changed(site: Site) -> None:
    old = {"class": "gone"}
    verdict = await site.request("PostgresCluster", "orders", {**old, "hibernated": True}, old=old)
    assert verdict.outcome is Outcome.UNDECIDED
    assert "PostgresClusterClass gone in spec.class doesn't exist" in verdict.message
    paused = await site.request("PostgresCluster", "orders", {**old, "paused": True}, old=old)
    assert paused.outcome is Outcome.ALLOWED


async def test_terminating_class_or_cluster_accepts_no_new_resources(site: Site) -> None:
    deleted = "2026-12-01T00:00:00Z"
    site.put("PostgresClusterClass", "going", "", CLASS, deletionTimestamp=deleted, finalizers=["x"])
    site.put("PostgresCluster", "going", "a", CLUSTER, deletionTimestamp=deleted, finalizers=["x"])
    cluster = await site.request("PostgresCluster", "new", {"class": "going"})
    database = await site.request("PostgresDatabase", "app", {**APP, "clusterRef": {"name": "going"}})
    for verdict in (cluster, database):
        assert verdict.outcome is Outcome.DENIED
        assert "is being deleted" in verdict.message


@pytest.mark.parametrize(
    ("spec", "message"),
    [
        ({"postgresVersion": "16"}, "older than the class's 17"),
        ({"connectionPooler": {"readOnly": True}, "instances": 1}, "there are no standbys with 1 instance"),
        ({"backup": {"enabled": True, "schedule": "0 2 * * *"}}, "the class doesn't say where backups go"),
        ({"postgresqlConfig": {"port": "5433"}}, "port is CloudNativePG's own to set"),
        (
            {"bootstrapFrom": {"volumeSnapshot": {"storage": "data", "walStorage": "wal"}}},
            "set spec.walStorage to the size of that volume",
        ),
    ],
)
async def test_invalid_effective_spec_is_denied(site: Site, spec: dict[str, Any], message: str) -> None:
    verdict = await site.cluster(**spec)
    assert (verdict.outcome, verdict.cause) == (Outcome.DENIED, Cause.INVALID)
    assert message in verdict.message


async def test_class_setting_disabled_by_cluster_is_not_validated(site: Site) -> None:
    backed_up = {"backup": {"enabled": True, "schedule": "0 2 * * *"}}
    broken = {**CLASS, "config": {**CLASS["config"], **backed_up}}
    site.put("PostgresClusterClass", "backed-up", "", broken)
    on = await site.request("PostgresCluster", "new", {"class": "backed-up"})
    off = await site.request("PostgresCluster", "new", {"class": "backed-up", "backup": {"enabled": False}})
    assert "the class doesn't say where backups go" in on.message
    assert off.outcome is Outcome.ALLOWED


async def test_existing_error_only_warns_on_update(site: Site) -> None:
    old = {**CLUSTER, "postgresVersion": "16"}
    verdict = await site.request("PostgresCluster", "orders", {**old, "instances": 2}, old=old)
    assert verdict.outcome is Outcome.ALLOWED
    assert [each for each in verdict.warnings if "older than the class's 17" in each] == list(verdict.warnings)


async def test_storage_cannot_shrink_below_class_default(site: Site) -> None:
    verdict = await site.request("PostgresCluster", "orders", {**CLUSTER, "storage": "10Gi"}, old=CLUSTER)
    assert (verdict.outcome, verdict.cause) == (Outcome.DENIED, Cause.IMMUTABLE_FIELD)
    assert "10Gi is less than the 50Gi that there is" in verdict.message


async def test_trust_authentication_warns(site: Site) -> None:
    verdict = await site.cluster(pgHBA=["host all all all trust"])
    assert verdict.outcome is Outcome.ALLOWED
    assert "without a password" in verdict.warnings[0]


async def test_unreadable_class_is_undecided(site: Site) -> None:
    site.put("PostgresClusterClass", "newer", "", {**CLASS, "sharding": {}})
    verdict = await site.request("PostgresCluster", "new", {"class": "newer"})
    assert verdict.outcome is Outcome.UNDECIDED
    assert "has a spec that this release can't read" in verdict.message


async def test_database_with_missing_cluster_is_undecided(site: Site) -> None:
    verdict = await site.request("PostgresDatabase", "app", {**APP, "clusterRef": {"name": "later"}})
    assert (verdict.outcome, verdict.cause) == (Outcome.UNDECIDED, Cause.DEPENDENCY)
    assert "PostgresCluster a/later in spec.clusterRef doesn't exist" in verdict.message


async def test_cluster_allows_only_listed_namespaces(site: Site) -> None:
    refused = await site.databases("app", "app", namespace="b")
    site.put("PostgresCluster", "orders", "a", {**CLUSTER, "allowedNamespaces": ["b"]})
    assert refused.outcome is Outcome.DENIED
    assert "PostgresCluster a/orders isn't open to namespace b" in refused.message
    assert (await site.databases("app", "app", namespace="b")).outcome is Outcome.ALLOWED


async def test_untrusted_extension_must_be_allowed_by_cluster(site: Site) -> None:
    refused = await site.databases("app", "app", extensions=["pgcrypto", "dblink"])
    assert refused.outcome is Outcome.DENIED
    assert "spec.databases[0].extensions: PostgresCluster a/orders doesn't allow dblink:" in refused.message
    site.put("PostgresCluster", "orders", "a", {**CLUSTER, "allowedExtensions": ["dblink"]})
    assert (await site.databases("app", "app", extensions=["pgcrypto", "dblink"])).outcome is Outcome.ALLOWED


async def test_a_database_on_a_cluster_has_one_owner(site: Site) -> None:
    assert (await site.databases("first", "app")).outcome is Outcome.ALLOWED
    verdict = await site.databases("second", "app", adminRoleName="o_admin", rwRoleName="o_rw")
    assert (verdict.outcome, verdict.cause) == (Outcome.DENIED, Cause.CONFLICT)
    assert 'database "app" on PostgresCluster a/orders is owned by PostgresDatabase a/first' in verdict.message


async def test_a_role_on_a_cluster_has_one_owner(site: Site) -> None:
    assert (await site.databases("first", "app")).outcome is Outcome.ALLOWED
    verdict = await site.databases("second", "web", rwRoleName="app_rw")
    assert (verdict.outcome, verdict.cause) == (Outcome.DENIED, Cause.CONFLICT)
    assert 'role "app_rw" on PostgresCluster a/orders is owned by PostgresDatabase a/first' in verdict.message


async def test_an_owner_in_another_namespace_is_not_named(site: Site) -> None:
    site.put("PostgresCluster", "orders", "a", {**CLUSTER, "allowedNamespaces": ["*"]})
    await site.databases("hidden", "app")
    verdict = await site.databases("second", "app", namespace="b")
    assert verdict.outcome is Outcome.DENIED
    assert "is owned by a PostgresDatabase in another namespace" in verdict.message
    assert "hidden" not in verdict.message


async def test_same_database_name_on_two_clusters_does_not_conflict(site: Site) -> None:
    site.put("PostgresCluster", "other", "a", CLUSTER)
    await site.databases("first", "app")
    verdict = await site.request("PostgresDatabase", "second", {**APP, "clusterRef": {"name": "other"}})
    assert verdict.outcome is Outcome.ALLOWED


async def test_a_dry_run_claims_nothing(site: Site) -> None:
    assert (await site.request("PostgresDatabase", "app", APP, dry_run=True)).outcome is Outcome.ALLOWED
    assert (await site.request("PostgresCluster", "new", CLUSTER, dry_run=True)).outcome is Outcome.ALLOWED
    assert (await site.databases("second", "app")).outcome is Outcome.ALLOWED


async def test_update_claims_only_added_databases(site: Site) -> None:
    await site.databases("first", "app")
    await site.databases("second", "web")
    grown = {**APP, "databases": [*APP["databases"], {"name": "web", "adminRoleName": "x", "rwRoleName": "y"}]}
    verdict = await site.request("PostgresDatabase", "first", grown, old=APP)
    assert 'database "web"' in verdict.message
    renamed = {**APP, "databases": [*APP["databases"], {"name": "shop"}]}
    assert (await site.request("PostgresDatabase", "first", renamed, old=APP)).outcome is Outcome.ALLOWED


@pytest.mark.parametrize("database", [{"name": "postgres"}, {"name": "pg"}, {"name": "app", "rwRoleName": "cnpg_x"}])
async def test_reserved_names_are_denied(site: Site, database: dict[str, Any]) -> None:
    verdict = await site.request("PostgresDatabase", "app", {**APP, "databases": [database]})
    assert (verdict.outcome, verdict.cause) == (Outcome.DENIED, Cause.INVALID)


async def test_class_pooler_config_is_validated(site: Site) -> None:
    poolers = {"connectionPooler": {"config": {"pool_mode": "statement"}}}
    verdict = await site.request("PostgresClusterClass", "new", {**CLASS, "cnpg": poolers}, namespace="")
    assert (verdict.outcome, verdict.cause) == (Outcome.DENIED, Cause.INVALID)
    assert verdict.message.startswith("spec.cnpg.connectionPooler.config")
    assert (await site.request("PostgresClusterClass", "new", CLASS, namespace="")).outcome is Outcome.ALLOWED


async def test_disallowed_namespace_cannot_add_claims_by_update(site: Site) -> None:
    old = {**APP, "clusterRef": {"name": "orders", "namespace": "a"}}
    site.put("PostgresDatabase", "early", "b", old)

    async def listing(**entry: str) -> Outcome:
        spec = {**old, "databases": [entry]}
        return (await site.request("PostgresDatabase", "early", spec, namespace="b", old=old)).outcome

    assert await listing(name="app", deletionPolicy="Retain") is Outcome.ALLOWED
    assert await listing(name="shop") is Outcome.DENIED
    assert (await site.databases("rightful", "shop")).outcome is Outcome.ALLOWED
