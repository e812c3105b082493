"""Grant and revoke privileges on the objects of all schemas of a database.

An owner can create enough schemas to exhaust the controller's memory. The server therefore lists them and runs the
statements itself, in a DO block of constant size.

A statement covers a whole schema where it can. From PostgreSQL 18, a GRANT that names a table locks it, so it waits for
migrations and takes an entry in the server's lock table.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping

from freehold.base.sql import Sql, boolean, escape_string_literal, join, keywords, sql
from freehold.postgres.sql.catalog import FUTURE_OBJECT_TYPES, PRIVILEGES_BEYOND_READING, PrivilegeScope

_GRANTS_QUERY = """
WITH owners AS (
  SELECT oid FROM pg_roles WHERE rolname = ANY ({owners})
), schemas AS (
  SELECT oid, nspname = ANY ({schemas}) OR oid NOT IN (
           SELECT relnamespace FROM pg_class WHERE relowner NOT IN (TABLE owners)) AS whole
    FROM pg_namespace
    WHERE nspname = ANY ({schemas}) OR nspowner IN (TABLE owners) AND NOT starts_with(nspname, 'pg_')
), targets (privileges, target) AS (
  SELECT {on_schemas}, 'SCHEMA ' || oid::regnamespace FROM schemas
  UNION
  SELECT CASE relkind WHEN 'S' THEN {on_sequences} ELSE {on_tables} END,
         CASE WHEN whole THEN format('ALL %sS IN SCHEMA %s', type, s.oid::regnamespace)
              ELSE format('%s %s', type, c.oid::regclass) END
    FROM pg_class AS c JOIN schemas AS s ON s.oid = relnamespace,
         LATERAL (SELECT CASE relkind WHEN 'S' THEN 'SEQUENCE' ELSE 'TABLE' END) AS types (type)
    WHERE relkind IN ('r', 'p', 'v', 'm', 'f', 'S') AND (whole OR relowner IN (TABLE owners))
)
SELECT format('GRANT %s ON %s TO %I', privileges, target, {role}) FROM targets
"""

# The source has all privileges on the objects that it owns, so only the standard ones are copied from there.
_COPIES_QUERY = """
WITH objects (type, namespace, name, columns, owner, acl) AS (
  SELECT 'SCHEMA', NULL::oid, oid::regnamespace::text, '', nspowner, coalesce(nspacl, acldefault('n', nspowner))
    FROM pg_namespace WHERE NOT starts_with(nspname, 'pg_')
  UNION ALL
  SELECT CASE relkind WHEN 'S' THEN 'SEQUENCE' ELSE 'TABLE' END, relnamespace, oid::regclass::text, '', relowner,
         coalesce(relacl, acldefault(CASE relkind WHEN 'S' THEN 's' ELSE 'r' END::"char", relowner))
    FROM pg_class WHERE relkind IN ('r', 'p', 'v', 'm', 'f', 'S') AND relpersistence <> 't'
  UNION ALL
  SELECT 'TABLE', NULL, c.oid::regclass::text, format('(%I)', attname), relowner, attacl
    FROM pg_attribute JOIN pg_class AS c ON c.oid = attrelid
    WHERE attacl IS NOT NULL AND NOT attisdropped AND relpersistence <> 't'
  UNION ALL
  SELECT 'LARGE OBJECT', NULL, oid::text, '', lomowner, coalesce(lomacl, acldefault('L', lomowner))
    FROM pg_largeobject_metadata
  UNION ALL
  SELECT 'ROUTINE', NULL, oid::regprocedure::text, '', proowner, proacl FROM pg_proc WHERE proacl IS NOT NULL
  UNION ALL
  SELECT 'TYPE', NULL, oid::regtype::text, '', typowner, typacl FROM pg_type WHERE typacl IS NOT NULL
), held AS (
  SELECT type, namespace, name, (
    SELECT string_agg(DISTINCT privilege_type || columns, ', ') FROM aclexplode(acl)
      WHERE grantee = (SELECT oid FROM pg_roles WHERE rolname = {source})
        AND (privilege_type || ' ON ' || type = ANY ({standard}) OR {other_grants} AND grantee <> owner)) AS privileges
    FROM objects
), targets (privileges, target) AS (
  SELECT DISTINCT privileges,
         CASE WHEN namespace IS NOT NULL AND count(*) OVER (PARTITION BY type, namespace, privileges)
                                           = count(*) OVER (PARTITION BY type, namespace)
              THEN format('ALL %sS IN SCHEMA %s', type, namespace::regnamespace) ELSE format('%s %s', type, name) END
    FROM held
)
SELECT format('GRANT %s ON %s TO %I', privileges, target, {role}) FROM targets WHERE privileges IS NOT NULL
UNION ALL
SELECT format('ALTER POLICY %I ON %s TO %s, %I', polname, polrelid::regclass,
              array_to_string(polroles::regrole[], ', '), {role})
  FROM pg_policy
  WHERE (SELECT oid FROM pg_roles WHERE rolname = {source}) = ANY (polroles) AND ({other_grants} OR NOT polpermissive)
"""

# A REVOKE on a table also applies to its columns. Large objects are too many to be read at each check. Their privileges
# are revoked together with others, as when the read-write role becomes the read-only role.
_REVOKES_QUERY = """
SELECT CASE WHEN creator IS NOT NULL THEN format('ALTER DEFAULT PRIVILEGES FOR ROLE %s %s REVOKE %s ON %s',
              creator::regrole, 'IN SCHEMA ' || nullif(namespace, 0)::regnamespace, privileges, type)
            WHEN type = 'SCHEMAS' THEN format('REVOKE %s ON SCHEMA %s', privileges, namespace::regnamespace)
            ELSE format('REVOKE %s ON ALL %s IN SCHEMA %s', privileges, type, namespace::regnamespace)
       END || format(' FROM %I CASCADE', {role})
  FROM (SELECT type, namespace, creator, string_agg(DISTINCT privilege_type, ', ') AS privileges FROM {privileges}
          WHERE grantee = (SELECT oid FROM pg_roles WHERE rolname = {role}) GROUP BY type, namespace, creator) AS held
UNION ALL
SELECT format('%s FROM %I CASCADE', revocation, {role}) FROM (
    SELECT format('REVOKE UPDATE ON LARGE OBJECT %s', oid), lomowner, lomacl FROM pg_largeobject_metadata
    UNION ALL
    SELECT format('ALTER DEFAULT PRIVILEGES FOR ROLE %s REVOKE UPDATE ON LARGE OBJECTS', defaclrole::regrole),
           defaclrole, defaclacl
      FROM pg_default_acl WHERE defaclobjtype = 'L'
  ) AS acls (revocation, owner, acl) CROSS JOIN LATERAL aclexplode(acl)
  WHERE grantee = (SELECT oid FROM pg_roles WHERE rolname = {role}) AND grantee <> owner AND privilege_type = 'UPDATE'
"""

# ALTER LARGE OBJECT would take an entry in the server's lock table for each object. REASSIGN OWNED moves objects of all
# types, so it runs only if the role has no others. It skips default privileges.
_LARGE_OBJECTS_QUERY = """
SELECT format('REASSIGN OWNED BY %I TO %I', {role}, {successor})
  FROM pg_shdepend
  WHERE refclassid = 'pg_authid'::regclass AND refobjid = (SELECT oid FROM pg_roles WHERE rolname = {role})
    AND deptype = 'o' AND classid <> 'pg_default_acl'::regclass
    AND dbid IN (0, (SELECT oid FROM pg_database WHERE datname = current_database()))
  HAVING bool_and(classid = 'pg_largeobject'::regclass)
"""


_POLICIES_QUERY = """
SELECT format('ALTER POLICY %I ON %s TO %s, %I', polname, polrelid::regclass,
              array_to_string(polroles::regrole[], ', '), {role})
  FROM pg_policy WHERE (SELECT oid FROM pg_roles WHERE rolname = {source}) = ANY (polroles)
"""

# Copied objects keep their OIDs, which were assigned before that of the copy.
_NEW_SCHEMAS_QUERY = """
SELECT format('GRANT USAGE ON SCHEMA %I TO %I', nspname, {role})
  FROM pg_namespace AS n, pg_database AS d
  WHERE datname = current_database() AND nspname = ANY ({schemas}) AND n.oid > d.oid
    AND NOT EXISTS (SELECT FROM pg_class WHERE relnamespace = n.oid AND oid < d.oid)
"""


def grant_existing_statement(
    role: str, privileges: Mapping[PrivilegeScope, Collection[str]], schemas: Iterable[str], owners: Iterable[str]
) -> Sql:
    """Return the statement that gives a role its default `privileges` on the objects that already exist.

    It covers `schemas` with all their tables and sequences, and the schemas of `owners` with those of `owners`. A view
    of a superuser can show the data of the whole server, so it is not granted unless its schema is named.
    """
    lists = {scope: escape_string_literal(", ".join(sorted(names))) for scope, names in privileges.items()}
    query = sql(
        _GRANTS_QUERY,
        role=escape_string_literal(role),
        schemas=name_array(schemas),
        owners=name_array(owners),
        on_schemas=lists[PrivilegeScope.FUTURE_SCHEMAS],
        on_tables=lists[PrivilegeScope.FUTURE_TABLES],
        on_sequences=lists[PrivilegeScope.FUTURE_SEQUENCES],
    )
    return run_generated_statements("grant the existing objects to a new role", query)


def copy_grants_statement(
    role: str, privileges: Mapping[PrivilegeScope, Collection[str]], source: str, *, other_grants: bool
) -> Sql:
    """Return the statement that gives a role its default `privileges` wherever `source` has them, also on columns.

    The restrictive row security policies of `source` then apply to it too. With `other_grants`, it also gets the
    permissive ones, and the other privileges that were granted to `source`, such as EXECUTE.
    """
    standard = (
        f"{privilege} ON {FUTURE_OBJECT_TYPES[scope].removesuffix('S')}"
        for scope, names in privileges.items()
        for privilege in sorted(names)
    )
    query = sql(
        _COPIES_QUERY,
        role=escape_string_literal(role),
        source=escape_string_literal(source),
        standard=name_array(standard),
        other_grants=boolean(other_grants),
    )
    return run_generated_statements("copy the privileges of another role to a new role", query)


def copy_policies_statement(role: str, source: str) -> Sql:
    """Return the statement that applies the row security policies of `source` to a role too."""
    query = sql(_POLICIES_QUERY, role=escape_string_literal(role), source=escape_string_literal(source))
    return run_generated_statements("apply the policies of another role to a new role", query)


def grant_new_schemas_statement(role: str, schemas: Iterable[str]) -> Sql:
    """Return the statement that lets a role use those of a copy's declared `schemas` that its template lacks."""
    query = sql(_NEW_SCHEMAS_QUERY, role=escape_string_literal(role), schemas=name_array(schemas))
    return run_generated_statements("grant the new schemas of a copy", query)


def move_large_objects_statement(role: str, successor: str) -> Sql:
    """Return the statement that gives `successor` the large objects of a role, unless it also owns other objects."""
    query = sql(_LARGE_OBJECTS_QUERY, role=escape_string_literal(role), successor=escape_string_literal(successor))
    return run_generated_statements("give the large objects of a role to its successor", query)


def revoke_writes_statement(role: str) -> Sql:
    """Return the statement that revokes the `PRIVILEGES_BEYOND_READING` of the read-only role."""
    query = sql(_REVOKES_QUERY, role=escape_string_literal(role), privileges=PRIVILEGES_BEYOND_READING)
    return run_generated_statements("revoke the write privileges of the read-only role", query)


def summarize_statements(statements: Iterable[Sql]) -> str:
    """Return the statements for a message. A DO block is shortened to its first line, which gives its purpose."""
    return "; ".join(str(statement).partition("\n")[0] for statement in statements)


def name_array(names: Iterable[str]) -> Sql:
    """Return an array literal of names, which may be empty."""
    return sql("ARRAY[{names}]::name[]", names=join(map(escape_string_literal, names), ", "))


def run_generated_statements(purpose: str, query: Sql) -> Sql:
    """Return the DO block that runs each row of a query as a statement. `purpose` is its first line."""
    body = sql("DECLARE command text; BEGIN FOR command IN {query} LOOP EXECUTE command; END LOOP; END", query=query)
    # A name could end a dollar-quoted body.
    return sql("DO /* {purpose} */\n{body}", purpose=keywords(purpose), body=escape_string_literal(body.text))
