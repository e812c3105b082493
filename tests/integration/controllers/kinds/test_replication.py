"""Tests of secondary databases. A promoted replica holds its own data and must not be dropped."""

from __future__ import annotations

from tests.harness.claim_records import record_of
from tests.harness.tenants.seed import FAILOVER_ACCOUNT
from tests.harness.tenants.tenant import Tenant


def test_promoted_replica_is_not_dropped_until_demoted(tenant: Tenant, name: str) -> None:
    for statement in (
        f"CREATE DATABASE {name}",
        f"ALTER DATABASE {name} ENABLE REPLICATION TO ACCOUNTS FREEHOLD.DEVSTACK IGNORE EDITION CHECK",
        f"ALTER DATABASE {name} ENABLE FAILOVER TO ACCOUNTS FREEHOLD.DEVSTACK",
    ):
        tenant.emulator.sql(statement, account=FAILOVER_ACCOUNT)
    tenant.apply("SecondaryDatabase", "replica", spec={"name": name, "asReplicaOf": f"ACME.{FAILOVER_ACCOUNT}.{name}"})
    tenant.wait_ready("secondarydatabase", "replica")
    tenant.emulator.sql(f"ALTER DATABASE {name} PRIMARY")
    tenant.delete("secondarydatabase", "replica")
    (message,) = tenant.wait_for_reason("secondarydatabase", "replica", "DeleteBlocked", "DeleteBlocked")
    assert "was promoted to a primary database" in message
    assert "intent" not in record_of(tenant.claims(name)[0])
    assert tenant.emulator.exists("DATABASE", name)
    tenant.emulator.sql(f"ALTER DATABASE {name} PRIMARY", account=FAILOVER_ACCOUNT)
    tenant.wait_deleted("secondarydatabase", "replica")
    assert not tenant.emulator.exists("DATABASE", name)
