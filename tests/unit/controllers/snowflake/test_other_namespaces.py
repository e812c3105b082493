"""Tests that a resource that is not permitted or not verified has no effect on other namespaces."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from typing import Any

import pytest

from freehold.api.annotations import FINALIZER, RECONCILE_NOW, TRANSFER_ANNOTATION
from freehold.base.identity import Identity, Name
from freehold.catalog.resolve import claim_store
from freehold.claims.model import Holder, ObjectProof, new_claim
from freehold.claims.rules import GRACE_PERIOD
from freehold.kube.objects import NAMESPACES, Key
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.provider.config import PROVIDER_CONFIG
from freehold_cli.library.planner import session
from freehold_cli.library.planning.output import PlanAction
from freehold_controllers.snowflake.managed.removal.released_claims import ReleasedClaimCollector
from tests.harness.fakes.clock import START_TIME
from tests.harness.fakes.estate import plan_entries
from tests.harness.fakes.memory_kube import MemoryKube
from tests.harness.fakes.provider_config import ProviderConfigEnv
from tests.harness.fakes.reconciler import ACCOUNT, FrozenReflector, build_dependencies
from tests.harness.fakes.reconciler_rig import ReconcilerRig
from tests.harness.permissions import limited

SHARED = {"providerRef": {"name": "default", "namespace": "n"}}
CONFIG = {"account": "O-A", "authenticationType": "KeyPair"}
GRANT = "GrantPrivilegesToAccountRole"
USAGE = {
    "accountRole": "READER",
    "privileges": ["USAGE"],
    "onAccountObject": {"objectType": "DATABASE", "objectName": "D"},
}
TERMINATING = {"deletionTimestamp": "2026-11-30T11:00:00Z", "finalizers": [FINALIZER]}


@pytest.fixture
def rig() -> ReconcilerRig:
    rig = ReconcilerRig(["CREATE ROLE R", "CREATE ROLE READER", "GRANT ROLE ACCOUNTADMIN TO ROLE R"])
    rig.cached_kinds = (NAMESPACES.kind, "Schema", GRANT)
    return rig


def put_tenant_resource(kube: MemoryKube, kind: str, spec: dict[str, Any], **metadata: Any) -> Key:
    kube.put(KINDS[kind].resource.path, "theirs", "tenant", metadata={"generation": 1, **metadata}, spec=spec)
    return Key(kind, "tenant", "theirs")


def put_tenant_config(kube: MemoryKube, **status: object) -> None:
    kube.put(NAMESPACES, "tenant")
    verified = {"account": ACCOUNT.model_dump(), **status}
    metadata = {"annotations": {RECONCILE_NOW: "1"}}
    kube.put(PROVIDER_CONFIG.path, "default", "tenant", metadata=metadata, spec=CONFIG, status=verified)


async def put_claim(kube: MemoryKube, key: Key, *parts: str, provider: str | None = None) -> None:
    """Store a claim as the webhook does. With `provider`, it has proof of ownership."""
    kind = KINDS[key.kind]
    holder = Holder(group=kind.resource.path.group, kind=key.kind, namespace=key.namespace, name=key.name, uid="")
    store = claim_store(kube)
    claim = await store.create(new_claim(Identity(ACCOUNT.key, kind.object_class, Name(parts)), ACCOUNT.name, holder))
    if provider:
        proof = ObjectProof(origin="created", created_on=START_TIME, role="R", time=START_TIME, provider=provider)
        await store.replace(claim, claim.spec.with_lifecycle(proof=proof))


@pytest.mark.parametrize(
    ("allowed", "created_with", "blocks"),
    [([], None, False), ([], "tenant/default", False), ([], "n/default", True), (["tenant"], None, True)],
)
async def test_only_permitted_resources_block_the_deletion_of_a_provider_config(
    allowed: list[str], created_with: str | None, blocks: bool
) -> None:
    env = ProviderConfigEnv()
    await env.reconcile()
    env.config.raw["spec"].update(CONFIG, allowedNamespaces=allowed)
    env.config.raw["metadata"].update(TERMINATING)
    key = put_tenant_resource(env.kube, "Warehouse", {"name": "W", **SHARED}, **TERMINATING)
    await put_claim(env.kube, key, "W", provider=created_with)
    for path in (PROVIDER_CONFIG.path, KINDS["Warehouse"].resource.path):
        cache = FrozenReflector(env.kube, path)
        cache.synced.set()
        env.dependencies.reflectors[path.kind] = cache  # type: ignore[index]  # The fake has a dictionary.
    await env.reconciler(Key(PROVIDER_CONFIG.kind, "n", "default"), 0.0)
    assert ((PROVIDER_CONFIG.path.plural, "n", "default") in env.kube.objects) is blocks


@pytest.mark.parametrize("platform", [False, True])
@pytest.mark.parametrize("kind", ["User", "AccountRole"])
async def test_only_platform_namespaces_protect_the_login_objects_of_others(
    rig: ReconcilerRig, kind: str, platform: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    key = rig.apply(kind, "x", {"name": "WEAK"})
    assert await rig.reconcile(key)
    put_tenant_config(rig.kube, user="WEAK", role="WEAK")
    monkeypatch.setattr(rig, "adjust", partial(replace, platform_namespaces=frozenset(["tenant"] * platform)))
    if kind == "User":
        rig.delete(key)
    else:
        rig.stored(key)["spec"] = {"name": "RENAMED", "previousName": "WEAK"}
    assert bool(await rig.reconcile(key)) is not platform


@pytest.mark.parametrize("platform", [False, True])
async def test_status_shows_a_platform_namespace(platform: bool) -> None:
    env = ProviderConfigEnv()
    object.__setattr__(env.dependencies, "platform_namespaces", frozenset(["n"] * platform))
    await env.reconcile()
    assert env.config.status.get("platform", False) is platform


@pytest.mark.parametrize("platform", [False, True])
async def test_plan_protects_the_logins_of_platform_namespaces(
    rig: ReconcilerRig, platform: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    key = rig.apply("User", "x", {"name": "THEIRS"})
    assert await rig.reconcile(key)
    put_tenant_config(rig.kube, user="THEIRS", platform=platform)
    monkeypatch.setattr(session, "SnowflakeClient", lambda *_, **__: rig.client())
    monkeypatch.setenv("SNOWFLAKE_USER", "U")
    monkeypatch.setenv("SNOWFLAKE_PASSWORD", "p")
    (entry,) = await plan_entries(rig.kube, [], prune=True, namespace="n")
    assert entry.action is (PlanAction.DENY if platform else PlanAction.DROP)


@pytest.mark.parametrize("provider", [None, "tenant/default"])
async def test_child_of_another_namespace_blocks_a_drop_only_if_it_owns_its_object(
    rig: ReconcilerRig, provider: str | None
) -> None:
    key = rig.apply("Database", "db", {"name": "D"})
    await rig.reconcile(key)
    child = put_tenant_resource(rig.kube, "Schema", {"name": "S", "databaseName": "D", "paused": True})
    await put_claim(rig.kube, child, "D", "S", provider=provider)
    assert await rig.reconcile(rig.delete(key)) == ([] if provider else ['DROP DATABASE "D"'])


async def test_paused_resource_of_a_denied_namespace_does_not_keep_a_name(rig: ReconcilerRig) -> None:
    await put_claim(rig.kube, put_tenant_resource(rig.kube, "Database", {"name": "D", "paused": True, **SHARED}), "D")
    rig.kube.advance(GRACE_PERIOD)
    assert await rig.reconcile(rig.apply("Database", "db", {"name": "D"}))


async def test_denied_resource_releases_its_pending_claim(rig: ReconcilerRig) -> None:
    key = rig.apply("Database", "db", {"name": "D"})
    await put_claim(rig.kube, key, "D")
    rig.apply_provider_config(allowedObjects=limited(DATABASE=["OTHER"]))
    assert not await rig.reconcile(key)
    assert not rig.claims


async def test_condition_is_the_same_for_a_missing_and_a_closed_provider_config(rig: ReconcilerRig) -> None:
    key = rig.apply("Database", "db", {"name": "D", "providerRef": {"name": "default", "namespace": "tenant"}})
    await rig.reconcile(key)
    missing = rig.sync_error(key)
    put_tenant_config(rig.kube)
    await rig.reconcile(key)
    assert rig.sync_error(key) == missing


async def test_forbidden_reference_does_not_reveal_its_target(rig: ReconcilerRig) -> None:
    rig.apply_provider_config(allowedRefNamespaces=["n"])
    reference = {"name": "theirs", "namespace": "tenant"}
    key = rig.apply("Sequence", "q", {"name": "Q", "databaseName": "D", "schemaRef": reference})
    await rig.reconcile(key)
    missing = rig.sync_error(key)
    put_tenant_resource(rig.kube, "Schema", {"name": "S", "databaseName": "SECRET"})
    await rig.reconcile(key)
    assert rig.sync_error(key) == missing


@pytest.mark.parametrize("successor", [{"paused": True}, {"providerRef": {"name": "default", "namespace": "tenant"}}])
async def test_paused_or_denied_successor_does_not_keep_a_grant(rig: ReconcilerRig, successor: dict[str, Any]) -> None:
    rig.sql("CREATE DATABASE D", role="R")
    put_tenant_config(rig.kube)
    key = rig.apply(GRANT, "first", USAGE)
    await rig.reconcile(key)
    rig.apply(GRANT, "second", {**USAGE, **successor})
    assert [each.split()[0] for each in await rig.reconcile(rig.delete(key))] == ["REVOKE"]


async def test_object_is_not_transferred_to_a_denied_namespace(rig: ReconcilerRig) -> None:
    key = rig.apply("Database", "db", {"name": "D"}, annotations={TRANSFER_ANNOTATION: "tenant/theirs"})
    await rig.reconcile(key)
    put_tenant_resource(rig.kube, "Database", {"name": "D", **SHARED})
    assert not await rig.reconcile(rig.delete(key))
    assert [each.spec["holder"]["namespace"] for each in rig.claims] == ["n"]


async def test_provider_config_of_a_tenant_does_not_observe_released_objects_of_others(rig: ReconcilerRig) -> None:
    key = rig.apply("Database", "db", {"name": "D", "deletionPolicy": "Orphan"})
    await rig.reconcile(key)
    await rig.reconcile(rig.delete(key))
    put_tenant_config(rig.kube)
    rig.queries.clear()
    async with rig.client() as client:
        await ReleasedClaimCollector(build_dependencies(rig.kube, client, lambda: 0.0, [])).collect_due()
    assert rig.claims
    assert not rig.queries


async def test_spec_that_was_never_applied_learns_nothing_of_a_drop(rig: ReconcilerRig) -> None:
    for each in ("CREATE DATABASE D", "CREATE SCHEMA D.S"):
        rig.sql(each, role="R")
    place = {"databaseName": "D", "schemaName": "S"}
    key = rig.apply("Sequence", "q", {"name": "Q", **place, "deletionPolicy": "Delete"})
    await rig.reconcile(key)
    spec: dict[str, object] = {"name": "T", **place, "columns": [{"name": "A", "type": "NUMBER", "sequence": "D.S.Q"}]}
    spec["providerRef"] = {"name": "default", "namespace": "n"}
    for namespace in ("n", "tenant"):
        rig.kube.put(KINDS["Table"].resource.path, "t", namespace, spec=spec, status={"account": ACCOUNT.name})
    rig.cached_kinds = ("Table",)
    await rig.reconcile(rig.delete(key))
    assert [reason for reason, _ in rig.events].count("DanglingReference") == 1
