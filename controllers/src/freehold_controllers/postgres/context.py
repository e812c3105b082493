"""Dependencies shared by the PostgreSQL reconcilers."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from datetime import datetime
from random import Random
from typing import Literal

from freehold.catalog.conflicts import OwnerDetail
from freehold.claims.store import ClaimStore
from freehold.kube.client import KubeClient
from freehold.kube.events import EventRecorder
from freehold.kube.objects import Key, Object
from freehold_controllers.common.dependencies import DependencyTracker
from freehold_controllers.postgres.sql_client import SqlClient


@dataclass(frozen=True, slots=True)
class PostgresDependencies:
    """Clients and settings shared by the PostgreSQL reconcilers.

    Attributes:
        kube: Fenced client. It sends no writes while another process may be active.
        manager: Field manager for all writes except PostgreSQL parameters.
        watch_secret: Takes (key, namespace, name) and watches a user-provided Secret, which lacks our label.
        conflict_detail: Level of detail about the owner in conflict messages.
        random: Source of randomness for passwords.
        namespaces: Namespaces to reconcile. Empty means all.
    """

    kube: KubeClient
    manager: str
    store: ClaimStore
    recorder: EventRecorder
    tracker: DependencyTracker
    watch_secret: Callable[[Key, str, str], Awaitable[None]]
    conflict_detail: OwnerDetail
    random: Random
    sql: SqlClient
    namespaces: frozenset[str]

    @property
    def now(self) -> datetime:
        """Current time according to the API server."""
        return self.kube.server_time

    def record_event(
        self, resource: Object, reason: str, message: str, *, type_: Literal["Normal", "Warning"] = "Normal"
    ) -> None:
        """Record an Event."""
        self.recorder.record(resource, type_, reason, message)
