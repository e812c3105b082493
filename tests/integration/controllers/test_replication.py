"""Tests of secondary databases. A promoted replica holds its own data and must not be dropped."""

from __future__ import annotations

from tests.integration.controllers.conftest import VAULT
from tests.integration.controllers.tenant import Tenant


def test_promoted_replica_is_not_dropped_until_demoted(tenant: Tenant, name: str) -> None:
    for statement in (
        f"CREATE DATABASE {name}",
        f"ALTER DATABASE {name} ENABLE REPLICATION TO ACCOUNTS FREEHOLD.DEVSTACK IGNORE EDITION CHECK",
        f"ALTER DATABASE {name} ENABLE FAILOVER TO ACCOUNTS FREEHOLD.DEVSTACK",
    ):
        tenant.endpoint.sql(statement, account=VAULT)
    tenant.apply("SecondaryDatabase", "replica", spec={"name": name, "asReplicaOf": f"ACME.{VAULT}.{name}"})
    tenant.ready("secondarydatabase", "replica")
    tenant.endpoint.sql(f"ALTER DATABASE {name} PRIMARY")
    tenant.delete("secondarydatabase", "replica")
    (why,) = tenant.reaches("secondarydatabase", "replica", "DeleteBlocked", "DeleteBlocked")
    assert "was promoted and is a primary database now" in why
    assert "intent" not in tenant.claims(name)[0]
    assert tenant.endpoint.exists("DATABASE", name)
    tenant.endpoint.sql(f"ALTER DATABASE {name} PRIMARY", account=VAULT)
    tenant.gone("secondarydatabase", "replica")
    assert not tenant.endpoint.exists("DATABASE", name)
