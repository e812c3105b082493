"""Inputs of a reconcile: the shared dependencies, the parsed resource and the cached reads."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Literal

from freehold.claim_store import ClaimStore
from freehold.conflicts import Detail
from freehold.kinds import switches
from freehold.kinds.property import Target
from freehold.kinds.resource import GroupResource
from freehold.kube.client import Kube
from freehold.kube.events import Recorder
from freehold.kube.objects import Key, Object
from freehold.kube.reflector import Reflector
from freehold.lifecycle.decision import Stop
from freehold.lifecycle.reasons import Reason
from freehold.resolve import Get, live
from freehold.script import Policy
from freehold.snowflake.client import Snowflake
from freehold.turns import LocalTurns
from freehold_controllers.reconciler.attempts import Attempts
from freehold_controllers.reconciler.following import Following
from freehold_controllers.reconciler.inventory import Inventory
from freehold_controllers.reconciler.managed import Managed
from freehold_controllers.reconciler.outcome import Stopped
from freehold_controllers.reconciler.provider import Login, Providers
from freehold_controllers.reconciler.remote import Remote
from freehold_controllers.reconciler.secret import Secrets
from freehold_controllers.reconciler.status import REFERENCES_RESOLVED
from freehold_controllers.reconciler.taken import Taken


@dataclass(frozen=True, slots=True)
class Services:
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

    kube: Kube
    namespace: str
    manager: str
    store: ClaimStore
    snowflake: Snowflake
    providers: Providers
    secrets: Secrets
    recorder: Recorder
    following: Following
    inventory: Inventory
    reflectors: Mapping[str, Reflector]
    attempts: Attempts
    allowed_privileged_roles: frozenset[str]
    conflict_detail: Detail
    require_active: Callable[[], None]
    read_only: bool = False
    disabled: frozenset[str] = frozenset()
    protect_secrets: bool = True
    field_exports: bool = False
    statements: Policy = field(default_factory=Policy)
    lacking: set[tuple[str, str]] = field(default_factory=set)
    taken: Taken = field(default_factory=Taken)
    graphs: LocalTurns = field(default_factory=LocalTurns)

    @property
    def now(self) -> datetime:
        """The API server's current time."""
        return self.kube.server_time

    def get_for(self, asker: Key) -> Get:
        """Return a getter that reads from the cache and enqueues `dependent` when the object changes.

        The getter falls back to a live read on a cache miss. It raises `ReconcileError` for a disabled kind.
        """
        fallback = live(self.kube)

        async def get(path: GroupResource, namespace: str, name: str) -> Object | None:
            if path.kind in self.disabled:
                why = switches.unreachable(path.kind, namespace, name)
                raise Stopped(Stop(Reason.NOT_SUPPORTED, why, condition=REFERENCES_RESOLVED))
            self.following.follow(asker, Key(path.kind, namespace, name))
            found = self.reflectors[path.kind].store.get((namespace, name))
            return found or await fallback(path, namespace, name)

        return get

    def remote(self, managed: Managed, login: Login, target: Target, details: frozenset[str] = frozenset()) -> Remote:
        """Return a client for the resource's object, using its role. `details` names the detail queries to run."""
        acting = login.acting_as(managed.spec.use_role)
        return Remote(
            self.snowflake,
            acting.settings,
            acting.role,
            managed.kind,
            target,
            managed.tag,
            details,
            # The spec is used to redact errors from detail queries. It is complete whenever those are requested.
            managed.spec if details else None,
            require_active=self.require_active,
            user=acting.user,
        )

    def tell(self, about: Object, reason: Reason, note: str, *, type_: Literal["Normal", "Warning"] = "Normal") -> None:
        """Record an Event."""
        self.recorder.record(about, type_, reason, note)
