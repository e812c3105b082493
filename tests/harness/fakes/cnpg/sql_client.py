"""Fake SQL client that operates on the catalogs of fake primaries.

It supports only the statements that Freehold sends, and only database, schema and default privileges. Tests against a
real server verify that PostgreSQL behaves the same way.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import astuple, replace
from typing import Any

from freehold.base.sql import Sql
from freehold.postgres.api.children import CNPG_CLUSTERS, POOLERS
from freehold.postgres.sql import adoption, catalog, copies, owned_objects, privileges, statements
from freehold_controllers.postgres.sql_client import SqlError, SuperuserLogin
from tests.harness.fakes.cnpg.api_server import FakeApiServer
from tests.harness.fakes.cnpg.instance import METRICS_CONNECT, PUBLIC_CONNECT, Database, Instance, Role
from tests.harness.fakes.cnpg.operator import FakeOperator

CONNECT = ("DATABASE", "CONNECT")

_GRANT = re.compile(
    r"(?:ALTER DEFAULT PRIVILEGES FOR ROLE (\w+) )?"
    r"(GRANT|REVOKE) (.+) ON (\w+)(?: (\w+))? (?:TO|FROM) (\w+)(?: CASCADE)?"
)


class FakeSqlClient:
    """SQL access to the primaries of all clusters. Statements count as `FakeApiServer` writes and are subject to its
    faults.

    Attributes:
        errors: SQLSTATE by name of a database or Pooler. Every request to these fails.
    """

    def __init__(self, api: FakeApiServer, cnpg: FakeOperator) -> None:
        self.errors: dict[str, str | None] = {}
        self._api = api
        self._cnpg = cnpg

    async def query(self, login: SuperuserLogin, database: str, query: Sql) -> Sequence[Sequence[Any]]:
        instance = self._connect(login, database)
        roles = instance.roles.items()
        if query == statements.LOGIN_ROLES_QUERY:
            return [(name, bool(each.password)) for name, each in roles if each.login or each.password]
        if query == catalog.OBJECTS_QUERY:
            databases = instance.databases.items()
            return [
                (*catalog.SERVER, *astuple(catalog.CatalogObject(instance.system_identifier, major_version=18))),
                *(("DATABASE", name, *astuple(_catalog_object(each))) for name, each in databases),
                *(("ROLE", name, *astuple(_catalog_role(each, name, instance))) for name, each in roles),
            ]
        schemas = list(dict.fromkeys(re.findall(r"\bE'([\w:]*)'", query.text)))
        if "WITH logins AS" in query.text or query == owned_objects.build_definer_objects_query(schemas):
            return []
        if query == owned_objects.build_dependencies_query(schemas):
            return [(name, True) for role in schemas for name in instance.dependents(role)]
        if query.text.startswith("SELECT rolpassword"):
            return [(instance.roles[schemas[0]].password,)]
        if query == adoption.build_roles_query(schemas[0]):
            target = instance.databases.get(schemas[0])
            return [(name, *astuple(_role_facts(role, name, target))) for name, role in roles]
        if "pg_db_role_setting" in query.text:
            settings = instance.databases[schemas[0]].role_parameters
            return [(role, name, value) for (role, name), value in settings.items()]
        if query == adoption.build_schema_owners_query(schemas):
            return [row for row in instance.databases[database].schema_owners.items() if row[0] in schemas]
        if query in (
            catalog.build_content_owners_query(schemas[0]),
            catalog.build_object_owners_query(schemas[0], schemas[1:]),
        ):
            return []
        assert query == catalog.build_privileges_query(schemas[1:])
        return [row for row in _privileges(instance, instance.databases[database]) if row[1] in ("", *schemas)]

    async def execute(self, login: SuperuserLogin, database: str, statements: Sequence[Sql]) -> None:
        instance = self._connect(login, database)
        self._api.before_request("sql", CNPG_CLUSTERS.plural, database)
        # The fake has no tables, so a copy has no contents.
        is_transfer = statements[-1] == copies.reassign_contents_statements("")[-1]
        for each in () if is_transfer else statements:
            _execute(instance, instance.databases[database], each.text.replace('"', ""))
        self._api.writes.append(("sql", database, "; ".join(each.text for each in statements)))

    async def ping(self, login: SuperuserLogin, database: str) -> None:
        name, namespace, *_ = login.host.split(".")
        if name in self.errors:
            raise SqlError(self.errors[name])
        if pooler := self._api.find(POOLERS, name, namespace):
            login = replace(login, host=f"{pooler.spec['cluster']['name']}-rw.{namespace}")
        self._connect(login, database)

    def _connect(self, login: SuperuserLogin, database: str) -> Instance:
        service, namespace, *_ = login.host.split(".")
        cluster = self._api.find(CNPG_CLUSTERS, service.removesuffix("-rw"), namespace)
        if cluster is None or database in self.errors:
            raise SqlError(self.errors.get(database))
        instance = self._cnpg.instance(cluster)
        if not instance.admits("postgres", login.password):
            raise SqlError("28P01")
        if database not in instance.databases:
            raise SqlError("3D000")
        if not instance.databases[database].allow_connections:
            raise SqlError("55000")
        return instance


def _catalog_object(database: Database) -> catalog.CatalogObject:
    return catalog.CatalogObject(
        database.oid,
        database.owner,
        database.allow_connections,
        database.template,
        connection_limit=database.connection_limit,
        default_privileges=database.grants == {PUBLIC_CONNECT}
        or (database.grants, database.owner) == ({METRICS_CONNECT}, "postgres"),
        tablespace=database.tablespace,
        connect_grantees=sorted({database.owner, *(grant[3] for grant in database.grants if grant[::4] == CONNECT)}),
    )


def _catalog_role(role: Role, name: str, instance: Instance) -> catalog.CatalogObject:
    return catalog.CatalogObject(
        role.oid,
        can_connect=role.login,
        privileged=role.privileged,
        transaction_id=role.transaction_id,
        connection_limit=role.attributes.connection_limit,
        createdb=role.attributes.createdb,
        replication=role.attributes.replication,
        in_roles=sorted(role.attributes.in_roles),
        has_stale_sessions=not role.login and any(name in each.sessions for each in instance.databases.values()),
        has_password=role.password is not None,
        comment=role.comment,
        has_maintenance_access=("DATABASE", "", "", name, "CONNECT") in instance.databases["postgres"].grants,
    )


def _role_facts(role: Role, name: str, database: Database | None) -> adoption.RoleFacts:
    connected = database is not None and name in database.sessions
    is_client = database is not None and name != "postgres" and database.grants_connect(name)
    has_privilege = database is not None and (name == database.owner or any(name in each for each in database.grants))
    return adoption.RoleFacts(
        superuser=name == "postgres",
        has_password=role.password is not None,
        has_connect_grant=database is not None and ("DATABASE", "", "", name, "CONNECT") in database.grants,
        client_roles=[name, *role.attributes.in_roles] if is_client and (connected or role.login) else None,
        idle=not (connected or has_privilege),
    )


def _privileges(instance: Instance, database: Database) -> Iterator[tuple[str | None, ...]]:
    yield "DATABASE", "", database.owner, None, None
    yield "DATABASE", "", database.owner, database.owner, "CONNECT"
    for schema in database.schemas:
        yield "SCHEMA", schema, database.schema_owners.get(schema, database.owner), None, None
    for role in catalog.CNPG_ROLES & instance.roles.keys():
        yield "ROLE", "", "", role, None
    for extension in database.extensions:
        options = database.extension_options.get(extension, {})
        yield "EXTENSION", "", options.get("schema", "public"), extension, options.get("version", "1.0")
    if not all(map(database.grants_connect, database.sessions)):
        yield "SESSION", "", "", None, None
    yield from (grant for grant in database.grants if grant[1] in ("", *database.schemas))


def _execute(instance: Instance, database: Database, statement: str) -> None:
    match statement.split():
        case ["DROP", "DATABASE", name, *options]:
            if instance.databases[name].sessions and "(FORCE)" not in options:
                raise SqlError("55006")
            del instance.databases[name]
        case ["CREATE" | "COMMENT", *_] | ["ALTER", "ROLE", _, "WITH", "PASSWORD", "NULL"] | ["GRANT", _, "TO", *_]:
            _change_role(instance, statement)
        case ["DROP", "ROLE", role]:
            _drop_role(instance, role)
        case ["REASSIGN", "OWNED", "BY", role, "TO", new_owner]:
            for each in instance.databases.values():
                each.owner = new_owner if each.owner == role else each.owner
        case ["DROP", "OWNED", "BY", role]:
            database.grants = {each for each in database.grants if role not in each}
        case ["ALTER", "ROLE", role, "WITH", "LOGIN" | "NOLOGIN" as attribute, *options]:
            altered = instance.roles[role]
            altered.login = attribute == "LOGIN"
            altered.transaction_id = 1 + max(each.transaction_id for each in instance.roles.values())
            altered.password = None if options == ["PASSWORD", "NULL"] else altered.password
        case ["ALTER", "ROLE", role, "IN", "DATABASE", name, *change]:
            _change_parameter(instance.databases[name], role, *change)
        case ["SELECT", *_]:
            _terminate_sessions(instance, database, statement)
        # A DO block changes the privileges on existing objects, which the fake does not have.
        case [command, *_] if command not in ("DO", "LOCK", "SET"):
            _grant(database, statement)


def _change_role(instance: Instance, statement: str) -> None:
    match statement.split():
        case ["CREATE", "ROLE", role, "NOLOGIN"]:
            instance.roles[role] = Role(instance.next_oid(), login=False)
        case ["COMMENT", "ON", "ROLE", role, *_]:
            instance.roles[role].comment = statement.split("'")[1]
        case ["ALTER", "ROLE", role, "WITH", "PASSWORD", "NULL"]:
            instance.roles[role].password = None
        case ["GRANT", parent, "TO", role, *_]:
            attributes = instance.roles[role].attributes
            instance.roles[role].attributes = replace(attributes, in_roles=attributes.in_roles | {parent})


def _drop_role(instance: Instance, role: str) -> None:
    if instance.dependents(role):
        raise SqlError("2BP01")
    if not instance.roles.pop(role, None):
        raise SqlError("42704")


def _change_parameter(database: Database, role: str, *change: str) -> None:
    verb, name, *value = change
    if verb == "RESET":
        del database.role_parameters[role, name]
    else:
        database.role_parameters[role, name] = value[-1].removeprefix("E").strip("'")


def _terminate_sessions(instance: Instance, database: Database, statement: str) -> None:
    if statement == privileges.TERMINATE_UNAUTHORIZED_SESSIONS.text:
        database.sessions = set(filter(database.grants_connect, database.sessions))
    elif pairs := re.findall(r"'(\d+)/(\d+)'", statement):
        for each in instance.databases.values():
            each.sessions -= {name for name, role in instance.roles.items() if (str(role.oid), str(each.oid)) in pairs}
    elif statement not in (statements.TERMINATE_BLOCKERS.text, statements.TERMINATE_NOLOGIN_SESSIONS.text):
        roles = re.findall(r"E'(\w+)'", statement)
        assert statement == statements.terminate_sessions_statement(roles).text
        for each in instance.databases.values():
            each.sessions -= set(roles)


def _grant(database: Database, statement: str) -> None:
    parsed = _GRANT.fullmatch(statement)
    assert parsed, statement
    creator, verb, privileges, scope, name, role = parsed.groups("")
    target = (f"FUTURE {scope}", "", creator) if creator else (scope, name if scope == "SCHEMA" else "", "")
    grants = {(*target, role.replace("PUBLIC", ""), each) for each in privileges.split(", ")}
    database.grants = database.grants | grants if verb == "GRANT" else database.grants - grants
