"""Tests of the metrics of a Snowflake controller."""

from __future__ import annotations

from freehold_devstack.base.processes import wait_until
from tests.harness.tenants.tenant import DEADLINE
from tests.integration.telemetry.environment import PASSWORD, TelemetryEnvironment


def test_provider_metrics_exist_until_provider_is_deleted(env: TelemetryEnvironment) -> None:
    tenant, account = env.tenant, env.controllers[0]
    tenant.apply_secret("second", PASSWORD)
    tenant.apply_provider("ANNA", "second")
    tenant.wait_ready("providerconfig", "second")

    name = f'provider="{tenant.namespace}/second"'
    metrics = account.metrics()
    assert f"freehold_snowflake_breaker_state{{{name}}} 0.0" in metrics
    assert f"freehold_snowflake_sessions{{{name}," in metrics
    assert 'freehold_snowflake_logins_total{result="ok"}' in metrics
    assert 'freehold_resources{kind="ProviderConfig",ready="True",reason="Available"}' in metrics
    tenant.delete("providerconfig", "second")
    tenant.wait_deleted("providerconfig", "second")
    wait_until(lambda: name not in account.metrics(), DEADLINE, "the resource's metrics to be removed", account.metrics)
