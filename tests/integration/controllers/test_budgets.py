"""Tests that a ProviderConfig's rate limit applies across all processes and that changes apply immediately."""

from __future__ import annotations

from freehold.kube.objects import LEASES, Object
from freehold.kube.transport import build_url
from freehold.placement import is_replica_lease
from freehold.snowflake.shares import FULL_SHARE, DemandReport
from freehold_controllers.sharing import SHARES_ANNOTATION
from freehold_devstack.processes import until
from tests.harness.chart import NAMESPACE
from tests.integration.controllers.conftest import PASSWORD, SILENT
from tests.integration.controllers.tenant import AMPLE, DEADLINE, Tenant

NAMES = [f"w{number}" for number in range(12)]


def times(tenant: Tenant, since: int) -> list[float]:
    """Return the times, in seconds, of the account's Warehouse statements. Session setup is excluded."""
    sent = tenant.endpoint.since(since)
    return [each.time / 1000 for each in sent if each.account == SILENT and each.query_tag.find("Warehouse") > 0]


def test_rate_limit_is_enforced_until_it_is_raised(newcomer: Tenant, name: str) -> None:
    little = {"perAccount": {"rate": 2, "burst": 1}}
    account = f"FREEHOLD-{SILENT}"
    newcomer.provide("SAM", PASSWORD, account=account, budget=little)
    newcomer.ready("providerconfig", "default")
    before = newcomer.endpoint.sequence
    for number, each in enumerate(NAMES):
        newcomer.apply("Warehouse", each, spec={"name": f"{name}{number}"})
    until(lambda: len(times(newcomer, before)) >= 8, DEADLINE, "some statements to be sent", newcomer.describe)
    sent = times(newcomer, before)
    # The burst allows one extra statement, and the journal records arrival times.
    assert len(sent) <= 2 * (sent[-1] - sent[0]) + 2.5

    newcomer.provider("SAM", account=account, budget=AMPLE)
    newcomer.ready("warehouse", *NAMES)


def test_each_process_publishes_its_rate_share_in_its_lease(tenant: Tenant) -> None:
    def told() -> list[int]:
        leases = [Object(each) for each in tenant.control_plane.api.items(build_url(LEASES, NAMESPACE))]
        members = [
            each for domain in ("account", "schema") for each in leases if is_replica_lease(each, f"freehold-{domain}")
        ]
        return [DemandReport.model_validate_json(each.annotations[SHARES_ANNOTATION]).equal for each in members]

    until(lambda: told() == [FULL_SHARE // 3] * 2, DEADLINE, "equal shares")
