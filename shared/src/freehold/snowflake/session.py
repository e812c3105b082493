"""Snowflake sessions that are restricted to a single role, and the pool that shares them."""

from __future__ import annotations

import json
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Self

from freehold import sql
from freehold.observation import Row
from freehold.snowflake.credentials import RoleScopedCredential
from freehold.snowflake.driver import Connection
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import AccountChanged, LoginFailed, RoleNotGranted, SnowflakeError
from freehold.snowflake.settings import ConnectionSettings
from freehold.sql import Sql

SESSION_INFO_QUERY = sql.keywords(
    "SELECT CURRENT_REGION() AS REGION, CURRENT_ACCOUNT() AS LOCATOR, CURRENT_ORGANIZATION_NAME() AS ORGANIZATION, "
    'CURRENT_ACCOUNT_NAME() AS ACCOUNT_NAME, CURRENT_USER() AS "USER", CURRENT_ROLE() AS "ROLE", '
    "CURRENT_SECONDARY_ROLES() AS SECONDARY_ROLES, CURRENT_VERSION() AS VERSION"
)
"""Query for the account, user and roles of the session."""

_ROLE_DENIED_NUMBERS = frozenset({2003, 2043, 3013})
"""USE ROLE errors: the role is not granted to the user (3013), or is missing or invisible."""


@dataclass(frozen=True, slots=True)
class SessionInfo:
    """The account, user and roles of a session, as reported by the server.

    Attributes:
        locator: CURRENT_ACCOUNT().
        secondary_roles: CURRENT_SECONDARY_ROLES(), a JSON string.
        version: Snowflake version.
    """

    region: str
    locator: str
    organization: str
    account_name: str
    user: str
    role: str
    secondary_roles: str
    version: str

    @property
    def key(self) -> str:
        """The account key used in identities. It does not change when the account is renamed."""
        return f"{self.region}.{self.locator}"

    @property
    def name(self) -> str:
        """The display name of the account, ORGANIZATION.ACCOUNT."""
        return f"{self.organization}.{self.account_name}"

    @property
    def active_secondary_roles(self) -> str:
        """The names of the active secondary roles. Empty if there are none."""
        return str(json.loads(self.secondary_roles)["roles"]) if self.secondary_roles else ""


@dataclass(frozen=True, slots=True)
class Session:
    """An open connection with a fixed primary role and no secondary roles. `info` was verified at login."""

    connection: Connection
    info: SessionInfo

    @classmethod
    async def open(
        cls,
        settings: ConnectionSettings,
        query_tag: str,
        statement_timeout: timedelta,
        fence: Callable[[], None] = lambda: None,
    ) -> Self:
        """Log in, activate only the requested role, and verify the account.

        Secondary roles are on by default and would let the session drop objects that its role does not own. `fence` is
        called immediately before each statement and raises to prevent sending it.

        Raises:
            LoginFailed: The login or setup failed. No statement was sent for a resource.
        """
        connection = await Connection.open(settings, query_tag, statement_timeout)
        try:
            return cls(connection, await _set_up_session(connection, settings, fence))
        except BaseException:
            await connection.close()
            raise


def parse_session_info(rows: Sequence[Row]) -> SessionInfo:
    """Parse the result of `SESSION_INFO_QUERY`."""
    (row,) = rows
    return SessionInfo(**{name: str(value or "") for name, value in row.items()})


def count_setup_statements(settings: ConnectionSettings) -> int:
    """Return the number of statements that set up a session after login."""
    return len([*_use_statements(settings), SESSION_INFO_QUERY])


def _use_statements(settings: ConnectionSettings) -> Mapping[Sql, Collection[ErrorClass]]:
    """Return the USE statements in order, each with the error classes to ignore."""
    ignored_by_statement: dict[Sql, Collection[ErrorClass]] = {}
    if settings.role is not None and not isinstance(settings.credential, RoleScopedCredential):
        ignored_by_statement[sql.sql("USE ROLE {role}", role=sql.identifier(settings.role))] = ()
    ignored_by_statement[sql.keywords("USE SECONDARY ROLES NONE")] = ()
    if warehouse := settings.context.warehouse or settings.warehouse:
        # Few statements need a warehouse, and Freehold may not have created it yet.
        ignored = (ErrorClass.MISSING, ErrorClass.PERMISSION)
        ignored_by_statement[sql.sql("USE WAREHOUSE {name}", name=sql.identifier(warehouse))] = ignored
    if namespace := settings.context.namespace:
        object_type = sql.keywords("DATABASE" if len(namespace) == 1 else "SCHEMA")
        ignored_by_statement[sql.sql("USE {word} {name}", word=object_type, name=sql.identifier(*namespace))] = ()
    return ignored_by_statement


async def _set_up_session(
    connection: Connection, settings: ConnectionSettings, fence: Callable[[], None]
) -> SessionInfo:
    try:
        for statement, ignored in _use_statements(settings).items():
            fence()
            await _execute_use(connection, statement, ignored)
        fence()
        info = parse_session_info((await connection.execute(SESSION_INFO_QUERY)).rows)
    except SnowflakeError as error:
        raise _setup_error(error, settings) from error
    if settings.role not in (None, info.role) or info.active_secondary_roles:
        raise RoleNotGranted(
            f"the session acts as {info.role} with secondary roles {info.secondary_roles}, although nothing but "
            f"{settings.role or info.role} was activated: look for a session policy of the user"
        )
    if settings.account_key not in (None, info.key):
        raise AccountChanged(
            f"the log-in to {settings.host} ended in account {info.name} ({info.key}), but {settings.account_key} "
            "was verified before: nothing is sent. Point the ProviderConfig back, or make a new one for the new account"
        )
    return info


async def _execute_use(connection: Connection, statement: Sql, ignored: Collection[ErrorClass]) -> None:
    try:
        await connection.execute(statement)
    except SnowflakeError as error:
        if error.error_class not in ignored:
            raise


def _setup_error(error: SnowflakeError, settings: ConnectionSettings) -> LoginFailed:
    # USE DATABASE and USE SCHEMA fail with the same error numbers.
    role_denied = error.number in _ROLE_DENIED_NUMBERS and not settings.context.namespace
    error_type = RoleNotGranted if role_denied else LoginFailed
    user = settings.user or "..."
    # If no role is configured, the session starts with the user's default role.
    role = f"role {settings.role}" if settings.role is not None else f"the default role of user {user}"
    remedy = f". Create the role or grant it: GRANT ROLE ... TO USER {user}" if role_denied else ""
    return error_type(
        f"the session couldn't be set up for {role}: {error.message}{remedy}",
        number=error.number,
        sqlstate=error.sqlstate,
        query_id=error.query_id,
        error_class=error.error_class,
    )
