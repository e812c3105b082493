"""Databases and roles by way of CloudNativePG. No other module of this package knows the shapes of its objects."""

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
    """A cluster that the provisioner runs, with the roles that it is asked for.

    Attributes:
        objects: what is made, in the API server.
        live: its Cluster, as it was read or written last.
    """

    objects: Objects
    live: Object

    @classmethod
    async def read(cls, objects: Objects, cluster: Key) -> Provisioned | None:
        """The one of a PostgresCluster's name, whoever's it is; None where there is none, or it is going."""
        with suppress(NotServed):
            live = await objects.get(CNPG_CLUSTERS, cluster.name, cluster.namespace)
            if live is not None and not live.deleting:
                return cls(objects, live)
        return None

    @property
    def usable(self) -> bool:
        """Whether it has a healthy primary."""
        return phases.usable(self.live)

    @property
    def primary(self) -> str:
        """DNS name that leads to the primary, past any pooler."""
        names = ClusterNames(self.live.namespace, self.live.name)
        return names.host(names.service("rw"))

    @property
    def ca_secret(self) -> str | None:
        """Name of the Secret with the key ca.crt; None before there is one."""
        return connection.ca_secret(self.live)

    def listed(self, role: str) -> str | None:
        """Name of the Secret that a role is asked for with; empty where it has none, None where it isn't listed."""
        item = next((each for each in self._roles if each.get("name") == role), None)
        return None if item is None else str((item.get("passwordSecret") or {}).get("name", ""))

    def applied(self, role: str, secret: Object) -> bool:
        """Whether a role is as listed, and has the password that its Secret has now."""
        said = self.live.status.get("managedRolesStatus") or {}
        version = ((said.get("passwordStatus") or {}).get(role) or {}).get("resourceVersion")
        reconciled = role in ((said.get("byStatus") or {}).get("reconciled") or ())
        return reconciled and self.listed(role) == secret.name and version == secret.resource_version

    def arbitrate(self, claimants: Iterable[Claimant], known: Known) -> Arbitration:
        """Who gets which role, in the light of those that are listed."""
        return arbitrate(claimants, replace(known, listed=self._roles))

    def roles_status(self, arbitration: Arbitration) -> ManagedRolesStatus:
        """What has become of the roles."""
        return roles_status(arbitration, self.live)

    async def ask_for(self, arbitration: Arbitration) -> None:
        """Write the list of roles, where it differs.

        Raises:
            Undone: it is refused.
            Conflict: it changed meanwhile.
        """
        if patch := arbitration.change(self.live):
            with refusals("the list of roles"):
                self.live = await self.objects.change(CNPG_CLUSTERS, self.live, patch)

    @property
    def _roles(self) -> Sequence[Mapping[str, Any]]:
        return (self.live.spec.get("managed") or {}).get("roles") or ()


@dataclass(frozen=True, slots=True)
class Copy:
    """A request of ours for a database with another's data.

    Attributes:
        request: as it was read.
        asker: uid of the PostgresDatabase.
        database: what is asked for.
        template: what it is made from.
    """

    request: Object
    asker: str
    database: str
    template: str


@dataclass(slots=True)
class Requests:
    """The requests for databases on a cluster, whoever has made them.

    Attributes:
        objects: what is made, in the API server.
        cluster: the PostgresCluster.
        live: the Databases, by their own names.
    """

    objects: Objects
    cluster: Key
    live: dict[str, Object] = field(default_factory=dict)

    async def read(self, services: Services) -> None:
        """Read them all. Without their type there are none."""
        with suppress(NotServed):
            found = await services.kube.list_all(CNPG_DATABASES, self.cluster.namespace)
            self.live |= {each.name: each for each in found if each.spec["cluster"]["name"] == self.cluster.name}

    def stands(self, names: DatabaseNames, owner: Owner) -> bool:
        """Whether a resource's request for a database is there."""
        live = self.live.get(names.cnpg_database)
        return live is not None and placing.belongs(live, owner)

    def rival(self, names: DatabaseNames, owner: Owner) -> str | None:
        """Somebody else's request for the same database, for people; None where there is none."""
        same = (each for each in self.live.values() if each.spec["name"] == names.database)
        return next((f"CloudNativePG's {each.key}" for each in same if not placing.belongs(each, owner)), None)

    def copies(self) -> Iterator[Copy]:
        """Those of ours that name a template."""
        for each in self.live.values():
            controller, template = controller_of(each) or {}, each.spec.get("template", cnpg_database.EMPTY)
            asker = (
                controller["uid"] if controller.get("kind") == DATABASES.kind else each.labels.get(placing.OWNER_UID)
            )
            if asker and template != cnpg_database.EMPTY:
                yield Copy(each, asker, each.spec["name"], template)

    def reference(self, names: DatabaseNames) -> ObjectReference:
        """A request that is there, for a status."""
        live = self.live[names.cnpg_database]
        return ObjectReference(api_version=CNPG_DATABASES.api_version, kind=live.kind, name=live.name, uid=live.uid)

    async def make(self, entry: DatabaseDefinition, names: DatabaseNames, owner: Owner, *, granted: bool) -> Progress:
        """Ask for a database, and tell how far it is. The arguments are those of `cnpg_database.desired`.

        Raises:
            Undone: the request is somebody else's, or refused.
        """
        live = self.live.get(names.cnpg_database)
        wanted = cnpg_database.desired(entry, names, self.cluster.name, owner, live, granted=granted)
        made = await self.objects.bring_about(CNPG_DATABASES, wanted, cnpg_database.FIELDS, by_owner(owner), live)
        self.live[names.cnpg_database] = made.live
        return cnpg_database.progress(made.live)

    async def withdraw(self, names: DatabaseNames, owner: Owner) -> bool:
        """Take a resource's request back, and tell whether it was still there. The database stays."""
        if not self.stands(names, owner):
            return False
        await self.drop(self.live[names.cnpg_database])
        return True

    async def drop(self, live: Object) -> None:
        """Delete a request of ours. The database stays."""
        if live.spec.get("databaseReclaimPolicy", "retain") != "retain":
            patch = {**owned_by(live), "spec": {"databaseReclaimPolicy": "retain"}}
            live = await self.objects.change(CNPG_DATABASES, live, patch)
        await self.objects.drop(CNPG_DATABASES, live)
