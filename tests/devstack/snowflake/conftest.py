"""Fixtures that start the emulator with a manual clock and connect the real driver to it."""

import os
import time
from collections.abc import AsyncIterator
from pathlib import Path
from typing import Any

import pytest
import snowflake.connector.aio

from freehold_devstack.snowflake.engine.seed import Seed, SeedAccount, SeedRole, SeedUser
from freehold_devstack.snowflake.server.emulator import SnowflakeEmulator
from freehold_devstack.snowflake.server.tls import Certificate, issue
from tests.devstack.snowflake.helpers import Connect, StartEmulator, UserKeys, private_der, public_pem
from tests.harness.fakes.clock import ManualClock

os.environ["SNOWFLAKE_DISABLE_PLATFORM_DETECTION"] = "true"


@pytest.fixture(scope="session")
def keys() -> UserKeys:
    return UserKeys()


@pytest.fixture(scope="session")
def certificate(tmp_path_factory: pytest.TempPathFactory) -> Certificate:
    return issue(tmp_path_factory.mktemp("tls"), ["localhost", "127.0.0.1"])


@pytest.fixture
def clock() -> ManualClock[float]:
    """Return a clock that starts at the real time, which the driver puts in its tokens."""
    return ManualClock(time.time())


@pytest.fixture
def seed(keys: UserKeys) -> Seed:
    """One account with the role OPERATOR, which owns nothing and can create databases and warehouses."""
    operator = SeedUser(
        password="correct horse",
        rsa_public_key=public_pem(keys.rsa),
        rsa_public_key_2=public_pem(keys.ec),
        default_role="OPERATOR",
        roles=["OPERATOR"],
    )
    return Seed(
        accounts=[
            SeedAccount(
                users={"OPERATOR": operator, "DISABLED": SeedUser(password="pw", disabled=True)},
                roles={"OPERATOR": SeedRole(granted_to=["SYSADMIN"]), "OTHER": SeedRole()},
                statements=["GRANT CREATE DATABASE, CREATE WAREHOUSE ON ACCOUNT TO ROLE OPERATOR"],
            )
        ]
    )


@pytest.fixture
async def start(seed: Seed, certificate: Certificate, clock: ManualClock[float]) -> AsyncIterator[StartEmulator]:
    started: list[SnowflakeEmulator] = []

    async def start_one(**options: Any) -> SnowflakeEmulator:
        emulator = SnowflakeEmulator(seed, certificate, **{"clock": clock, "answer_within": 0.05, **options})
        started.append(await emulator.__aenter__())
        return emulator

    yield start_one
    for emulator in started:
        await emulator.__aexit__(None, None, None)


@pytest.fixture
async def emulator(start: StartEmulator) -> SnowflakeEmulator:
    return await start()


@pytest.fixture
async def connect(keys: UserKeys) -> AsyncIterator[Connect]:
    connections: list[Any] = []

    async def connect_one(emulator: SnowflakeEmulator | None, **options: Any) -> Any:
        if "password" not in options and "authenticator" not in options:
            options.setdefault("private_key", private_der(keys.ec))
        if emulator is not None:
            options = {"port": emulator.port, "custom_root_store_path": str(emulator.certificate.ca), **options}
        connection = await snowflake.connector.aio.connect(
            **{
                "account": "FREEHOLD-DEVSTACK",
                "user": "OPERATOR",
                "host": "127.0.0.1",
                "protocol": "https",
                "enable_server_session_keep_alive_auto_detection": True,
                "retry_max_attempts": 1,
                "login_timeout": 10,
                **options,
            }
        )
        connections.append(connection)
        return connection

    yield connect_one
    for connection in connections:
        await connection.close()


@pytest.fixture
def state_file(tmp_path: Path) -> Path:
    return tmp_path / "state.jsonl"
