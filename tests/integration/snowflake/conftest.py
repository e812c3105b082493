"""Fixtures for testing the Snowflake client and the real driver against the emulator over TLS."""

from __future__ import annotations

import time
from collections.abc import AsyncIterator
from dataclasses import replace
from pathlib import Path

import pytest

from freehold.snowflake.client.client import SnowflakeClient
from freehold.snowflake.client.credentials import KeyPair, Password
from freehold.snowflake.client.settings import ConnectionSettings
from freehold_devstack.snowflake.engine.seed import Seed, SeedAccount, SeedRole, SeedUser
from freehold_devstack.snowflake.server.emulator import SnowflakeEmulator
from freehold_devstack.snowflake.server.tls import Certificate, issue
from tests.harness.fakes.clock import ManualClock
from tests.integration.snowflake.helpers import PASSWORD, new_key

STATEMENTS = [
    "GRANT CREATE DATABASE, CREATE WAREHOUSE ON ACCOUNT TO ROLE OPERATOR",
    "GRANT RESOLVE ALL ON ACCOUNT TO ROLE SEER",
    'GRANT ROLE "seer above" TO ROLE DEPUTY',
    'GRANT ROLE SEER TO ROLE "seer above"',
]


@pytest.fixture(scope="session")
def registered_key() -> tuple[KeyPair, str]:
    return new_key("Secret team/snowflake, key private_key.pem")


@pytest.fixture(scope="session")
def certificate(tmp_path_factory: pytest.TempPathFactory) -> Certificate:
    return issue(tmp_path_factory.mktemp("tls"), ["localhost", "127.0.0.1"])


@pytest.fixture
def clock() -> ManualClock[float]:
    return ManualClock(time.time())


@pytest.fixture
async def emulator(
    registered_key: tuple[KeyPair, str], certificate: Certificate, clock: ManualClock[float]
) -> AsyncIterator[SnowflakeEmulator]:
    roles = ["OPERATOR", "DEPUTY", "seer above", "SEER"]
    operator = SeedUser(password=PASSWORD, rsa_public_key=registered_key[1], default_role="OPERATOR", roles=roles)
    account = SeedAccount(
        users={"OPERATOR": operator, "DISABLED": SeedUser(password=PASSWORD, disabled=True)},
        roles={name: SeedRole() for name in (*roles, "OTHER")},
        statements=STATEMENTS,
    )
    async with SnowflakeEmulator(Seed(accounts=[account]), certificate, clock=clock, answer_within=0.2) as emulator:
        yield emulator


@pytest.fixture
def settings(emulator: SnowflakeEmulator, registered_key: tuple[KeyPair, str]) -> ConnectionSettings:
    """Return the settings of user OPERATOR with key-pair authentication."""
    return ConnectionSettings(
        provider="team/default",
        account="FREEHOLD-DEVSTACK",
        host="127.0.0.1",
        port=emulator.port,
        user="OPERATOR",
        role="OPERATOR",
        warehouse=None,
        credential=registered_key[0],
        ca_bundle=Path(emulator.certificate.ca).read_text(),
    )


@pytest.fixture
def password_settings(settings: ConnectionSettings) -> ConnectionSettings:
    return replace(settings, credential=Password("Secret team/snowflake, key password", PASSWORD))


@pytest.fixture
async def snowflake(emulator: SnowflakeEmulator) -> AsyncIterator[SnowflakeClient]:  # noqa: ARG001 - teardown order
    async with SnowflakeClient("prod") as client:
        yield client
