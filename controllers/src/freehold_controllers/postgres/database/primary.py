from __future__ import annotations

import base64
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from freehold.base.sql import Sql
from freehold.kube.objects import SECRETS, Key, Object
from freehold.postgres.api.cluster import PostgresClusterStatus
from freehold.postgres.sql import catalog
from freehold.postgres.sql.catalog import CatalogObject, CatalogObjects
from freehold.postgres.sql.sqlstates import SqlRemedy, classify_sqlstate
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.postgres.context import PostgresDependencies
from freehold_controllers.postgres.database.cnpg import CnpgCluster
from freehold_controllers.postgres.sql_client import SqlError, SuperuserLogin

_MAINTENANCE_DATABASE = "postgres"
"""Database used for statements on roles and other databases."""

_PASSWORD_PROPAGATION_DELAY = timedelta(minutes=2)
"""Time after a Secret change during which the server may still have the old superuser password."""


@dataclass(frozen=True, slots=True)
class PrimaryClient:
    """Superuser client for a cluster's primary. Methods raise `ReconcileError` on SQL and connection errors.

    Attributes:
        password_pending: True if the server may not have the current password yet.
    """

    deps: PostgresDependencies
    login: SuperuserLogin
    password_pending: bool

    async def observe(self) -> CatalogObjects:
        """Return all databases and roles."""
        return {(class_, name): CatalogObject(*rest) for class_, name, *rest in await self.query(catalog.OBJECTS_QUERY)}

    async def query(self, query: Sql, database: str = _MAINTENANCE_DATABASE) -> Sequence[Sequence[Any]]:
        """Run a query and return its rows."""
        with self._translate_errors():
            return await self.deps.sql.query(self.login, database, query)

    async def execute(self, statements: Sequence[Sql], database: str = _MAINTENANCE_DATABASE) -> None:
        """Run statements atomically."""
        if statements:
            with self._translate_errors():
                await self.deps.sql.execute(self.login, database, statements)

    @contextmanager
    def _translate_errors(self) -> Iterator[None]:
        try:
            yield
        except SqlError as error:
            classified = classify_sqlstate(error.sqlstate, password_pending=self.password_pending)
            transient = classified.remedy is not SqlRemedy.USER_ACTION
            reason = "ServerUnavailable" if transient else "ServerRefused"
            raise ReconcileError(
                reason, f"{self.login.host}: {classified.message}", retryable=transient, waiting=transient
            ) from error


async def get_primary_client(
    deps: PostgresDependencies, cluster: Key, status: PostgresClusterStatus, cnpg: CnpgCluster
) -> PrimaryClient:
    """Return a client for the cluster's primary. No connection is opened yet.

    Raises:
        ReconcileError: The cluster has no healthy primary, or the password or CA certificate is missing.
    """
    selector = status.resources.super_user_secret_ref if status.resources else None
    if not cnpg.available or selector is None or cnpg.ca_secret is None:
        raise ReconcileError("ClusterNotReady", f"{cluster} has no primary now: its conditions say why", waiting=True)
    secret, password = await _read_secret_key(cnpg, cluster.namespace, selector.name, selector.key)
    _, ca = await _read_secret_key(cnpg, cluster.namespace, cnpg.ca_secret, "ca.crt")
    return PrimaryClient(
        deps,
        SuperuserLogin(cnpg.primary_host, password, ca),
        status.phase != "Ready" or _changed_recently(deps, secret),
    )


async def _read_secret_key(cnpg: CnpgCluster, namespace: str, name: str, key: str) -> tuple[Object, str]:
    secret = await cnpg.children.get(SECRETS, name, namespace)
    if secret is None or not (value := (secret.raw.get("data") or {}).get(key)):
        raise ReconcileError(
            "ClusterNotReady", f"Secret {namespace}/{name} has no {key} yet", retryable=True, waiting=True
        )
    return secret, base64.b64decode(value).decode(errors="replace")


def _changed_recently(deps: PostgresDependencies, secret: Object) -> bool:
    write_times = [
        datetime.fromisoformat(each["time"]) for each in secret.metadata.get("managedFields") or () if "time" in each
    ]
    return any(deps.now - each < _PASSWORD_PROPAGATION_DELAY for each in (*write_times, secret.created) if each)
