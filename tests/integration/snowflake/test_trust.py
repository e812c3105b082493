"""Tests that logins trust the ProviderConfig's CA bundle, or the system trust store if it has none."""

from __future__ import annotations

import asyncio
import sys
from dataclasses import replace
from pathlib import Path

import pytest

from freehold.snowflake.client.client import SnowflakeClient
from freehold.snowflake.client.credentials import ClientCredentials
from freehold.snowflake.client.errors import TlsFailed
from freehold.snowflake.client.oauth import fetch_token
from freehold.snowflake.client.settings import ConnectionSettings
from freehold_devstack.snowflake.server.tls import Certificate, issue
from tests.integration.snowflake.helpers import PASSWORD
from tests.integration.snowflake.http_server import TOKEN_BODY, FixedResponseServer, http_response, serving

LOGIN_SCRIPT = f"""
import asyncio, sys
from freehold.snowflake.client.client import SnowflakeClient
from freehold.snowflake.client.credentials import Password
from freehold.snowflake.client.settings import ConnectionSettings

async def login():
    credential = Password("Secret", {PASSWORD!r})
    where = ("FREEHOLD-DEVSTACK", "127.0.0.1", int(sys.argv[1]))
    async with SnowflakeClient("test") as snowflake:
        facts = await snowflake.verify(ConnectionSettings("n/p", *where, "OPERATOR", None, None, credential))
        print(facts.user)

asyncio.run(login())
"""


@pytest.fixture
def other_ca(tmp_path: Path) -> str:
    """Return a CA certificate, in PEM format, that is unrelated to the emulator's CA."""
    return Path(issue(tmp_path, ["localhost"]).ca).read_text()


@pytest.fixture
def trust_store(trusted: bool, certificate: Certificate, other_ca: str, tmp_path: Path) -> str:
    """Write a system trust store with either the emulator's CA or the unrelated CA."""
    path = tmp_path / "store.pem"
    path.write_text(Path(certificate.ca).read_text() if trusted else other_ca)
    return str(path)


@pytest.mark.parametrize(("trusted", "expected"), [(True, "OPERATOR"), (False, "TlsFailed")])
async def test_snowflake_is_verified_with_system_trust_store_without_ca_bundle(
    expected: str, settings: ConnectionSettings, trust_store: str
) -> None:
    # Use a subprocess, because the driver loads the system trust store only once.
    process = await asyncio.create_subprocess_exec(
        *(sys.executable, "-c", LOGIN_SCRIPT, str(settings.port)),
        env={"PYTHONPATH": ":".join(sys.path), "SSL_CERT_FILE": trust_store},
        stdout=asyncio.subprocess.PIPE,
        stderr=asyncio.subprocess.STDOUT,
    )
    async with asyncio.timeout(30):
        output, _ = await process.communicate()

    assert expected in output.decode()


@pytest.mark.parametrize("trusted", [True, False])
async def test_token_endpoint_is_verified_with_system_trust_store_without_ca_bundle(
    trusted: bool,
    settings: ConnectionSettings,
    certificate: Certificate,
    trust_store: str,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", trust_store)
    async with serving(FixedResponseServer(http_response("200 OK", TOKEN_BODY)), certificate) as port:
        client = ClientCredentials("Secret", "freehold", "secret", f"https://127.0.0.1:{port}/token", None)
        request = fetch_token(client, replace(settings, ca_bundle=None), 5)
        if trusted:
            assert await request == "good"
        else:
            with pytest.raises(TlsFailed):
                await request


async def test_ca_bundle_replaces_system_trust_store(
    settings: ConnectionSettings,
    certificate: Certificate,
    other_ca: str,
    snowflake: SnowflakeClient,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", str(certificate.ca))
    with pytest.raises(TlsFailed):
        await snowflake.verify(replace(settings, ca_bundle=other_ca))
