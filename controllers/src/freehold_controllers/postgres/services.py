"""Dependencies shared by the PostgreSQL reconcilers."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from datetime import datetime
from random import Random
from typing import Literal

from freehold.claim_store import ClaimStore
from freehold.conflicts import Detail
from freehold.kube.client import Kube
from freehold.kube.events import Recorder
from freehold.kube.objects import Key, Object
from freehold_controllers.postgres.sql import Servers
from freehold_controllers.reconciler.following import Following


@dataclass(frozen=True, slots=True)
class Services:
    """Clients and settings shared by the PostgreSQL reconcilers.

    Attributes:
        kube: Fenced client. It sends no writes while another process may be active.
        manager: Field manager for all writes except PostgreSQL parameters.
        watch_secret: Takes (key, namespace, name) and watches a user-provided Secret, which lacks our label.
        conflict_detail: Level of detail about the owner in conflict messages.
        random: Source of randomness for passwords.
        namespaces: Namespaces to reconcile. Empty means all.
    """

    kube: Kube
    manager: str
    store: ClaimStore
    recorder: Recorder
    following: Following
    follow_secret: Callable[[Key, str, str], Awaitable[None]]
    conflict_detail: Detail
    random: Random
    sql: Servers
    works_in: frozenset[str]

    @property
    def now(self) -> datetime:
        """Current time according to the API server."""
        return self.kube.server_time

    def tell(self, about: Object, reason: str, note: str, *, type_: Literal["Normal", "Warning"] = "Normal") -> None:
        """Record an Event."""
        self.recorder.record(about, type_, reason, note)
