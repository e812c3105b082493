"""Tests that credentials rejected for one process are not retried by any other process."""

from __future__ import annotations

import asyncio
import secrets
from collections.abc import AsyncIterator, Iterator
from contextlib import AsyncExitStack
from dataclasses import replace
from datetime import timedelta

import pytest

from freehold.kube.client import KubeClient
from freehold.kube.turns import LeaseLock
from freehold.snowflake.client import SnowflakeClient
from freehold.snowflake.credentials import Password
from freehold.snowflake.errors import CredentialsRefused
from freehold.snowflake.guard import LoginGuard
from freehold.snowflake.settings import ConnectionSettings
from freehold_devstack.controlplane import ControlPlane
from freehold_devstack.processes import until
from tests.harness.chart import NAMESPACE
from tests.harness.endpoint import Endpoint
from tests.integration.controllers.conftest import PASSWORD
from tests.integration.controllers.tenant import DEADLINE, Tenant

REFUSED = "390100"
LATER = "Later1 than that"
"""The rotated password. The account's password policy requires digits and uppercase letters."""


@pytest.fixture
def user(endpoint: Endpoint) -> Iterator[str]:
    """Create a dedicated user that the test may lock out."""
    name = f"U{secrets.token_hex(4)}".upper()
    endpoint.sql(f"CREATE USER {name} PASSWORD = '{PASSWORD}' DEFAULT_ROLE = FREEHOLD")
    endpoint.sql(f"GRANT ROLE FREEHOLD TO USER {name}")
    yield name
    endpoint.clear_faults()
    endpoint.sql(f"DROP USER {name}")


def refused(endpoint: Endpoint, user: str) -> int:
    return endpoint.logins(user).count(REFUSED)


def test_rejected_password_is_not_retried_by_any_controller_until_changed(
    newcomer: Tenant, user: str, name: str
) -> None:
    newcomer.provide(user, PASSWORD)
    newcomer.apply("Database", "db", spec={"name": name})
    newcomer.apply("Schema", "schema", spec={"name": "S", "databaseRef": {"name": "db"}})
    newcomer.ready("database", "db")
    newcomer.ready("schema", "schema")
    endpoint = newcomer.endpoint
    assert set(endpoint.logins(user)) == {"ok"}

    endpoint.sql(f"ALTER USER {user} SET PASSWORD = '{LATER}'")
    # Only the schema controller loses its session.
    endpoint.fault("SCHEMAS", "lose-session", user=user, times=None)
    (message,) = newcomer.reaches("providerconfig", "default", "CredentialsError")
    newcomer.reaches("database", "db", "DependencyNotReady", "Synced")
    newcomer.reaches("schema", "schema", "DependencyNotReady", "Synced")
    assert f"Secret {newcomer.namespace}/default" in message
    assert "Nobody tries it again before the Secret or the ProviderConfig changes" in message
    assert refused(endpoint, user) == 1

    newcomer.secret("default", "wrong")
    until(lambda: refused(endpoint, user) == 2, DEADLINE, "the new password to be tried")
    newcomer.reaches("providerconfig", "default", "CredentialsError")
    look(newcomer)
    assert refused(endpoint, user) == 2

    endpoint.clear_faults()
    newcomer.secret("default", LATER)
    newcomer.ready("providerconfig", "default")
    newcomer.ready("database", "db")
    newcomer.ready("schema", "schema")
    assert refused(endpoint, user) == 2


def look(tenant: Tenant) -> None:
    """Request a reconcile of all resources, and wait until a newer resource has been reconciled."""
    for kind, name in (("ProviderConfig", "default"), ("Database", "db"), ("Schema", "schema")):
        tenant.annotate(kind, name, reconcile_now="again")
    tenant.apply("Warehouse", "later", spec={"name": "LATER"})
    tenant.reaches("warehouse", "later", "DependencyNotReady")
    tenant.delete("warehouse", "later")


@pytest.fixture
async def processes(control_plane: ControlPlane) -> AsyncIterator[list[SnowflakeClient]]:
    """Create the Snowflake clients of five processes of one installation."""
    async with AsyncExitStack() as stack:
        clients = []
        for number in range(5):
            config = control_plane.kubeconfig_for(NAMESPACE, "freehold-schema")
            kube = await stack.enter_async_context(KubeClient.from_kubeconfig(config))
            turns = LeaseLock(kube, NAMESPACE, f"process-{number}", timedelta(seconds=6))
            clients.append(await stack.enter_async_context(SnowflakeClient("test", login_guard=LoginGuard(turns))))
        yield clients


async def test_five_processes_try_wrong_password_once_per_revision(
    processes: list[SnowflakeClient], endpoint: Endpoint, user: str
) -> None:
    wrong = ConnectionSettings(
        provider="team/default",
        account="FREEHOLD-DEVSTACK",
        host=endpoint.host,
        port=endpoint.port,
        user=user,
        role=None,
        warehouse=None,
        credential=Password("Secret team/default, key password", "wrong"),
        ca_bundle=endpoint.ca,
        revision="1",
    )
    for attempts, settings in enumerate((wrong, replace(wrong, revision="2")), start=1):
        for _ in range(2):
            asked = (each.verify(settings.with_role(role)) for each in processes for role in (None, "FREEHOLD"))
            answers = await asyncio.gather(*asked, return_exceptions=True)
            assert {type(each) for each in answers} == {CredentialsRefused}
            assert {str(each).count("Secret team/default") for each in answers} == {1}
        assert endpoint.logins(user) == [REFUSED] * attempts

    good = replace(wrong, credential=Password("Secret", PASSWORD), revision="3")
    facts = await asyncio.gather(*(each.verify(good) for each in processes))
    assert {each.user for each in facts} == {user}
    assert endpoint.logins(user) == [REFUSED] * 2 + ["ok"] * 5
