"""Manage databases and roles through CloudNativePG.

No other module here depends on the structure of CloudNativePG objects. The reconciler writes a cluster's role
list in one place. PostgresDatabases request roles in their status, and their claims decide which requests count.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import Any

from freehold.api.annotations import (
    CONTROLLER_UID_ANNOTATION,
    MARKER_ANNOTATION,
    OWNER_UID_LABEL,
    ROLE_CHECK_ANNOTATION,
)
from freehold.kube.errors import NotServed
from freehold.kube.objects import Key, Object
from freehold.postgres.api.children import CNPG_CLUSTERS, CNPG_DATABASES, ChildOwner, controller_of
from freehold.postgres.api.cluster import ManagedRolesStatus
from freehold.postgres.api.common import DATABASES, ClusterNames, DatabaseNames, ObjectReference
from freehold.postgres.api.database import DatabaseDefinition
from freehold.postgres.api.parameters import live_parameters
from freehold.postgres.api.roles import RoleAttributes
from freehold.postgres.cnpg import connectivity, database, ownership, phases
from freehold.postgres.cnpg.database import DatabaseProgress, Marker
from freehold.postgres.cnpg.ownership import metadata_patch
from freehold.postgres.cnpg.roles import (
    ABSENT,
    MergedRoles,
    RoleRequester,
    RoleState,
    build_roles_status,
    item_attributes,
    merge_roles,
)
from freehold_controllers.postgres.children import ChildClient, child_ownership, translate_write_errors
from freehold_controllers.postgres.context import PostgresDependencies


@dataclass(slots=True)
class CnpgCluster:
    """A CloudNativePG Cluster, as last read or written, and its list of managed roles."""

    children: ChildClient
    live: Object

    @classmethod
    async def read(cls, children: ChildClient, cluster: Key) -> CnpgCluster | None:
        """Return the Cluster with this name, regardless of owner, or None if it is missing or terminating."""
        with suppress(NotServed):
            live = await children.get(CNPG_CLUSTERS, cluster.name, cluster.namespace)
            if live is not None and not live.deleting:
                return cls(children, live)
        return None

    @property
    def available(self) -> bool:
        """True if the primary is healthy."""
        return phases.is_available(self.live)

    @property
    def primary_host(self) -> str:
        """DNS name of the primary, bypassing any pooler."""
        names = ClusterNames(self.live.namespace, self.live.name)
        return names.host(names.service("rw"))

    @property
    def primary_instance(self) -> str | None:
        """Name of the instance that is the primary, or None if there is none yet."""
        return self.live.status.get("currentPrimary")

    @property
    def instance_addresses(self) -> dict[str, str]:
        """IP address of each instance that has a pod, keyed by name. No Service leads to one particular standby."""
        reported = self.live.status.get("instancesReportedState") or {}
        return {name: state["ip"] for name, state in reported.items() if state.get("ip")}

    @property
    def parameter_names(self) -> frozenset[str]:
        """Names of the PostgreSQL parameters that are set."""
        return frozenset(live_parameters(self.live))

    @property
    def ca_secret(self) -> str | None:
        """Name of the Secret with the key `ca.crt`, or None if it does not exist yet."""
        return connectivity.ca_secret_name(self.live)

    @property
    def listed_roles(self) -> set[str]:
        """Names of all roles in the list, including those of others."""
        return {str(item.get("name")) for item in self._roles}

    def listed_secret(self, role: str) -> str | None:
        """Return the name of a role's password Secret, "" if it has none, or None if the role is not listed."""
        item = self._item(role)
        return None if item is None else str((item.get("passwordSecret") or {}).get("name", ""))

    def listed_attributes(self, role: str) -> RoleAttributes:
        """Return a role's attributes in the list, which are the defaults if the role is not listed."""
        return item_attributes(self._item(role) or {})

    def is_present(self, role: str) -> bool:
        """Return True if the role is listed, and not to be dropped."""
        item = self._item(role)
        return item is not None and item.get("ensure") != ABSENT

    def password_version(self, role: str) -> str | None:
        """Return the resourceVersion of the Secret that CloudNativePG last applied, or None if it reads none."""
        version = ((self._reported.get("passwordStatus") or {}).get(role) or {}).get("resourceVersion")
        return version if version and self.listed_secret(role) else None

    def _item(self, role: str) -> Mapping[str, Any] | None:
        return next((item for item in self._roles if item.get("name") == role), None)

    def is_role_applied(self, role: str, secret: Object) -> bool:
        """Return True if CloudNativePG has reconciled the role with the current version of its Secret."""
        by_status = self._reported.get("byStatus") or {}
        return role in (by_status.get("reconciled") or ()) and self._is_password_applied(role, secret)

    def is_role_idle(self, role: str, secret: Object) -> bool:
        """Return True if CloudNativePG has set the role's password and reports no error.

        It then does nothing until the Cluster changes, even if the role was dropped, or is still reported as pending
        after a change of its memberships.
        """
        failed = self._reported.get("cannotReconcile") or {}
        return not failed.get(role) and self._is_password_applied(role, secret)

    def _is_password_applied(self, role: str, secret: Object) -> bool:
        return self.listed_secret(role) == secret.name and self.password_version(role) == secret.resource_version

    def is_login_disabled(self, role: str) -> bool:
        """Return True if the role is listed as present and without LOGIN."""
        items = (each for each in self._roles if each.get("name") == role)
        return any(each.get("ensure") != ABSENT and not each.get("login") for each in items)

    def is_role_changed(self, role: str, transaction_id: int) -> bool:
        """Return True if the role's last change, with this ID, is not the one that CloudNativePG made."""
        return self._applied_transaction(role) not in (None, transaction_id)

    def has_set_password(self, role: str, transaction_id: int) -> bool:
        """Return True if CloudNativePG reports the role's last change, with this ID, as its own."""
        return self._applied_transaction(role) == transaction_id

    def _applied_transaction(self, role: str) -> int | None:
        applied = (self._reported.get("passwordStatus") or {}).get(role) or {}
        return applied.get("transactionID")

    def role_error(self, role: str) -> str:
        """Return the error that CloudNativePG reports for a role, or an empty string.

        An unreadable Secret does not count. It is normal for a new role, until the operator has given the instances
        access to the Secret.
        """
        errors = self._reported.get("cannotReconcile") or {}
        return "; ".join(each for each in errors.get(role) or () if "failed to get password secret" not in each)

    async def request_role_check(self, token: str) -> None:
        """Make CloudNativePG compare its roles with the server, once for each token.

        It does so only when the Cluster changes. Raise `ReconcileError` if the write is denied.
        """
        if self.live.annotations.get(ROLE_CHECK_ANNOTATION) != token:
            patch = metadata_patch(self.live, annotations={ROLE_CHECK_ANNOTATION: token})
            with translate_write_errors("the managed roles"):
                self.live = await self.children.patch(CNPG_CLUSTERS, self.live, patch)

    def role_facts(self) -> Iterator[tuple[str, object]]:
        """Yield (role, value) for each entry that the Cluster's spec and status have for a role."""
        yield from ((str(each.get("name")), each) for each in self._roles)
        status = self._reported
        for state, roles in sorted((status.get("byStatus") or {}).items()):
            yield from ((role, state) for role in roles or ())
        for part in ("passwordStatus", "cannotReconcile"):
            yield from (status.get(part) or {}).items()

    def merge_roles(self, requesters: Iterable[RoleRequester], state: RoleState) -> MergedRoles:
        """Merge the role requests with the Cluster's current role list."""
        return merge_roles(requesters, replace(state, listed=self._roles))

    def roles_status(self, merged: MergedRoles) -> ManagedRolesStatus:
        """Return the status of the merged roles."""
        return build_roles_status(merged, self.live)

    async def write_roles(self, merged: MergedRoles) -> None:
        """Write the role list if it differs. Raise `ReconcileError` if the write is denied."""
        if patch := merged.build_patch(self.live):
            with translate_write_errors("the managed roles"):
                self.live = await self.children.patch(CNPG_CLUSTERS, self.live, patch)

    @property
    def _reported(self) -> Mapping[str, Any]:
        return self.live.status.get("managedRolesStatus") or {}

    @property
    def _roles(self) -> Sequence[Mapping[str, Any]]:
        return (self.live.spec.get("managed") or {}).get("roles") or ()


@dataclass(frozen=True, slots=True)
class DatabaseRequest:
    """A CloudNativePG Database of ours (`live`) that creates `database` from `template` for a PostgresDatabase."""

    live: Object
    requester_uid: str
    database: str
    template: str


@dataclass(slots=True)
class CnpgDatabases:
    """All CloudNativePG Databases of a cluster, regardless of owner, keyed by `metadata.name`."""

    children: ChildClient
    cluster: Key
    live: dict[str, Object] = field(default_factory=dict)

    async def load(self, deps: PostgresDependencies) -> None:
        """Load the Databases. There are none if the CRD is not installed."""
        with suppress(NotServed):
            async with self.children.ignore_deleted_namespace(self.cluster.namespace):
                listed = await deps.kube.list_all(CNPG_DATABASES, self.cluster.namespace)
                self.live |= {each.name: each for each in listed if each.spec["cluster"]["name"] == self.cluster.name}

    def exists(self, names: DatabaseNames, owner: ChildOwner) -> bool:
        """Return True if the owner has a CloudNativePG Database for this database."""
        live = self.live.get(names.cnpg_database)
        return live is not None and _belongs_to(live, owner)

    def requested_template(self, names: DatabaseNames, owner: ChildOwner) -> str | None:
        """Return the template of the owner's CloudNativePG Database, or None if there is none."""
        return self.live[names.cnpg_database].spec.get("template") if self.exists(names, owner) else None

    def is_closed(self, database: str) -> bool:
        """Return True if a Database asks for a connection limit of 0, or for no connections."""
        specs = (live.spec for live in self.live.values() if live.spec["name"] == database)
        return any(spec.get("connectionLimit") == 0 or spec.get("allowConnections") is False for spec in specs)

    def find_conflict(self, names: DatabaseNames, owner: ChildOwner) -> str | None:
        """Describe a foreign CloudNativePG Database that manages the same database, or return None."""
        same = (each for each in self.live.values() if each.spec["name"] == names.database)
        return next((f"CloudNativePG's {each.key}" for each in same if not _belongs_to(each, owner)), None)

    def requests(self) -> Iterator[DatabaseRequest]:
        """Yield our Databases that are not being deleted."""
        for each in self.live.values():
            controller, template = controller_of(each) or {}, each.spec.get("template", database.DEFAULT_TEMPLATE)
            requester_uid = each.labels.get(OWNER_UID_LABEL) or each.annotations.get(CONTROLLER_UID_ANNOTATION)
            if controller.get("kind") == DATABASES.kind:
                requester_uid = controller["uid"]
            if requester_uid and not each.deleting:
                yield DatabaseRequest(each, requester_uid, each.spec["name"], template)

    def reference(self, names: DatabaseNames) -> ObjectReference:
        """Return a status reference to an existing Database."""
        live = self.live[names.cnpg_database]
        return ObjectReference(api_version=CNPG_DATABASES.api_version, kind=live.kind, name=live.name, uid=live.uid)

    async def ensure(
        self,
        entry: DatabaseDefinition,
        names: DatabaseNames,
        owner: ChildOwner,
        marker: Marker | None,
        *,
        granted: bool,
        new: bool,
    ) -> DatabaseProgress:
        """Create or update the Database and return its progress. See `build_database` and `ChildClient.ensure`.

        A Database with another template is deleted first, because that field is immutable. That waits until
        CloudNativePG has reported on it, because a copy in progress would otherwise have no request.
        """
        live = self.live.get(names.cnpg_database)
        desired = database.build_database(entry, names, self.cluster.name, owner, live, granted=granted, new=new)
        if marker:
            desired["metadata"].setdefault("annotations", {})[MARKER_ANNOTATION] = marker.model_dump_json()
        if live and live.spec.get("template") != desired["spec"]["template"] and self.exists(names, owner):
            if (progress := database.database_progress(live)).done or progress.failed:
                await self.delete(live)
            return DatabaseProgress(done=False, message="waiting for the CloudNativePG Database to be replaced")
        result = await self.children.ensure(
            CNPG_DATABASES, desired, database.DATABASE_FIELDS, child_ownership(owner), live
        )
        self.live[names.cnpg_database] = result.live
        return database.database_progress(result.live)

    async def delete_if_owned(self, names: DatabaseNames, owner: ChildOwner) -> bool:
        """Delete the owner's Database and return True if it existed. The PostgreSQL database is kept."""
        if not self.exists(names, owner):
            return False
        await self.delete(self.live[names.cnpg_database])
        return True

    async def delete(self, live: Object) -> None:
        """Delete a Database of ours. The PostgreSQL database is kept."""
        if live.spec.get("databaseReclaimPolicy", "retain") != "retain":
            patch = {**metadata_patch(live), "spec": {"databaseReclaimPolicy": "retain"}}
            live = await self.children.patch(CNPG_DATABASES, live, patch)
        await self.children.delete(CNPG_DATABASES, live)


def _belongs_to(live: Object, owner: ChildOwner) -> bool:
    return ownership.is_owned_by(live, owner) or ownership.was_retained_by(live, owner)
