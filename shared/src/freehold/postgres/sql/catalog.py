"""Read privileges, databases and roles from the PostgreSQL catalog, and determine their ownership.

The result stays small for any number of schemas and tables. Grants made by a role other than the object's owner are not
corrected, because our REVOKE does not affect them.

The proof of ownership of a database or role is its OID plus the ID of the cluster's data, because every new
server starts with the same OIDs. These OIDs survive failovers and pg_upgrade.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from enum import Enum, StrEnum

from freehold.base.sql import Sql, escape_string_literal, join, keywords, literal, sql
from freehold.claims.model import ClaimSpec, PostgresRecord
from freehold.postgres.api.common import ACCESS_ROLE_PREFIX, SUPERUSER
from freehold.postgres.api.roles import RoleAttributes


class PrivilegeScope(StrEnum):
    """Type of object that a privilege applies to."""

    DATABASE = "DATABASE"
    SCHEMA = "SCHEMA"
    FUTURE_SCHEMAS = "FUTURE SCHEMAS"
    FUTURE_TABLES = "FUTURE TABLES"
    FUTURE_SEQUENCES = "FUTURE SEQUENCES"
    FUTURE_LARGE_OBJECTS = "FUTURE LARGE OBJECTS"
    """Like the three before it, the default privileges for the whole database.

    These exist from PostgreSQL 18. A row without a grantee shows that.
    """
    ROLE = "ROLE"
    """The row only shows that a role exists."""
    EXTENSION = "EXTENSION"
    """An installed extension, with its schema in `owned_by`, its name in `grantee` and its version in `privilege`."""
    TABLE_OWNER = "TABLE OWNER"
    """An owner of tables or views in a schema, apart from those of extensions."""
    OWNED_TABLE = "OWNED TABLE"
    """An owner of tables or views in any schema, in `grantee`. `owned_by` names one of them."""
    SESSION = "SESSION"
    """The row only shows that a role without CONNECT has a session."""
    CONNECT = "CONNECT"
    """A grantee of CONNECT from any grantor, apart from the owner and the roles that have server-wide privileges."""
    WRITE = "WRITE"
    """A grantee that can change a table or column in any schema. `owned_by` names one such table."""
    BEYOND_READING = "BEYOND READING"
    """A grantee that has one of the `PRIVILEGES_BEYOND_READING`."""


FUTURE_OBJECT_TYPES = {
    PrivilegeScope.FUTURE_SCHEMAS: "SCHEMAS",
    PrivilegeScope.FUTURE_TABLES: "TABLES",
    PrivilegeScope.FUTURE_SEQUENCES: "SEQUENCES",
    PrivilegeScope.FUTURE_LARGE_OBJECTS: "LARGE OBJECTS",
}
"""The scopes of default privileges, with their keywords in ALTER DEFAULT PRIVILEGES."""

METRICS_ROLE = "cnpg_metrics_exporter"
"""Role that CloudNativePG uses to run metrics queries in their target databases."""

REPLICA_ROLE = "streaming_replica"
"""Role that CloudNativePG's standbys log in with. Every cluster has it."""

CNPG_ROLES = frozenset({REPLICA_ROLE, "cnpg_pooler_pgbouncer", METRICS_ROLE})
"""CloudNativePG's own roles, which log in without a password."""

UNAUTHORIZED_SESSIONS: Sql = keywords(
    "pg_catalog.pg_stat_activity WHERE datname = pg_catalog.current_database() "
    "AND NOT pg_catalog.has_database_privilege(usesysid, datid, 'CONNECT')"
)
"""FROM clause for the sessions of roles that lack CONNECT. PostgreSQL checks it only when a session starts."""

PUBLIC = ""
"""Grantee value for PUBLIC. No role can have an empty name."""

_USER_TABLE: Sql = keywords(
    "c.oid >= 16384 AND relkind IN ('r', 'p', 'v', 'm', 'f') AND relpersistence <> 't' AND NOT EXISTS ("
    "SELECT FROM pg_catalog.pg_depend WHERE classid = c.tableoid AND objid = c.oid AND deptype = 'e')"
)
"""Condition on `pg_class AS c` for the tables and views that neither initdb nor an extension has created."""

PRIVILEGES_BEYOND_READING: Sql = keywords("""(
  SELECT type, namespace, creator, grantee, privilege_type FROM (
    SELECT 'SCHEMAS', oid, NULL::oid, nspowner, nspacl FROM pg_catalog.pg_namespace
    UNION ALL
    SELECT CASE relkind WHEN 'S' THEN 'SEQUENCES' ELSE 'TABLES' END, relnamespace, NULL, relowner, relacl
      FROM pg_catalog.pg_class WHERE relpersistence <> 't'
    UNION ALL
    SELECT 'TABLES', relnamespace, NULL, relowner, attacl
      FROM pg_catalog.pg_attribute JOIN pg_catalog.pg_class AS c ON c.oid = attrelid
      WHERE attacl IS NOT NULL AND NOT attisdropped AND relpersistence <> 't' AND relkind <> 'S'
    UNION ALL
    SELECT CASE defaclobjtype WHEN 'n' THEN 'SCHEMAS' WHEN 'S' THEN 'SEQUENCES' ELSE 'TABLES' END,
           defaclnamespace, defaclrole, defaclrole, defaclacl
      FROM pg_catalog.pg_default_acl WHERE defaclobjtype IN ('n', 'r', 'S')
  ) AS acls (type, namespace, creator, owner, acl) CROSS JOIN LATERAL pg_catalog.aclexplode(acl)
  WHERE grantor = owner AND grantee <> owner
    AND privilege_type <> CASE type WHEN 'SCHEMAS' THEN 'USAGE' ELSE 'SELECT' END) AS beyond_reading""")
"""FROM clause for the privileges on schemas, tables, columns and sequences that a read-only role must not have.

It includes default privileges, which have a `creator`.
"""

_PRIVILEGES_QUERY = """
WITH objects (scope, schema, owner, acl) AS (
  SELECT 'DATABASE', '', datdba, coalesce(datacl, pg_catalog.acldefault('d', datdba))
    FROM pg_catalog.pg_database WHERE datname = pg_catalog.current_database()
  UNION ALL
  SELECT 'SCHEMA', nspname, nspowner, coalesce(nspacl, pg_catalog.acldefault('n', nspowner))
    FROM pg_catalog.pg_namespace WHERE nspname IN ({schemas})
  UNION ALL
  SELECT CASE defaclobjtype WHEN 'n' THEN 'FUTURE SCHEMAS' WHEN 'S' THEN 'FUTURE SEQUENCES'
                            WHEN 'L' THEN 'FUTURE LARGE OBJECTS' ELSE 'FUTURE TABLES' END,
         '', defaclrole, defaclacl
    FROM pg_catalog.pg_default_acl WHERE defaclnamespace = 0 AND defaclobjtype IN ('n', 'r', 'S', 'L')
)
SELECT scope, schema, pg_catalog.pg_get_userbyid(owner) AS owned_by, NULL AS grantee, NULL AS privilege FROM objects
UNION ALL
SELECT scope, schema, pg_catalog.pg_get_userbyid(owner),
       CASE grantee WHEN 0 THEN '' ELSE pg_catalog.pg_get_userbyid(grantee) END, privilege_type
  FROM objects CROSS JOIN LATERAL pg_catalog.aclexplode(acl) WHERE grantor = owner
UNION ALL
SELECT 'FUTURE LARGE OBJECTS', '', '', NULL, NULL WHERE pg_catalog.current_setting('server_version_num')::int >= 180000
UNION ALL
SELECT 'BEYOND READING', '', '', pg_catalog.pg_get_userbyid(grantee), NULL
  FROM {beyond_reading} WHERE grantee <> 0 GROUP BY grantee
UNION ALL
SELECT 'ROLE', '', '', rolname, NULL FROM pg_catalog.pg_roles WHERE rolname IN ({cnpg_roles})
UNION ALL
SELECT 'TABLE OWNER', nspname, pg_catalog.pg_get_userbyid(relowner), NULL, NULL
  FROM pg_catalog.pg_class AS c JOIN pg_catalog.pg_namespace AS n ON n.oid = relnamespace
  WHERE relkind IN ('r', 'p', 'v', 'm', 'f') AND nspname IN ({schemas}) AND NOT EXISTS (
    SELECT FROM pg_catalog.pg_depend WHERE classid = c.tableoid AND objid = c.oid AND deptype = 'e')
  GROUP BY nspname, relowner
UNION ALL
SELECT 'CONNECT', '', '', coalesce(rolname, ''), NULL
  FROM pg_catalog.pg_database CROSS JOIN LATERAL pg_catalog.aclexplode(datacl)
  LEFT JOIN pg_catalog.pg_roles AS r ON r.oid = grantee
  WHERE datname = pg_catalog.current_database() AND privilege_type = 'CONNECT' AND grantee <> datdba
    AND (pg_catalog.pg_has_role(r.oid, 'pg_monitor', 'MEMBER')
         OR pg_catalog.pg_has_role(r.oid, 'pg_read_all_data', 'MEMBER')) IS NOT TRUE
UNION ALL
SELECT 'WRITE', '', pg_catalog.min(c.oid)::regclass::text,
       CASE grantee WHEN 0 THEN '' ELSE pg_catalog.pg_get_userbyid(grantee) END, NULL
  FROM (SELECT oid, relacl FROM pg_catalog.pg_class
        UNION ALL SELECT attrelid, attacl FROM pg_catalog.pg_attribute WHERE attacl IS NOT NULL AND NOT attisdropped
       ) AS acls (relation, acl)
  JOIN pg_catalog.pg_class AS c ON c.oid = relation CROSS JOIN LATERAL pg_catalog.aclexplode(acl)
  WHERE {user_table} AND privilege_type IN ('INSERT', 'UPDATE', 'DELETE', 'TRUNCATE', 'TRIGGER')
    AND grantee <> relowner GROUP BY grantee
UNION ALL
SELECT 'OWNED TABLE', '', pg_catalog.min(c.oid)::regclass::text, pg_catalog.pg_get_userbyid(relowner), NULL
  FROM pg_catalog.pg_class AS c WHERE {user_table} GROUP BY relowner
UNION ALL
SELECT 'SESSION', '', '', NULL, NULL WHERE EXISTS (SELECT FROM {unauthorized_sessions})
UNION ALL
SELECT 'EXTENSION', '', nspname, extname, extversion
  FROM pg_catalog.pg_extension JOIN pg_catalog.pg_namespace AS n ON n.oid = extnamespace
"""


def build_privileges_query(schemas: Iterable[str]) -> Sql:
    """Build the query that returns `PrivilegeRow` columns.

    Only public and `schemas` have rows of their own, because an owner could create enough schemas to exhaust the
    controller's memory.
    """
    names = map(escape_string_literal, ("public", *schemas))
    return sql(
        _PRIVILEGES_QUERY,
        schemas=join(names, ", "),
        cnpg_roles=join(map(literal, sorted(CNPG_ROLES)), ", "),
        beyond_reading=PRIVILEGES_BEYOND_READING,
        unauthorized_sessions=UNAUTHORIZED_SESSIONS,
        user_table=_USER_TABLE,
    )


# Copied tables keep their OIDs, which were assigned before that of the copy. The upper bound allows for wraparound.
_CONTENT_OWNERS_QUERY = """
SELECT pg_catalog.pg_get_userbyid(relowner) FROM pg_catalog.pg_class AS c, pg_catalog.pg_database AS d
  WHERE datname = pg_catalog.current_database() AND {user_table}
    AND ({source} = 'template0' OR c.oid::bigint - d.oid::bigint BETWEEN 0 AND 10000000)
UNION (
  SELECT pg_catalog.pg_get_userbyid(refobjid)
    FROM pg_catalog.pg_shdepend AS s JOIN pg_catalog.pg_database AS d ON d.oid = dbid
    WHERE datname = pg_catalog.current_database() AND deptype = 'o' AND NOT EXISTS (
      SELECT FROM pg_catalog.pg_depend WHERE classid = s.classid AND objid = s.objid AND deptype = 'e')
  EXCEPT
  SELECT pg_catalog.pg_get_userbyid(refobjid)
    FROM pg_catalog.pg_shdepend JOIN pg_catalog.pg_database AS d ON d.oid = dbid
    WHERE datname = {source} AND deptype = 'o')
"""


def build_content_owners_query(template: str) -> Sql:
    """Build the query for the owners of a new database's objects that are from neither `template` nor an extension."""
    return sql(_CONTENT_OWNERS_QUERY, source=escape_string_literal(template), user_table=_USER_TABLE)


# REASSIGN OWNED leaves default privileges and user mappings with their role.
_OBJECT_OWNERS_QUERY = """
SELECT rolname, pg_catalog.bool_or(dbid = 0)
  FROM pg_catalog.pg_shdepend JOIN pg_catalog.pg_roles AS r ON r.oid = refobjid,
       (SELECT oid FROM pg_catalog.pg_database WHERE datname = {database}) AS target
  WHERE refclassid = 'pg_catalog.pg_authid'::regclass AND deptype = 'o' AND rolname IN ({roles})
    AND classid NOT IN ('pg_catalog.pg_default_acl'::regclass, 'pg_catalog.pg_user_mapping'::regclass)
  GROUP BY rolname HAVING pg_catalog.bool_or(dbid = target.oid)
"""


def build_object_owners_query(database: str, roles: Iterable[str]) -> Sql:
    """Build the query for those of the roles that own objects in a database.

    Its second column is true if the role also owns an object of the whole server, such as a database.
    """
    names = join(map(escape_string_literal, roles), ", ")
    return sql(_OBJECT_OWNERS_QUERY, database=escape_string_literal(database), roles=names)


@dataclass(frozen=True, slots=True)
class PrivilegeRow:
    """A row of the privileges query.

    Attributes:
        schema: Schema name, or empty for the database.
        owned_by: Owner of the object, or the creating role for default privileges.
        grantee: Role name or `PUBLIC`. None if the row only shows that the object exists.
    """

    scope: str
    schema: str
    owned_by: str
    grantee: str | None
    privilege: str | None


@dataclass(frozen=True, slots=True)
class PrivilegeTarget:
    """The objects of a grant. `schema` is empty for the database. Only default privileges have a `creator`."""

    scope: PrivilegeScope
    schema: str = ""
    creator: str = ""


class Catalog:
    """The privileges, schemas and extensions of one database."""

    def __init__(self, rows: Iterable[PrivilegeRow]) -> None:
        self._rows = tuple(rows)

    def schema_owner(self, schema: str) -> str | None:
        """Return the owner of a schema, or None if the schema does not exist."""
        rows = (each for each in self._rows if each.scope == PrivilegeScope.SCHEMA and each.schema == schema)
        return next((each.owned_by for each in rows), None)

    def has_role(self, role: str) -> bool:
        """Return True if the role exists. The query covers only `CNPG_ROLES`."""
        return any(each.scope == PrivilegeScope.ROLE and each.grantee == role for each in self._rows)

    def has_extension(self, name: str, schema: str | None = None, version: str | None = None) -> bool:
        """Return True if the extension is installed. None matches any schema or version."""
        rows = (each for each in self._rows if each.scope == PrivilegeScope.EXTENSION and each.grantee == name)
        return any(schema in (None, each.owned_by) and version in (None, each.privilege) for each in rows)

    @property
    def has_unauthorized_sessions(self) -> bool:
        """True if a role without CONNECT has a session in the database."""
        return any(each.scope == PrivilegeScope.SESSION for each in self._rows)

    def connect_grantees(self) -> set[str]:
        """Return the roles of `PrivilegeScope.CONNECT`, apart from CloudNativePG's. They can include `PUBLIC`."""
        return {each.grantee or PUBLIC for each in self._rows if each.scope == PrivilegeScope.CONNECT} - CNPG_ROLES

    def writable_table(self, grantee: str) -> str | None:
        """Return one table that the grantee can change through a table or column privilege. None if there is none."""
        rows = (each for each in self._rows if each.scope == PrivilegeScope.WRITE and each.grantee == grantee)
        return next((each.owned_by for each in rows), None)

    def owned_table(self, role: str) -> str | None:
        """Return one table or view that the role owns. None if there is none."""
        rows = (row for row in self._rows if row.scope == PrivilegeScope.OWNED_TABLE and row.grantee == role)
        return next((row.owned_by for row in rows), None)

    def table_owners(self) -> list[tuple[str, str]]:
        """Return (schema, role) for each owner of tables or views that are not part of an extension."""
        return sorted((each.schema, each.owned_by) for each in self._rows if each.scope == PrivilegeScope.TABLE_OWNER)

    def privileges(self, target: PrivilegeTarget, grantee: str) -> frozenset[str]:
        """Return the privileges that a role has on the target through a grant of its owner."""
        return frozenset(
            row.privilege
            for row in self._rows
            if (row.scope, row.schema, row.grantee) == (target.scope, target.schema, grantee)
            and target.creator in ("", row.owned_by)
            and row.privilege
        )

    def default_privileges(self, grantee: str, *scopes: PrivilegeScope) -> set[str]:
        """Return the privileges in these scopes that the default privileges of other roles give the grantee."""
        rows = (row for row in self._rows if row.scope in scopes and row.grantee == grantee != row.owned_by)
        return {row.privilege for row in rows if row.privilege}

    def has_default_privileges(self, grantee: str) -> bool:
        """Return True if any other role's default privileges on schemas, tables or sequences name the grantee."""
        scopes = FUTURE_OBJECT_TYPES.keys() - {PrivilegeScope.FUTURE_LARGE_OBJECTS}
        return bool(self.default_privileges(grantee, *scopes))

    @property
    def supports_large_object_defaults(self) -> bool:
        """True if the server has default privileges for large objects."""
        return any(row.scope == PrivilegeScope.FUTURE_LARGE_OBJECTS for row in self._rows)

    def exceeds_reading(self, grantee: str) -> bool:
        """Return True if a role has one of the `PRIVILEGES_BEYOND_READING`."""
        return any(row.scope == PrivilegeScope.BEYOND_READING and row.grantee == grantee for row in self._rows)


BLOCKING_SESSIONS: Sql = keywords(
    "pg_catalog.pg_stat_activity WHERE usesysid IN (SELECT oid FROM pg_catalog.pg_roles WHERE NOT rolsuper) "
    "AND pid IN (SELECT pg_catalog.unnest(pg_catalog.pg_blocking_pids(pid)) FROM pg_catalog.pg_stat_activity "
    "WHERE wait_event_type = 'Lock' AND usename = 'postgres' AND application_name = 'cnpg-instance-manager' "
    "AND (datname = 'postgres' OR query_start < pg_catalog.clock_timestamp() - interval '5 seconds'))"
)
"""FROM clause for the sessions, except those of superusers, that block a statement of CloudNativePG.

CloudNativePG changes the roles and databases of all tenants one after another, and has no lock timeout. In a tenant's
database a short wait is tolerated, because migrations also take locks on schemas and extensions.
"""

_RESTRICTED_ACL = f"{{=T/{SUPERUSER},{SUPERUSER}=CTc/{SUPERUSER},{METRICS_ROLE}=c/{SUPERUSER}}}"
"""The privileges on a database of the superuser that CloudNativePG 1.31 or later has just created.

In one transaction after CREATE DATABASE, it revokes CONNECT from PUBLIC and grants it to `METRICS_ROLE`. It never does
so in a database that exists (`SetupNewDatabase` in its source).
"""

_OBJECTS_QUERY = """
SELECT 'DATABASE' AS class, datname AS name, oid::bigint, pg_catalog.pg_get_userbyid(datdba) AS owner,
       datallowconn AS open, datistemplate AS template, false AS privileged, datconnlimit AS connection_limit,
       datacl IS NULL OR datacl::text = {restricted_acl} AS default_privileges,
       (SELECT spcname::text FROM pg_catalog.pg_tablespace AS t WHERE t.oid = dattablespace) AS tablespace,
       0 AS transaction_id, false AS createdb, false AS replication, ARRAY[]::text[] AS in_roles,
       false AS has_stale_sessions, false AS has_blocking_sessions, false AS has_dependents,
       false AS has_maintenance_access, false AS has_password, false AS expired,
       ARRAY(SELECT pg_catalog.pg_get_userbyid(grantee)::text FROM pg_catalog.aclexplode(datacl)
               WHERE privilege_type = 'CONNECT' AND grantor = datdba AND grantee <> 0) AS connect_grantees,
       '' AS comment, '' AS timeline, 0 AS major_version
  FROM pg_catalog.pg_database
UNION ALL
SELECT 'ROLE', rolname, oid::bigint, '', rolcanlogin, false, rolsuper OR rolcreaterole OR rolbypassrls, rolconnlimit,
       false, '', xmin::text::bigint, rolcreatedb, rolreplication,
       ARRAY(SELECT pg_catalog.pg_get_userbyid(roleid)::text
               FROM pg_catalog.pg_auth_members WHERE member = pg_authid.oid ORDER BY roleid),
       NOT rolcanlogin AND EXISTS (SELECT FROM pg_catalog.pg_stat_activity WHERE usesysid = pg_authid.oid),
       oid IN (SELECT usesysid FROM {blocking_sessions}),
       (SELECT true FROM pg_catalog.pg_shdepend WHERE refclassid = pg_authid.tableoid AND refobjid = pg_authid.oid
          LIMIT 1) IS NOT NULL,
       oid IN (SELECT grantee FROM pg_catalog.pg_database CROSS JOIN LATERAL pg_catalog.aclexplode(datacl)
                 WHERE datname = 'postgres' AND privilege_type = 'CONNECT' AND grantor = datdba AND grantee <> datdba),
       rolpassword IS NOT NULL, coalesce(rolvaliduntil < pg_catalog.now(), false), ARRAY[]::text[],
       CASE WHEN pg_catalog.starts_with(rolname, {access_prefix})
            THEN coalesce(pg_catalog.shobj_description(oid, 'pg_authid'), '') ELSE '' END, '', 0
  FROM pg_catalog.pg_authid
UNION ALL
SELECT 'SERVER', '', system_identifier, '', true, false, false, -1, false, '', 0, false, false, ARRAY[]::text[],
       false, false, false, false, false, false, ARRAY[]::text[], '',
       pg_catalog.left(pg_catalog.pg_walfile_name(pg_catalog.pg_current_wal_lsn()), 8),
       pg_catalog.current_setting('server_version_num')::int / 10000
  FROM pg_catalog.pg_control_system()
"""

OBJECTS_QUERY: Sql = sql(
    _OBJECTS_QUERY,
    access_prefix=literal(ACCESS_ROLE_PREFIX),
    blocking_sessions=BLOCKING_SESSIONS,
    restricted_acl=literal(_RESTRICTED_ACL),
)
"""Returns the namespace class, name and `CatalogObject` columns of every database and role, and of `SERVER`."""

SERVER = ("SERVER", "")
"""Key of the row whose `oid` is the system identifier. A physical restore keeps it, and initdb assigns a new one."""


@dataclass(frozen=True, slots=True)
class CatalogObject:
    """An existing database or role.

    Attributes:
        oid: Distinguishes it from earlier objects with the same name on this server.
        owner: Owner of a database. Empty for a role.
        can_connect: True if a database accepts connections or a role can log in.
        template: True if a database is a template.
        privileged: True if a role has SUPERUSER, CREATEROLE or BYPASSRLS, which cannot be declared.
        connection_limit: Maximum number of sessions, or -1. It does not apply to superusers.
        default_privileges: True if a database has had no GRANT or REVOKE, apart from those of `_RESTRICTED_ACL`.
        tablespace: Default tablespace of a database.
        transaction_id: The transaction that last changed a role or its password.
        in_roles: The roles that a role is a direct member of.
        has_stale_sessions: True if a role without LOGIN still has a session.
        has_blocking_sessions: True if a role has one of the `BLOCKING_SESSIONS`.
        has_dependents: True if a role owns an object or has a privilege, in any database.
        has_maintenance_access: True if a role has a grant of CONNECT on the database postgres.
        expired: True if the VALID UNTIL of a role has passed.
        connect_grantees: The roles to which the owner of a database has granted CONNECT.
        comment: The comment of an access role. Empty for all others.
        timeline: The timeline of the server, which a failover or a restore changes.
        major_version: The major version of the server.
    """

    oid: int
    owner: str = ""
    can_connect: bool = True
    template: bool = False
    privileged: bool = False
    connection_limit: int = -1
    default_privileges: bool = False
    tablespace: str = ""
    transaction_id: int = 0
    createdb: bool = False
    replication: bool = False
    in_roles: Sequence[str] = field(default_factory=list)
    has_stale_sessions: bool = False
    has_blocking_sessions: bool = False
    has_dependents: bool = field(default=False, compare=False)
    has_maintenance_access: bool = False
    has_password: bool = False
    expired: bool = False
    connect_grantees: Sequence[str] = field(default_factory=list)
    comment: str = ""
    timeline: str = ""
    major_version: int = 0

    @property
    def attributes(self) -> RoleAttributes:
        """The attributes and memberships of a role."""
        return RoleAttributes(self.connection_limit, self.createdb, self.replication, frozenset(self.in_roles))

    @property
    def is_active(self) -> bool:
        """True if a role has LOGIN or a session on the primary."""
        return self.can_connect or self.has_stale_sessions

    @property
    def is_new(self) -> bool:
        """True if a database is as it was created: closed to all but superusers, and with `default_privileges`."""
        return self.connection_limit == 0 and self.default_privileges

    def uid(self, data_id: str) -> str:
        """Return the identifier that a claim stores as proof of ownership."""
        return f"{data_id}/{self.oid}"


CatalogObjects = Mapping[tuple[str, str], CatalogObject]
"""All databases and roles of a server, keyed by (namespace class, name)."""


class OwnershipState(Enum):
    """Relationship between a database or role and the holder of its claim."""

    ABSENT = "absent"
    MISSING = "missing"
    OWNED = "owned"
    CREATED = "created"
    FOREIGN = "foreign"
    REPLACED = "replaced"


def postgres_record(claim: ClaimSpec | None) -> PostgresRecord:
    """Return the PostgreSQL record of a claim. It is empty if there is no claim, or if nothing is recorded yet."""
    return claim.postgres if claim and claim.postgres else PostgresRecord()


def has_proof_in_cluster(claim: ClaimSpec, data_id: str) -> bool:
    """Return True if the claim proves ownership of a database or role in the cluster data with this ID."""
    proof = postgres_record(claim).proof
    return proof is not None and proof.uid.startswith(f"{data_id}/")


ATTEMPT_DEADLINE = timedelta(minutes=15)
"""Time after an object was last recorded as absent during which a new object of that name can be ours."""


def is_attempt_current(record: PostgresRecord, now: datetime) -> bool:
    """Return True if the record has a create attempt whose deadline has not passed."""
    return record.creating_since is not None and now - record.creating_since < ATTEMPT_DEADLINE


def classify_ownership(
    claim: ClaimSpec | None, observed: CatalogObject | None, data_id: str, *, requested: bool
) -> OwnershipState:
    """Return the ownership state of a database or role. A proof with another `data_id` is ignored.

    `requested` means that the provisioner appears to have created the object at our request.
    """
    record = postgres_record(claim)
    was_owned = claim is not None and has_proof_in_cluster(claim, data_id)
    if observed is None:
        return OwnershipState.MISSING if was_owned and not record.dropping else OwnershipState.ABSENT
    if record.proof and record.proof.uid == observed.uid(data_id):
        return OwnershipState.OWNED
    # The provisioner recreates a missing role without notice. It creates a database only once.
    if requested and (record.creating_since is not None or (was_owned and not observed.owner)):
        return OwnershipState.CREATED
    return OwnershipState.REPLACED if was_owned else OwnershipState.FOREIGN
