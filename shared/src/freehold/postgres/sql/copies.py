"""Transfer the contents of a database that was copied from a template to its own owner.

CREATE DATABASE keeps the owners and privileges of the copied objects. Functions, triggers and index expressions in the
copy could then run as a role of the template, and that role could not be dropped. Objects of superusers stay theirs.
"""

from __future__ import annotations

from collections.abc import Iterable

from freehold.base.sql import Sql, escape_string_literal, keywords, sql
from freehold.postgres.sql.object_grants import name_array

# REASSIGN OWNED also moves the databases and tablespaces of a role. They are returned in the same transaction, and the
# intermediate role keeps their privileges from being merged with those of the new owner. DROP OWNED is not used,
# because it also revokes privileges on other databases.
# It moves subscriptions in all databases too. So it is not run for a role that only has privileges, which the author of
# a template can grant to anyone, and an owner with a subscription raises `sqlstates.OWNS_SUBSCRIPTION`.
_REASSIGN_CONTENTS = """
DO $$
DECLARE
  new_owner text := current_setting('freehold.new_owner');
  intermediate text := 'freehold_' || replace(gen_random_uuid()::text, '-', '');
  this_database oid := (SELECT oid FROM pg_database WHERE datname = current_database());
  former oid[] := ARRAY(
    SELECT oid FROM pg_roles WHERE NOT rolsuper AND rolname <> new_owner
      AND rolname <> ALL (current_setting('freehold.successors')::name[])
      AND oid IN (SELECT refobjid FROM pg_shdepend WHERE dbid = this_database AND refclassid = 'pg_authid'::regclass));
  former_role regrole;
  item record;
BEGIN
  EXECUTE format('CREATE ROLE %I', intermediate);
  FOR former_role IN
    SELECT DISTINCT refobjid FROM pg_shdepend WHERE dbid = this_database AND deptype = 'o' AND refobjid = ANY (former)
  LOOP
    IF EXISTS (SELECT FROM pg_shdepend WHERE dbid = 0 AND deptype = 'o' AND refobjid = former_role
                 AND classid NOT IN ('pg_database'::regclass, 'pg_tablespace'::regclass)) THEN
      RAISE 'role % owns a subscription', former_role USING ERRCODE = 'FH100';
    END IF;
    EXECUTE format('REASSIGN OWNED BY %s TO %I', former_role, intermediate);
    FOR item IN
      SELECT 'DATABASE' AS type, datname AS name FROM pg_database WHERE datdba = intermediate::regrole
      UNION ALL SELECT 'TABLESPACE', spcname FROM pg_tablespace WHERE spcowner = intermediate::regrole
    LOOP
      EXECUTE format('ALTER %s %I OWNER TO %s', item.type, item.name, former_role);
    END LOOP;
  END LOOP;
  EXECUTE format('REASSIGN OWNED BY %I TO %I', intermediate, new_owner);
  EXECUTE format('DROP ROLE %I', intermediate);

  FOR item IN
    SELECT DISTINCT type, (pg_identify_object(classid, objid, 0)).identity, refobjid::regrole AS grantee
      FROM pg_shdepend JOIN (VALUES
        ('pg_class', 'TABLE'), ('pg_proc', 'ROUTINE'), ('pg_namespace', 'SCHEMA'), ('pg_type', 'TYPE'),
        ('pg_largeobject', 'LARGE OBJECT'), ('pg_language', 'LANGUAGE'), ('pg_foreign_server', 'FOREIGN SERVER'),
        ('pg_foreign_data_wrapper', 'FOREIGN DATA WRAPPER')) AS types (catalog, type) ON classid = catalog::regclass
      WHERE dbid = this_database AND deptype = 'a' AND refobjid = ANY (former)
  LOOP
    EXECUTE format('REVOKE ALL ON %s %s FROM %s CASCADE', item.type, item.identity, item.grantee);
  END LOOP;

  FOR item IN
    SELECT polname, polrelid::regclass AS relation,
           ARRAY(SELECT unnest(polroles) EXCEPT SELECT unnest(former))::regrole[] AS remaining
      FROM pg_policy WHERE polroles && former
  LOOP
    IF cardinality(item.remaining) = 0 THEN
      EXECUTE format('DROP POLICY %I ON %s', item.polname, item.relation);
    ELSE
      EXECUTE format('ALTER POLICY %I ON %s TO %s', item.polname, item.relation, array_to_string(item.remaining, ', '));
    END IF;
  END LOOP;
  FOR item IN
    SELECT type, defaclrole::regrole AS creator, defaclnamespace = 0 AND defaclrole = ANY (former) AS reset,
           coalesce('IN SCHEMA ' || nullif(defaclnamespace, 0)::regnamespace, '') AS scope,
           CASE WHEN defaclrole = ANY (former) THEN 'PUBLIC, ' ELSE '' END || array_to_string(ARRAY(
             SELECT grantee::regrole FROM aclexplode(defaclacl) WHERE grantee <> 0 AND defaclrole = ANY (former)
             UNION SELECT unnest(former)::regrole), ', ') AS grantees
      FROM pg_default_acl JOIN (VALUES
        ('r', 'TABLES'), ('S', 'SEQUENCES'), ('f', 'FUNCTIONS'), ('T', 'TYPES'), ('n', 'SCHEMAS'),
        ('L', 'LARGE OBJECTS')) AS types (code, type) ON code = defaclobjtype::text
      WHERE cardinality(former) > 0
  LOOP
    EXECUTE format('ALTER DEFAULT PRIVILEGES FOR ROLE %s %s REVOKE ALL ON %s FROM %s',
                   item.creator, item.scope, item.type, item.grantees);
    -- An entry for all schemas is removed when it equals the built-in default.
    IF item.reset THEN
      EXECUTE format('ALTER DEFAULT PRIVILEGES FOR ROLE %1$s GRANT ALL ON %2$s TO %1$s %3$s',
                     item.creator, item.type, CASE WHEN item.type IN ('FUNCTIONS', 'TYPES') THEN ', PUBLIC' END);
    END IF;
  END LOOP;
END
$$"""


def reassign_contents_statements(owner: str, successors: Iterable[str] = ()) -> tuple[Sql, ...]:
    """Return the idempotent statements that give `owner` all objects and revoke the privileges of other roles.

    The `successors` keep their privileges. A policy that applies only to other roles is dropped.
    Run them in one transaction in the copy, before any role can connect to it. They change no other database,
    and fail if the owner of an object also owns a subscription.
    """
    # The names are passed as settings, because they could end the quoted body of the DO statement.
    setting = sql(
        "SELECT pg_catalog.set_config('freehold.new_owner', {owner}, true), "
        "pg_catalog.set_config('freehold.successors', {successors}::text, true)",
        owner=escape_string_literal(owner),
        successors=name_array(successors),
    )
    return setting, keywords(_REASSIGN_CONTENTS)
