"""The webhook and both Snowflake controllers, with tracing and debug logging enabled."""

from __future__ import annotations

import asyncio
import os
import secrets
from collections.abc import Iterator
from contextlib import ExitStack
from unittest.mock import patch

import pytest

from freehold_devstack.base.processes import wait_until
from freehold_devstack.cluster.controlplane import ControlPlane
from freehold_devstack.pki import LocalCA
from freehold_devstack.snowflake.auth.issuer import Issuer
from freehold_devstack.snowflake.server.tls import issue
from tests.harness.processes.chart import install_without_pods, register_webhook
from tests.harness.processes.controllers import START_SECONDS, ControllerProcess
from tests.harness.processes.emulator import EmulatorProcess
from tests.harness.processes.webhook import WebhookDeployment
from tests.harness.tenants.tenant import Tenant
from tests.integration.telemetry.environment import PASSWORD, TelemetryEnvironment
from tests.integration.telemetry.leaks import DISABLED, INSTALLED
from tests.integration.telemetry.servers import RejectingProxy, TokenEndpoint, TraceCollector, serving

SEED = {
    "accounts": [
        {
            "roles": {"FREEHOLD": {"granted_to": ["SYSADMIN"]}},
            "users": {"ANNA": {"password": PASSWORD, "roles": ["FREEHOLD"], "default_role": "FREEHOLD"}},
            "statements": [
                "GRANT CREATE WAREHOUSE, CREATE USER, RESOLVE ALL ON ACCOUNT TO ROLE FREEHOLD",
                "GRANT CREATE INTEGRATION, CREATE EXTERNAL VOLUME ON ACCOUNT TO ROLE FREEHOLD",
                (
                    "CREATE SECURITY INTEGRATION CALENDAR TYPE = API_AUTHENTICATION AUTH_TYPE = OAUTH2 ENABLED = TRUE "
                    "OAUTH_GRANT = 'AUTHORIZATION_CODE' OAUTH_CLIENT_ID = 'c' OAUTH_CLIENT_SECRET = 's'"
                ),
                "GRANT USAGE ON INTEGRATION CALENDAR TO ROLE FREEHOLD",
                "CREATE DATABASE CANARY",
                "GRANT OWNERSHIP ON DATABASE CANARY TO ROLE FREEHOLD",
                "GRANT OWNERSHIP ON SCHEMA CANARY.PUBLIC TO ROLE FREEHOLD",
            ],
        }
    ]
}


@pytest.fixture(scope="package")
def control_plane() -> Iterator[ControlPlane]:
    with ControlPlane() as started:
        install_without_pods(started, INSTALLED)
        yield started


@pytest.fixture(scope="package")
def emulator(tmp_path_factory: pytest.TempPathFactory) -> Iterator[EmulatorProcess]:
    started = EmulatorProcess(tmp_path_factory.mktemp("endpoint"), SEED)
    yield started
    started.stop()


@pytest.fixture(scope="package")
def env(
    control_plane: ControlPlane, emulator: EmulatorProcess, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[TelemetryEnvironment]:
    folder = tmp_path_factory.mktemp("telemetry")
    certificate = issue(folder / "tls", ["127.0.0.1"])
    traces: list[bytes] = []
    workload_token = Issuer("https://kubernetes.test").token(sub="system:serviceaccount:freehold:freehold-account")
    (folder / "token").write_text(workload_token)
    access_token = secrets.token_hex(12)
    collector = type("Collecting", (TraceCollector,), {"received": traces})
    tokens = type("Giving", (TokenEndpoint,), {"token": access_token})
    namespace = "telemetry"
    tenant = Tenant(control_plane, emulator, namespace).create_namespace()
    with (
        serving(collector) as collector_port,
        serving(tokens, certificate.server_context()) as token_port,
        serving(RejectingProxy) as proxy_port,
        ExitStack() as stack,
    ):
        options = (
            DISABLED,
            f"--allowed-hosts={emulator.host}:{emulator.port},127.0.0.1",
            f"--workload-identity-namespaces={namespace}",
            "--log-level=debug",
            "--log-format=json",
        )
        controller_options = ("--sql-statements", f"--workload-identity-token={folder / 'token'}")
        controllers = tuple(
            ControllerProcess(control_plane, domain, folder, *options, *controller_options)
            for domain in ("account", "schema")
        )
        deployment = WebhookDeployment(control_plane, "freehold", LocalCA(), folder)
        stack.callback(deployment.close)
        deployment.mount(deployment.issue())
        variables = {
            "OTEL_EXPORTER_OTLP_ENDPOINT": f"http://127.0.0.1:{collector_port}",
            "OTEL_BSP_SCHEDULE_DELAY": "200",
            "SNOWFLAKE_WIF_ALLOWED_HOST_SUFFIXES": emulator.host,
        }
        # Set these only during startup, so that later processes of this worker do not inherit them.
        with patch.dict(os.environ, variables):
            webhook = deployment.start_replica(*options, "--drain=0.5")
            for each in controllers:
                each.launch()
                stack.callback(each.kill)
        register_webhook(control_plane, webhook.url, deployment.authority.pair.certificate)
        for each in controllers:
            each.wait_ready()
        wait_until(
            lambda: asyncio.run(webhook.ready()), START_SECONDS, "the webhook to be ready", webhook.log.read_text
        )
        tenant.setup_provider("ANNA", PASSWORD)
        tenant.wait_ready("providerconfig", "default")
        yield TelemetryEnvironment(
            tenant=tenant,
            controllers=controllers,
            webhook=webhook,
            variables=variables,
            traces=traces,
            workload_token=workload_token,
            access_token=access_token,
            token_port=token_port,
            token_ca=certificate.ca.read_text(),
            proxy_port=proxy_port,
        )
