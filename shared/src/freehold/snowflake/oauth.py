from __future__ import annotations

import re
import ssl
from collections.abc import Mapping
from typing import Any
from urllib.parse import quote_plus, urlsplit

import aiohttp
import orjson

from freehold import redaction
from freehold.snowflake.credentials import ClientCredentials
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import CredentialsRefused, LoginFailed, RoleNotGranted, TlsFailed, Unreachable
from freehold.snowflake.settings import ConnectionSettings, Proxy

_ERROR_CODE = re.compile(r"[a-z_]{1,64}")
"""Format of the error codes in RFC 6749, 5.2. The rest of a response could contain anything and is never shown."""
_BUSY = 429


async def fetch_token(credential: ClientCredentials, settings: ConnectionSettings, seconds: float) -> str:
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
            aiohttp.ClientSession(timeout=aiohttp.ClientTimeout(seconds), trust_env=settings.proxy is None) as http,
            http.post(
                credential.token_url,
                data=form,
                headers={"Accept": "application/json", "Authorization": aiohttp.encode_basic_auth(user, password)},
                allow_redirects=False,
                ssl=ssl.create_default_context(cadata=settings.ca_bundle),
                **_through(settings.proxy, credential.token_url),
            ) as response,
        ):
            return _token(response.status, await response.read(), credential)
    except aiohttp.ClientSSLError as error:
        raise TlsFailed(
            f"TLS with the token endpoint {credential.token_url} failed: {_cause(error, settings)}. If its certificate "
            "comes from a private authority, put its root into spec.caBundle",
            error_class=ErrorClass.TRANSIENT,
        ) from None
    except (aiohttp.ClientError, UnicodeError, TimeoutError) as error:  # UnicodeError: a host like "a..example.com"
        raise Unreachable(
            f"no answer from the token endpoint {credential.token_url}: "
            f"{_cause(error, settings) or 'it took too long'}. Check spec.oauth.tokenRequestURL, spec.proxy, and "
            "whether this cluster may reach that address",
            error_class=ErrorClass.TRANSIENT,
        ) from None


def _cause(error: Exception, settings: ConnectionSettings) -> str:
    """Return a stable, redacted description. aiohttp's own message contains a memory address that varies."""
    if isinstance(error, aiohttp.ClientResponseError):
        return f"the proxy answered with HTTP status {error.status}"
    return redaction.without(str(error.__cause__ or error), frozenset(redaction.secrets_of(settings)))


def _through(proxy: Proxy | None, url: str) -> Mapping[str, Any]:
    """Return the proxy arguments for aiohttp."""
    if proxy is None or proxy.bypasses(urlsplit(url).hostname or ""):
        return {}
    address = f"{proxy.scheme}://{proxy.host}:{proxy.port}"
    if not proxy.user:
        return {"proxy": address}
    proof = aiohttp.encode_basic_auth(proxy.user, proxy.password)
    return {"proxy": address, "proxy_headers": {"Proxy-Authorization": proof}}


def _token(status: int, body: bytes, credential: ClientCredentials) -> str:
    """Return the access token from a response, or raise LoginFailed."""
    place = f"the token endpoint {credential.token_url}"
    if status >= 500 or status == _BUSY:
        raise LoginFailed(f"{place} answered with HTTP status {status}", error_class=ErrorClass.TRANSIENT)
    try:
        answer = orjson.loads(body)
    except orjson.JSONDecodeError:
        answer = None
    answer = answer if isinstance(answer, dict) else {}
    token = answer.get("access_token")
    if status == 200 and isinstance(token, str) and token:
        return token
    code = answer.get("error")
    told = f" ({code})" if isinstance(code, str) and _ERROR_CODE.fullmatch(code) else ""
    remedy = "correct spec.oauth, or the client secret"
    if 300 <= status < 400:
        remedy = "redirects aren't followed: write the URL that it leads to into spec.oauth.tokenRequestURL"
    elif status == 200:
        remedy = "there is no access_token in the answer: correct spec.oauth.tokenRequestURL"
    # A rejected scope affects only the role it names. Other roles may still work.
    failure = RoleNotGranted if code == "invalid_scope" else CredentialsRefused
    raise failure(
        f"{place} gave no token to client {credential.client_id} with {credential.source}: HTTP status {status}{told}; "
        f"{remedy}",
        error_class=ErrorClass.AUTHENTICATION,
    )
