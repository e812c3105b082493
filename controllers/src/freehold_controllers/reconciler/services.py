"""Inputs of a reconcile: the shared dependencies, the parsed resource and the cached reads."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Literal

from freehold.claim_store import ClaimStore
from freehold.conflicts import OwnerDetail
from freehold.kinds import switches
from freehold.kinds.property import Target
from freehold.kinds.resource import ResourceType
from freehold.kube.client import KubeClient
from freehold.kube.events import EventRecorder
from freehold.kube.objects import Key, Object
from freehold.kube.reflector import Reflector
from freehold.lifecycle.decision import Blocked
from freehold.lifecycle.reasons import Reason
from freehold.resolve import ResourceGetter, live_getter
from freehold.script import ScriptPolicy
from freehold.snowflake.client import SnowflakeClient
from freehold.turns import LocalLocks
from freehold_controllers.reconciler.attempts import InFlightStatements
from freehold_controllers.reconciler.following import DependencyTracker
from freehold_controllers.reconciler.inventory import ClaimIndex
from freehold_controllers.reconciler.managed import ManagedResource
from freehold_controllers.reconciler.outcome import ReconcileError
from freehold_controllers.reconciler.provider import Connector, VerifiedLogin
from freehold_controllers.reconciler.remote import ExternalClient
from freehold_controllers.reconciler.secret import SecretCache
from freehold_controllers.reconciler.status import REFERENCES_RESOLVED
from freehold_controllers.reconciler.taken import NameTakenCache


@dataclass(frozen=True, slots=True)
class Dependencies:
    """Clients, caches and settings shared by all reconcilers of a controller.

    Attributes:
        namespace: Namespace of the installation.
        manager: Field manager for all writes, `freehold-<domain>`.
        reflectors: Informer caches of all enabled kinds, by kind.
        allowed_privileged_roles: Privileged roles that the installation allows resources to use.
        conflict_detail: How much a conflict message reveals about the owner.
        require_active: Raises if another process may be working on the same objects.
        read_only: If True, only statuses are written. Statements, claims and finalizers are not.
        disabled: Names of the disabled kinds.
        protect_secrets: If True, finalizers protect the credentials of ProviderConfigs.
        field_exports: If True, FieldExports are enabled.
        sql_policy: Restrictions on SQLStatements.
        create_or_alter_unsupported: Pairs of account key and object type for which this process found that CREATE OR
            ALTER is unsupported.
        graph_locks: Locks for task graphs. They are local, because one process reconciles all tasks.
    """

    kube: KubeClient
    namespace: str
    manager: str
    store: ClaimStore
    snowflake: SnowflakeClient
    connector: Connector
    secrets: SecretCache
    recorder: EventRecorder
    tracker: DependencyTracker
    claim_index: ClaimIndex
    reflectors: Mapping[str, Reflector]
    in_flight: InFlightStatements
    allowed_privileged_roles: frozenset[str]
    conflict_detail: OwnerDetail
    require_active: Callable[[], None]
    read_only: bool = False
    disabled: frozenset[str] = frozenset()
    protect_secrets: bool = True
    field_exports: bool = False
    sql_policy: ScriptPolicy = field(default_factory=ScriptPolicy)
    create_or_alter_unsupported: set[tuple[str, str]] = field(default_factory=set)
    taken_names: NameTakenCache = field(default_factory=NameTakenCache)
    graph_locks: LocalLocks = field(default_factory=LocalLocks)

    @property
    def now(self) -> datetime:
        """The API server's current time."""
        return self.kube.server_time

    def getter_for(self, dependent: Key) -> ResourceGetter:
        """Return a getter that reads from the cache and enqueues `dependent` when the object changes.

        The getter falls back to a live read on a cache miss. It raises `ReconcileError` for a disabled kind.
        """
        fallback = live_getter(self.kube)

        async def get(path: ResourceType, namespace: str, name: str) -> Object | None:
            if path.kind in self.disabled:
                message = switches.disabled_reference_message(path.kind, namespace, name)
                raise ReconcileError(Blocked(Reason.NOT_SUPPORTED, message, condition=REFERENCES_RESOLVED))
            self.tracker.track(dependent, Key(path.kind, namespace, name))
            cached = self.reflectors[path.kind].store.get((namespace, name))
            return cached or await fallback(path, namespace, name)

        return get

    def external_client(
        self, managed: ManagedResource, login: VerifiedLogin, target: Target, details: frozenset[str] = frozenset()
    ) -> ExternalClient:
        """Return a client for the resource's object, using its role. `details` names the detail queries to run."""
        role_login = login.acting_as(managed.spec.use_role)
        return ExternalClient(
            self.snowflake,
            role_login.settings,
            role_login.role,
            managed.kind,
            target,
            managed.tag,
            details,
            # The spec is used to redact errors from detail queries. It is complete whenever those are requested.
            managed.spec if details else None,
            require_active=self.require_active,
            user=role_login.user,
        )

    def record_event(
        self, resource: Object, reason: Reason, message: str, *, type_: Literal["Normal", "Warning"] = "Normal"
    ) -> None:
        """Record an Event."""
        self.recorder.record(resource, type_, reason, message)
