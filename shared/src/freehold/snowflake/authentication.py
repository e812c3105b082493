from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path

from freehold import sql
from freehold.snowflake import oauth
from freehold.snowflake.credentials import (
    ClientCredentials,
    KeyPair,
    OAuthToken,
    Password,
    ProgrammaticAccessToken,
)
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import LoginNotAttempted
from freehold.snowflake.settings import ConnectionSettings

_JWT_DOT_COUNT = 2

ConnectorOptions = Mapping[str, object]
"""Keyword arguments for the connector."""


async def authentication_options(settings: ConnectionSettings, timeout_seconds: float) -> ConnectorOptions:
    """Return the connector's authentication arguments. Tokens that are not in the Secret are fetched or read now.

    Raises:
        LoginFailed: No token is available. LoginNotAttempted if no server was contacted.
    """
    credential = settings.credential
    if isinstance(credential, KeyPair):
        return {"authenticator": "SNOWFLAKE_JWT", "private_key": credential.private_key}
    if isinstance(credential, Password):
        return {"authenticator": "SNOWFLAKE", "password": credential.password}
    if isinstance(credential, ProgrammaticAccessToken):
        return {"authenticator": "PROGRAMMATIC_ACCESS_TOKEN", "token": credential.token}
    if isinstance(credential, OAuthToken):
        return _oauth_options(credential.token, settings)
    if isinstance(credential, ClientCredentials):
        return _oauth_options(await oauth.fetch_token(credential, settings, timeout_seconds), settings)
    token = _read_token_file(credential.token_file)
    return {"authenticator": "WORKLOAD_IDENTITY", "workload_identity_provider": "OIDC", "token": token}


def _oauth_options(token: str, settings: ConnectionSettings) -> ConnectorOptions:
    role = {"role": sql.identifier(settings.role).text} if settings.role else {}
    return {"authenticator": "OAUTH", "token": token, **role}


def _read_token_file(file: Path) -> str:
    try:
        token = file.read_text(encoding="ascii", errors="replace").strip()
    except OSError as error:
        problem = f"can't be read: {error.strerror}"
    else:
        if token.count(".") == _JWT_DOT_COUNT:
            return token
        problem = "holds no JSON web token"
    raise LoginNotAttempted(f"the workload identity token {file} {problem}", error_class=ErrorClass.TRANSIENT)
