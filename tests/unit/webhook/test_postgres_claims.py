"""On each cluster, a database or role belongs to one PostgresDatabase across all namespaces."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import pytest

from freehold.admission.result import AdmissionResult, Cause, Outcome
from freehold.catalog.conflicts import OwnerDetail
from freehold.catalog.resolve import Unresolved, resolve_account, resolve_holder
from freehold.claims.model import Account
from freehold.claims.store import ClaimStore
from freehold.kube.getter import live_getter
from freehold.kube.objects import Object
from freehold.postgres.api.common import CLUSTERS, POSTGRES_GROUP
from freehold.postgres.api.database import DATABASE, PostgresDatabaseSpec
from freehold.postgres.api.postgres_role import ROLE
from freehold.snowflake.kinds.custom.field_export import FIELD_EXPORT, FieldExportSpec
from freehold_webhook.admission import AdmissionValidator
from freehold_webhook.review import AdmissionRequest
from tests.harness.fakes.memory_kube import MemoryKube


@pytest.fixture
def kube() -> MemoryKube:
    """An API server with the clusters dbs/orders and dbs/ledger, both open to all namespaces."""
    kube = MemoryKube()
    spec = {"class": "standard", "allowedNamespaces": ["*"], "allowedRoleOptions": ["additionalRoles"]}
    for name in ("orders", "ledger"):
        kube.put(CLUSTERS, name, "dbs", metadata={"uid": f"{name}-1"}, spec=spec)
    return kube


def _spec(*databases: str | Mapping[str, Any], cluster: str = "orders") -> dict[str, Any]:
    entries = [{"name": each} if isinstance(each, str) else dict(each) for each in databases]
    return {"clusterRef": {"name": cluster, "namespace": "dbs"}, "databases": entries}


async def admit(
    kube: MemoryKube, namespace: str, name: str, spec: dict[str, Any], old: dict[str, Any] | None = None
) -> AdmissionResult:
    """Return the admission result for a PostgresDatabase or PostgresRole. With `old`, the request is an update."""
    kind = ROLE.name if "name" in spec else DATABASE.name
    store = ClaimStore(kube, resolve_holder)
    admission = AdmissionValidator(store, store.get, allowed_hosts=[], conflict_detail=OwnerDetail.FULL)
    metadata = {"name": name, "namespace": namespace, "uid": f"{namespace}-{name}"}
    new, before = (Object({"kind": kind, "metadata": metadata, "spec": each}) if each else None for each in (spec, old))
    return await admission.review(
        AdmissionRequest(
            "7", "UPDATE" if old else "CREATE", POSTGRES_GROUP, kind, namespace, "", "jane", False, new, before
        )
    )


async def test_database_has_one_owner_across_namespaces(kube: MemoryKube) -> None:
    assert (await admit(kube, "a", "first", _spec("app"))).outcome is Outcome.ALLOWED
    result = await admit(kube, "b", "second", _spec("app"))
    assert (result.outcome, result.cause) == (Outcome.DENIED, Cause.CONFLICT)
    assert "is owned by PostgresDatabase a/first" in result.message


async def test_role_has_one_owner_across_databases(kube: MemoryKube) -> None:
    await admit(kube, "a", "first", _spec("app"))
    result = await admit(kube, "b", "second", _spec({"name": "other", "rwRoleName": "app_admin"}))
    assert (result.outcome, result.cause) == (Outcome.DENIED, Cause.CONFLICT)
    assert '"app_admin"' in result.message


async def test_claims_on_different_clusters_are_independent(kube: MemoryKube) -> None:
    await admit(kube, "a", "first", _spec("app"))
    assert (await admit(kube, "b", "second", _spec("app", cluster="ledger"))).outcome is Outcome.ALLOWED


async def test_recreated_cluster_has_new_account_key(kube: MemoryKube) -> None:
    spec = PostgresDatabaseSpec.model_validate(_spec("app"))
    before = await resolve_account(DATABASE, spec, "a", live_getter(kube))
    kube.put(CLUSTERS, "orders", "dbs", metadata={"uid": "orders-2"}, spec={"class": "standard"})
    after = await resolve_account(DATABASE, spec, "a", live_getter(kube))
    assert isinstance(before, Account)
    assert isinstance(after, Account)
    assert (before.key, after.key) == ("dbs/orders/orders-1", "dbs/orders/orders-2")
    assert before.name == after.name == "dbs/orders"


async def test_database_without_cluster_claims_nothing_yet(kube: MemoryKube) -> None:
    result = await admit(kube, "dbs", "first", _spec("app", cluster="missing"))
    assert result.outcome is Outcome.UNDECIDED
    assert "PostgresCluster dbs/missing in spec.clusterRef not found" in result.message
    spec = PostgresDatabaseSpec.model_validate(_spec("app", cluster="missing"))
    assert isinstance(await resolve_account(DATABASE, spec, "dbs", live_getter(kube)), Unresolved)


async def test_update_without_new_claims_needs_no_cluster(kube: MemoryKube) -> None:
    old = _spec("app", cluster="missing")
    result = await admit(kube, "dbs", "first", {**old, "paused": True}, old)
    assert (result.outcome, result.warnings) == (Outcome.ALLOWED, ())
    added = await admit(kube, "dbs", "first", _spec("app", "web", cluster="missing"), old)
    assert added.outcome is Outcome.UNDECIDED


async def test_update_claims_only_added_database_and_roles(kube: MemoryKube) -> None:
    await admit(kube, "a", "first", _spec("app"))
    written = len(kube.writes)
    assert (await admit(kube, "a", "first", _spec("app", "web"), _spec("app"))).outcome is Outcome.ALLOWED
    assert len(kube.writes) - written == 3


async def test_kubernetes_account_resolves_without_resource(kube: MemoryKube) -> None:
    source = {"resource": {"kind": "Warehouse", "name": "wh"}, "path": ".status.account"}
    spec = FieldExportSpec.model_validate({"from": source, "to": {"kind": "Secret", "name": "x", "key": "y"}})
    account = await resolve_account(FIELD_EXPORT, spec, "a", live_getter(kube))
    assert account == Account(key="kubernetes", name="Kubernetes")


async def test_name_of_a_postgres_role_has_one_owner_across_kinds(kube: MemoryKube) -> None:
    login = {"clusterRef": {"name": "orders", "namespace": "dbs"}, "name": "kim"}
    assert (await admit(kube, "a", "kim", login)).outcome is Outcome.ALLOWED
    for spec in (login, _spec({"name": "other", "rwRoleName": "kim"})):
        result = await admit(kube, "b", "second", spec)
        assert (result.cause, "is owned by PostgresRole a/kim" in result.message) == (Cause.CONFLICT, True)
