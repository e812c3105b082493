"""Fake primary: the PostgreSQL catalog, and the CloudNativePG instance manager that reconciles roles and Databases.

Based on "Database Role Management" and "PostgreSQL Database Management" in the CloudNativePG documentation.
"""

from __future__ import annotations

import base64
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from itertools import count
from typing import Any

from freehold.kube.objects import SECRETS, Object
from freehold.postgres.api.children import CNPG_CLUSTERS, CNPG_DATABASES
from freehold.postgres.api.roles import RoleAttributes
from freehold.postgres.sql.catalog import METRICS_ROLE
from tests.harness.fakes.cnpg.api_server import FakeApiServer

FINALIZER = "cnpg.io/deleteDatabase"
RETRY_DELAY = timedelta(seconds=30)
"""Delay before a failed Database is retried."""

PUBLIC_CONNECT = ("DATABASE", "", "", "", "CONNECT")
"""Default CONNECT grant to PUBLIC on a new database, as (scope, schema, creator, grantee, privilege)."""

METRICS_CONNECT = ("DATABASE", "", "", METRICS_ROLE, "CONNECT")
"""The grant that replaces it in a database that CloudNativePG 1.31 creates."""

_SYSTEM_IDENTIFIERS = count(7 * 10**18)


@dataclass
class Role:
    """A row of pg_authid. Its `transaction_id` counts only the changes of LOGIN with SQL."""

    oid: int
    login: bool = True
    password: str | None = None
    privileged: bool = False
    attributes: RoleAttributes = field(default_factory=RoleAttributes)
    comment: str = ""
    transaction_id: int = field(default=0, compare=False)


@dataclass
class Database:
    """A row of pg_database, with the roles that have a session in the database."""

    oid: int
    owner: str
    sessions: set[str] = field(default_factory=set)
    allow_connections: bool = True
    template: bool = False
    connection_limit: int = -1
    tablespace: str = "pg_default"
    schemas: set[str] = field(default_factory=lambda: {"public"})
    schema_owners: dict[str, str] = field(default_factory=lambda: {"public": "pg_database_owner"})
    extensions: set[str] = field(default_factory=set)
    extension_options: dict[str, dict[str, str]] = field(default_factory=dict)
    role_parameters: dict[tuple[str, str], str] = field(default_factory=dict)
    grants: set[tuple[str, ...]] = field(default_factory=lambda: {PUBLIC_CONNECT})

    def grants_connect(self, role: str) -> bool:
        """Return whether the role has the CONNECT privilege."""
        return role == self.owner or bool({PUBLIC_CONNECT, ("DATABASE", "", "", role, "CONNECT")} & self.grants)

    def admits(self, role: str) -> bool:
        """Return whether the role may connect."""
        return self.allow_connections and self.connection_limit != 0 and self.grants_connect(role)


class Instance:
    """Roles and databases of a cluster, by name. Tests modify them to simulate changes made with psql.

    Attributes:
        restricts_new_databases: False for CloudNativePG before 1.31, which leaves CONNECT to PUBLIC.
    """

    def __init__(self) -> None:
        self.restricts_new_databases = True
        self.roles = {"postgres": Role(10), "streaming_replica": Role(11)}
        self.databases = {"postgres": Database(5, "postgres")}
        self.system_identifier = next(_SYSTEM_IDENTIFIERS)
        self._oid = 16383
        self._last_trigger: object = None
        self._retries: dict[tuple[str, int, bool], datetime] = {}

    def next_oid(self) -> int:
        """Allocate an unused OID."""
        self._oid += 1
        return self._oid

    def admits(self, role: str, password: str) -> bool:
        """Return whether the role can log in with the password."""
        return role in self.roles and self.roles[role].login and self.roles[role].password == password

    def dependents(self, role: str) -> list[str]:
        """Return the databases that prevent the role from being dropped."""
        databases = self.databases.items()
        return [name for name, each in databases if each.owner == role or any(role in grant for grant in each.grants)]

    def tick(self, api: FakeApiServer, cluster: Object) -> None:
        """Reconcile the managed roles of the Cluster and its Databases."""
        if superuser := credentials(api, cluster.namespace, cluster.spec.get("superuserSecret")):
            self.roles["postgres"].password = superuser["password"]
        # CloudNativePG leaves the status unchanged if the list is empty.
        if roles := cluster.spec.get("managed", {}).get("roles"):
            # It has no timer for roles. Only a change to the Cluster or to a password Secret starts a check.
            versions = _secret_versions(api, cluster, roles)
            trigger = (cluster.uid, cluster.generation, cluster.annotations, versions)
            if self._last_trigger != trigger:
                self._last_trigger = trigger
                self._reconcile_roles(api, cluster, roles, versions)
        for database in databases_of(api, cluster):
            attempt = (database.uid, database.generation, database.deleting)
            due = database.deleting or database.status.get("observedGeneration") != database.generation
            if due and self._retries.get(attempt, api.clock) <= api.clock:
                self._retries[attempt] = api.clock + RETRY_DELAY
                api.edit(
                    CNPG_DATABASES,
                    database,
                    self._drop(database) if database.deleting else self._reconcile_database(api, cluster, database),
                )

    def _reconcile_roles(
        self, api: FakeApiServer, cluster: Object, roles: list[Mapping[str, Any]], versions: Mapping[str, str]
    ) -> None:
        # Roles to be dropped or altered are first reported as pending.
        if changing := [
            each["name"]
            for each in roles
            if (role := self.roles.get(each["name"]))
            and (each["ensure"] == "absent" or role.attributes != _attributes(each))
        ]:
            pending = {"byStatus": {"pending-reconciliation": changing}}
            api.edit(CNPG_CLUSTERS, cluster, {"status": {"managedRolesStatus": pending}})
        errors = {each["name"]: self._reconcile_role(api, cluster.namespace, each) for each in roles}
        earlier = cluster.status.get("managedRolesStatus", {}).get("cannotReconcile", {})
        reserved = {"postgres", "streaming_replica"}
        status = {
            "passwordStatus": {
                role: self._password_status(role, each) for role, each in versions.items() if not errors[role]
            },
            "byStatus": {
                "reconciled": [name for name, error in errors.items() if not error],
                "pending-reconciliation": [name for name, error in errors.items() if error],
                "not-managed": sorted(self.roles.keys() - errors.keys() - reserved),
                "reserved": sorted(reserved),
            },
            "cannotReconcile": dict.fromkeys(earlier) | {name: [error] for name, error in errors.items() if error},
        }
        api.edit(CNPG_CLUSTERS, cluster, {"status": {"managedRolesStatus": status}})

    def _password_status(self, role: str, version: str) -> dict[str, object]:
        transaction_id = self.roles[role].transaction_id if role in self.roles else 0
        return {"resourceVersion": version, "transactionID": transaction_id or None}

    def _reconcile_role(self, api: FakeApiServer, namespace: str, item: Mapping[str, Any]) -> str | None:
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
        role = self.roles[name] = self.roles.get(name) or Role(self.next_oid())
        role.login, role.password = item.get("login", False), secret.get("password", role.password)
        role.password = None if item.get("disablePassword") else role.password
        role.attributes = _attributes(item)
        return None

    def _reconcile_database(self, api: FakeApiServer, cluster: Object, resource: Object) -> dict[str, Any]:
        name, owner = resource.spec["name"], resource.spec["owner"]
        finalizer_patch = {"metadata": {"finalizers": sorted({*resource.finalizers, FINALIZER})}}
        for other in databases_of(api, cluster):
            if other.uid != resource.uid and other.spec["name"] == name and other.status.get("observedGeneration"):
                return finalizer_patch | _failed(f'"{name}" is already managed by object "{other.name}"')
        if owner not in self.roles:
            return finalizer_patch | _failed(f'role "{owner}" does not exist (SQLSTATE 42704)')
        source = self.databases.get(resource.spec.get("template", "template1"))
        if name not in self.databases and source and source.sessions:
            return finalizer_patch | _failed("the source database has sessions (SQLSTATE 55006)")
        if name not in self.databases:
            grant = METRICS_CONNECT if self.restricts_new_databases else PUBLIC_CONNECT
            self.databases[name] = Database(self.next_oid(), owner, grants={grant})
        # An existing database is taken over silently.
        database = self.databases[name]
        database.owner = owner
        # ALTER DATABASE merges the new owner's grants with the privileges of the owner.
        database.grants.discard(("DATABASE", "", "", owner, "CONNECT"))
        database.template = resource.spec.get("isTemplate", database.template)
        database.connection_limit = resource.spec.get("connectionLimit", database.connection_limit)
        database.tablespace = resource.spec.get("tablespace", database.tablespace)
        database.allow_connections = resource.spec.get("allowConnections", database.allow_connections)
        status: dict[str, Any] = {"applied": True, "message": None, "observedGeneration": resource.generation}
        for part, existing in (("schemas", database.schemas), ("extensions", database.extensions)):
            items = resource.spec.get(part, ())
            for each in items:
                (existing.discard if each.get("ensure") == "absent" else existing.add)(each["name"])
            status[part] = [{"name": each["name"], "applied": True} for each in items]
        database.schema_owners |= {each["name"]: each["owner"] for each in resource.spec.get("schemas", ())}
        for each in resource.spec.get("extensions", ()):
            options = {key: each[key] for key in ("schema", "version") if key in each}
            database.extension_options.setdefault(each["name"], {}).update(options)
        return finalizer_patch | {"status": status}

    def _drop(self, resource: Object) -> dict[str, Any]:
        name = resource.spec["name"]
        drops = resource.spec.get("databaseReclaimPolicy") == "delete" and resource.status.get("observedGeneration")
        if drops and name in self.databases:
            if self.databases[name].sessions:
                return {}
            del self.databases[name]
        return finalizer_removal_patch(resource)


def _attributes(item: Mapping[str, Any]) -> RoleAttributes:
    flags = item.get("createdb", False), item.get("replication", False)
    return RoleAttributes(item["connectionLimit"], *flags, frozenset(item.get("inRoles", ())))


def _secret_versions(api: FakeApiServer, cluster: Object, roles: list[Mapping[str, Any]]) -> dict[str, str]:
    names = {each["name"]: each.get("passwordSecret", {}).get("name", "") for each in roles}
    secrets = {role: api.find(SECRETS, name, cluster.namespace) for role, name in names.items()}
    disabled = {each["name"]: "" for each in roles if each.get("disablePassword")}
    return {role: each.resource_version for role, each in secrets.items() if each} | disabled


def finalizer_removal_patch(database: Object) -> dict[str, Any]:
    """Return the patch that removes CloudNativePG's finalizer from a Database."""
    return {"metadata": {"finalizers": [each for each in database.finalizers if each != FINALIZER]}}


def databases_of(api: FakeApiServer, cluster: Object) -> list[Object]:
    """Return the Databases that refer to the Cluster."""
    same_namespace = (each for each in api.all(CNPG_DATABASES) if each.namespace == cluster.namespace)
    return [each for each in same_namespace if each.spec["cluster"]["name"] == cluster.name]


def credentials(api: FakeApiServer, namespace: str, reference: Mapping[str, str] | None) -> dict[str, str]:
    """Return the decoded data of a Secret, or an empty dict if it does not exist."""
    secret = api.find(SECRETS, reference["name"], namespace) if reference else None
    return {key: base64.b64decode(value).decode() for key, value in (secret.raw["data"] if secret else {}).items()}


def _failed(message: str) -> dict[str, Any]:
    return {"status": {"applied": False, "message": message}}
