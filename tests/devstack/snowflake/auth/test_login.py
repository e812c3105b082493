"""Tests for logins through the real driver: credentials, roles and the initial session state."""

import base64
import hashlib
from collections.abc import Callable

import pytest
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from freehold_devstack.snowflake.auth import jws
from freehold_devstack.snowflake.auth.key_pair import KeyPairAuthenticator
from freehold_devstack.snowflake.auth.login import LoginAttempt
from freehold_devstack.snowflake.auth.password import LOCK_SECONDS, MAX_FAILED_ATTEMPTS
from freehold_devstack.snowflake.auth.payloads import LoginData
from freehold_devstack.snowflake.catalog.store import Catalog
from freehold_devstack.snowflake.engine.faults import Fault
from freehold_devstack.snowflake.engine.seed import Seed, populate_catalog
from freehold_devstack.snowflake.server.emulator import SnowflakeEmulator
from freehold_devstack.snowflake.sql.errors import LoginError
from tests.devstack.snowflake.helpers import (
    Connect,
    UserKeys,
    fetch_rows,
    http_client,
    log_in,
    login_error_number,
    private_der,
)
from tests.harness.fakes.clock import ManualClock


@pytest.mark.parametrize("kind", ["rsa", "ec"])
async def test_either_registered_key_logs_in(
    emulator: SnowflakeEmulator, connect: Connect, keys: UserKeys, kind: str
) -> None:
    connection = await connect(emulator, private_key=private_der(getattr(keys, kind)))
    assert await fetch_rows(connection, "SELECT CURRENT_USER(), CURRENT_ROLE()") == [("OPERATOR", "OPERATOR")]


async def test_unregistered_key_is_rejected_and_cause_is_journaled(
    emulator: SnowflakeEmulator, connect: Connect, keys: UserKeys
) -> None:
    assert await login_error_number(connect, emulator, private_key=private_der(keys.unregistered)) == 390144
    [attempt] = [entry for entry in emulator.journal.since() if entry.kind == "login"]
    assert attempt.outcome == "390144"
    assert "fingerprint" in attempt.detail


async def test_expired_jwt_is_rejected(
    emulator: SnowflakeEmulator, connect: Connect, clock: ManualClock[float]
) -> None:
    clock.now += 600
    assert await login_error_number(connect, emulator) == 390144


async def test_unknown_user_gets_same_error_as_wrong_password(emulator: SnowflakeEmulator, connect: Connect) -> None:
    assert await login_error_number(connect, emulator, user="NOBODY", password="x") == 390100
    assert await login_error_number(connect, emulator, password="wrong") == 390100


async def test_password_logs_in(emulator: SnowflakeEmulator, connect: Connect) -> None:
    connection = await connect(emulator, password="correct horse")
    assert await fetch_rows(connection, "SELECT CURRENT_USER()") == [("OPERATOR",)]


async def test_disabled_user_is_rejected(emulator: SnowflakeEmulator, connect: Connect) -> None:
    assert await login_error_number(connect, emulator, user="DISABLED", password="pw") == 390101


async def test_repeated_wrong_passwords_lock_user_temporarily(
    emulator: SnowflakeEmulator, connect: Connect, clock: ManualClock[float]
) -> None:
    for _ in range(MAX_FAILED_ATTEMPTS):
        assert await login_error_number(connect, emulator, password="wrong") == 390100
    assert await login_error_number(connect, emulator, password="correct horse") == 390102
    assert operator_column(emulator, "mins_to_unlock") == "15"
    clock.now += LOCK_SECONDS
    await connect(emulator, password="correct horse")
    assert operator_column(emulator, "mins_to_unlock") is None


def operator_column(emulator: SnowflakeEmulator, column: str) -> object:
    [user] = emulator.sql("SHOW USERS LIKE 'OPERATOR'", role="ACCOUNTADMIN").records()
    return user[column]


async def test_show_users_reports_last_successful_login(
    emulator: SnowflakeEmulator, connect: Connect, clock: ManualClock[float]
) -> None:
    assert operator_column(emulator, "last_success_login") is None
    await login_error_number(connect, emulator, password="wrong")
    assert operator_column(emulator, "last_success_login") is None
    await connect(emulator)
    assert operator_column(emulator, "last_success_login") == int(clock.now * 1000)


async def test_requested_role_must_exist_and_be_granted(emulator: SnowflakeEmulator, connect: Connect) -> None:
    assert await login_error_number(connect, emulator, role="NOSUCH") == 390189
    assert await login_error_number(connect, emulator, role="OTHER") == 390186
    connection = await connect(emulator, role="PUBLIC")
    assert await fetch_rows(connection, "SELECT CURRENT_ROLE()") == [("PUBLIC",)]


async def test_unknown_account_fails_to_connect(emulator: SnowflakeEmulator, connect: Connect) -> None:
    assert await login_error_number(connect, emulator, account="FREEHOLD-OTHER", password="correct horse") == 250001


@pytest.mark.parametrize(("owner", "name"), [("OPERATOR", "D"), ("SYSADMIN", None)])
async def test_requested_database_and_warehouse_become_current_only_if_visible(
    emulator: SnowflakeEmulator, connect: Connect, owner: str, name: str | None
) -> None:
    emulator.sql("CREATE DATABASE d", role=owner)
    emulator.sql("CREATE WAREHOUSE d", role=owner)
    connection = await connect(emulator, database="D", schema="PUBLIC", warehouse="D")
    schema = name and "PUBLIC"
    current = await fetch_rows(connection, "SELECT CURRENT_DATABASE(), CURRENT_SCHEMA(), CURRENT_WAREHOUSE()")
    assert current == [(name, schema, name)]
    async with http_client(emulator) as http:
        response = await log_in(http, databaseName="D", schemaName="PUBLIC", warehouse="D")
    info = {"databaseName": name, "schemaName": schema, "warehouseName": name, "roleName": "OPERATOR"}
    assert response["sessionInfo"] == info


async def test_unknown_session_parameter_is_rejected(emulator: SnowflakeEmulator, connect: Connect) -> None:
    assert await login_error_number(connect, emulator, session_parameters={"NO_SUCH": "1"}) == 1420


async def test_session_starts_with_connection_parameters(emulator: SnowflakeEmulator, connect: Connect) -> None:
    connection = await connect(emulator, session_parameters={"TIMEZONE": "UTC", "QUERY_TAG": "t"})
    [(key, value, _, level, *_)] = await fetch_rows(connection, "SHOW PARAMETERS LIKE 'TIMEZONE'")
    assert (key, value, level) == ("TIMEZONE", "UTC", "SESSION")
    assert emulator.journal.statements("SHOW PARAMETERS")[-1].query_tag == "t"


async def test_fault_can_fail_a_login(emulator: SnowflakeEmulator, connect: Connect) -> None:
    emulator.faults.add(Fault(match="^LOGIN OPERATOR$", action="error", number=390100, message="no"))
    assert await login_error_number(connect, emulator) == 390100
    await connect(emulator)


# --- Handcrafted JWTs ---

ACCOUNT = "FREEHOLD-DEVSTACK.OPERATOR"


def sign_jwt(keys: UserKeys, claims: dict[str, object], algorithm: str = "RS256") -> str:
    return jws.sign(claims, keys.rsa, alg=algorithm)


def valid_claims(keys: UserKeys) -> dict[str, object]:
    public = keys.rsa.public_key().public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo)
    fingerprint = base64.b64encode(hashlib.sha256(public).digest()).decode()
    return {"iss": f"{ACCOUNT}.SHA256:{fingerprint}", "sub": ACCOUNT, "iat": 1000, "exp": 1100}


Authenticate = Callable[[str, float], str]
"""Verifies a JWT of OPERATOR at a Unix time and returns the user's name."""


@pytest.fixture
def authenticate(seed: Seed) -> Authenticate:
    catalog = Catalog()
    populate_catalog(catalog, seed.accounts[0], 0)
    key_pairs = KeyPairAuthenticator(seed.accounts[0].identity(), catalog)

    def authenticate_one(token: str, now: float) -> str:
        credentials = {"LOGIN_NAME": "operator", "AUTHENTICATOR": "SNOWFLAKE_JWT", "TOKEN": token}
        login = LoginAttempt.parse(LoginData.model_validate(credentials), {})
        return key_pairs.authenticate(login, now).user.name

    return authenticate_one


def test_valid_jwt_is_accepted_until_it_expires(authenticate: Authenticate, keys: UserKeys) -> None:
    token = sign_jwt(keys, valid_claims(keys))
    assert authenticate(token, 1099) == "OPERATOR"
    with pytest.raises(LoginError):
        authenticate(token, 1100)


@pytest.mark.parametrize(
    ("corrupt", "cause"),
    [
        (lambda claims: claims | {"sub": "FREEHOLD-OTHER.OPERATOR"}, "sub"),
        (lambda claims: claims | {"iss": str(claims["iss"]).replace("DEVSTACK", "OTHER")}, "iss"),
        (lambda claims: claims | {"iss": f"{ACCOUNT}.SHA256:AAAA"}, "fingerprint"),
        (lambda claims: claims | {"iat": 2000, "exp": 2100}, "future"),
        (lambda claims: claims | {"iat": 1000 - 3600, "exp": 9999}, "expired"),
        (lambda claims: {name: value for name, value in claims.items() if name != "exp"}, "exp"),
        (lambda claims: claims | {"exp": "1100"}, "exp"),
    ],
)
def test_jwt_with_invalid_claim_is_rejected(
    authenticate: Authenticate, keys: UserKeys, corrupt: Callable[[dict[str, object]], dict[str, object]], cause: str
) -> None:
    with pytest.raises(LoginError) as caught:
        authenticate(sign_jwt(keys, corrupt(valid_claims(keys))), 1000)
    assert caught.value.number == 390144
    assert cause in caught.value.cause


@pytest.mark.parametrize("algorithm", ["none", "HS256", "ES256"])
def test_jwt_with_wrong_algorithm_is_rejected(authenticate: Authenticate, keys: UserKeys, algorithm: str) -> None:
    with pytest.raises(LoginError) as caught:
        authenticate(sign_jwt(keys, valid_claims(keys), algorithm), 1000)
    assert "algorithm" in caught.value.cause


def test_jwt_modified_after_signing_is_rejected(authenticate: Authenticate, keys: UserKeys) -> None:
    header, _, signature = sign_jwt(keys, valid_claims(keys)).split(".")
    _, claims, _ = sign_jwt(keys, valid_claims(keys) | {"exp": 1200}).split(".")
    forged = f"{header}.{claims}.{signature}"
    with pytest.raises(LoginError) as caught:
        authenticate(forged, 1000)
    assert "signature" in caught.value.cause


@pytest.mark.parametrize("token", ["", "x", "a.b.c", "e30.e30.e30"])
def test_malformed_jwt_is_rejected(authenticate: Authenticate, token: str) -> None:
    with pytest.raises(LoginError) as caught:
        authenticate(token, 1000)
    assert caught.value.number == 390144
