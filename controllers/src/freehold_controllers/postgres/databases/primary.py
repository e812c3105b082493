from __future__ import annotations

import base64
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from freehold.kube.objects import SECRETS, Key, Object
from freehold.postgres import evidence
from freehold.postgres.cluster_status import PostgresClusterStatus
from freehold.postgres.evidence import Observation, Observed
from freehold.postgres.sqlstates import Remedy, failure
from freehold.sql import Sql
from freehold_controllers.postgres.databases.cnpg import Provisioned
from freehold_controllers.postgres.objects import Undone
from freehold_controllers.postgres.services import Services
from freehold_controllers.postgres.sql import Login, SqlError

_MAINTENANCE = "postgres"
"""Database used for statements on roles and other databases."""

_APPLYING = timedelta(minutes=2)
"""Time after a Secret change during which the server may still have the old superuser password."""


@dataclass(frozen=True, slots=True)
class Primary:
    """Superuser client for a cluster's primary. Methods raise `ReconcileError` on SQL and connection errors.

    Attributes:
        password_pending: True if the server may not have the current password yet.
    """

    services: Services
    login: Login
    applying: bool

    async def observe(self) -> Observation:
        """Return all databases and roles."""
        return {(class_, name): Observed(*rest) for class_, name, *rest in await self.rows(evidence.QUERY)}

    async def rows(self, query: Sql, database: str = _MAINTENANCE) -> Sequence[Sequence[Any]]:
        """Run a query and return its rows."""
        with self._told():
            return await self.services.sql.rows(self.login, database, query)

    async def run(self, statements: Sequence[Sql], database: str = _MAINTENANCE) -> None:
        """Run statements atomically."""
        if statements:
            with self._told():
                await self.services.sql.run(self.login, database, statements)

    @contextmanager
    def _told(self) -> Iterator[None]:
        try:
            yield
        except SqlError as error:
            found = failure(error.sqlstate, applying=self.applying)
            passes = found.remedy is not Remedy.PEOPLE
            reason = "ServerUnavailable" if passes else "ServerRefused"
            raise Undone(reason, f"{self.login.host}: {found.message}", soon=passes, waits=passes) from error


async def reach(services: Services, cluster: Key, status: PostgresClusterStatus, provisioned: Provisioned) -> Primary:
    """Return a client for the cluster's primary. No connection is opened yet.

    Raises:
        ReconcileError: The cluster has no healthy primary, or the password or CA certificate is missing.
    """
    selector = status.resources.super_user_secret_ref if status.resources else None
    if not provisioned.usable or selector is None or provisioned.ca_secret is None:
        raise Undone("ClusterNotReady", f"{cluster} has no primary now: its conditions say why", waits=True)
    secret, password = await _read(provisioned, cluster.namespace, selector.name, selector.key)
    _, ca = await _read(provisioned, cluster.namespace, provisioned.ca_secret, "ca.crt")
    return Primary(
        services, Login(provisioned.primary, password, ca), status.phase != "Ready" or _new(services, secret)
    )


async def _read(provisioned: Provisioned, namespace: str, name: str, key: str) -> tuple[Object, str]:
    secret = await provisioned.objects.get(SECRETS, name, namespace)
    if secret is None or not (value := (secret.raw.get("data") or {}).get(key)):
        raise Undone("ClusterNotReady", f"Secret {namespace}/{name} has no {key} yet", soon=True, waits=True)
    return secret, base64.b64decode(value).decode(errors="replace")


def _new(services: Services, secret: Object) -> bool:
    written = [
        datetime.fromisoformat(each["time"]) for each in secret.metadata.get("managedFields") or () if "time" in each
    ]
    return any(services.now - each < _APPLYING for each in (*written, secret.created) if each)
