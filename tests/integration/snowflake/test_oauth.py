"""Tests of the OAuth client credentials flow: token requests, proxies and error responses."""

from __future__ import annotations

import asyncio
import base64
import re
from dataclasses import replace
from pathlib import Path
from urllib.parse import parse_qs

import pytest

from freehold.proxies import Proxy
from freehold.snowflake.client.client import SnowflakeClient
from freehold.snowflake.client.credentials import ClientCredentials
from freehold.snowflake.client.error_codes import ErrorClass
from freehold.snowflake.client.errors import CredentialsRefused, LoginFailed, TlsFailed, Unreachable
from freehold.snowflake.client.oauth import fetch_token
from freehold.snowflake.client.settings import ConnectionSettings
from freehold_devstack.snowflake.server.emulator import SnowflakeEmulator
from freehold_devstack.snowflake.server.tls import Certificate
from tests.harness.relay import relay
from tests.integration.snowflake.helpers import PASSWORD
from tests.integration.snowflake.http_server import TOKEN_BODY, FixedResponseServer, http_response, serving


def client(port: int, scope: str | None = None) -> ClientCredentials:
    source = "Secret team/snowflake, key client_secret"
    return ClientCredentials(source, "free:hold", "canary%/", f"https://127.0.0.1:{port}/oauth/token", scope)


@pytest.fixture
def session(certificate: Certificate) -> ConnectionSettings:
    """Return the settings of the session that needs the token."""
    return ConnectionSettings(
        provider="team/default",
        account="ACME-MAIN",
        host="127.0.0.1",
        port=443,
        user=None,
        role="OPERATOR",
        warehouse=None,
        credential=client(443),
        ca_bundle=Path(certificate.ca).read_text(),
    )


@pytest.mark.parametrize(
    ("scope", "role", "expected_scope"),
    [
        (None, "OPERATOR", ["session:role:OPERATOR"]),
        ("api://x/.default", "OPERATOR", ["api://x/.default"]),
        (None, None, []),
    ],
)
async def test_token_request_has_client_credentials_and_role_scope(
    scope: str | None,
    role: str | None,
    expected_scope: list[str],
    session: ConnectionSettings,
    certificate: Certificate,
) -> None:
    server = FixedResponseServer(http_response("200 OK", TOKEN_BODY))
    async with serving(server, certificate) as port:
        assert await fetch_token(client(port, scope), replace(session, role=role), 5) == "good"

    (request,) = server.requests
    head, _, body = request.decode().partition("\r\n\r\n")
    basic_auth = base64.b64encode(b"free%3Ahold:canary%25%2F").decode()
    assert f"Authorization: Basic {basic_auth}" in head
    assert parse_qs(body) == {
        "grant_type": ["client_credentials"],
        **({"scope": expected_scope} if expected_scope else {}),
    }


ERROR_RESPONSES = {
    "refused": (
        http_response("401 Unauthorized", b'{"error":"invalid_client"}'),
        CredentialsRefused,
        r"401 \(invalid_client\)",
    ),
    "hidden": (
        http_response("400 Bad Request", b'{"error":"canary%/ is wrong"}'),
        CredentialsRefused,
        "status 400. Check",
    ),
    "not found": (http_response("404 Not Found", b"404"), CredentialsRefused, "status 404. Check spec.oauth"),
    "no token": (http_response("200 OK", b"{}"), CredentialsRefused, "response has no access_token"),
    "no JSON": (http_response("200 OK", b"<html>"), CredentialsRefused, "response has no access_token"),
    "busy": (http_response("503 Service Unavailable", b"busy"), LoginFailed, "status 503"),
    "rate limited": (http_response("429 Too Many Requests"), LoginFailed, "status 429"),
    "cut": (b"HTTP/1.1", Unreachable, "no response from the token endpoint"),
}


@pytest.mark.parametrize(("response", "failure", "message"), ERROR_RESPONSES.values(), ids=ERROR_RESPONSES)
async def test_response_without_token_is_reported_without_its_body(
    response: bytes, failure: type[LoginFailed], message: str, session: ConnectionSettings, certificate: Certificate
) -> None:
    server = FixedResponseServer(response)
    async with serving(server, certificate) as port:
        with pytest.raises(LoginFailed, match=message) as error_messages:
            await fetch_token(client(port), session, 5)

    assert type(error_messages.value) is failure
    assert (error_messages.value.error_class is ErrorClass.AUTHENTICATION) is (failure is CredentialsRefused)
    assert "canary" not in str(error_messages.value)
    assert len(server.requests) == 1


async def test_token_endpoint_redirect_is_not_followed(session: ConnectionSettings, certificate: Certificate) -> None:
    redirect_target = FixedResponseServer(http_response("200 OK", TOKEN_BODY))
    async with serving(redirect_target, certificate) as target_port:
        location = f"Location: https://127.0.0.1:{target_port}/token"
        async with serving(
            FixedResponseServer(http_response("307 Temporary Redirect", b"", location)), certificate
        ) as port:
            with pytest.raises(CredentialsRefused, match="Redirects are not followed"):
                await fetch_token(client(port), session, 5)

    assert redirect_target.requests == []


async def test_unreachable_or_untrusted_token_endpoint_has_stable_message(
    session: ConnectionSettings, certificate: Certificate
) -> None:
    async def error_messages(settings: ConnectionSettings, port: int, failure: type[LoginFailed]) -> set[str]:
        messages = set()
        for _ in range(2):
            with pytest.raises(failure) as failed:
                await fetch_token(client(port), settings, 5)
            messages.add(str(failed.value))
        return messages

    async with serving(FixedResponseServer(http_response("200 OK", TOKEN_BODY)), certificate) as port:
        (untrusted,) = await error_messages(replace(session, ca_bundle=None), port, TlsFailed)
    (absent,) = await error_messages(session, port, Unreachable)
    (unnamed,) = await error_messages(replace(session, proxy=Proxy("http", "nowhere.invalid", 80)), port, Unreachable)
    assert re.search(r"/oauth/token failed: .*certificate verify failed.*spec\.caBundle", untrusted)
    assert re.search(r"/oauth/token: .*Connect call failed.*spec\.oauth\.tokenRequestURL", absent)
    assert re.search(r"/oauth/token: .*[Nn]ame.*spec\.proxy", unnamed)
    assert "object at" not in untrusted + absent + unnamed


async def test_unresponsive_token_endpoint_times_out(session: ConnectionSettings, certificate: Certificate) -> None:
    async def never_respond(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        await reader.read()
        writer.close()

    async with serving(never_respond, certificate) as port:
        with pytest.raises(Unreachable, match="timed out"):
            await fetch_token(client(port), session, 0.2)


class ConnectProxy:
    """An HTTP CONNECT proxy.

    Attributes:
        requests: The request line and headers of each request.
    """

    def __init__(self) -> None:
        self.requests: list[str] = []

    async def __call__(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self.requests.append((await reader.readuntil(b"\r\n\r\n")).decode())
        host, _, port = self.requests[-1].split()[1].rpartition(":")
        writer.write(b"HTTP/1.1 200 Connection established\r\n\r\n")
        await relay(reader, writer, host, int(port))


async def test_token_request_uses_proxy_unless_bypassed(session: ConnectionSettings, certificate: Certificate) -> None:
    tunnel = ConnectProxy()
    async with (
        serving(FixedResponseServer(http_response("200 OK", TOKEN_BODY)), certificate) as port,
        serving(tunnel) as proxy,
    ):
        proxy_settings = Proxy("http", "127.0.0.1", proxy, "team", "pa:ss")
        for bypass in ("", "example.com", "example.com, 127.0.0.1"):
            await fetch_token(client(port), replace(session, proxy=replace(proxy_settings, bypass=bypass)), 5)

    assert [head.splitlines()[0] for head in tunnel.requests] == [f"CONNECT 127.0.0.1:{port} HTTP/1.1"] * 2
    assert all(f"Basic {base64.b64encode(b'team:pa:ss').decode()}" in head for head in tunnel.requests)


async def test_snowflake_connection_uses_proxy_unless_bypassed(
    password_settings: ConnectionSettings, emulator: SnowflakeEmulator, snowflake: SnowflakeClient
) -> None:
    tunnel = ConnectProxy()
    async with serving(tunnel) as port:
        proxy_settings = Proxy("http", "127.0.0.1", port, "team", "pa:ss")
        await snowflake.verify(replace(password_settings, proxy=proxy_settings))
        await snowflake.verify(replace(password_settings, proxy=replace(proxy_settings, bypass="127.0.0.1")))
        await snowflake._pool.close()

    (head,) = tunnel.requests
    assert f"CONNECT 127.0.0.1:{emulator.port}" in head
    assert f"Basic {base64.b64encode(b'team:pa:ss').decode()}" in head


async def test_proxy_rejection_is_reported_and_proxy_never_sees_password(
    password_settings: ConnectionSettings, snowflake: SnowflakeClient
) -> None:
    closed = FixedResponseServer(http_response("407 Proxy Authentication Required"))
    async with serving(closed) as port:
        proxy_settings = Proxy("http", "127.0.0.1", port, "team", "canary")
        with pytest.raises(Unreachable, match="proxy") as failure:
            await snowflake.verify(replace(password_settings, proxy=proxy_settings))

    assert "canary" not in str(failure.value) + repr(proxy_settings)
    assert not any(PASSWORD.encode() in request for request in closed.requests)
