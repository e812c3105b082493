"""Wrapper around the Snowflake connector. No other module imports `snowflake.connector`.

Observed with snowflake-connector-python 5.2, a thin Python layer over a Rust core:

- It cannot be used in a forked child process.
- `execute(timeout=...)` has no effect.
- Canceling the task that awaits a statement aborts the statement on the server.
- A cursor that is shared by two tasks loses results.
- The blocking API takes less CPU time, but canceling its caller would not abort a statement.
- A dead session still reports itself as open and valid.
"""

from __future__ import annotations

import asyncio
import contextlib
import logging
import os
import re
import tempfile
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any, Self

from freehold import input_files
from freehold.api.messages import join_remedies
from freehold.base import redaction, sql
from freehold.base.identifiers import qualified_as_needed
from freehold.base.imports import hidden_modules
from freehold.base.large_inputs import ITEMS_PER_TURN
from freehold.base.sql import Sql
from freehold.base.syntax_errors import find_toml_fault
from freehold.proxies import Proxy, select_proxy
from freehold.snowflake.client import oauth
from freehold.snowflake.client.credentials import (
    ClientCredentials,
    CloudIdentity,
    ConnectorLogin,
    KeyPair,
    OAuthToken,
    Password,
    ProgrammaticAccessToken,
    may_have_role_restriction,
)
from freehold.snowflake.client.error_codes import ErrorClass, classify
from freehold.snowflake.client.errors import (
    OUTCOME_UNKNOWN_NUMBERS,
    ConfigurationError,
    CredentialsRefused,
    LoginFailed,
    LoginNotAttempted,
    OutcomeUnknown,
    RoleNotGranted,
    SnowflakeError,
    TlsFailed,
    Unreachable,
)
from freehold.snowflake.client.settings import ConnectionSettings
from freehold.snowflake.model.observation import Row
from freehold.snowflake.provider import cloud_identity, result_storage
from freehold.snowflake.provider.authentication import (
    FIXED_PARAMETERS,
    QUERY_TAG_PARAMETER,
    ROW_LIMIT_PARAMETER,
    TIMEOUT_PARAMETER,
)

# The connector reads this variable at import. Without it, the connector queries cloud metadata services.
os.environ.setdefault("SNOWFLAKE_DISABLE_PLATFORM_DETECTION", "true")

# The connector imports these libraries if they are installed. Freehold reads results as plain rows.
with hidden_modules("numpy", "pandas", "pyarrow", "sqlalchemy"):
    from snowflake.connector import __version__, aio, config_manager, errors

_BLACKHOLE_PROXY = Proxy("http", "127.0.0.1", 1)
"""A proxy that refuses all connections. Nothing listens on port 1, and only root could."""

_AWS_REGION = re.compile(r"AWS_([A-Z]+(?:_GOV)?_[A-Z]+_\d+)")
"""An AWS region as returned by CURRENT_REGION()."""


def proxy_options(settings: ConnectionSettings) -> Mapping[str, object]:
    """Return the proxy arguments that let the connector reach only the account and its result storage.

    The connector always follows redirects and resends the credential. To contain that, traffic to all other hosts goes
    through the configured proxy or, for direct connections, through an unreachable one. A cloud identity also needs the
    hosts in `cloud_identity`.
    """
    proxy = select_proxy(settings.host, settings.proxy)
    cloud = settings.credential.provider if isinstance(settings.credential, CloudIdentity | ConnectorLogin) else None
    direct = [*cloud_identity.metadata_hosts(cloud, os.environ)] if cloud else []
    if proxy is None:
        proxy = _BLACKHOLE_PROXY
        direct += (*_direct_hosts(settings), *(cloud_identity.token_hosts(cloud, os.environ) if cloud else ()))
    return _to_connector_options(replace(proxy, bypass=",".join(direct)))


def result_storage_domains(account_key: str) -> Iterator[str]:
    """Yield the usual storage domains of large results, given a verified account key."""
    if aws := _AWS_REGION.search(account_key):
        region = aws[1].lower().replace("_", "-")
        yield from (".s3.amazonaws.com", f".s3.{region}.amazonaws.com{'.cn' if region.startswith('cn-') else ''}")
    elif "AZURE_" in account_key:
        yield from (".blob.core.windows.net", ".blob.core.usgovcloudapi.net", ".blob.core.chinacloudapi.cn")
    elif "GCP_" in account_key:
        yield "storage.googleapis.com"


def _direct_hosts(settings: ConnectionSettings) -> Iterator[str]:
    yield settings.host.strip("[]")
    yield from settings.domains
    yield from result_storage_domains(settings.account_key or "")
    yield from sorted(settings.storage_hosts)


def _to_connector_options(proxy: Proxy) -> Mapping[str, object]:
    auth = {"proxy_user": proxy.user, "proxy_password": proxy.password} if proxy.user else {}
    bypass = {"no_proxy": proxy.bypass} if proxy.bypass else {}
    return {"proxy_host": proxy.host, "proxy_port": proxy.port, "proxy_scheme": proxy.scheme, **auth, **bypass}


def read_connection_files() -> tuple[Path, Mapping[str, Any]]:
    """Return the path of `connections.toml`, and the content of `config.toml` with all connections in `connections`.

    Raises:
        ConfigurationError: A file is not valid TOML, or other users can write to it.
    """
    # The public CONFIG_MANAGER has the paths of the time of the import.
    config, connections = config_manager._get_config_paths_from_core()  # noqa: SLF001  # The version is pinned.
    section = config_manager.ConfigSlice(connections, config_manager.ConfigSliceOptions(), "connections")
    manager = config_manager.ConfigManager(name="freehold", file_path=config, _slices=[section])
    texts = {file: _read_toml_text(file) for file in (connections, config)}
    try:
        manager.read_config()
    except errors.ConfigSourceError:
        for file, text in texts.items():
            if fault := find_toml_fault(text):
                raise ConfigurationError(f"{file}:{fault.line}: the file is not valid TOML: {fault.message}") from None
        # The cause quotes the line, which may have a password.
        raise ConfigurationError(f"{connections} or {config.name} is not valid TOML; correct it") from None
    except errors.Error as error:
        raise ConfigurationError(f"{error.raw_msg}; run `chmod 600` on the file") from None
    return connections, manager.conf_file_cache or {}


def _read_toml_text(file: Path) -> str:
    """Return the text of a file before the connector reads it without a limit. It is empty if it cannot be opened."""
    try:
        return input_files.read_text(file, input_files.CONNECTIONS)
    except input_files.RefusedFile as error:
        raise ConfigurationError(f"{file}: {error.strerror}") from error
    except OSError:
        return ""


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
    if isinstance(credential, ConnectorLogin):
        return _connector_login_options(credential, timeout_seconds)
    if isinstance(credential, ProgrammaticAccessToken):
        return {"authenticator": "PROGRAMMATIC_ACCESS_TOKEN", "token": credential.token}
    if isinstance(credential, OAuthToken):
        return {"authenticator": "OAUTH", "token": credential.token}
    if isinstance(credential, ClientCredentials):
        return {"authenticator": "OAUTH", "token": await oauth.fetch_token(credential, settings, timeout_seconds)}
    if isinstance(credential, CloudIdentity):
        path = ",".join(credential.impersonation_path)
        return {
            "authenticator": "WORKLOAD_IDENTITY",
            "workload_identity_provider": credential.provider.upper(),
            **({"workload_identity_impersonation_path": path} if path else {}),
        }
    token = _read_token_file(credential.token_file)
    return {"authenticator": "WORKLOAD_IDENTITY", "workload_identity_provider": "OIDC", "token": token}


def _connector_login_options(login: ConnectorLogin, timeout_seconds: float) -> ConnectorOptions:
    options: dict[str, object] = {
        # If the account allows it, a cached token saves the prompt of the next command.
        "client_store_temporary_credential": login.is_interactive,
        "authentication_timeout": int(timeout_seconds),
        "password": login.password,
        "passcode": login.passcode,
        "token": login.token,
        "oauth_client_secret": login.client_secret,
        **dict(login.options),
    }
    return {name: value for name, value in options.items() if value is not None}


def _read_token_file(file: Path) -> str:
    try:
        token = file.read_text(encoding="ascii", errors="replace").strip()
    except OSError as error:
        problem = f"cannot be read: {error.strerror}"
    else:
        if token.count(".") == _JWT_DOT_COUNT:
            return token
        problem = "is not a JSON Web Token"
    raise LoginNotAttempted(f"the workload identity token {file} {problem}", error_class=ErrorClass.TRANSIENT)


# The core logs every request, proxy variable and login response, which may include secrets. Relevant failures are
# raised as exceptions anyway.
logging.getLogger("snowflake.connector").setLevel(logging.CRITICAL)

DRIVER_VERSION: str = __version__
"""Version of the connector, for which an authentication policy can set a minimum."""
STATEMENT_TIMEOUT = timedelta(seconds=60)
"""Default server-side time limit of a statement."""
TIMEOUT_GRACE_SECONDS = 10
"""Extra time before the client aborts a statement, so that the server-side timeout normally fires first."""
LOGIN_TIMEOUT = timedelta(seconds=60)
"""Default time limit of a login. A shorter one would hide the cause of a failure."""
LOGOUT_TIMEOUT_SECONDS = 5
"""Time limit of a logout, which is best effort."""

WRITE_VERBS = ("ALTER ", "COMMENT ", "CREATE ", "DROP ", "GRANT ", "REVOKE ", "UNDROP ")

_CONNECTION_LOST_NUMBERS = frozenset({250001, 250002})
"""Driver error numbers for a lost connection. The server never sends them."""

_LOGIN_ERRORS: Mapping[int, type[LoginFailed]] = {
    390186: RoleNotGranted,
    390189: RoleNotGranted,
    390317: RoleNotGranted,
    390420: LoginFailed,
    390422: LoginFailed,
    390913: LoginFailed,
}
"""Exception types for login errors that are not caused by the credential, by error number."""

_DRIVER_MESSAGE = re.compile(
    r"(?:Failed to login: )?(?:(?P<answered>Login error: )|HTTP request failed after retries: \w+ request\. )?"
    r"(?P<cause>.*?)(?:, code: \d+)?",
    re.DOTALL,
)
"""Matches the text that the driver wraps around the cause of an error."""
_ATTESTATION_ERROR_FRAGMENT = "attestation failed"
_DOWNLOAD_ERROR_FRAGMENT = "chunk data"
_TLS_ERROR_FRAGMENTS = ("certificate", "TLS client creation failed", "fatal alert", "corrupt message")


@dataclass(frozen=True, slots=True)
class StatementResult:
    """The result of one statement.

    Attributes:
        rows: Rows keyed by lowercase column name. Timestamps are timezone-aware UTC with millisecond precision.
        query_id: ID in Snowflake's query history.
    """

    rows: tuple[Row, ...]
    query_id: str | None


ALLOWLIST_QUERY = sql.keywords("SELECT SYSTEM$ALLOWLIST() AS HOSTS")


@dataclass(frozen=True, slots=True)
class _ResultStorage:
    """The storage hosts that a connection can reach. They are fixed at login."""

    settings: ConnectionSettings
    reachable: frozenset[str]

    def update(self, allowlist: str) -> OutcomeUnknown:
        """Record the permitted hosts in a result of SYSTEM$ALLOWLIST(), and return the error for a failed download."""
        settings, endpoints = self.settings, result_storage.parse_endpoints(allowlist)
        account = settings.host, settings.port
        permitted = [each for each in endpoints if result_storage.is_permitted(each, account, settings.allowed_hosts)]
        settings.storage_hosts.update(host for host, _ in permitted)
        listed = ", ".join(f"{host}:{port}" for host, port in endpoints) or "the cloud storage of the account"
        problem = f"the statement ran, but its result cannot be downloaded from {listed}"
        if settings.storage_hosts - self.reachable:
            return OutcomeUnknown(f"{problem} until the next login", error_class=ErrorClass.SESSION)
        remedy = "Allow this traffic in the network policy, firewall or proxy"
        if denied := [host for host, port in endpoints if (host, port) not in permitted]:
            remedy = f"Ask your Freehold administrator to add {', '.join(denied)} to allowedHosts"
        return OutcomeUnknown(f"{problem}. {remedy}", error_class=ErrorClass.TRANSIENT)


class Connection:
    """A logged-in connection that tasks may use concurrently.

    Attributes:
        lost: True once the session has ended.
        oauth_issuer: Issuer of the External OAuth token of the login. Empty for other logins.
        fetch_status: If False, a write that returns only a message, such as "Role R successfully created", has no rows.
    """

    def __init__(
        self, connection: aio.Connection, client_timeout: float, secrets: frozenset[str], storage: _ResultStorage
    ) -> None:
        self._connection = connection
        self._client_timeout = client_timeout
        self._secrets = secrets
        self._storage = storage
        self.lost = False
        self.oauth_issuer = ""
        self.fetch_status = True

    @classmethod
    async def open(cls, settings: ConnectionSettings, query_tag: str, statement_timeout: timedelta) -> Self:
        """Log in with a single attempt, or raise LoginFailed. `statement_timeout` is in whole seconds.

        The role is sent with the login, because the session of a restricted key or token refuses USE ROLE.
        """
        statement_seconds = int(statement_timeout.total_seconds())
        managed_parameters: dict[str, object] = {
            **FIXED_PARAMETERS,
            TIMEOUT_PARAMETER: statement_seconds,
            QUERY_TAG_PARAMETER: query_tag,
            ROW_LIMIT_PARAMETER: settings.context.max_rows,
        }
        login_seconds = int((settings.login_timeout or LOGIN_TIMEOUT).total_seconds())
        auth_options: ConnectorOptions = {
            "client_store_temporary_credential": False,
            # The connector copies the role into the OAuth scope, including any quotes.
            **({"role": qualified_as_needed((settings.role,))} if settings.role else {}),
            **await authentication_options(settings, login_seconds),
        }
        secrets = frozenset({*redaction.collect_secrets(settings), str(auth_options.get("token", ""))} - {""})
        storage = _ResultStorage(settings, reachable=frozenset(settings.storage_hosts))
        with _ca_bundle_file(settings.ca_bundle) as ca_path:
            try:
                connection = await aio.connect(
                    account=settings.account,
                    host=settings.host,
                    port=settings.port,
                    protocol="https",
                    user=settings.user or "",
                    application="Freehold",
                    session_parameters={**dict(settings.parameters), **managed_parameters},
                    login_timeout=login_seconds,
                    retry_max_attempts=1,
                    enable_server_session_keep_alive_auto_detection=False,  # Warns on each connect if unset.
                    custom_root_store_path=ca_path,
                    **proxy_options(settings),
                    **auth_options,
                )
            except errors.Error as error:
                raise _login_error(error, settings, secrets) from None
        # The driver would check telemetry with its core on every call, a third of our cost per statement.
        connection.telemetry_enabled = False
        opened = cls(connection, statement_seconds + TIMEOUT_GRACE_SECONDS, secrets, storage)
        if auth_options["authenticator"] == "OAUTH":
            opened.oauth_issuer = oauth.token_issuer(str(auth_options["token"]))
        return opened

    async def execute(
        self, statement: Sql, query_tag: str | None = None, timeout: timedelta | None = None
    ) -> StatementResult:
        """Send one statement and fetch all rows. `query_tag` and `timeout` (whole seconds) override the connection's.

        Cancellation aborts the statement. As with `OutcomeUnknown`, it may have run anyway.

        Raises:
            OutcomeUnknown: There was no response, or it does not show whether the statement ran.
            SnowflakeError: The server rejected the statement.
        """
        parameters: dict[str, object] = {} if query_tag is None else {QUERY_TAG_PARAMETER: query_tag}
        client_timeout = self._client_timeout
        if timeout is not None:
            seconds = int(timeout.total_seconds())
            parameters[TIMEOUT_PARAMETER], client_timeout = seconds, seconds + TIMEOUT_GRACE_SECONDS
        cursor = self._connection.cursor()
        try:
            async with asyncio.timeout(client_timeout):
                await cursor.execute(statement.text, statement_parameters=parameters or None)
                names = [column.name.lower() for column in cursor.description or ()]
                is_status = names == ["status"] and statement.text.startswith(WRITE_VERBS)
                rows = await _fetch_rows(cursor, names) if self.fetch_status or not is_status else ()
        except TimeoutError:
            raise OutcomeUnknown(
                f"no response within {client_timeout:g} seconds; the statement was aborted",
                error_class=ErrorClass.TRANSIENT,
            ) from None
        except errors.Error as error:
            if _DOWNLOAD_ERROR_FRAGMENT in error.raw_msg and not isinstance(error, errors.ProgrammingError):
                raise await self._explain_failed_download(statement) from None
            self.lost = self.lost or _is_connection_lost(error)
            raise _statement_error(error, statement, self._secrets) from None
        finally:
            # The driver accumulates all errors until the connection is closed.
            del self._connection.messages[:]
            cursor.close()
        return StatementResult(rows, cursor.sfqid)

    async def _explain_failed_download(self, statement: Sql) -> SnowflakeError:
        """Look up the storage hosts, which the driver's error omits. End the session if a new one can reach more."""
        error = self._storage.update("" if statement is ALLOWLIST_QUERY else await self._read_allowlist())
        self.lost = self.lost or error.error_class is ErrorClass.SESSION
        return error

    async def find_storage(self) -> bool:
        """Look up the storage hosts. Return True if one of them can be reached only after a new login."""
        direct = list(_direct_hosts(self._storage.settings))
        domains = tuple(each for each in direct if each.startswith("."))
        self._storage.update(await self._read_allowlist())
        return any(each not in direct and not each.endswith(domains) for each in self._storage.settings.storage_hosts)

    async def _read_allowlist(self) -> str:
        """Return the result of SYSTEM$ALLOWLIST(), or "". Its error must not be taken for that of another statement."""
        rows: tuple[Row, ...] = ()
        with contextlib.suppress(SnowflakeError):
            rows = (await self.execute(ALLOWLIST_QUERY)).rows
        return str(rows[0]["hosts"]) if rows else ""

    async def close(self) -> None:
        """Log out, ignoring failures. The server eventually ends an abandoned session."""
        with contextlib.suppress(errors.Error, TimeoutError):
            async with asyncio.timeout(LOGOUT_TIMEOUT_SECONDS):
                await self._connection.close(retry=False)


@contextlib.contextmanager
def _ca_bundle_file(pem: str | None) -> Iterator[str | None]:
    """Write the CA bundle to a private temporary file. The driver reads it only during login."""
    if pem is None:
        yield None
        return
    with tempfile.TemporaryDirectory(prefix="freehold-") as folder:
        path = Path(folder, "ca.pem")
        path.write_text(pem)
        yield str(path)


async def _fetch_rows(cursor: Any, names: list[str]) -> tuple[Row, ...]:
    """Fetch all rows in batches, between which other tasks run. SHOW GRANTS TO a role can have 100,000 rows."""
    rows: list[Row] = []
    cells: dict[object, object] = {}
    while True:
        batch = await cursor.fetchmany(ITEMS_PER_TURN)
        rows += [_convert_row(names, values, cells) for values in batch]
        if len(batch) < ITEMS_PER_TURN:
            return tuple(rows)
        await asyncio.sleep(0)


def _convert_row(names: list[str], values: tuple[Any, ...], cells: dict[object, object]) -> Row:
    """Return a row that shares equal texts and times with the earlier `cells`, which more than halves its memory."""
    row = {}
    for name, value in zip(names, values, strict=True):
        cell = _convert_timestamp(value) if isinstance(value, datetime) else value
        row[name] = cells.setdefault(cell, cell) if isinstance(cell, (str, datetime)) else cell
    return row


def _convert_timestamp(value: datetime) -> datetime:
    """Convert a timestamp to UTC and truncate it to milliseconds, so that it is comparable with created_on."""
    aware = value if value.tzinfo else value.replace(tzinfo=UTC)
    if excess := aware.microsecond % 1000:
        aware = aware.replace(microsecond=aware.microsecond - excess)
    return aware.astimezone(UTC)


def _is_connection_lost(error: errors.Error) -> bool:
    return _is_session_error(error) or error.errno in _CONNECTION_LOST_NUMBERS


def _is_session_error(error: errors.Error) -> bool:
    # The driver raises ReauthenticationRequest for 390112 and may not preserve the number.
    return isinstance(error, errors.ReauthenticationRequest) or classify(error.errno) is ErrorClass.SESSION


def _unwrap_message(error: errors.Error) -> str:
    match = _DRIVER_MESSAGE.fullmatch(error.raw_msg)
    return match["cause"] if match else error.raw_msg


def _is_login_rejection(error: errors.Error) -> bool:
    """Return True if the server responded to the login with an error, whether or not its number is known."""
    match = _DRIVER_MESSAGE.fullmatch(error.raw_msg)
    return bool(match and match["answered"]) or _is_session_error(error)


def _statement_error(error: errors.Error, statement: Sql, secrets: frozenset[str]) -> SnowflakeError:
    """Translate a driver error. Only ProgrammingError and IntegrityError carry server error numbers."""
    cause = statement.redact(redaction.redact_secrets(_unwrap_message(error), secrets))
    if _is_session_error(error):
        return SnowflakeError(cause, number=error.errno, sqlstate=error.sqlstate, error_class=ErrorClass.SESSION)
    if not isinstance(error, errors.ProgrammingError | errors.IntegrityError):
        return OutcomeUnknown(cause, query_id=error.sfqid, error_class=ErrorClass.TRANSIENT)
    error_type = OutcomeUnknown if error.errno in OUTCOME_UNKNOWN_NUMBERS else SnowflakeError
    return error_type(cause, number=error.errno, sqlstate=error.sqlstate, query_id=error.sfqid)


def _login_error(error: errors.Error, settings: ConnectionSettings, secrets: frozenset[str]) -> LoginFailed:
    cause = redaction.redact_secrets(_unwrap_message(error), secrets)
    if _is_login_rejection(error):
        return _login_rejection_error(error, cause, settings)
    if isinstance(settings.credential, CloudIdentity) and _ATTESTATION_ERROR_FRAGMENT in cause:
        return LoginNotAttempted(
            f"{settings.credential.source} is not available: {cause}. Ask your Freehold administrator to check the "
            "controller's service account and its network access",
            error_class=ErrorClass.TRANSIENT,
        )
    address = f"{settings.host}:{settings.port}"
    if isinstance(settings.credential, ConnectorLogin):
        confirm = ", and confirm the login in your browser or on your device" * settings.credential.is_interactive
        return LoginFailed(
            f"the login to {address} was not completed: {cause}. Check {settings.credential.source}{confirm}"
        )
    if any(text in cause for text in _TLS_ERROR_FRAGMENTS):
        return TlsFailed(
            f"TLS connection to {address} failed: {cause}. If the host uses a private CA, add its root certificate "
            "to spec.caBundle",
            error_class=ErrorClass.TRANSIENT,
        )
    return Unreachable(
        f"cannot connect to {address}: {cause}. Check spec.account or spec.host, DNS, and network access from this "
        "cluster",
        error_class=ErrorClass.TRANSIENT,
    )


def _login_rejection_error(error: errors.Error, cause: str, settings: ConnectionSettings) -> LoginFailed:
    """Translate a rejected login. Unknown errors count as bad credentials, because retrying could lock the user."""
    credential = settings.credential
    fingerprint = f" (fingerprint {credential.fingerprint})" if isinstance(credential, KeyPair) else ""
    # Ignore SQLSTATE, which the driver generates for logins.
    error_class = classify(error.errno, message=cause)
    if error_class is ErrorClass.SESSION:
        # The token has expired. There is no session to reopen yet.
        error_class = ErrorClass.AUTHENTICATION
    bad_credentials = error_class in (ErrorClass.AUTHENTICATION, ErrorClass.UNKNOWN)
    error_type = _LOGIN_ERRORS.get(error.errno, CredentialsRefused if bad_credentials else LoginFailed)
    user_suffix = f" of user {settings.user}" if settings.user else ""
    failure = error_type(
        f"Snowflake rejected the login{user_suffix} to account {settings.account} with "
        f"{credential.source}{fingerprint}: {cause}",
        number=error.errno,
        error_class=error_class,
    )
    failure.name_session(settings.role, settings.user)
    if error_type is RoleNotGranted and may_have_role_restriction(credential):
        failure.remedy = join_remedies(
            failure.remedy,
            "A key or token with a ROLE_RESTRICTION allows only that role, so another role or useRole needs a "
            "ProviderConfig with its own.",
        )
    return failure
