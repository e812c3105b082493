"""What every step of the domain works with."""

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
    """The outside world, as the reconcilers of this domain see it.

    Attributes:
        kube: the API server, behind the fence: no write leaves while another process may be at work.
        manager: field manager of what is written there, but for parameters of PostgreSQL.
        store: the claims.
        recorder: of Events.
        following: who is woken by what.
        follow_secret: (key, namespace, name) as `Secrets.follow`; for those that people bring, which lack our label.
        conflict_detail: what is told of the owner of what a resource can't have.
        random: where passwords come from.
        sql: PostgreSQL's servers.
        works_in: the only namespaces that are ours to work in; none means all.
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
        """The API server's time."""
        return self.kube.server_time

    def tell(self, about: Object, reason: str, note: str, *, type_: Literal["Normal", "Warning"] = "Normal") -> None:
        """Record an Event."""
        self.recorder.record(about, type_, reason, note)
