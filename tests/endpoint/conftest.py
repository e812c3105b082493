"""Fixtures that start the emulator with a manual clock and connect the real driver to it."""

import os
import ssl
import time
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any, Protocol

import aiohttp
import pytest
import snowflake.connector.aio
from cryptography.hazmat.primitives.asymmetric import ec, rsa
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat, PublicFormat
from snowflake.connector.errors import DatabaseError

from freehold_devstack.snowflake.endpoint import SnowflakeEmulator
from freehold_devstack.snowflake.seed import Seed, SeedAccount, SeedRole, SeedUser
from freehold_devstack.snowflake.tls import Certificate, issue

os.environ["SNOWFLAKE_DISABLE_PLATFORM_DETECTION"] = "true"

PrivateKey = rsa.RSAPrivateKey | ec.EllipticCurvePrivateKey


class ManualClock:
    """A clock that tests advance manually. It must start near the real time, which the driver puts in its tokens."""

    def __init__(self, now: float) -> None:
        self.now = now

    def __call__(self) -> float:
        return self.now


class UserKeys:
    """Private keys of the test user: two registered keys and an unregistered one."""

    def __init__(self) -> None:
        self.rsa = rsa.generate_private_key(65537, 2048)
        self.ec = ec.generate_private_key(ec.SECP256R1())
        self.unregistered = ec.generate_private_key(ec.SECP256R1())


def private_der(key: PrivateKey) -> bytes:
    return key.private_bytes(Encoding.DER, PrivateFormat.PKCS8, NoEncryption())


def public_pem(key: PrivateKey) -> str:
    return key.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo).decode()


@pytest.fixture(scope="session")
def keys() -> UserKeys:
    return UserKeys()


@pytest.fixture(scope="session")
def certificate(tmp_path_factory: pytest.TempPathFactory) -> Certificate:
    return issue(tmp_path_factory.mktemp("tls"), ["localhost", "127.0.0.1"])


@pytest.fixture
def clock() -> ManualClock:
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


class StartEmulator(Protocol):
    """Starts an emulator that stops at the end of the test."""

    def __call__(self, **options: Any) -> Awaitable[SnowflakeEmulator]: ...


@pytest.fixture
async def start(seed: Seed, certificate: Certificate, clock: ManualClock) -> AsyncIterator[StartEmulator]:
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


Connect = Callable[..., Awaitable[Any]]
"""Connects the driver to an in-process emulator, or as the options specify. Defaults to OPERATOR with a key pair."""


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


async def fetch_rows(connection: Any, sql: str, **options: Any) -> list[tuple[Any, ...]]:
    """Execute a statement on a new cursor and return all rows."""
    cursor = connection.cursor()
    await cursor.execute(sql, **options)
    return list(await cursor.fetchall())


async def error_number(connection: Any, sql: str, **options: Any) -> int | None:
    """Execute a statement that must fail and return its error number."""
    with pytest.raises(DatabaseError) as caught:
        await fetch_rows(connection, sql, **options)
    return caught.value.errno


async def login_error_number(connect: Connect, emulator: SnowflakeEmulator, **options: Any) -> int | None:
    """Attempt a login that must fail and return its error number."""
    with pytest.raises(DatabaseError) as caught:
        await connect(emulator, **options)
    return caught.value.errno


@asynccontextmanager
async def http_client(emulator: SnowflakeEmulator) -> AsyncIterator[aiohttp.ClientSession]:
    """Open a raw HTTP client, to inspect responses that the driver hides."""
    connector = aiohttp.TCPConnector(ssl=ssl.create_default_context(cafile=emulator.certificate.ca))
    async with aiohttp.ClientSession(f"https://127.0.0.1:{emulator.port}", connector=connector) as http:
        yield http


async def log_in(
    http: aiohttp.ClientSession, *, account: str = "FREEHOLD-DEVSTACK", user: str = "OPERATOR", **query: str
) -> dict[str, Any]:
    """Log in without the driver and return the response's data. `query` holds the URL's query parameters."""
    body = {"data": {"ACCOUNT_NAME": account, "LOGIN_NAME": user, "PASSWORD": "correct horse"}}
    async with http.post("/session/v1/login-request", json=body, params=query) as response:
        data: dict[str, Any] = (await response.json())["data"]
        return data


@pytest.fixture
def state_file(tmp_path: Path) -> Path:
    return tmp_path / "state.jsonl"
