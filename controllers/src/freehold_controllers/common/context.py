"""Clients and settings that the reconcilers of every domain need."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime

from freehold.catalog.conflicts import OwnerDetail
from freehold.claims.store import ClaimStore
from freehold.kube.client import KubeClient
from freehold.kube.events import EventRecorder, EventType
from freehold.kube.objects import Object
from freehold_controllers.common.dependencies import DependencyTracker


@dataclass(frozen=True, slots=True)
class CommonDependencies:
    """Dependencies that the controllers of all domains share. `manager` is the field manager, `freehold-<domain>`."""

    kube: KubeClient
    manager: str
    store: ClaimStore
    recorder: EventRecorder
    tracker: DependencyTracker
    conflict_detail: OwnerDetail

    @property
    def now(self) -> datetime:
        """The API server's current time."""
        return self.kube.server_time

    def record_event(self, resource: Object, reason: str, message: str, *, type_: EventType = "Normal") -> None:
        """Record an Event."""
        self.recorder.record(resource, type_, reason, message)
