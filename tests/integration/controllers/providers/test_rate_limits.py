"""Tests that a ProviderConfig's rate limit applies across all processes and that changes apply immediately."""

from __future__ import annotations

from freehold.api.annotations import SHARES_ANNOTATION
from freehold.kube.objects import LEASES, Object
from freehold.kube.sharding import is_replica_lease
from freehold.kube.transport import build_url
from freehold.snowflake.client.rate_shares import FULL_SHARE, DemandReport
from freehold_devstack.base.processes import wait_until
from tests.harness.processes.chart import NAMESPACE
from tests.harness.tenants.seed import OUTAGE_ACCOUNT, PASSWORD
from tests.harness.tenants.tenant import DEADLINE, HIGH_RATE_LIMIT, Tenant

NAMES = [f"w{number}" for number in range(12)]


def statement_times(tenant: Tenant, since: int) -> list[float]:
    """Return the times, in seconds, of the tenant's Warehouse statements. Session setup is excluded."""
    sent = tenant.emulator.since(since)
    return [each.time / 1000 for each in sent if tenant.namespace in each.query_tag and "Warehouse" in each.query_tag]


def test_rate_limit_is_enforced_until_it_is_raised(empty_tenant: Tenant, name: str) -> None:
    low_limit = {"perAccount": {"rate": 2, "burst": 1}}
    account = f"FREEHOLD-{OUTAGE_ACCOUNT}"
    empty_tenant.setup_provider("SAM", PASSWORD, account=account, rateLimit=low_limit)
    empty_tenant.wait_ready("providerconfig", "default")
    before = empty_tenant.emulator.sequence
    for number, each in enumerate(NAMES):
        empty_tenant.apply("Warehouse", each, spec={"name": f"{name}{number}"})
    wait_until(
        lambda: len(statement_times(empty_tenant, before)) >= 8,
        DEADLINE,
        "some statements to be sent",
        empty_tenant.describe,
    )
    sent = statement_times(empty_tenant, before)
    # The burst allows one extra statement, and the journal records arrival times.
    assert len(sent) <= 2 * (sent[-1] - sent[0]) + 2.5

    empty_tenant.apply_provider("SAM", account=account, rateLimit=HIGH_RATE_LIMIT)
    empty_tenant.wait_ready("warehouse", *NAMES)


def test_each_process_publishes_its_rate_share_in_its_lease(tenant: Tenant) -> None:
    def published_shares() -> list[int]:
        leases = [Object(each) for each in tenant.control_plane.api.items(build_url(LEASES, NAMESPACE))]
        replicas = [
            each for domain in ("account", "schema") for each in leases if is_replica_lease(each, f"freehold-{domain}")
        ]
        return [DemandReport.model_validate_json(each.annotations[SHARES_ANNOTATION]).equal for each in replicas]

    wait_until(lambda: published_shares() == [FULL_SHARE // 3] * 2, DEADLINE, "equal shares of the rate limit")
