"""The processes and servers that the telemetry tests inspect."""

from __future__ import annotations

import secrets
from collections.abc import Mapping
from dataclasses import dataclass

from tests.harness.processes.controllers import ControllerProcess
from tests.harness.processes.webhook import WebhookProcess
from tests.harness.tenants.tenant import Tenant

PASSWORD = secrets.token_hex(12)
"""Password of ANNA, who has all privileges that the tests need."""


@dataclass(frozen=True)
class TelemetryEnvironment:
    """The processes under test and the servers that they connect to.

    Attributes:
        tenant: A tenant whose ProviderConfigs may also use workload identity.
        variables: Environment variables with which the processes were started.
        traces: Request bodies received by the trace collector.
        workload_token: The workload identity token for Snowflake.
        access_token: The token that the token endpoint issues.
        token_ca: CA certificate of the token endpoint, in PEM format.
    """

    tenant: Tenant
    controllers: tuple[ControllerProcess, ...]
    webhook: WebhookProcess
    variables: Mapping[str, str]
    traces: list[bytes]
    workload_token: str
    access_token: str
    token_port: int
    token_ca: str
    proxy_port: int
