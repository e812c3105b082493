"""A test identity provider that issues OAuth access tokens and OIDC identity tokens."""

import base64
import hmac
import time
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from urllib.parse import unquote_plus

from aiohttp import web
from cryptography.hazmat.primitives.asymmetric import rsa

from freehold_devstack.snowflake.auth import jws

_KEY_ID = "test"
_KEY_BITS = 2048
ISSUER_PATH = "/issuer"
"""URL prefix under which the emulator serves the issuer."""


@dataclass(frozen=True)
class OAuthClient:
    """An OAuth client that can request tokens with the `client_credentials` grant.

    Attributes:
        claims: Claims added to its tokens, besides the issuer, timestamps and scope.
        scopes: The allowed scopes. A request without scopes gets all of them.
    """

    secret: str
    claims: Mapping[str, object] = field(default_factory=dict)
    scopes: tuple[str, ...] = ()


class Issuer:
    """Signs tokens, and serves the token, key set and discovery endpoints.

    Args:
        url: The value of the `iss` claim.
        clients: Clients by client ID.
        clock: Returns seconds since the Unix epoch.
        life: Token lifetime in seconds.
        key: The signing key. Defaults to a new RSA key.
    """

    def __init__(
        self,
        url: str,
        clients: Mapping[str, OAuthClient] | None = None,
        *,
        clock: Callable[[], float] = time.time,
        life: int = 600,
        key: jws.PrivateKey | None = None,
    ) -> None:
        self.url = url
        self._clients = clients or {}
        self._clock = clock
        self._lifetime = life
        self._key = key or rsa.generate_private_key(65537, _KEY_BITS)

    @property
    def public_key(self) -> jws.PublicKey:
        return self._key.public_key()

    @property
    def keys(self) -> dict[str, list[dict[str, str]]]:
        """The issuer's JSON Web Key Set."""
        return {"keys": [jws.to_jwk(self.public_key, _KEY_ID)]}

    def token(self, **claims: object) -> str:
        """Return a signed token with these claims. `iss`, `iat` and `exp` are added unless given."""
        now = int(self._clock())
        defaults: dict[str, object] = {"iss": self.url, "iat": now, "exp": now + self._lifetime}
        return jws.sign(defaults | claims, self._key, kid=_KEY_ID)

    def routes(self, prefix: str = "") -> list[web.RouteDef]:
        return [
            web.post(f"{prefix}/token", self._token),
            web.get(f"{prefix}/keys", self._keys),
            web.get(f"{prefix}/.well-known/openid-configuration", self._configuration),
        ]

    async def _token(self, request: web.Request) -> web.Response:
        form = await request.post()
        client = self._authenticate_client(request)
        if client is None:
            return _error_response("invalid_client", 401)
        if form.get("grant_type") != "client_credentials":
            return _error_response("unsupported_grant_type")
        scopes = str(form.get("scope", "")).split() or list(client.scopes)
        if not set(scopes) <= set(client.scopes):
            return _error_response("invalid_scope")
        token = self.token(**client.claims, scp=scopes)
        body = {"access_token": token, "token_type": "Bearer", "expires_in": self._lifetime, "scope": " ".join(scopes)}
        return web.json_response(body)

    def _authenticate_client(self, request: web.Request) -> OAuthClient | None:
        """Return the client authenticated by HTTP Basic credentials, or None."""
        scheme, _, encoded = request.headers.get("Authorization", "").partition(" ")
        try:
            encoded_name, _, encoded_secret = base64.b64decode(encoded, validate=True).decode().partition(":")
        except ValueError:
            return None
        # RFC 6749, section 2.3.1: the ID and secret are form-encoded before they are joined.
        name, secret = unquote_plus(encoded_name), unquote_plus(encoded_secret)
        client = self._clients.get(name) if scheme == "Basic" else None
        authenticated = client is not None and hmac.compare_digest(client.secret.encode(), secret.encode())
        return client if authenticated else None

    async def _keys(self, _request: web.Request) -> web.Response:
        return web.json_response(self.keys)

    async def _configuration(self, request: web.Request) -> web.Response:
        base = str(request.url.parent.parent).rstrip("/")
        return web.json_response({"issuer": self.url, "jwks_uri": f"{base}/keys", "token_endpoint": f"{base}/token"})


def _error_response(error: str, status: int = 400) -> web.Response:
    return web.json_response({"error": error}, status=status)
