"""Tests that deleting resources drops their objects, while deleting a CRD does not."""

from __future__ import annotations

from tests.harness.paths import CRDS
from tests.harness.tenants.tenant import Tenant


def remove_and_restore_schemas(tenant: Tenant) -> None:
    tenant.kubectl("delete", "crd", "schemas.snowflake.freehold.dev", "--timeout=30s")
    tenant.kubectl("apply", "--server-side", "-f", str(CRDS / "snowflake.freehold.dev_schemas.yaml"))
    tenant.control_plane.wait_for_crds()


def test_crd_deletion_drops_nothing(tenant: Tenant, name: str) -> None:
    tenant.apply("Database", "db", spec={"name": name})
    tenant.apply("Schema", "s", spec={"name": "S", "databaseRef": {"name": "db"}})
    tenant.wait_ready("schema", "s")
    before = tenant.emulator.sequence
    remove_and_restore_schemas(tenant)
    assert not tenant.emulator.statements(f'DROP .*"{name}"', since=before)
    # The claim still exists, so the recreated resource owns the object.
    tenant.apply("Schema", "s", spec={"name": "S", "databaseRef": {"name": "db"}})
    tenant.wait_ready("schema", "s")
    assert not tenant.emulator.statements(f'CREATE .*"{name}"', since=before)


def test_blocked_deletion_does_not_block_crd_deletion(tenant: Tenant, name: str) -> None:
    tenant.emulator.sql(f'CREATE DATABASE "{name}"', role="FREEHOLD")
    tenant.apply("Schema", "s", spec={"name": "S", "databaseName": name})
    tenant.wait_ready("schema", "s")
    tenant.apply_provider("ANNA", credentials={"secretRef": {"name": "default", "key": "missing"}})
    tenant.kubectl("wait", "providerconfig/default", "--for=condition=Ready=false")
    tenant.delete("schema", "s")
    tenant.kubectl("wait", "schema/s", "--for=condition=DeleteBlocked")
    remove_and_restore_schemas(tenant)
    assert not tenant.emulator.statements(f'DROP .*"{name}"')


def test_deleting_snowflake_category_drops_all_objects(tenant: Tenant, name: str) -> None:
    tenant.apply("Database", "db", spec={"name": name})
    tenant.apply("Schema", "s", spec={"name": "S", "databaseRef": {"name": "db"}})
    tenant.wait_ready("schema", "s")
    tenant.kubectl("delete", "snowflake", "--all", "--timeout=60s")
    assert not tenant.emulator.exists("DATABASE", name)
