"""A `PostgresWorld` whose primary is a real PostgreSQL server, reached with the controller's own SQL client.

Only CloudNativePG is fake. It sends the statements of CloudNativePG 1.31 (internal/management/controller), and at the
same times: for a Database once per generation, and for the roles when the Cluster or a password Secret changes.

A reconcile opens dozens of connections, and each costs far more than its query. So the superuser's sessions in the
maintenance database are reused. Those in all other databases, which tenants can influence, are opened as in production.
"""

from __future__ import annotations

from collections.abc import AsyncIterator, Iterator, Mapping, Sequence
from contextlib import asynccontextmanager, contextmanager, nullcontext
from dataclasses import dataclass, replace
from typing import Any
from unittest.mock import patch

import psycopg

from freehold.base.sql import Sql, identifier, literal
from freehold.kube.objects import Object
from freehold.postgres.api.children import CNPG_CLUSTERS
from freehold.postgres.sql.catalog import METRICS_ROLE
from freehold.postgres.sql.privileges import MAINTENANCE_DATABASE
from freehold_controllers.postgres import sql_client
from freehold_controllers.postgres.sql_client import PsycopgClient, SuperuserLogin
from freehold_devstack.base.ports import free_ports
from freehold_devstack.pki import LocalCA
from tests.harness.fakes.cnpg.api_server import FakeApiServer
from tests.harness.fakes.cnpg.instance import Instance, credentials, databases_of
from tests.harness.fakes.cnpg.world import CLUSTER, NAMESPACE, PostgresWorld
from tests.harness.processes.postgres import PostgresServer, run_postgres

_DATABASE_OPTIONS = {
    "allowConnections": "ALLOW_CONNECTIONS",
    "connectionLimit": "CONNECTION LIMIT",
    "isTemplate": "IS_TEMPLATE",
}
_ROLE_FLAGS = {"login": "LOGIN", "createdb": "CREATEDB", "replication": "REPLICATION", "superuser": "SUPERUSER"}
_ROLE_FLAGS |= {"createrole": "CREATEROLE", "bypassrls": "BYPASSRLS"}
_MEMBERSHIPS = "SELECT pg_get_userbyid(roleid), pg_get_userbyid(member) FROM pg_auth_members"


@dataclass(frozen=True, slots=True)
class RealPrimary:
    """A server with CloudNativePG's own roles, the superuser's login over TLS, and a session of the superuser."""

    server: PostgresServer
    login: SuperuserLogin
    session: psycopg.Connection

    def connect(self, role: str = "postgres", database: str = "postgres", password: str = "") -> psycopg.Connection:
        """Open a session in autocommit mode. Without a password it uses the Unix socket, which needs none."""
        host = self.login.host if password else str(self.server.folder)
        return psycopg.connect(
            host=host, port=self.server.port, user=role, dbname=database, password=password, autocommit=True
        )

    def run(self, *statements: str, role: str = "postgres", database: str = "postgres") -> list[tuple[Any, ...]]:
        """Run each statement separately, and return the rows of the last one."""
        if (role, database) == ("postgres", MAINTENANCE_DATABASE):
            return _run(self.session, statements)
        with self.connect(role, database) as connection:
            return _run(connection, statements)

    def databases(self) -> list[str]:
        """Return the names of all databases."""
        return [name for (name,) in self.run("SELECT datname FROM pg_database ORDER BY 1")]

    async def start_world(self, **spec: Any) -> PostgresWorld:
        """Return a world with a ready cluster on this server. Objects of earlier worlds count as foreign."""
        world = PostgresWorld()
        world.sql = _RedirectedClient(self.login)  # type: ignore[assignment]
        world.cnpg.new_instance = lambda: _InstanceManager(self)
        world.cnpg.ca_certificate = self.login.ca
        world.start()
        world.declare_class()
        world.declare(**spec)
        await world.run(15)
        assert world.ready(), world.condition("Ready")
        return world

    @asynccontextmanager
    async def reuse_maintenance_session(self) -> AsyncIterator[None]:
        """Give the controller's SQL client one session for all its connections to the maintenance database."""
        connect, options = sql_client._connect, sql_client._format_options(sql_client._SESSION_SETTINGS)

        async def reuse(login: SuperuserLogin, port: int, database: str, options: str, *, pooled: bool) -> object:
            if database == MAINTENANCE_DATABASE and login.address is None:
                return nullcontext(session)
            return await connect(login, port, database, options, pooled=pooled)

        async with await connect(self.login, self.login.port, MAINTENANCE_DATABASE, options, pooled=False) as session:
            with patch.object(sql_client, "_connect", reuse):
                yield


def _run(connection: psycopg.Connection, statements: Sequence[str]) -> list[tuple[Any, ...]]:
    cursors = [connection.execute(each.encode()) for each in statements]
    return cursors[-1].fetchall() if cursors and cursors[-1].description else []


@contextmanager
def run_primary(major: int, initdb_options: Sequence[str] = ()) -> Iterator[RealPrimary]:
    """Run a server for the duration of the context. Its certificate also has the name of the primary's Service."""
    authority, port = LocalCA(), free_ports(1)[0]
    certificate = authority.issue("server", names=["localhost", f"{CLUSTER}-rw.{NAMESPACE}.svc"])
    with run_postgres((port, certificate), major, initdb_options) as server:
        server.execute(
            "ALTER ROLE postgres PASSWORD 'right'",
            "CREATE ROLE streaming_replica LOGIN REPLICATION",
            "GRANT CONNECT ON DATABASE postgres TO streaming_replica",
            f"CREATE ROLE {METRICS_ROLE} LOGIN IN ROLE pg_monitor",
        )
        login = SuperuserLogin("localhost", "right", authority.pair.certificate.decode(), port)
        with psycopg.connect(host=str(server.folder), port=port, user="postgres", autocommit=True) as session:
            yield RealPrimary(server, login, session)


class _RedirectedClient(PsycopgClient):
    def __init__(self, login: SuperuserLogin) -> None:
        super().__init__(fence=lambda: None)
        self._login = login

    async def query(self, login: SuperuserLogin, database: str, query: Sql) -> Sequence[Sequence[Any]]:
        return await super().query(self._redirect(login), database, query)

    async def execute(self, login: SuperuserLogin, database: str, statements: Sequence[Sql]) -> None:
        await super().execute(self._redirect(login), database, statements)

    def _redirect(self, login: SuperuserLogin) -> SuperuserLogin:
        return replace(login, **{name: getattr(self._login, name) for name in ("host", "port", "password")})


class _InstanceManager(Instance):
    """Applies roles and Databases to the real server. The inherited catalog is not used."""

    def __init__(self, primary: RealPrimary) -> None:
        super().__init__()
        self._primary = primary
        self._items: dict[str, Mapping[str, Any]] = {}
        self._memberships: list[tuple[Any, ...]] = []

    def _reconcile_roles(
        self, api: FakeApiServer, cluster: Object, roles: list[Mapping[str, Any]], versions: Mapping[str, str]
    ) -> None:
        applied = cluster.status.get("managedRolesStatus", {}).get("passwordStatus", {})
        changes = dict(self._primary.run("SELECT rolname, xmin::text::bigint FROM pg_authid"))
        self._memberships = self._primary.run(_MEMBERSHIPS)
        if changing := [item["name"] for item in roles if self._items.get(item["name"], item) != item]:
            first_report = {"byStatus": {"pending-reconciliation": changing}}
            api.edit(CNPG_CLUSTERS, cluster, {"status": {"managedRolesStatus": first_report}})
        errors = {}
        for item in roles:
            name = item["name"]
            state = {"resourceVersion": versions.get(name), "transactionID": changes.get(name)}
            is_current = applied.get(name) == state and self._items.get(name) == item
            errors[name] = self._reconcile_listed(api, cluster.namespace, item, is_current=is_current)
            self._items[name] = item
        changes = dict(self._primary.run("SELECT rolname, xmin::text::bigint FROM pg_authid"))
        held = self._primary.run(_MEMBERSHIPS)
        # A membership from another grantor is not revoked, and the role stays pending.
        pending = {
            item["name"]
            for item in roles
            if sorted(parent for parent, member in held if member == item["name"]) != sorted(item.get("inRoles", ()))
        }
        earlier = cluster.status.get("managedRolesStatus", {}).get("cannotReconcile", {})
        status = {
            "passwordStatus": {
                role: {"resourceVersion": version, "transactionID": changes[role]}
                for role, version in versions.items()
                if not errors[role]
            },
            "byStatus": {
                "reconciled": [name for name, error in errors.items() if not error and name not in pending],
                "pending-reconciliation": [name for name, error in errors.items() if error or name in pending],
            },
            "cannotReconcile": dict.fromkeys(earlier) | {name: [error] for name, error in errors.items() if error},
        }
        api.edit(CNPG_CLUSTERS, cluster, {"status": {"managedRolesStatus": status}})

    def _reconcile_listed(
        self, api: FakeApiServer, namespace: str, item: Mapping[str, Any], *, is_current: bool
    ) -> str | None:
        role = identifier(item["name"])
        if item["ensure"] == "absent":
            return self._attempt(f"DROP ROLE IF EXISTS {role}")
        [(exists,)] = self._primary.run(f"SELECT to_regrole({literal(role.text)})")
        flags = " ".join(flag if item.get(field) else f"NO{flag}" for field, flag in _ROLE_FLAGS.items())
        secret = credentials(api, namespace, item.get("passwordSecret"))
        password = "NULL" if item.get("disablePassword") else literal(secret["password"])
        options = f"{flags} CONNECTION LIMIT {item['connectionLimit']} PASSWORD {password} VALID UNTIL 'infinity'"
        held = {parent for parent, member in self._memberships if member == item["name"]}
        declared = set(item.get("inRoles", ()))
        return self._attempt(
            *([] if is_current else [f"{'ALTER' if exists else 'CREATE'} ROLE {role} {options}"]),
            *(f"GRANT {identifier(each)} TO {role}" for each in declared - held),
            *(f"REVOKE {identifier(each)} FROM {role}" for each in held - declared),
        )

    def _reconcile_database(self, api: FakeApiServer, cluster: Object, resource: Object) -> dict[str, Any]:
        spec = resource.spec
        assert [each.spec["name"] for each in databases_of(api, cluster)].count(spec["name"]) == 1
        name, owner = identifier(spec["name"]), identifier(spec["owner"])
        options = " ".join(f"{option} {spec[field]}" for field, option in _DATABASE_OPTIONS.items() if field in spec)
        if spec["name"] in self._primary.databases():
            error = self._attempt(f"ALTER DATABASE {name} {options}", f"ALTER DATABASE {name} OWNER TO {owner}")
        else:
            if "locale" in spec:
                options += f" LOCALE {literal(spec['locale'])}"
            restriction = (
                f"REVOKE CONNECT ON DATABASE {name} FROM PUBLIC; GRANT CONNECT ON DATABASE {name} TO {METRICS_ROLE}"
            )
            error = self._attempt(
                f"CREATE DATABASE {name} OWNER {owner} TEMPLATE {identifier(spec['template'])} {options}",
                *([restriction] if self.restricts_new_databases else []),
            )
        if contents := list(_content_statements(spec)):
            error = error or self._attempt(*contents, database=spec["name"])
        observed = {} if error else {"observedGeneration": resource.generation}
        return {"status": {"applied": not error, "message": error, **observed}}

    def _attempt(self, *statements: str, database: str = "postgres") -> str | None:
        try:
            self._primary.run(*statements, database=database)
        except psycopg.Error as error:
            return str(error)
        return None


def _content_statements(spec: Mapping[str, Any]) -> Iterator[str]:
    for each in spec.get("schemas", ()):
        yield f"CREATE SCHEMA IF NOT EXISTS {identifier(each['name'])} AUTHORIZATION {identifier(each['owner'])}"
        yield f"ALTER SCHEMA {identifier(each['name'])} OWNER TO {identifier(each['owner'])}"
    for each in spec.get("extensions", ()):
        verb = "DROP EXTENSION IF EXISTS" if each["ensure"] == "absent" else "CREATE EXTENSION IF NOT EXISTS"
        schema = f"SCHEMA {identifier(each['schema'])}" if each.get("schema") and each["ensure"] != "absent" else ""
        yield f"{verb} {identifier(each['name'])} {schema}"
