"""Reconcile state of one PostgresRole, and the access that its entries give it now."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import replace
from datetime import datetime
from functools import cached_property
from typing import NamedTuple

from pydantic import ValidationError

from freehold.api.blocked import Retry
from freehold.kube.objects import Object
from freehold.postgres.api import consent
from freehold.postgres.api.cluster import PostgresClusterSpec
from freehold.postgres.api.common import ROLES, RoleNames, access_role_name
from freehold.postgres.api.consent import Offer
from freehold.postgres.api.database import ROLE_CLASS
from freehold.postgres.api.postgres_role import (
    DatabaseEntry,
    PostgresRoleStatus,
    allowed_privileges,
    allows_roles,
    readable_role,
)
from freehold.postgres.api.roles import RoleAttributes
from freehold.postgres.cnpg.lockouts import RoleLimits
from freehold.postgres.cnpg.secrets import cnpg_secret_name
from freehold.postgres.sql import access_roles
from freehold.postgres.sql.catalog import CatalogObject
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.postgres.database.claims import CatalogKey
from freehold_controllers.postgres.database.cluster_context import ClusterContext, ReachableServer
from freehold_controllers.postgres.database.context import DatabaseResource
from freehold_controllers.postgres.database.dependent import Dependent


def read_offers(cluster: ClusterContext, resources: Iterable[DatabaseResource]) -> dict[str, Offer]:
    """Return the databases that PostgresRoles can use. A namespace that the cluster no longer allows offers none."""
    server = cluster.state
    if not isinstance(server, ReachableServer):
        return {}
    owners = server.status.current.role_owners
    offers = {}
    for name, offer in consent.find_offers(each.resource for each in resources if _is_allowed(each)).items():
        owned = {
            level: role
            for level, role in offer.applied.items()
            if role in owners and owners[role].uid == offer.resource.uid and (ROLE_CLASS, role) in server.observed
        }
        offers[name] = replace(offer, applied=owned)
    return offers


def _is_allowed(resource: DatabaseResource) -> bool:
    """Return True also while the cluster's spec is unreadable, which must end no access."""
    return _cluster_spec(resource.cluster) is None or not resource.namespace_denied


def _cluster_spec(cluster: ClusterContext) -> PostgresClusterSpec | None:
    with suppress(ValidationError):
        return cluster.resource.parsed(PostgresClusterSpec) if cluster.resource else None
    return None


class Verdict(NamedTuple):
    """The database's role whose privileges an entry gives, or else the reason and the message why it gives none."""

    role: str | None
    reason: str = ""
    message: str = ""


_PENDING = "DatabaseNotReady"


class RoleResource(Dependent[PostgresRoleStatus]):
    """Reconcile state of one PostgresRole.

    Attributes:
        spec: The readable part of the spec, or None if even the name is invalid.
        offers: The databases of the cluster at the start of the reconcile.
        secret: The password Secret, once it is usable.
        errors: The problems that do not block the whole resource.
        left_behind: True if the resource is being deleted, and its role is kept as it is.
        dropping: True if the role is to be dropped now.
        removed: True once the role is dropped or kept, and its Secrets too.
    """

    def __init__(self, cluster: ClusterContext, resource: Object, offers: Mapping[str, Offer]) -> None:
        super().__init__(cluster, ROLES, PostgresRoleStatus, resource)
        self.spec = readable_role(resource)
        self.name = str(resource.spec.get("name", ""))
        self.key: CatalogKey = (ROLE_CLASS, self.name)
        self.access_role = access_role_name(self.name)
        self.entries = (self.spec.databases if self.spec else None) or []
        self.offers = offers
        self.secret: Object | None = None
        self.errors: list[ReconcileError] = []
        self.left_behind = False
        self.dropping = False
        self.removed = False
        self._now = cluster.deps.now

    @property
    def named_keys(self) -> set[CatalogKey]:
        return {self.key}

    @property
    def input_keys(self) -> set[CatalogKey]:
        return {self.key, (ROLE_CLASS, self.access_role)}

    @property
    def other_inputs(self) -> object:
        return [self._verdict(entry) for entry in self.entries]

    @property
    def finalized(self) -> bool:
        return self.resource.deleting and (self.removed or self.excluded)

    @property
    def disabled_roles(self) -> set[str]:
        return {self.name} if self.is_ended or self.resource.spec.get("disabled") else set()

    def password_secret(self, role: str) -> str | None:  # noqa: ARG002
        return cnpg_secret_name(self.spec.role_secret, self.names) if self.spec else None

    def database_of(self, role: str) -> str | None:  # noqa: ARG002
        return None

    def role_limits(self, role: str) -> RoleLimits:
        is_unknown = self._cluster_spec is None
        return replace(super().role_limits(role), may_replicate=is_unknown or self.may_have("replication"))

    @property
    def names(self) -> RoleNames:
        database = self.entries[0].name if self.entries else ""
        return RoleNames(self.resource.namespace, self.resource.name, database, self.cluster.key.namespace)

    @cached_property
    def _cluster_spec(self) -> PostgresClusterSpec | None:
        return _cluster_spec(self.cluster)

    @property
    def is_ended(self) -> bool:
        """True if the role is to have no access, because it is being deleted or its cluster does not allow it."""
        spec = self._cluster_spec
        is_denied = spec is not None and not allows_roles(spec, self.cluster.key.namespace, self.resource.namespace)
        return is_denied or (self.resource.deleting and not self.left_behind)

    def may_have(self, privilege: str) -> bool:
        """Return True if the role declares `replication` or `monitor`, and the cluster allows it."""
        if self.spec is None or self._cluster_spec is None or self.is_ended:
            return False
        return bool(getattr(allowed_privileges(self._cluster_spec, self.resource.namespace, self.spec), privilege))

    @property
    def expiries(self) -> list[datetime]:
        """The times at which entries end that had not ended at the start of the reconcile."""
        return [entry.until for entry in self.entries if entry.until and entry.until > self._now]

    @property
    def observed_access_role(self) -> CatalogObject | None:
        """The access role if it is ours. That of a login which we have taken over still names the earlier resource."""
        observed = self.cluster.server().observed.get((ROLE_CLASS, self.access_role))
        start = access_roles.MARKER_PREFIX if self.owns_role(self.name) else access_roles.marker(self.resource.key)
        return observed if observed and observed.comment.startswith(start) else None

    @property
    def requested_attributes(self) -> RoleAttributes:
        """The attributes of the login in the role list."""
        return RoleAttributes(
            connection_limit=(self.spec.connection_limit if self.spec else None) or -1,
            replication=self.may_have("replication"),
            in_roles=frozenset({self.access_role}) - self.role_limits(self.name).memberships,
        )

    def verdicts(self) -> dict[str, Verdict]:
        """Return the verdict on each entry, by database. A revoked membership keeps the role out at any level."""
        locked = self.role_limits(self.name).memberships
        verdicts = {}
        for entry in self.entries:
            verdict = self._verdict(entry)
            if verdict.role and not locked.isdisjoint({self.access_role, *self.offers[entry.name].applied.values()}):
                verdict = Verdict(None, message="its membership was revoked with SQL; see the notice LockoutKept")
            verdicts[entry.name] = verdict
        return verdicts

    def _verdict(self, entry: DatabaseEntry) -> Verdict:
        server = self.cluster.state
        if self.is_ended or not isinstance(server, ReachableServer):
            return Verdict(None)
        observed = server.observed.get(self.key)
        replicates = self.may_have("replication") or (observed is not None and observed.replication)
        offer = self.offers.get(entry.name)
        if refusal := consent.refusal(entry, offer, self.resource.namespace, self._now, replicates=replicates):
            return Verdict(None, *refusal)
        role = self.offers[entry.name].entry.level_roles[entry.level]
        if self.offers[entry.name].applied.get(entry.level) != role:
            return Verdict(None, _PENDING, f"waiting for its PostgresDatabase to set up role {role}")
        return Verdict(role)

    def entry_errors(self) -> list[ReconcileError]:
        """Return an error for each entry that gives no access, unless it has expired or a lock-out is kept."""
        errors = []
        for name, (_role, reason, message) in self.verdicts().items():
            if reason == _PENDING:
                errors.append(ReconcileError.waiting(reason, f"database {name}: {message}", retry=Retry.ON_EVENT))
            elif reason and reason != consent.Refusal.EXPIRED:
                errors.append(ReconcileError(reason, f"database {name}: {message}"))
        return errors
