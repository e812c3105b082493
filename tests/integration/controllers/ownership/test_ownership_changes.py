"""Tests of ownership with both the webhook and the controllers running.

Covers transfers, restores, races, observe-only resources and webhook outages.
"""

from __future__ import annotations

import asyncio
import json
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest

from freehold_devstack.base.processes import wait_until
from freehold_devstack.cluster.api import ApiError
from freehold_devstack.cluster.controlplane import ControlPlane
from freehold_devstack.pki import LocalCA
from tests.harness.claim_records import record_of
from tests.harness.processes.apiserver import denial_message
from tests.harness.processes.chart import NAMESPACE
from tests.harness.processes.controllers import START_SECONDS, ControllerProcess
from tests.harness.processes.emulator import EmulatorProcess
from tests.harness.processes.webhook import WebhookDeployment
from tests.harness.tenants.seed import PASSWORD
from tests.harness.tenants.tenant import API, DEADLINE, Tenant

RUNS = 10
"""Repetitions of each race."""

CONTROLLER = f"system:serviceaccount:{NAMESPACE}:freehold-account"
"""A user that the admission policies allow to write claims."""

TenantPair = tuple[Tenant, Tenant]


@pytest.fixture(scope="module")
def deployment(
    control_plane: ControlPlane, emulator: EmulatorProcess, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[WebhookDeployment]:
    """Run a webhook for two tenant namespaces."""
    started = WebhookDeployment(control_plane, "freehold", LocalCA(), tmp_path_factory.mktemp("certificates"))
    started.prepare()
    try:
        replica = started.start_replica("--timeout=25", f"--allowed-hosts={emulator.host}:{emulator.port}")
        started.register(replica.url)
        wait_until(lambda: asyncio.run(replica.ready()), START_SECONDS, "the webhook to be ready")
        yield started
    finally:
        started.close()


@pytest.fixture(scope="module")
def tenants(
    control_plane: ControlPlane, emulator: EmulatorProcess, deployment: WebhookDeployment
) -> Iterator[TenantPair]:
    """Set up two tenants that use the same account."""
    first, second = (Tenant(control_plane, emulator, each) for each in deployment.namespaces)
    for each in (first, second):
        each.setup_provider("ANNA", PASSWORD)
        each.wait_ready("providerconfig", "default")
    yield first, second
    first.clear()
    second.clear()


@pytest.mark.parametrize("first", ["create", "prune"])
def test_transfer_to_other_namespace_sends_no_ddl(tenants: TenantPair, name: str, first: str) -> None:
    old, new = tenants
    resource = name.lower()
    old.apply("Database", resource, spec={"name": name, "comment": "ours"})
    old.wait_ready("database", resource)
    (before,), since = old.claims(name), old.emulator.sequence
    old.annotate("database", resource, transfer_to=f"{new.namespace}/{resource}")
    with pytest.raises(ApiError, match="is offered to this namespace"):
        new.apply("Database", resource, spec={"name": name, "comment": "ours"})
    new.annotate("Namespace", new.namespace, transfer_from=f"{old.namespace}/{resource}")
    if first == "create":
        new.apply("Database", resource, spec={"name": name, "comment": "ours"})
        (message,) = new.wait_for_reason("database", resource, "TransferPending")
        assert "a Database in another namespace" in message
        old.delete("database", resource)
    else:
        old.delete("database", resource)
        (message,) = old.wait_for_reason("database", resource, "DeleteBlocked")
        assert f"Database {new.namespace}/{resource}" in message
        new.apply("Database", resource, spec={"name": name, "comment": "ours"})
    old.wait_deleted("database", resource)
    new.wait_ready("database", resource)
    (after,) = new.claims(name)
    assert record_of(after)["proof"] == record_of(before)["proof"]
    assert after["holder"]["namespace"] == new.namespace
    sent = {each.text.split()[0] for each in new.emulator.statements(f'"{name}"', since=since)}
    assert not sent & {"CREATE", "ALTER", "DROP"}
    new.delete("database", resource)
    new.wait_deleted("database", resource)
    assert not new.emulator.exists("DATABASE", name)


def test_observe_only_resource_releases_object_to_other_owner(tenants: TenantPair, name: str) -> None:
    watcher, owner = tenants
    resource = name.lower()
    watcher.apply("Warehouse", resource, spec={"name": name})
    watcher.wait_ready("warehouse", resource)
    watcher.apply("Warehouse", resource, spec={"name": name, "managementPolicies": {"observeOnly": True}})
    watcher.wait_ready("warehouse", resource)
    assert not watcher.claims(name)
    owner.apply("Warehouse", resource, spec={"name": name, "managementPolicies": {"adoptionPolicy": "adopt"}})
    owner.wait_ready("warehouse", resource)
    with pytest.raises(ApiError, match="is owned by a Warehouse in another namespace"):
        watcher.patch("warehouse", resource, spec={"managementPolicies": {"observeOnly": False}})
    since = watcher.emulator.sequence
    watcher.delete("warehouse", resource)
    watcher.wait_deleted("warehouse", resource)
    owner.wait_ready("warehouse", resource)
    assert not watcher.emulator.statements(f'DROP .*"{name}"', since=since)


def test_one_of_many_resources_admitted_before_account_verification_owns_object(tenants: TenantPair, name: str) -> None:
    tenant, _ = tenants
    names = [f"{name.lower()}-{number}" for number in range(5)]
    provider = {"name": f"late-{name.lower()}"}
    for each in names:
        tenant.apply("Warehouse", each, spec={"name": name, "providerRef": provider})
    tenant.wait_for_reason("warehouse", names, "DependencyNotReady")
    assert not tenant.claims(name)
    tenant.setup_provider("ANNA", PASSWORD, name=provider["name"])
    reasons = wait_for_single_owner(tenant, "warehouse", names)
    assert sorted(reasons.values()) == ["Available", *["ConflictDetected"] * 4]
    (claim,) = tenant.claims(name)
    assert reasons[claim["holder"]["name"]] == "Available"


def test_controllers_resolve_conflicts_while_webhook_is_unregistered(
    deployment: WebhookDeployment, tenants: TenantPair, name: str
) -> None:
    tenant, _ = tenants
    names = [f"{name.lower()}-{number}" for number in range(4)]
    owned, probe = f"{name}_OWNED", f"{name.lower()}-probe"
    tenant.apply("Warehouse", f"{name.lower()}-owner", spec={"name": owned})
    tenant.wait_ready("warehouse", f"{name.lower()}-owner")
    tenant.control_plane.kubectl("delete", "validatingwebhookconfiguration", deployment.name)
    wait_until(
        lambda: not try_create(tenant, probe, owned, dryRun="All"),
        DEADLINE,
        "the API server to stop calling the webhook",
    )
    for each in names[:3]:
        tenant.apply("Warehouse", each, spec={"name": name})
    reasons = wait_for_single_owner(tenant, "warehouse", names[:3])
    assert sorted(reasons.values()) == ["Available", "ConflictDetected", "ConflictDetected"]
    deployment.register(deployment.replicas[0].url)
    wait_until(
        lambda: "is owned by" in try_create(tenant, names[3], name, dryRun="All"), DEADLINE, "admission to deny again"
    )
    assert "is owned by" in try_create(tenant, names[3], name)
    # A conflicting resource can still change fields other than its name, and can be deleted.
    winner, loser, other = sorted(reasons, key=lambda each: reasons[each])
    tenant.patch("warehouse", loser, spec={"comment": "mine"})
    tenant.delete("warehouse", loser)
    tenant.wait_deleted("warehouse", loser)
    tenant.wait_ready("warehouse", winner)
    tenant.delete("warehouse", winner)
    tenant.wait_ready("warehouse", other)


def test_concurrent_creates_of_one_resource_create_one_object(tenants: TenantPair, name: str) -> None:
    tenant, _ = tenants
    for run in range(RUNS):
        resource, object_names = f"{name.lower()}-{run}", [f"{name}_{run}_{letter}" for letter in "AB"]
        with ThreadPoolExecutor(2) as pool:
            futures = [pool.submit(try_create, tenant, resource, each) for each in object_names]
        accepted, denied = sorted(range(2), key=lambda index: futures[index].result())
        assert futures[accepted].result() == ""
        assert f'"{resource}" already exists' in futures[denied].result()
        tenant.wait_ready("warehouse", resource)
        assert [record_of(each)["proof"]["origin"] for each in tenant.claims(object_names[accepted])] == ["created"]
        assert not tenant.emulator.statements(f'CREATE .*"{object_names[denied]}"')


def test_claim_of_resource_denied_by_quota_is_garbage_collected(tenants: TenantPair, name: str) -> None:
    tenant, other = tenants
    resource, kinds = name.lower(), "count/warehouses.snowflake.freehold.dev"
    tenant.kubectl("create", "quota", "none", f"--hard={kinds}=0")
    try:
        wait_until(
            lambda: "quota: none" in try_create(tenant, resource, name, dryRun="All"),
            DEADLINE,
            "the quota to take effect",
        )
        assert "quota: none" in try_create(tenant, resource, name)
    finally:
        tenant.delete("resourcequota", "none")
    # The webhook created the claim before the quota was checked.
    (claim,) = tenant.claims(name)
    assert "proof" not in record_of(claim)
    assert "is owned by" in try_create(other, resource, name)
    expire_grace_period(tenant, name)
    wait_until(lambda: not tenant.claims(name), DEADLINE, "the claim to be removed")
    assert try_create(other, resource, name) == ""
    other.wait_ready("warehouse", resource)


def test_force_replace_alternates_drop_and_create(tenants: TenantPair, name: str) -> None:
    tenant, _ = tenants
    resource = name.lower()
    manifest = json.dumps(warehouse(tenant, resource, name))
    tenant.kubectl("create", "-f", "-", input=manifest)
    for _ in range(RUNS):
        tenant.kubectl("replace", "--force", "-f", "-", input=manifest)
    tenant.wait_ready("warehouse", resource)
    sent = tenant.emulator.statements(f'^(CREATE|DROP) WAREHOUSE "{name}"')
    assert {each.outcome for each in sent} == {"ok"}
    verbs = [each.text.split()[0] for each in sent]
    assert verbs == ["CREATE", "DROP"] * (len(verbs) // 2) + ["CREATE"]
    assert len(tenant.claims(name)) == 1


@pytest.mark.parametrize("with_claims", [True, False], ids=["with claims", "without claims"])
def test_restored_resource_owns_object_if_claim_was_restored(
    tenants: TenantPair, controllers: dict[str, ControllerProcess], name: str, with_claims: bool
) -> None:
    tenant, _ = tenants
    resource = name.lower()
    tenant.apply("Database", resource, spec={"name": name, "comment": "ours"})
    tenant.wait_ready("database", resource)
    claim, backup = get_claim(tenant, name), tenant.get("database", resource)
    assert backup is not None
    controllers["account"].stop()
    tenant.patch("database", resource, metadata={"finalizers": []})
    tenant.delete("database", resource)
    tenant.wait_deleted("database", resource)
    tenant.delete("claim", claim["metadata"]["name"])
    controllers["account"].start()
    since = tenant.emulator.sequence
    if with_claims:
        # Act as a backup tool that is allowed to restore claims.
        tenant.control_plane.api.impersonating(CONTROLLER).create(as_restored(claim))
    tenant.control_plane.api.create(as_restored(backup))
    if not with_claims:
        tenant.wait_for_reason("database", resource, "ResourceAlreadyExists")
        spec = {"name": name, "comment": "ours", "managementPolicies": {"adoptionPolicy": "adopt"}}
        tenant.apply("Database", resource, spec=spec)
    tenant.wait_ready("database", resource)
    (after,) = tenant.claims(name)
    assert record_of(after)["proof"]["createdOn"] == record_of(claim["spec"])["proof"]["createdOn"]
    assert record_of(after)["proof"]["origin"] == ("created" if with_claims else "adopted")
    assert not tenant.emulator.statements(f'(ALTER|DROP) .*"{name}"', since=since)
    assert bool(tenant.emulator.statements(f'CREATE .*"{name}"', since=since)) is not with_claims


def warehouse(tenant: Tenant, resource: str, name: str) -> dict[str, Any]:
    metadata = {"name": resource, "namespace": tenant.namespace}
    return {"apiVersion": API, "kind": "Warehouse", "metadata": metadata, "spec": {"name": name}}


def try_create(tenant: Tenant, resource: str, name: str, **query: str) -> str:
    """Create a Warehouse and return the denial message, or an empty string on success."""
    return denial_message(lambda: tenant.control_plane.api.create(warehouse(tenant, resource, name), **query))


def get_claim(tenant: Tenant, name: str) -> dict[str, Any]:
    """Return the full Claim resource for an object."""
    (claim,) = [each for each in tenant.items("claim") if each["spec"]["identity"]["fqn"] == f'"{name}"']
    return claim


def as_restored(resource: dict[str, Any]) -> dict[str, Any]:
    """Strip the status and server-generated metadata, as a backup tool does on restore."""
    kept = ("name", "namespace", "labels", "annotations", "finalizers")
    metadata = {key: value for key, value in resource["metadata"].items() if key in kept}
    return {**{key: resource[key] for key in ("apiVersion", "kind", "spec")}, "metadata": metadata}


def wait_for_single_owner(tenant: Tenant, kind: str, names: list[str]) -> dict[str, str]:
    """Wait until one resource owns the object and all others report a conflict. Return their Ready reasons."""
    reasons: dict[str, str] = {}

    def decided() -> bool:
        reasons.update({each: tenant.conditions(kind, each).get("Ready", {}).get("reason", "") for each in names})
        return sorted(reasons.values()) == ["Available", *["ConflictDetected"] * (len(names) - 1)]

    wait_until(decided, DEADLINE, "one resource to own the object", tenant.describe)
    return reasons


def expire_grace_period(tenant: Tenant, name: str) -> None:
    """Backdate an object's claim so that its grace period has expired."""
    claim = get_claim(tenant, name)
    claim["spec"]["holder"]["since"] = "2026-01-01T00:00:00Z"
    tenant.control_plane.api.impersonating(CONTROLLER).request(
        "PUT", tenant.path("claim", claim["metadata"]["name"]), claim
    )
