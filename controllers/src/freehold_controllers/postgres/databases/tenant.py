"""Reconcile state of a cluster, its PostgresDatabases and their individual databases."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field

from freehold.claims import Listing
from freehold.kinds.resource import GroupResource
from freehold.kube.objects import Key, Object
from freehold.postgres.cluster_status import RoleOwner
from freehold.postgres.common import DATABASES
from freehold.postgres.database import DATABASE_CLASS, ROLE_CLASS, DatabaseDefinition
from freehold.postgres.database_status import DatabaseStatus, PostgresDatabaseStatus, RoleStatus
from freehold.postgres.evidence import Observed, Standing
from freehold.postgres.names import DatabaseNames
from freehold.postgres.objects import Owner
from freehold.postgres.removal import still_ours, unlisted
from freehold_controllers.postgres import claims
from freehold_controllers.postgres.databases.holdings import Holdings, Subject
from freehold_controllers.postgres.databases.host import Host
from freehold_controllers.postgres.objects import Undone
from freehold_controllers.postgres.report import Report


class Tenant:
    """Reconcile state of one PostgresDatabase.

    Attributes:
        role_owner: Identity of this resource in the cluster's `status.managedRolesStatus`.
        databases: The declared databases and those being removed.
        blocked: The error that stops work on this resource in this reconcile, if any.
    """

    def __init__(self, host: Host, found: Object) -> None:
        self.host = host
        self.report = Report(host.services, DATABASES, PostgresDatabaseStatus, found)
        self.holdings = Holdings(host, claims.holder_of(DATABASES, found))
        self.role_owner = RoleOwner(namespace=found.namespace, name=found.name, uid=found.uid)
        self.databases = [Database(self, each) for each in self.report.before.databases or ()]
        self.stopped: Undone | None = None

    @property
    def found(self) -> Object:
        """The PostgresDatabase as last read or written."""
        return self.report.found

    @property
    def gone(self) -> bool:
        """True if the resource is being deleted and all its databases are dropped or retained."""
        return self.found.deleting and all(each.gone for each in self.databases)

    @property
    def wanted_roles(self) -> set[str]:
        """The roles of all declared databases."""
        return {role for each in self.databases if each.entry for role in each.entry.role_fields.values()}

    async def keep(self) -> None:
        """Store the status of the databases before acting on it.

        Raises:
            Conflict: The resource changed since it was read.
        """
        self.report.note(databases=[each.known for each in self.databases] or None)
        await self.report.keep()


@dataclass(eq=False)
class Database:
    """Reconcile state of one database of a PostgresDatabase.

    Attributes:
        status: Its status entry, including changes that are not written yet.
        entry: Its spec entry, or None if it is being removed.
        secrets: The password Secrets that CloudNativePG reads, keyed by role.
        passed: Condition types of the steps that succeeded.
        errors: The first error for each condition type, in order of occurrence.
        removed: True once the database and its roles are dropped or retained.
    """

    tenant: Tenant
    known: DatabaseStatus
    entry: DatabaseDefinition | None = None
    secrets: dict[str, Object] = field(default_factory=dict)
    passed: set[str] = field(default_factory=set)
    trouble: dict[str, Undone] = field(default_factory=dict)
    gone: bool = False

    @property
    def host(self) -> Host:
        return self.tenant.host

    @property
    def holdings(self) -> Holdings:
        return self.tenant.holdings

    @property
    def subject(self) -> Subject:
        return DATABASE_CLASS, self.known.name

    @property
    def subjects(self) -> list[Subject]:
        """Keys of the database and then its roles, including roles that are being removed."""
        roles = {*self.roles, *(self.entry.role_fields.values() if self.entry else ())}
        return [self.subject, *((ROLE_CLASS, each) for each in sorted(roles))]

    @property
    def observed(self) -> Observed | None:
        """The catalog entry with this name, or None."""
        return self.host.server().observed.get(self.subject)

    @property
    def roles(self) -> dict[str, RoleStatus]:
        """The roles requested from the cluster, keyed by name."""
        return {each.name: each for each in self.known.roles or ()}

    @property
    def names(self) -> DatabaseNames:
        found = self.tenant.found
        return DatabaseNames(found.namespace, found.name, self.known.name, self.host.key.namespace)

    @property
    def owner(self) -> Owner:
        """The PostgresDatabase as the owner of this database's child objects."""
        found, claim = self.tenant.found, self.holdings.held.get(self.subject)
        return Owner(DATABASES, found.namespace, found.name, found.uid, claims.reference(claim) if claim else None)

    def note(self, **facts: object) -> None:
        """Set fields of the status entry."""
        self.known = self.known.model_copy(update=facts)

    def ask(self, *roles: RoleStatus, without: Iterable[str] = ()) -> None:
        """Add or replace role requests, and remove the requests named in `without`."""
        asked = self.roles | {each.name: each for each in roles}
        self.note(roles=[asked[name] for name in sorted(asked.keys() - without)] or None)

    def tell(self, reason: str, note: str) -> None:
        """Record an Event."""
        self.host.services.tell(self.tenant.found, reason, f"database {self.known.name}: {note}")

    @contextmanager
    def step(self, type_: str) -> Iterator[None]:
        """Record the success or `ReconcileError` of a step under its condition type."""
        try:
            yield
        except Undone as error:
            self.trouble.setdefault(type_, error)
        else:
            self.passed.add(type_)

    async def read(self, path: GroupResource, name: str, namespace: str) -> Object | None:
        """Read an object and enqueue the cluster whenever it changes."""
        self.host.services.following.follow(self.host.key, Key(path.kind, namespace, name))
        return await self.host.objects.get(path, name, namespace)

    async def keep_listing(self) -> None:
        """Store the deletion policy in the claim and copy it to the status. The claim is authoritative.

        Raises:
            Conflict: The claim changed since it was read.
        """
        found, claim = self.tenant.found, self.holdings.held.get(self.subject)
        if self.entry:
            listing = Listing(uid=found.uid, generation=found.generation, deletion_policy=self.entry.deletion_policy)
        else:
            listing = unlisted(claim.spec.listing if claim else None, found.uid, found.generation)
        self.note(deletion_policy=listing.deletion_policy)
        if claim:
            await self.holdings.keep(self.subject, listing)

    async def settle(self) -> dict[Subject, Standing]:
        """Return the ownership state of the database and its roles, and record ownership of newly created ones.

        Raises:
            ReconcileError: The server is unreachable.
        """
        _, *roles = self.subjects
        found = {each: await self.holdings.settle(each, requested=self._requested(each[1])) for each in roles}
        # Our roles lack CREATEDB, so a database that they own was created for them.
        owned = self.observed is not None and self.holdings.standing((ROLE_CLASS, self.observed.owner)) is Standing.OURS
        return {self.subject: await self.holdings.settle(self.subject, requested=owned), **found}

    def _requested(self, role: str) -> bool:
        """Return True if the Cluster lists the role on behalf of any database of this resource."""
        server = self.host.server()
        secret = server.provisioned.listed(role)
        if secret is None or not still_ours(self.tenant.role_owner, [role], server.report.before.managed_roles_status):
            return False
        # A role that is listed as absent may have been created just before the request was canceled.
        return bool(secret) or self.holdings.marked((ROLE_CLASS, role))
