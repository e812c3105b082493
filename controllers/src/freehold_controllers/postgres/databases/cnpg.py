"""Manage databases and roles through CloudNativePG.

No other module in this package depends on the structure of CloudNativePG objects. `sync_roles` is the only writer of a
cluster's role list. PostgresDatabases request roles in their status, and their claims decide which requests count.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import Any

from freehold.kube.errors import NotServed
from freehold.kube.objects import Key, Object
from freehold.postgres import cnpg_database, connection, phases, placing
from freehold.postgres.cluster_status import ManagedRolesStatus
from freehold.postgres.cnpg_database import Progress
from freehold.postgres.common import DATABASES, ObjectReference
from freehold.postgres.database import DatabaseDefinition
from freehold.postgres.managed_roles import Arbitration, Claimant, Known, arbitrate
from freehold.postgres.names import ClusterNames, DatabaseNames
from freehold.postgres.objects import CNPG_CLUSTERS, CNPG_DATABASES, Owner, controller_of
from freehold.postgres.ownership import owned_by
from freehold.postgres.role_status import roles_status
from freehold_controllers.postgres.objects import Objects, by_owner, refusals
from freehold_controllers.postgres.services import Services


@dataclass(slots=True)
class Provisioned:
    """A CloudNativePG Cluster and its list of managed roles.

    Attributes:
        live: The Cluster as last read or written.
    """

    objects: Objects
    live: Object

    @classmethod
    async def read(cls, objects: Objects, cluster: Key) -> Provisioned | None:
        """Return the Cluster with this name, regardless of owner, or None if it is missing or terminating."""
        with suppress(NotServed):
            live = await objects.get(CNPG_CLUSTERS, cluster.name, cluster.namespace)
            if live is not None and not live.deleting:
                return cls(objects, live)
        return None

    @property
    def usable(self) -> bool:
        """True if the primary is healthy."""
        return phases.usable(self.live)

    @property
    def primary(self) -> str:
        """DNS name of the primary, bypassing any pooler."""
        names = ClusterNames(self.live.namespace, self.live.name)
        return names.host(names.service("rw"))

    @property
    def ca_secret(self) -> str | None:
        """Name of the Secret with the key `ca.crt`, or None if it does not exist yet."""
        return connection.ca_secret(self.live)

    def listed(self, role: str) -> str | None:
        """Return the name of a role's password Secret, "" if it has none, or None if the role is not listed."""
        item = next((each for each in self._roles if each.get("name") == role), None)
        return None if item is None else str((item.get("passwordSecret") or {}).get("name", ""))

    def applied(self, role: str, secret: Object) -> bool:
        """Return True if CloudNativePG has reconciled the role with the current version of its Secret."""
        said = self.live.status.get("managedRolesStatus") or {}
        version = ((said.get("passwordStatus") or {}).get(role) or {}).get("resourceVersion")
        reconciled = role in ((said.get("byStatus") or {}).get("reconciled") or ())
        return reconciled and self.listed(role) == secret.name and version == secret.resource_version

    def arbitrate(self, claimants: Iterable[Claimant], known: Known) -> Arbitration:
        """Merge the role requests with the Cluster's current role list."""
        return arbitrate(claimants, replace(known, listed=self._roles))

    def roles_status(self, arbitration: Arbitration) -> ManagedRolesStatus:
        """Return the status of the merged roles."""
        return roles_status(arbitration, self.live)

    async def ask_for(self, arbitration: Arbitration) -> None:
        """Write the role list if it differs.

        Raises:
            ReconcileError: The write was denied.
            Conflict: The Cluster changed concurrently.
        """
        if patch := arbitration.change(self.live):
            with refusals("the list of roles"):
                self.live = await self.objects.change(CNPG_CLUSTERS, self.live, patch)

    @property
    def _roles(self) -> Sequence[Mapping[str, Any]]:
        return (self.live.spec.get("managed") or {}).get("roles") or ()


@dataclass(frozen=True, slots=True)
class Copy:
    """A CloudNativePG Database of ours that copies a template database.

    Attributes:
        request: The CloudNativePG Database as read.
        requester_uid: UID of the PostgresDatabase.
        database: Name of the database to create.
        template: Name of the database to copy.
    """

    request: Object
    asker: str
    database: str
    template: str


@dataclass(slots=True)
class Requests:
    """All CloudNativePG Databases of a cluster, regardless of owner.

    Attributes:
        live: The Databases, keyed by `metadata.name`.
    """

    objects: Objects
    cluster: Key
    live: dict[str, Object] = field(default_factory=dict)

    async def read(self, services: Services) -> None:
        """Load the Databases. There are none if the CRD is not installed."""
        with suppress(NotServed):
            found = await services.kube.list_all(CNPG_DATABASES, self.cluster.namespace)
            self.live |= {each.name: each for each in found if each.spec["cluster"]["name"] == self.cluster.name}

    def stands(self, names: DatabaseNames, owner: Owner) -> bool:
        """Return True if the owner has a CloudNativePG Database for this database."""
        live = self.live.get(names.cnpg_database)
        return live is not None and placing.belongs(live, owner)

    def rival(self, names: DatabaseNames, owner: Owner) -> str | None:
        """Describe a foreign CloudNativePG Database that manages the same database, or return None."""
        same = (each for each in self.live.values() if each.spec["name"] == names.database)
        return next((f"CloudNativePG's {each.key}" for each in same if not placing.belongs(each, owner)), None)

    def copies(self) -> Iterator[Copy]:
        """Yield our Databases that use a template other than template0."""
        for each in self.live.values():
            controller, template = controller_of(each) or {}, each.spec.get("template", cnpg_database.EMPTY)
            asker = (
                controller["uid"] if controller.get("kind") == DATABASES.kind else each.labels.get(placing.OWNER_UID)
            )
            if asker and template != cnpg_database.EMPTY:
                yield Copy(each, asker, each.spec["name"], template)

    def reference(self, names: DatabaseNames) -> ObjectReference:
        """Return a status reference to an existing Database."""
        live = self.live[names.cnpg_database]
        return ObjectReference(api_version=CNPG_DATABASES.api_version, kind=live.kind, name=live.name, uid=live.uid)

    async def make(self, entry: DatabaseDefinition, names: DatabaseNames, owner: Owner, *, granted: bool) -> Progress:
        """Create or update the Database and return its progress. See `build_database` for the arguments.

        Raises:
            ReconcileError: The Database has another owner, or the write was denied.
        """
        live = self.live.get(names.cnpg_database)
        wanted = cnpg_database.desired(entry, names, self.cluster.name, owner, live, granted=granted)
        made = await self.objects.bring_about(CNPG_DATABASES, wanted, cnpg_database.FIELDS, by_owner(owner), live)
        self.live[names.cnpg_database] = made.live
        return cnpg_database.progress(made.live)

    async def withdraw(self, names: DatabaseNames, owner: Owner) -> bool:
        """Delete the owner's Database and return True if it existed. The PostgreSQL database is kept."""
        if not self.stands(names, owner):
            return False
        await self.drop(self.live[names.cnpg_database])
        return True

    async def drop(self, live: Object) -> None:
        """Delete a Database of ours. The PostgreSQL database is kept."""
        if live.spec.get("databaseReclaimPolicy", "retain") != "retain":
            patch = {**owned_by(live), "spec": {"databaseReclaimPolicy": "retain"}}
            live = await self.objects.change(CNPG_DATABASES, live, patch)
        await self.objects.drop(CNPG_DATABASES, live)
