"""Fetch OAuth access tokens with client credentials, and read their issuer."""

from __future__ import annotations

import base64
import re
import ssl
from urllib.parse import quote_plus, urlsplit

import aiohttp
import orjson

from freehold.base import redaction
from freehold.proxies import request_arguments, select_proxy
from freehold.snowflake.client.credentials import ClientCredentials
from freehold.snowflake.client.error_codes import ErrorClass
from freehold.snowflake.client.errors import CredentialsRefused, LoginFailed, RoleNotGranted, TlsFailed, Unreachable
from freehold.snowflake.client.settings import ConnectionSettings

_OAUTH_ERROR_CODE = re.compile(r"[a-z_]{1,64}")
"""Format of the error codes in RFC 6749, 5.2. The rest of a response could contain anything and is never shown."""
_HTTP_TOO_MANY_REQUESTS = 429


async def fetch_token(credential: ClientCredentials, settings: ConnectionSettings, timeout_seconds: float) -> str:
    """Request an access token with the `client_credentials` grant (RFC 6749, 4.4). Does not retry.

    The connector could do this, but it would follow redirects to hosts that are not allowed and bypass the proxy.

    Raises:
        LoginFailed: No token was issued. CredentialsRefused means that a retry is useless until something changes.
    """
    form = {"grant_type": "client_credentials"}
    if scope := credential.scope or (f"session:role:{settings.role}" if settings.role else None):
        form["scope"] = scope
    # RFC 6749, 2.3.1: both values are URL-encoded before they are joined.
    user, password = quote_plus(credential.client_id), quote_plus(credential.client_secret)
    try:
        async with (
            aiohttp.ClientSession(timeout=aiohttp.ClientTimeout(timeout_seconds)) as http,
            http.post(
                credential.token_url,
                data=form,
                headers={"Accept": "application/json", "Authorization": aiohttp.encode_basic_auth(user, password)},
                allow_redirects=False,
                ssl=ssl.create_default_context(cadata=settings.ca_bundle),
                **request_arguments(select_proxy(urlsplit(credential.token_url).hostname or "", settings.proxy)),
            ) as response,
        ):
            return _parse_token_response(response.status, await response.read(), credential)
    except aiohttp.ClientSSLError as error:
        raise TlsFailed(
            f"TLS connection to the token endpoint {credential.token_url} failed: "
            f"{_describe_http_error(error, settings)}. If it uses a private CA, add its root certificate to "
            "spec.caBundle",
            error_class=ErrorClass.TRANSIENT,
        ) from None
    except (aiohttp.ClientError, UnicodeError, TimeoutError) as error:  # UnicodeError: a host like "a..example.com"
        raise Unreachable(
            f"no response from the token endpoint {credential.token_url}: "
            f"{_describe_http_error(error, settings) or 'timed out'}. Check spec.oauth.tokenRequestURL, spec.proxy, "
            "and network access from this cluster",
            error_class=ErrorClass.TRANSIENT,
        ) from None


def token_issuer(token: str) -> str:
    """Return the `iss` claim of a JSON Web Token without verifying it, or an empty string for any other token."""
    try:
        issuer = orjson.loads(base64.urlsafe_b64decode(f"{token.split('.')[1]}=="))["iss"]
    except (ValueError, LookupError, TypeError):
        return ""
    return issuer if isinstance(issuer, str) else ""


def _describe_http_error(error: Exception, settings: ConnectionSettings) -> str:
    """Return a stable, redacted description. aiohttp's own message contains a memory address that varies."""
    if isinstance(error, aiohttp.ClientResponseError):
        return f"the proxy returned HTTP status {error.status}"
    return redaction.redact_secrets(str(error.__cause__ or error), frozenset(redaction.collect_secrets(settings)))


def _parse_token_response(status: int, body: bytes, credential: ClientCredentials) -> str:
    endpoint = f"the token endpoint {credential.token_url}"
    if status >= 500 or status == _HTTP_TOO_MANY_REQUESTS:
        raise LoginFailed(f"{endpoint} returned HTTP status {status}", error_class=ErrorClass.TRANSIENT)
    try:
        payload = orjson.loads(body)
    except orjson.JSONDecodeError:
        payload = None
    payload = payload if isinstance(payload, dict) else {}
    token = payload.get("access_token")
    if status == 200 and isinstance(token, str) and token:
        return token
    code = payload.get("error")
    code_suffix = f" ({code})" if isinstance(code, str) and _OAUTH_ERROR_CODE.fullmatch(code) else ""
    remedy = "Check spec.oauth and the client secret"
    if 300 <= status < 400:
        remedy = "Redirects are not followed. Set spec.oauth.tokenRequestURL to the final URL"
    elif status == 200:
        remedy = "The response has no access_token. Check spec.oauth.tokenRequestURL"
    # A rejected scope affects only the role it names. Other roles may still work.
    error_type = RoleNotGranted if code == "invalid_scope" else CredentialsRefused
    raise error_type(
        f"{endpoint} did not issue a token to client {credential.client_id} with {credential.source}: HTTP status "
        f"{status}{code_suffix}. {remedy}",
        error_class=ErrorClass.AUTHENTICATION,
    )
