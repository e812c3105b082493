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
from freehold.kube.lease_lock import LeaseLock
from freehold.snowflake.client.client import SnowflakeClient
from freehold.snowflake.client.credentials import Password
from freehold.snowflake.client.errors import CredentialsRefused
from freehold.snowflake.client.login_guard import LoginGuard
from freehold.snowflake.client.settings import ConnectionSettings
from freehold_devstack.base.processes import wait_until
from freehold_devstack.cluster.controlplane import ControlPlane
from tests.harness.processes.chart import NAMESPACE
from tests.harness.processes.emulator import EmulatorProcess
from tests.harness.tenants.seed import PASSWORD
from tests.harness.tenants.tenant import DEADLINE, Tenant

LOGIN_FAILED_CODE = "390100"
NEW_PASSWORD = "Later1 than that"
"""The rotated password. The account's password policy requires digits and uppercase letters."""


@pytest.fixture
def user(emulator: EmulatorProcess) -> Iterator[str]:
    """Create a dedicated user that the test may lock out."""
    name = f"U{secrets.token_hex(4)}".upper()
    emulator.sql(f"CREATE USER {name} PASSWORD = '{PASSWORD}' DEFAULT_ROLE = FREEHOLD")
    emulator.sql(f"GRANT ROLE FREEHOLD TO USER {name}")
    yield name
    emulator.clear_faults()
    emulator.sql(f"DROP USER {name}")


def failed_logins(emulator: EmulatorProcess, user: str) -> int:
    return emulator.logins(user).count(LOGIN_FAILED_CODE)


def test_rejected_password_is_not_retried_by_any_controller_until_changed(
    empty_tenant: Tenant, user: str, name: str
) -> None:
    empty_tenant.setup_provider(user, PASSWORD)
    empty_tenant.apply("Database", "db", spec={"name": name})
    empty_tenant.apply("Schema", "schema", spec={"name": "S", "databaseRef": {"name": "db"}})
    empty_tenant.wait_ready("database", "db")
    empty_tenant.wait_ready("schema", "schema")
    emulator = empty_tenant.emulator
    assert set(emulator.logins(user)) == {"ok"}

    emulator.sql(f"ALTER USER {user} SET PASSWORD = '{NEW_PASSWORD}'")
    # Only the schema controller loses its session.
    emulator.fault("SCHEMAS", "lose-session", user=user, times=None)
    (message,) = empty_tenant.wait_for_reason("providerconfig", "default", "CredentialsError")
    empty_tenant.wait_for_reason("database", "db", "DependencyNotReady", "Synced")
    empty_tenant.wait_for_reason("schema", "schema", "DependencyNotReady", "Synced")
    assert f"Secret {empty_tenant.namespace}/default" in message
    assert "login is retried after 30 minutes or when the Secret or ProviderConfig changes" in message
    assert failed_logins(emulator, user) == 1

    empty_tenant.apply_secret("default", "wrong")
    wait_until(lambda: failed_logins(emulator, user) == 2, DEADLINE, "the new password to be tried")
    empty_tenant.wait_for_reason("providerconfig", "default", "CredentialsError")
    reconcile_all(empty_tenant)
    assert failed_logins(emulator, user) == 2

    emulator.clear_faults()
    empty_tenant.apply_secret("default", NEW_PASSWORD)
    empty_tenant.wait_ready("providerconfig", "default")
    empty_tenant.wait_ready("database", "db")
    empty_tenant.wait_ready("schema", "schema")
    assert failed_logins(emulator, user) == 2


def reconcile_all(tenant: Tenant) -> None:
    """Request a reconcile of all resources, and wait until a newer resource has been reconciled."""
    for kind, name in (("ProviderConfig", "default"), ("Database", "db"), ("Schema", "schema")):
        tenant.annotate(kind, name, reconcile_now="again")
    tenant.apply("Warehouse", "later", spec={"name": "LATER"})
    tenant.wait_for_reason("warehouse", "later", "DependencyNotReady")
    tenant.delete("warehouse", "later")


@pytest.fixture
async def processes(control_plane: ControlPlane) -> AsyncIterator[list[SnowflakeClient]]:
    """Create the Snowflake clients of five processes of one installation."""
    async with AsyncExitStack() as stack:
        clients = []
        for number in range(5):
            config = control_plane.kubeconfig_for(NAMESPACE, "freehold-schema")
            kube = await stack.enter_async_context(KubeClient.from_kubeconfig(config))
            locks = LeaseLock(kube, NAMESPACE, f"process-{number}", timedelta(seconds=6))
            clients.append(await stack.enter_async_context(SnowflakeClient("test", login_guard=LoginGuard(locks))))
        yield clients


async def test_five_processes_try_wrong_password_once_per_revision(
    processes: list[SnowflakeClient], emulator: EmulatorProcess, user: str
) -> None:
    wrong = ConnectionSettings(
        provider="team/default",
        account="FREEHOLD-DEVSTACK",
        host=emulator.host,
        port=emulator.port,
        user=user,
        role=None,
        warehouse=None,
        credential=Password("Secret team/default, key password", "wrong"),
        ca_bundle=emulator.ca,
        revision="1",
    )
    for attempts, settings in enumerate((wrong, replace(wrong, revision="2")), start=1):
        for _ in range(2):
            verifications = (each.verify(settings.with_role(role)) for each in processes for role in (None, "FREEHOLD"))
            results = await asyncio.gather(*verifications, return_exceptions=True)
            assert {type(each) for each in results} == {CredentialsRefused}
            assert {str(each).count("Secret team/default") for each in results} == {1}
        assert emulator.logins(user) == [LOGIN_FAILED_CODE] * attempts

    good = replace(wrong, credential=Password("Secret", PASSWORD), revision="3")
    sessions = await asyncio.gather(*(each.verify(good) for each in processes))
    assert {each.user for each in sessions} == {user}
    assert emulator.logins(user) == [LOGIN_FAILED_CODE] * 2 + ["ok"] * 5
