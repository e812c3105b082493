"""Tests of blocked deletions and of the ProviderConfig's deletion settings."""

from __future__ import annotations

import json
from datetime import UTC, datetime, timedelta

from freehold.api.annotations import PHASE_LABEL
from freehold_devstack.base.processes import wait_until
from tests.harness.tenants.seed import PASSWORD, PLATFORM_NAMESPACE
from tests.harness.tenants.tenant import DEADLINE, Tenant


def count_drops(tenant: Tenant, name: str) -> int:
    return len([each for each in tenant.emulator.statements(f'DROP .*"{name}') if each.outcome == "ok"])


def create_databases(tenant: Tenant, name: str, count: int) -> list[str]:
    names = [f"db{number}" for number in range(count)]
    for each in names:
        tenant.apply("Database", each, spec={"name": f"{name}{each}"})
    tenant.wait_ready("database", *names)
    return names


def test_drops_beyond_hourly_limit_wait_for_confirmation(tenant: Tenant, name: str) -> None:
    tenant.apply_provider("ANNA", deletion={"default": "Delete", "maxPerHour": 2})
    names = create_databases(tenant, name, 4)
    tenant.apply("Warehouse", "wh", spec={"name": name})
    tenant.wait_ready("warehouse", "wh")
    tenant.delete("database", *names)
    wait_until(lambda: count_drops(tenant, name) == 2, DEADLINE, "two databases to be dropped", tenant.describe)

    def waiting() -> list[str]:
        return [each for each in names if tenant.get("database", each)]

    wait_until(lambda: len(waiting()) == 2, DEADLINE, "two resources to be deleted", tenant.describe)
    remaining = waiting()
    for message in tenant.wait_for_reason("database", remaining, "DeleteBlocked", "DeleteBlocked"):
        assert "reached its limit of 2 drops per hour for objects that hold data" in message
    # Objects without data do not count toward the limit.
    tenant.delete("warehouse", "wh")
    tenant.wait_deleted("warehouse", "wh")
    tenant.annotate("providerconfig", "default", confirm_deletions_until="soon")
    for each in remaining:
        wait_until(
            lambda each=each: "'soon' is invalid" in tenant.conditions("database", each)["DeleteBlocked"]["message"],  # type: ignore[misc]
            DEADLINE,
            "the error to be reported",
            tenant.describe,
        )
    later = datetime.now(UTC) + timedelta(minutes=10)
    tenant.annotate("providerconfig", "default", confirm_deletions_until=later.isoformat(timespec="seconds"))
    wait_until(lambda: count_drops(tenant, name) == 5, DEADLINE, "the other databases to be dropped", tenant.describe)
    tenant.wait_deleted("database", *names)


def test_hourly_limit_counts_drops_of_both_controllers(tenant: Tenant, name: str) -> None:
    tenant.apply_provider("ANNA", deletion={"default": "Delete", "maxPerHour": 1})
    tenant.apply("Database", "db", spec={"name": name})
    tenant.apply("Schema", "s", spec={"name": "S", "databaseRef": {"name": "db"}})
    tenant.wait_ready("schema", "s")
    tenant.delete("schema", "s")
    tenant.wait_deleted("schema", "s")
    tenant.delete("database", "db")
    tenant.wait_for_reason("database", "db", "DeleteBlocked", "DeleteBlocked")
    provider_config = tenant.get("providerconfig", "default")
    assert provider_config is not None
    assert len(provider_config["status"]["recentDrops"]) == 1
    assert tenant.emulator.exists("DATABASE", name)


def test_abandon_dependents_releases_all_resources_while_login_fails(tenant: Tenant, name: str) -> None:
    names = create_databases(tenant, name, 3)
    before = tenant.emulator.sequence
    tenant.apply_secret("default", "wrong")
    tenant.wait_for_reason("providerconfig", "default", "CredentialsError")
    tenant.delete("database", *names)
    tenant.wait_for_reason("database", names, "DependencyNotReady", "DeleteBlocked")
    tenant.annotate("providerconfig", "default", abandon_dependents="true")
    wait_until(
        lambda: not any(tenant.get("database", each) for each in names),
        DEADLINE,
        "the resources to be deleted",
        tenant.describe,
    )
    assert not tenant.emulator.statements(f'"{name}', since=before)
    assert all(tenant.emulator.exists("DATABASE", f"{name}{each}") for each in names)
    tenant.apply_secret("default", PASSWORD)
    tenant.wait_ready("providerconfig", "default")


def test_orphan_and_abandon_skip_provider_restrictions_and_login(tenant: Tenant, name: str) -> None:
    tenant.apply("Database", "db", spec={"name": name})
    tenant.apply("Schema", "s", spec={"name": "S", "databaseRef": {"name": "db"}, "deletionPolicy": "Orphan"})
    tenant.wait_ready("schema", "s")
    tenant.apply_provider("ANNA", allowedNamespaces=["elsewhere"], allowedKinds=["Warehouse"])
    tenant.apply_secret("default", "wrong")
    tenant.wait_for_reason("providerconfig", "default", "CredentialsError")
    tenant.delete("schema", "s")
    tenant.wait_deleted("schema", "s")
    tenant.delete("database", "db")
    tenant.annotate("database", "db", abandon_on_delete="true")
    tenant.wait_deleted("database", "db")
    assert tenant.emulator.exists("DATABASE", name)
    tenant.apply_secret("default", PASSWORD)
    tenant.wait_ready("providerconfig", "default")


def test_namespace_deletion_keeps_data_masked_until_it_is_dropped_by_hand(
    tenant: Tenant, other_tenant: Tenant, name: str
) -> None:
    tenant.apply_provider("ANNA", deletion={})
    in_schema = {"schemaRef": {"name": "x"}}
    masking: dict[str, object] = {"policyRef": {"name": "x"}, "tableRef": {"name": "x"}, "columnName": "A"}
    specs: dict[str, dict[str, object]] = {
        "Database": {"name": name},
        "Schema": {"name": "S", "databaseRef": {"name": "x"}},
        "Table": {**in_schema, "name": "T", "columns": [{"name": "A", "type": "VARCHAR"}]},
        "MaskingPolicy": {**in_schema, "name": "P", "signature": [{"name": "V", "type": "VARCHAR"}], "body": "'*'"},
        "MaskingPolicyApplication": masking,
    }
    for kind, spec in specs.items():
        tenant.apply(kind, "x", spec=spec)
    tenant.wait_ready("MaskingPolicyApplication", "x")
    since = tenant.emulator.sequence
    tenant.delete_namespace()
    tenant.wait_deleted("namespace", tenant.namespace)
    assert not tenant.emulator.statements(f'^(ALTER|DROP) .*"{name}"', since=since, outcome="ok")

    def phases() -> list[str]:
        claims = json.loads(other_tenant.kubectl("get", "claims.freehold.dev", "--output=json").stdout)["items"]
        return [each["metadata"]["labels"][PHASE_LABEL] for each in claims if name in each["spec"]["identity"]["fqn"]]

    assert phases() == ["Released"] * 4
    tenant.emulator.sql(f'DROP DATABASE "{name}"', "FREEHOLD")
    # Only the platform team's ProviderConfigs observe the objects of a deleted namespace.
    platform = Tenant(tenant.control_plane, tenant.emulator, PLATFORM_NAMESPACE).create_namespace()
    platform.setup_provider("ANNA", PASSWORD)
    platform.wait_ready("providerconfig", "default")
    platform.annotate("providerconfig", "default", reconcile_now="1")
    wait_until(lambda: not phases(), DEADLINE, "the Released claims to be deleted")
    platform.clear()
