"""Tests that foreign objects are never modified and that ownership survives failures."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor

from freehold_devstack.base.processes import wait_until
from tests.harness.claim_records import record_of
from tests.harness.processes.controllers import ControllerProcess
from tests.harness.tenants.seed import PASSWORD
from tests.harness.tenants.tenant import DEADLINE, Tenant


def test_controller_killed_before_recording_ownership_recovers_object(
    tenant: Tenant, controllers: dict[str, ControllerProcess], name: str
) -> None:
    # The CREATE succeeds, its response is lost, and the process is killed while waiting for it.
    tenant.emulator.fault(f'^CREATE DATABASE "{name}"', "drop-after", times=100)
    tenant.apply("Database", "db", spec={"name": name, "comment": "ours"})
    created = f'^CREATE DATABASE "{name}"'
    wait_until(lambda: bool(tenant.emulator.statements(created, outcome="ok")), DEADLINE, "the CREATE to be executed")
    controllers["account"].kill()
    tenant.emulator.clear_faults()
    controllers["account"].start()
    tenant.wait_ready("database", "db")
    outcomes = [each.outcome for each in tenant.emulator.statements(created)]
    assert outcomes[0] == "ok"
    assert set(outcomes[1:]) <= {"002002"}
    assert ownership_proof(tenant, name)["origin"] == "created"


def test_lost_create_response_is_recovered_without_restart(tenant: Tenant, name: str) -> None:
    tenant.emulator.fault(f'^CREATE WAREHOUSE "{name}"', "drop-after", times=1)
    tenant.apply("Warehouse", "wh", spec={"name": name})
    tenant.wait_ready("warehouse", "wh")
    assert ownership_proof(tenant, name)["origin"] == "created"


def test_foreign_object_is_not_altered_or_dropped(tenant: Tenant, name: str) -> None:
    tenant.emulator.sql(f"CREATE DATABASE \"{name}\" COMMENT = 'theirs'", role="SYSADMIN")
    before = tenant.emulator.sequence
    tenant.apply("Database", "db", spec={"name": name, "comment": "ours"})
    tenant.wait_for_reason("database", "db", "ResourceAlreadyExists")
    tenant.apply("Database", "db", spec={"name": name, "comment": "still ours"})
    tenant.wait_for_reason("database", "db", "ResourceAlreadyExists")
    tenant.delete("database", "db")
    tenant.wait_deleted("database", "db")
    sent = [each for each in tenant.emulator.statements(f'"{name}"', since=before) if each.role == "FREEHOLD"]
    assert {each.text.split()[0] for each in sent} <= {"CREATE", "SHOW"}
    assert {each.outcome for each in sent if each.text.startswith("CREATE")} == {"002002"}
    assert tenant.emulator.exists("DATABASE", name)


def test_adoption_policy_adopts_existing_object(tenant: Tenant, name: str) -> None:
    tenant.emulator.sql(f'CREATE WAREHOUSE "{name}"', role="FREEHOLD")
    policies = {"adoptionPolicy": "adopt"}
    tenant.apply("Warehouse", "wh", spec={"name": name, "comment": "ours", "managementPolicies": policies})
    tenant.wait_ready("warehouse", "wh")
    assert ownership_proof(tenant, name)["origin"] == "adopted"
    (row,) = [each for each in tenant.emulator.sql("SHOW WAREHOUSES") if each["name"] == name]
    assert row["comment"] == "ours"


def test_one_of_ten_resources_owns_database_without_webhook(tenant: Tenant, name: str) -> None:
    names = [f"db{number}" for number in range(10)]
    tenant.wait_ready("providerconfig", "default")
    with ThreadPoolExecutor(len(names)) as pool:
        list(pool.map(lambda each: tenant.apply("Database", each, spec={"name": name}), names))

    def reasons() -> dict[str, str]:
        listed = tenant.items("database")
        conditions = {each["metadata"]["name"]: each.get("status", {}).get("conditions", ()) for each in listed}
        return {name: next((c["reason"] for c in conditions[name] if c["type"] == "Ready"), "") for name in names}

    wait_until(lambda: "" not in reasons().values(), DEADLINE, "all resources to be reconciled", tenant.describe)
    winners = [each for each, reason in reasons().items() if reason == "Available"]
    losers = [each for each, reason in reasons().items() if reason == "ConflictDetected"]
    assert (len(winners), len(losers)) == (1, 9)
    assert winners[0] in tenant.conditions("database", losers[0])["Ready"]["message"]
    before = tenant.emulator.sequence
    tenant.delete("database", *losers[1:])
    tenant.wait_deleted("database", *losers[1:])
    assert not tenant.emulator.statements(f'DROP .*"{name}"', since=before)
    # Deleting the owner enqueues the remaining resource, which recreates the object.
    tenant.delete("database", *winners)
    tenant.wait_ready("database", losers[0])
    assert tenant.emulator.exists("DATABASE", name)


def test_conflict_across_namespaces_does_not_reveal_owner(tenant: Tenant, other_tenant: Tenant, name: str) -> None:
    other_tenant.setup_provider("ANNA", PASSWORD)
    tenant.apply("Warehouse", "secretive", spec={"name": name})
    tenant.wait_ready("warehouse", "secretive")
    other_tenant.apply("Warehouse", "wh", spec={"name": name})
    (message,) = other_tenant.wait_for_reason("warehouse", "wh", "ConflictDetected")
    assert name in message
    assert "secretive" not in message
    assert tenant.namespace not in message.replace(other_tenant.namespace, "")


def test_references_can_be_edited_and_a_schema_implies_its_database(tenant: Tenant, name: str) -> None:
    tenant.apply("Database", "db", spec={"name": name})
    tenant.apply("Schema", "s", spec={"name": "S", "databaseRef": {"name": "db"}})
    tenant.apply("Sequence", "q", spec={"name": "Q", "schemaRef": {"name": "s"}})
    tenant.wait_ready("sequence", "q")
    before = tenant.emulator.sequence
    tenant.apply("Schema", "s", spec={"name": "S", "databaseName": name})
    tenant.apply("Sequence", "q", spec={"name": "Q", "databaseName": name, "schemaName": "S"})
    tenant.wait_ready("schema", "s")
    tenant.wait_ready("sequence", "q")
    assert not tenant.emulator.statements(f'^(CREATE|ALTER|DROP) .*"{name}"', since=before)


def ownership_proof(tenant: Tenant, name: str) -> dict[str, str]:
    """Return the proof of ownership in an object's claim."""
    (claim,) = tenant.claims(name)
    proof: dict[str, str] = record_of(claim)["proof"]
    return proof
