"""Find the objects that keep a role from being dropped, or that must not get another owner."""

from __future__ import annotations

from collections.abc import Iterable

from freehold.base.sql import Sql, sql
from freehold.postgres.sql.object_grants import name_array

# A rule is the query of a view, or an action of a table. ANALYZE runs an index expression as the owner of the table.
_DEFINER_OBJECTS_QUERY = """
WITH definer_objects (owner, classid, objid) AS (
  SELECT relowner, c.tableoid, c.oid FROM pg_catalog.pg_class AS c
    WHERE relpersistence <> 't' AND EXISTS (
      SELECT FROM pg_catalog.pg_rewrite WHERE ev_class = c.oid AND (rulename <> '_RETURN'
        OR NOT coalesce(reloptions && ARRAY['security_invoker=true', 'security_invoker=on'], false)))
  UNION ALL
  SELECT proowner, p.tableoid, p.oid FROM pg_catalog.pg_proc AS p
    WHERE NOT pg_catalog.starts_with(pronamespace::regnamespace::text, 'pg_temp') AND (prosecdef OR p.oid IN (
      SELECT refobjid FROM pg_catalog.pg_depend JOIN pg_catalog.pg_index ON indexrelid = objid
        WHERE classid = 'pg_catalog.pg_class'::regclass AND refclassid = 'pg_catalog.pg_proc'::regclass))
)
SELECT rolname, description FROM pg_catalog.pg_roles AS r CROSS JOIN LATERAL (
  SELECT pg_catalog.pg_describe_object(classid, objid, 0) AS description FROM definer_objects AS o
    WHERE owner = r.oid AND NOT EXISTS (
      SELECT FROM pg_catalog.pg_depend AS d WHERE d.classid = o.classid AND d.objid = o.objid AND deptype = 'e')
    ORDER BY 1 LIMIT 6) AS named
  WHERE rolname = ANY ({roles})
"""

_DEPENDENCIES_QUERY = """
SELECT coalesce(d.datname, shared.datname, ''),
       pg_catalog.bool_or(deptype = 'o' AND classid NOT IN (
         'pg_catalog.pg_default_acl'::regclass, 'pg_catalog.pg_user_mapping'::regclass))
  FROM pg_catalog.pg_shdepend JOIN pg_catalog.pg_roles AS r ON r.oid = refobjid
  LEFT JOIN pg_catalog.pg_database AS d ON d.oid = dbid
  LEFT JOIN pg_catalog.pg_database AS shared ON shared.oid = objid AND classid = 'pg_catalog.pg_database'::regclass
  WHERE refclassid = 'pg_catalog.pg_authid'::regclass AND rolname = ANY ({roles}) GROUP BY 1 ORDER BY 1
"""


def build_definer_objects_query(roles: Iterable[str]) -> Sql:
    """Build the query for (role, description) of a few objects of each role that run with their owner's privileges.

    With the database's owner as its owner, such a view or function would bypass row security for all who may use it.
    """
    return sql(_DEFINER_OBJECTS_QUERY, roles=name_array(roles))


def build_dependencies_query(roles: Iterable[str]) -> Sql:
    """Build the query for each database in which the roles own an object or have a privilege, and whether they own one.

    The name is empty for an object of the whole server, such as a tablespace.
    """
    return sql(_DEPENDENCIES_QUERY, roles=name_array(roles))


_OWNED_OBJECTS_QUERY = """
SELECT pg_catalog.pg_describe_object(classid, objid, 0)
  FROM pg_catalog.pg_shdepend JOIN pg_catalog.pg_roles AS r ON r.oid = refobjid
  WHERE refclassid = 'pg_catalog.pg_authid'::regclass AND rolname = ANY ({roles}) AND deptype = 'o'
    AND dbid IN (0, (SELECT oid FROM pg_catalog.pg_database WHERE datname = pg_catalog.current_database()))
    AND classid NOT IN ('pg_catalog.pg_default_acl'::regclass, 'pg_catalog.pg_user_mapping'::regclass)
  LIMIT 6
"""


def build_owned_objects_query(roles: Iterable[str]) -> Sql:
    """Build the query for a few of the objects that the roles own in the current database or on the whole server."""
    return sql(_OWNED_OBJECTS_QUERY, roles=name_array(roles))
