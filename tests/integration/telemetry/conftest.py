"""The webhook and both Snowflake controllers, with tracing and debug logging enabled."""

from __future__ import annotations

import asyncio
import secrets
from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import dataclass

import pytest

from freehold_devstack.controlplane import ControlPlane
from freehold_devstack.pki import LocalCA
from freehold_devstack.processes import wait_until
from freehold_devstack.snowflake.issuer import Issuer
from freehold_devstack.snowflake.tls import issue
from tests.harness.chart import install_without_pods, register_webhook
from tests.harness.controllers import START_SECONDS, ControllerProcess
from tests.harness.endpoint import EmulatorProcess
from tests.integration.controllers.tenant import Tenant
from tests.integration.telemetry.others import RejectingProxy, TokenEndpoint, TraceCollector, serving
from tests.integration.webhook.harness import WebhookDeployment, WebhookProcess

PASSWORD = secrets.token_hex(12)
"""Password of ANNA, who has all privileges that the tests need."""

SEED = {
    "accounts": [
        {
            "roles": {"FREEHOLD": {"granted_to": ["SYSADMIN"]}},
            "users": {"ANNA": {"password": PASSWORD, "roles": ["FREEHOLD"], "default_role": "FREEHOLD"}},
            "statements": [
                "GRANT CREATE WAREHOUSE, CREATE USER, RESOLVE ALL ON ACCOUNT TO ROLE FREEHOLD",
                "CREATE DATABASE CANARY",
                "GRANT OWNERSHIP ON DATABASE CANARY TO ROLE FREEHOLD",
                "GRANT OWNERSHIP ON SCHEMA CANARY.PUBLIC TO ROLE FREEHOLD",
            ],
        }
    ]
}


@dataclass(frozen=True)
class TelemetryEnvironment:
    """The processes under test and the servers that they connect to.

    Attributes:
        tenant: A tenant whose ProviderConfigs may also use workload identity.
        traces: Request bodies received by the trace collector.
        workload_token: The workload identity token for Snowflake.
        access_token: The token that the token endpoint issues.
        token_ca: CA certificate of the token endpoint, in PEM format.
    """

    tenant: Tenant
    controllers: tuple[ControllerProcess, ...]
    webhook: WebhookProcess
    traces: list[bytes]
    workload_token: str
    access_token: str
    token_port: int
    token_ca: str
    proxy_port: int


@pytest.fixture(scope="package")
def control_plane() -> Iterator[ControlPlane]:
    with ControlPlane() as started:
        install_without_pods(started)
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
        # Set these only during startup, so that later processes of this worker do not inherit them.
        with pytest.MonkeyPatch.context() as environment:
            environment.setenv("OTEL_EXPORTER_OTLP_ENDPOINT", f"http://127.0.0.1:{collector_port}")
            environment.setenv("OTEL_BSP_SCHEDULE_DELAY", "200")
            environment.setenv("SNOWFLAKE_WIF_ALLOWED_HOST_SUFFIXES", emulator.host)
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
            traces=traces,
            workload_token=workload_token,
            access_token=access_token,
            token_port=token_port,
            token_ca=certificate.ca.read_text(),
            proxy_port=proxy_port,
        )
