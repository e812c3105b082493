"""Fake primary: the PostgreSQL catalog, and the CloudNativePG instance manager that reconciles roles and Databases.

Based on "Database Role Management" and "PostgreSQL Database Management" in the CloudNativePG documentation.
"""

from __future__ import annotations

import base64
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any

from freehold.kube.objects import SECRETS, Object
from freehold.postgres.objects import CNPG_CLUSTERS, CNPG_DATABASES
from tests.unit.postgres.scenarios.api import Api

FINALIZER = "cnpg.io/deleteDatabase"
RETRY = timedelta(seconds=30)
"""Delay before a failed Database is retried."""

OPEN = ("DATABASE", "", "", "", "CONNECT")
"""Default CONNECT grant to PUBLIC on a new database, as (scope, schema, creator, grantee, privilege)."""


@dataclass
class Role:
    """A row of pg_authid."""

    oid: int
    login: bool = True
    password: str | None = None
    privileged: bool = False


@dataclass
class Database:
    """A row of pg_database, with the roles that have a session in the database."""

    oid: int
    owner: str
    sessions: set[str] = field(default_factory=set)
    allow_connections: bool = True
    template: bool = False
    schemas: set[str] = field(default_factory=lambda: {"public"})
    extensions: set[str] = field(default_factory=set)
    grants: set[tuple[str, ...]] = field(default_factory=lambda: {OPEN})

    def admits(self, role: str) -> bool:
        """Return whether the role may connect."""
        granted = {OPEN, ("DATABASE", "", "", role, "CONNECT")} & self.grants
        return self.allow_connections and (role == self.owner or bool(granted))


class Instance:
    """Roles and databases of a cluster, by name. Tests modify them to simulate changes made with psql."""

    def __init__(self) -> None:
        self.roles = {"postgres": Role(10), "streaming_replica": Role(11)}
        self.databases = {"postgres": Database(5, "postgres")}
        self._oid = 16383
        self._retries: dict[tuple[str, int, bool], datetime] = {}

    def oid(self) -> int:
        """Allocate an unused OID."""
        self._oid += 1
        return self._oid

    def admits(self, role: str, password: str) -> bool:
        """Return whether the role can log in with the password."""
        return role in self.roles and self.roles[role].login and self.roles[role].password == password

    def dependents(self, role: str) -> list[str]:
        """Return the databases that prevent the role from being dropped."""
        found = self.databases.items()
        return [name for name, each in found if each.owner == role or any(role in grant for grant in each.grants)]

    def tick(self, api: Api, cluster: Object) -> None:
        """Reconcile the managed roles of the Cluster and its Databases."""
        if superuser := credentials(api, cluster.namespace, cluster.spec.get("superuserSecret")):
            self.roles["postgres"].password = superuser["password"]
        # CloudNativePG leaves the status unchanged if the list is empty.
        if roles := cluster.spec.get("managed", {}).get("roles"):
            self._synchronize(api, cluster, roles)
        for each in databases_of(api, cluster):
            attempt = (each.uid, each.generation, each.deleting)
            due = each.deleting or each.status.get("observedGeneration") != each.generation
            if due and self._retries.get(attempt, api.clock) <= api.clock:
                self._retries[attempt] = api.clock + RETRY
                api.edit(CNPG_DATABASES, each, self._drop(each) if each.deleting else self._make(api, cluster, each))

    def _synchronize(self, api: Api, cluster: Object, roles: list[Mapping[str, Any]]) -> None:
        # Roles to be dropped are first reported as pending.
        if going := [each["name"] for each in roles if each["ensure"] == "absent" and each["name"] in self.roles]:
            pending = {"byStatus": {"pending-reconciliation": going}}
            api.edit(CNPG_CLUSTERS, cluster, {"status": {"managedRolesStatus": pending}})
        faults = {each["name"]: self._role(api, cluster.namespace, each) for each in roles}
        earlier = cluster.status.get("managedRolesStatus", {}).get("cannotReconcile", {})
        reserved = {"postgres", "streaming_replica"}
        secrets = {each["name"]: each.get("passwordSecret", {}).get("name", "") for each in roles}
        status = {
            "passwordStatus": {
                role: {"resourceVersion": secret.resource_version}
                for role, name in secrets.items()
                if not faults[role] and (secret := api.find(SECRETS, name, cluster.namespace))
            },
            "byStatus": {
                "reconciled": [name for name, fault in faults.items() if not fault],
                "pending-reconciliation": [name for name, fault in faults.items() if fault],
                "not-managed": sorted(self.roles.keys() - faults.keys() - reserved),
                "reserved": sorted(reserved),
            },
            "cannotReconcile": dict.fromkeys(earlier) | {name: [fault] for name, fault in faults.items() if fault},
        }
        api.edit(CNPG_CLUSTERS, cluster, {"status": {"managedRolesStatus": status}})

    def _role(self, api: Api, namespace: str, item: Mapping[str, Any]) -> str | None:
        """Reconcile one managed role. Return an error message, or None on success."""
        name = item["name"]
        if item["ensure"] == "absent":
            if owned := self.dependents(name):
                return f"could not perform DELETE on role {name}: objects in database {owned[0]}"
            self.roles.pop(name, None)
            return None
        secret = credentials(api, namespace, item.get("passwordSecret"))
        if "passwordSecret" in item and secret.get("username") != name:
            return f"the password secret of role {name} is missing, or has another username"
        role = self.roles[name] = self.roles.get(name) or Role(self.oid())
        role.login, role.password = item.get("login", False), secret.get("password", role.password)
        return None

    def _make(self, api: Api, cluster: Object, asked: Object) -> dict[str, Any]:
        name, owner = asked.spec["name"], asked.spec["owner"]
        held = {"metadata": {"finalizers": sorted({*asked.finalizers, FINALIZER})}}
        for other in databases_of(api, cluster):
            if other.uid != asked.uid and other.spec["name"] == name and other.status.get("observedGeneration"):
                return held | _failed(f'"{name}" is already managed by object "{other.name}"')
        if owner not in self.roles:
            return held | _failed(f'role "{owner}" does not exist (SQLSTATE 42704)')
        source = self.databases.get(asked.spec.get("template", "template1"))
        if name not in self.databases and source and source.sessions:
            return held | _failed("the source database has sessions (SQLSTATE 55006)")
        # An existing database is taken over silently.
        database = self.databases[name] = self.databases.get(name) or Database(self.oid(), owner)
        database.owner = owner
        database.template = asked.spec.get("isTemplate", database.template)
        database.allow_connections = asked.spec.get("allowConnections", database.allow_connections)
        status: dict[str, Any] = {"applied": True, "message": None, "observedGeneration": asked.generation}
        for part, there in (("schemas", database.schemas), ("extensions", database.extensions)):
            items = asked.spec.get(part, ())
            for each in items:
                (there.discard if each.get("ensure") == "absent" else there.add)(each["name"])
            status[part] = [{"name": each["name"], "applied": True} for each in items]
        return held | {"status": status}

    def _drop(self, asked: Object) -> dict[str, Any]:
        name = asked.spec["name"]
        drops = asked.spec.get("databaseReclaimPolicy") == "delete" and asked.status.get("observedGeneration")
        if drops and name in self.databases:
            if self.databases[name].sessions:
                return {}
            del self.databases[name]
        return released(asked)


def released(database: Object) -> dict[str, Any]:
    """Return the patch that removes CloudNativePG's finalizer from a Database."""
    return {"metadata": {"finalizers": [each for each in database.finalizers if each != FINALIZER]}}


def databases_of(api: Api, cluster: Object) -> list[Object]:
    """Return the Databases that refer to the Cluster."""
    beside = (each for each in api.all(CNPG_DATABASES) if each.namespace == cluster.namespace)
    return [each for each in beside if each.spec["cluster"]["name"] == cluster.name]


def credentials(api: Api, namespace: str, reference: Mapping[str, str] | None) -> dict[str, str]:
    """Return the decoded data of a Secret, or an empty dict if it does not exist."""
    found = api.find(SECRETS, reference["name"], namespace) if reference else None
    return {key: base64.b64decode(value).decode() for key, value in (found.raw["data"] if found else {}).items()}


def _failed(message: str) -> dict[str, Any]:
    return {"status": {"applied": False, "message": message}}
