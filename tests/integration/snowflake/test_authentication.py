"""Tests of every authentication type, from ProviderConfig and Secret through the real driver to the emulator."""

from __future__ import annotations

import asyncio
import logging
import traceback
from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

import pytest
from cryptography.hazmat.primitives.asymmetric import ec, rsa
from cryptography.hazmat.primitives.serialization import (
    BestAvailableEncryption,
    Encoding,
    NoEncryption,
    PrivateFormat,
    PublicFormat,
)

from freehold.kinds.account.authentication import secret_name
from freehold.kinds.account.providerconfig import ProviderConfigSpec
from freehold.login_policy import LoginPolicy
from freehold.snowflake.client import SnowflakeClient
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import (
    CredentialsRefused,
    HostNotAllowed,
    LoginNotAttempted,
    OutcomeUnknown,
    RoleNotGranted,
    Unreachable,
    WorkloadIdentityNotAllowed,
)
from freehold.snowflake.settings import ConnectionSettings, build_connection_settings
from freehold.sql import keywords
from freehold_devstack.snowflake.endpoint import SnowflakeEmulator
from freehold_devstack.snowflake.faults import Fault
from freehold_devstack.snowflake.issuer import ISSUER_PATH, Issuer
from freehold_devstack.snowflake.seed import Seed
from freehold_devstack.snowflake.tls import Certificate
from tests.integration.snowflake.conftest import TAG, Clock

ISSUER = "https://issuer.test"
AUDIENCE = "https://freehold-devstack.test"
SUBJECT = "system:serviceaccount:freehold:freehold-account"
PASSWORD = "correct horse"
CANARY = "canary.in.a-secret"

RSA = rsa.generate_private_key(65537, 2048)
EC = ec.generate_private_key(ec.SECP256R1())
CREDENTIALS = {"secretRef": {"name": "snowflake", "key": "value"}}


def public(key: rsa.RSAPrivateKey | ec.EllipticCurvePrivateKey) -> str:
    return key.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo).decode()


def private(key: rsa.RSAPrivateKey | ec.EllipticCurvePrivateKey, passphrase: bytes = b"") -> bytes:
    encryption = BestAvailableEncryption(passphrase) if passphrase else NoEncryption()
    return key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, encryption)


SEED = {
    "issuer": {
        "url": ISSUER,
        "clients": {
            "freehold": {
                "secret": "shh+%/",
                "claims": {"sub": "robot", "aud": AUDIENCE},
                "scopes": ["session:role:OTHER"],
            }
        },
    },
    "accounts": [
        {
            "roles": {"OPERATOR": {}, "OTHER": {}},
            "external_oauth": [{"issuer": ISSUER, "audience_list": [AUDIENCE]}],
            "allowed_ip_list": ["127.0.0.0/8"],
            "users": {
                "ROBOT": {
                    "roles": ["OPERATOR", "OTHER"],
                    "default_role": "OPERATOR",
                    "password": PASSWORD,
                    "rsa_public_key": public(RSA),
                    "rsa_public_key_2": public(EC),
                    "access_tokens": {"ONE": {"secret": "pat-one"}, "TWO": {"secret": "pat-two"}},
                    "workload_identity": {"issuer": ISSUER, "subject": SUBJECT},
                }
            },
        }
    ],
}


@pytest.fixture
async def endpoint(certificate: Certificate, clock: Clock) -> AsyncIterator[SnowflakeEmulator]:
    async with SnowflakeEmulator(Seed.model_validate(SEED), certificate, clock=clock, answer_within=0.2) as started:
        yield started


@pytest.fixture
def issuer(endpoint: SnowflakeEmulator) -> Issuer:
    assert endpoint.issuer is not None
    return endpoint.issuer


@pytest.fixture
def token_file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Return the path of the workload identity token, and allow the driver to send it to the emulator."""
    monkeypatch.setenv("SNOWFLAKE_WIF_ALLOWED_HOST_SUFFIXES", "127.0.0.1")
    return tmp_path / "token"


@pytest.fixture
def team(endpoint: SnowflakeEmulator, token_file: Path) -> Team:
    return Team(endpoint, token_file)


class Team:
    """A ProviderConfig and its Secret, in a namespace that may use workload identity."""

    def __init__(self, endpoint: SnowflakeEmulator, token_file: Path) -> None:
        self.endpoint = endpoint
        self.token_file = token_file
        self.allowed: tuple[str, ...] = (f"127.0.0.1:{endpoint.port}",)
        self.spec: dict[str, Any] = {}
        self.secret: dict[str, bytes] = {}

    def uses(self, secret: Mapping[str, bytes], **spec: Any) -> None:
        """Set the ProviderConfig's spec and its Secret."""
        self.spec = {
            "account": "FREEHOLD-DEVSTACK",
            "host": "127.0.0.1",
            "port": self.endpoint.port,
            "caBundle": Path(self.endpoint.certificate.ca).read_text(),
            **spec,
        }
        self.secret = dict(secret)

    def credential(self, kind: str, issuer: Issuer, value: str = "") -> None:
        """Configure an authentication type with a valid credential, or with `value` if it is not empty."""
        good = self._good(kind, issuer)
        secret, spec = good[0], {"authenticationType": kind, **good[1]}
        self.uses({key: value.encode() if value else each for key, each in secret.items()}, **spec)
        if kind == "WorkloadIdentity":
            token = issuer.token(sub=SUBJECT, aud="snowflakecomputing.com")
            self.token_file.write_text(f"{value or token}\n")

    def _good(self, kind: str, issuer: Issuer) -> tuple[dict[str, bytes], dict[str, Any]]:
        user = {"user": "ROBOT", "credentials": CREDENTIALS}
        token = issuer.token(sub="robot", aud=AUDIENCE, scp=["session:role:OTHER"])
        oauth = {
            "clientId": "freehold",
            "clientSecretRef": CREDENTIALS["secretRef"],
            "tokenRequestURL": f"https://127.0.0.1:{self.endpoint.port}{ISSUER_PATH}/token",
        }
        return {
            "KeyPair": ({"value": private(RSA)}, user),
            "UsernamePassword": ({"value": PASSWORD.encode()}, user),
            "ProgrammaticAccessToken": ({"value": b"pat-one"}, user),
            "OAuthToken": ({"value": f"{token}\n".encode()}, {"credentials": CREDENTIALS, "role": "OTHER"}),
            "OAuthClientCredentials": ({"value": b"shh+%/"}, {"oauth": oauth, "role": "OTHER"}),
            "WorkloadIdentity": ({}, {}),
        }[kind]

    def settings(self, as_of: float = 0) -> ConnectionSettings:
        """Return the connection settings, as read at time `as_of`."""
        return build_connection_settings(
            ProviderConfigSpec.model_validate(self.spec),
            namespace="team",
            name="default",
            secret=self.secret if secret_name(self.spec) else None,
            policy=LoginPolicy(self.allowed, frozenset({"team"}), self.token_file),
            as_of=as_of,
        )

    def logins(self) -> list[str | None]:
        return [entry.outcome for entry in self.endpoint.journal.since() if entry.kind == "login"]


TYPES = (
    "KeyPair",
    "UsernamePassword",
    "ProgrammaticAccessToken",
    "OAuthToken",
    "OAuthClientCredentials",
    "WorkloadIdentity",
)
every_type = pytest.mark.parametrize("kind", TYPES)


@every_type
async def test_each_authentication_type_logs_in(
    kind: str, team: Team, issuer: Issuer, snowflake: SnowflakeClient
) -> None:
    team.credential(kind, issuer)
    facts = await snowflake.verify(team.settings())

    assert (facts.user, facts.role) == ("ROBOT", team.spec.get("role", "OPERATOR"))
    assert facts.active_secondary_roles == ""
    assert team.logins() == ["ok"]


@pytest.mark.parametrize(
    "secret",
    [{"value": private(EC)}, {"value": private(RSA, b"open"), "passphrase": b"open\n"}],
    ids=["EC", "encrypted"],
)
async def test_ec_key_and_encrypted_key_log_in(
    secret: dict[str, bytes], team: Team, snowflake: SnowflakeClient
) -> None:
    passphrase = {"passphraseKey": "passphrase"} if "passphrase" in secret else {}
    team.uses(secret, authenticationType="KeyPair", user="ROBOT", credentials=CREDENTIALS | passphrase)

    assert (await snowflake.verify(team.settings())).user == "ROBOT"


WRONG = {
    "KeyPair": private(rsa.generate_private_key(65537, 2048)).decode(),
    "UsernamePassword": CANARY,
    "ProgrammaticAccessToken": CANARY,
    "OAuthToken": CANARY,
    "OAuthClientCredentials": CANARY,
    "WorkloadIdentity": Issuer(ISSUER).token(sub=SUBJECT, aud="snowflakecomputing.com"),
}


def tail(secret: str) -> str:
    """Return the last characters of a secret, excluding the PEM footer."""
    return secret.split("\n-----END", maxsplit=1)[0][-40:]


@every_type
async def test_rejected_credential_is_tried_once_and_never_exposed(
    kind: str, team: Team, issuer: Issuer, snowflake: SnowflakeClient, caplog: pytest.LogCaptureFixture
) -> None:
    team.credential(kind, issuer, WRONG[kind])
    settings = team.settings()

    with caplog.at_level(logging.DEBUG), caplog.at_level(logging.DEBUG, "snowflake.connector"):
        with pytest.raises(CredentialsRefused) as first:
            await snowflake.verify(settings)
        for role in (None, "OTHER"):
            with pytest.raises(CredentialsRefused):
                await snowflake.execute(settings.with_role(role), keywords("SELECT 1"), TAG)

    assert first.value.error_class in (ErrorClass.AUTHENTICATION, ErrorClass.UNKNOWN)
    assert settings.credential.source in str(first.value)
    assert len(team.logins()) == (0 if kind == "OAuthClientCredentials" else 1)
    told = caplog.text + repr(settings) + "".join(traceback.format_exception(first.value))
    assert tail(WRONG[kind]) not in told


@pytest.mark.parametrize("kind", ["OAuthToken", "WorkloadIdentity"])
async def test_expired_token_is_tried_once(kind: str, team: Team, issuer: Issuer, snowflake: SnowflakeClient) -> None:
    audience = AUDIENCE if kind == "OAuthToken" else "snowflakecomputing.com"
    subject = "robot" if kind == "OAuthToken" else SUBJECT
    team.credential(kind, issuer, issuer.token(sub=subject, aud=audience, scp=["session:role:OTHER"], exp=1))

    for _ in range(3):
        with pytest.raises(CredentialsRefused) as refusal:
            await snowflake.execute(team.settings(), keywords("SELECT 1"), TAG)

    assert refusal.value.error_class is not ErrorClass.SESSION
    assert len(team.logins()) == 1


@pytest.mark.parametrize("kind", ["OAuthToken", "OAuthClientCredentials"])
async def test_role_outside_token_scope_does_not_block_token_role(
    kind: str, team: Team, issuer: Issuer, snowflake: SnowflakeClient
) -> None:
    team.credential(kind, issuer)
    own = team.settings()

    with pytest.raises(RoleNotGranted):
        await snowflake.execute(own.with_role("OPERATOR"), keywords("SELECT 1"), TAG)

    assert (await snowflake.verify(own)).role == "OTHER"


async def test_session_is_reopened_after_all_tokens_expire(
    team: Team, issuer: Issuer, snowflake: SnowflakeClient, clock: Clock
) -> None:
    team.credential("OAuthClientCredentials", issuer)
    await snowflake.verify(team.settings())
    clock.now += 5 * 3600

    await snowflake.current_time(team.settings(), TAG)

    assert team.logins() == ["ok", "ok"]


@pytest.mark.parametrize("claims", [{}, {"exp": 1}], ids=["new", "expired"])
async def test_workload_token_is_reread_for_each_login(
    claims: dict[str, int], team: Team, issuer: Issuer, snowflake: SnowflakeClient
) -> None:
    team.credential("WorkloadIdentity", issuer)
    settings = team.settings()
    await snowflake.verify(settings)
    team.token_file.write_text(issuer.token(sub=SUBJECT, aud="snowflakecomputing.com", **claims))

    if claims:
        with pytest.raises(CredentialsRefused):
            await snowflake.verify(settings.with_role("OTHER"))
    else:
        await snowflake.verify(settings.with_role("OTHER"))


@pytest.mark.parametrize(("content", "why"), [(None, "No such file"), ("", "no JSON web token")])
async def test_missing_workload_token_is_reported_until_it_appears(
    content: str | None, why: str, team: Team, issuer: Issuer, snowflake: SnowflakeClient
) -> None:
    team.credential("WorkloadIdentity", issuer)
    good = team.token_file.read_text()
    team.token_file.unlink() if content is None else team.token_file.write_text(content)

    with pytest.raises(LoginNotAttempted, match=why) as failure:
        await snowflake.verify(team.settings())

    assert str(team.token_file) in str(failure.value)
    team.token_file.write_text(good)
    await snowflake.verify(team.settings())


@pytest.mark.parametrize(
    ("before", "after"), [("KeyPair", private(EC).decode()), ("ProgrammaticAccessToken", "pat-two")]
)
async def test_credential_rotation_under_load_fails_no_statement(
    before: str, after: str, team: Team, issuer: Issuer, snowflake: SnowflakeClient
) -> None:
    team.credential(before, issuer)
    # Reconciles that started with the old credential keep using it until they finish.
    old = team.settings()
    current = [old]
    team.endpoint.faults.add(Fault(match="^SELECT [0-9]", action="delay", seconds=0.05, times=None))
    finished: list[int] = []

    async def work(number: int) -> None:
        while len(finished) < 100:
            settings = old if number < 3 and len(finished) < 50 else current[0]
            await snowflake.execute(settings, keywords(f"SELECT {number}"), TAG)
            finished.append(number)

    async with asyncio.TaskGroup() as workers:
        for number in range(10):
            workers.create_task(work(number))
        await team.endpoint.journal.wait_for(
            lambda journal: len(journal.statements("^SELECT [0-9]", outcome="ok")) > 20
        )
        team.secret["value"] = after.encode()
        current[0] = team.settings(as_of=1)

    assert {entry.outcome for entry in team.endpoint.journal.statements("^SELECT [0-9]")} == {"ok"}
    # One login per credential, and one more for workers that still used the old one after its session closed.
    assert team.logins() == ["ok"] * 3


@asynccontextmanager
async def trap() -> AsyncIterator[tuple[int, list[bytes]]]:
    """Listen on a port. Yield the port and a list of the received data."""
    heard: list[bytes] = []

    async def listen(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        heard.append(await reader.read(1024))
        writer.close()

    async with await asyncio.start_server(listen, "127.0.0.1", 0) as server:
        yield server.sockets[0].getsockname()[1], heard


@pytest.mark.parametrize(
    ("where", "protocol"),
    [("host", "https"), ("oauth.tokenRequestURL", "https"), ("proxy.host", "http"), ("proxy.host", "https")],
)
async def test_disallowed_host_token_url_or_proxy_is_never_contacted(
    where: str, protocol: str, team: Team, issuer: Issuer, snowflake: SnowflakeClient
) -> None:
    team.credential("OAuthClientCredentials", issuer)
    async with trap() as (port, heard):
        if where == "host":
            team.spec["port"] = port
        elif where == "proxy.host":
            team.spec["proxy"] = {"host": "127.0.0.1", "port": port, "protocol": protocol}
        else:
            team.spec["oauth"] = team.spec["oauth"] | {"tokenRequestURL": f"https://127.0.0.1:{port}/token"}
        with pytest.raises(HostNotAllowed, match=rf"spec\.{where}: host 127\.0\.0\.1:{port}"):
            await snowflake.verify(team.settings())

    assert heard == []
    assert team.endpoint.journal.since() == []


def test_only_listed_namespaces_can_use_workload_identity(team: Team, issuer: Issuer) -> None:
    team.credential("WorkloadIdentity", issuer)
    with pytest.raises(WorkloadIdentityNotAllowed, match="namespace other"):
        build_connection_settings(
            ProviderConfigSpec.model_validate(team.spec),
            namespace="other",
            name="default",
            secret=None,
            policy=LoginPolicy(team.allowed, frozenset({"team"}), team.token_file),
        )


async def test_provider_timeout_tag_and_parameters_apply_to_sessions(
    team: Team, issuer: Issuer, snowflake: SnowflakeClient
) -> None:
    team.credential("KeyPair", issuer)
    asked = {"requestTimeoutSeconds": 1, "queryTag": "cost center 7", "sessionParameters": {"LOCK_TIMEOUT": "60"}}
    team.spec |= asked
    team.endpoint.faults.add(Fault(match="HANGS", action="hang"))
    show = keywords("SHOW PARAMETERS IN SESSION")

    rows = (await snowflake.execute(team.settings(), show, TAG)).rows
    with pytest.raises(OutcomeUnknown) as failure:
        await snowflake.execute(team.settings(), keywords("SELECT 'HANGS'"), TAG)

    assert failure.value.number == 630
    assert {"LOCK_TIMEOUT": "60", "STATEMENT_TIMEOUT_IN_SECONDS": "1"}.items() <= {
        str(row["key"]): str(row["value"]) for row in rows
    }.items()
    (entry,) = team.endpoint.journal.statements("SHOW PARAMETERS")
    assert entry.query_tag == TAG.render("prod", "cost center 7")


async def test_provider_timeout_is_capped_by_installation_timeout(
    team: Team, issuer: Issuer, snowflake: SnowflakeClient
) -> None:
    team.credential("KeyPair", issuer)
    team.spec["requestTimeoutSeconds"] = 3600

    rows = (
        await snowflake.execute(team.settings(), keywords("SHOW PARAMETERS LIKE 'STATEMENT_TIMEOUT%' IN SESSION"), TAG)
    ).rows

    assert str(rows[0]["value"]) == "60"


async def test_login_timeout_of_provider_is_honored(team: Team, issuer: Issuer, snowflake: SnowflakeClient) -> None:
    team.credential("KeyPair", issuer)
    team.spec["loginTimeoutSeconds"] = 1
    team.endpoint.faults.add(Fault(match="^LOGIN", action="hang"))

    async with asyncio.timeout(10):
        with pytest.raises(Unreachable, match="timed out"):
            await snowflake.verify(team.settings())
