# Grants and created_on belong to the object, not to its name. The documentation says so for SWAP and CLONE. For the
# grants after UNDROP and for created_on, the cases follow from its statement that the same object is restored or renamed.

# https://docs.snowflake.com/en/sql-reference/sql/alter-table
a renamed or moved table keeps its grants and its creation time, and gets no future grants:
  - CREATE DATABASE d
  - CREATE TABLE d.public.t (c INT)
  - CREATE SCHEMA d.s
  - GRANT SELECT ON TABLE d.public.t TO ROLE supplier
  - {as: SECURITYADMIN, sql: GRANT INSERT ON FUTURE TABLES IN SCHEMA d.s TO ROLE supplier}
  - {as: R, sql: ALTER TABLE d.public.t RENAME TO d.s.u}
  - {sql: SHOW TABLES IN DATABASE d, rows: [{schema_name: S, name: U, created_on: 1800000002000}]}
  - {as: SECURITYADMIN, sql: SHOW GRANTS TO ROLE supplier, rows: [{privilege: SELECT, name: D.S.U, created_on: 1800000004000}]}

# https://docs.snowflake.com/en/sql-reference/sql/alter-table
swapped tables exchange their grants and creation times:
  - CREATE DATABASE d
  - CREATE TABLE d.public.t (c INT)
  - CREATE TABLE d.public.u (c INT)
  - GRANT SELECT ON TABLE d.public.t TO ROLE supplier
  - ALTER TABLE d.public.t SWAP WITH d.public.u
  - {sql: SHOW TABLES IN DATABASE d, rows: [{name: T, created_on: 1800000003000}, {name: U, created_on: 1800000002000}]}
  - {as: SECURITYADMIN, sql: SHOW GRANTS TO ROLE supplier, rows: [{privilege: SELECT, name: D.PUBLIC.U}]}

# https://docs.snowflake.com/en/sql-reference/sql/alter-database
swapped databases exchange their contents, grants and future grants:
  - CREATE DATABASE d
  - CREATE DATABASE e
  - CREATE TABLE d.public.t (c INT)
  - GRANT USAGE ON DATABASE d TO ROLE supplier
  - GRANT SELECT ON TABLE d.public.t TO ROLE supplier
  - {as: SECURITYADMIN, sql: GRANT SELECT ON FUTURE TABLES IN DATABASE d TO ROLE supplier}
  - {as: R, sql: ALTER DATABASE e SWAP WITH d}
  - {sql: SHOW DATABASES LIKE '_', rows: [{name: D, created_on: 1800000002000}, {name: E, created_on: 1800000001000}]}
  - {sql: SHOW TABLES IN ACCOUNT, rows: [{database_name: E, name: T, created_on: 1800000003000}]}
  - {as: SECURITYADMIN, sql: SHOW GRANTS TO ROLE supplier, rows: [{name: E}, {name: E.PUBLIC.T}]}
  - {sql: SHOW FUTURE GRANTS TO ROLE supplier, rows: [{name: E.<TABLE>}]}

# https://docs.snowflake.com/en/sql-reference/sql/alter-schema
a schema takes its grants and future grants to another database:
  - CREATE DATABASE d
  - CREATE DATABASE e
  - CREATE SCHEMA d.s
  - GRANT USAGE ON SCHEMA d.s TO ROLE supplier
  - {as: SECURITYADMIN, sql: GRANT SELECT ON FUTURE TABLES IN SCHEMA d.s TO ROLE supplier}
  - {as: R, sql: ALTER SCHEMA d.s RENAME TO e.t}
  - {sql: SHOW SCHEMAS LIKE 't' IN ACCOUNT, rows: [{database_name: E, created_on: 1800000003000}]}
  - ALTER SCHEMA e.t SWAP WITH d.public
  - {as: SECURITYADMIN, sql: SHOW GRANTS TO ROLE supplier, rows: [{name: D.PUBLIC}]}
  - {sql: SHOW FUTURE GRANTS TO ROLE supplier, rows: [{name: D.PUBLIC.<TABLE>}]}

# https://docs.snowflake.com/en/sql-reference/sql/alter-role
a renamed role and a renamed user keep their grants and creation times:
  - {as: SECURITYADMIN, sql: CREATE ROLE a}
  - CREATE USER jane
  - GRANT ROLE a TO USER jane
  - GRANT ROLE supplier TO ROLE a
  - ALTER ROLE a RENAME TO b
  - ALTER USER jane RENAME TO joan
  - {sql: SHOW ROLES LIKE 'b', rows: [{created_on: 1800000001000}]}
  - {sql: SHOW USERS LIKE 'joan', rows: [{created_on: 1800000002000, login_name: JANE}]}
  - {sql: SHOW GRANTS OF ROLE b, rows: [{grantee_name: JOAN, created_on: 1800000003000}]}
  - {sql: SHOW GRANTS TO ROLE b, rows: [{name: SUPPLIER}]}
  - {sql: SHOW GRANTS TO ROLE a, error: '002003'}

# https://docs.snowflake.com/en/sql-reference/sql/undrop-table
the grants of a dropped table are not listed, cannot be revoked, and return with it:
  - CREATE DATABASE d
  - CREATE TABLE d.public.t (c INT)
  - GRANT SELECT ON TABLE d.public.t TO ROLE supplier
  - DROP TABLE d.public.t
  - {as: SECURITYADMIN, sql: SHOW GRANTS TO ROLE supplier, rows: []}
  - {sql: REVOKE SELECT ON TABLE d.public.t FROM ROLE supplier, error: '002003'}
  - {sql: REVOKE SELECT ON ALL TABLES IN DATABASE d FROM ROLE supplier, effect: []}
  - {as: R, sql: UNDROP TABLE d.public.t}
  - {sql: SHOW TABLES IN DATABASE d, rows: [{name: T, created_on: 1800000002000}]}
  - {as: SECURITYADMIN, sql: SHOW GRANTS TO ROLE supplier, rows: [{privilege: SELECT, created_on: 1800000003000}]}

# https://docs.snowflake.com/en/sql-reference/sql/undrop-schema
a restored schema has its future grants and the grants of its contents:
  - CREATE DATABASE d
  - CREATE TABLE d.public.t (c INT)
  - GRANT SELECT ON TABLE d.public.t TO ROLE supplier
  - {as: SECURITYADMIN, sql: GRANT SELECT ON FUTURE TABLES IN SCHEMA d.public TO ROLE supplier}
  - {as: R, sql: DROP SCHEMA d.public}
  - {as: SECURITYADMIN, sql: SHOW FUTURE GRANTS TO ROLE supplier, rows: []}
  - {as: R, sql: UNDROP SCHEMA d.public}
  - {as: SECURITYADMIN, sql: SHOW FUTURE GRANTS TO ROLE supplier, rows: [{name: D.PUBLIC.<TABLE>}]}
  - {sql: SHOW GRANTS TO ROLE supplier, rows: [{name: D.PUBLIC.T}]}

# https://docs.snowflake.com/en/user-guide/object-clone
a cloned database has the grants of the contents and the future grants, and new creation times:
  - CREATE DATABASE d
  - CREATE TABLE d.public.t (c INT)
  - GRANT USAGE ON DATABASE d TO ROLE supplier
  - GRANT USAGE ON SCHEMA d.public TO ROLE supplier
  - GRANT SELECT ON TABLE d.public.t TO ROLE supplier
  - {as: SECURITYADMIN, sql: GRANT INSERT ON FUTURE TABLES IN DATABASE d TO ROLE supplier}
  - {as: R, sql: CREATE DATABASE e CLONE d}
  - {sql: SHOW TABLES IN DATABASE e, rows: [{name: T, created_on: 1800000007000}]}
  - DROP DATABASE d
  - {as: SECURITYADMIN, sql: SHOW GRANTS TO ROLE supplier, rows: [{name: E.PUBLIC}, {name: E.PUBLIC.T, privilege: SELECT}]}
  - {sql: SHOW FUTURE GRANTS TO ROLE supplier, rows: [{name: E.<TABLE>, privilege: INSERT}]}

# https://docs.snowflake.com/en/sql-reference/sql/create-clone
a cloned table has the future grants, or with COPY GRANTS those of its source:
  - CREATE DATABASE d
  - CREATE TABLE d.public.t (c INT)
  - GRANT SELECT ON TABLE d.public.t TO ROLE supplier
  - {as: SECURITYADMIN, sql: GRANT INSERT ON FUTURE TABLES IN SCHEMA d.public TO ROLE supplier}
  - {as: R, sql: CREATE TABLE d.public.u CLONE d.public.t}
  - CREATE TABLE d.public.v CLONE d.public.t COPY GRANTS
  - sql: SHOW GRANTS TO ROLE supplier
    as: SECURITYADMIN
    rows: [{name: D.PUBLIC.T, privilege: SELECT}, {name: D.PUBLIC.U, privilege: INSERT}, {name: D.PUBLIC.V, privilege: SELECT}]

# https://docs.snowflake.com/en/user-guide/data-time-travel
the history of a container lists each dropped version until its Time Travel ends:
  - CREATE DATABASE d
  - CREATE SCHEMA d.s
  - CREATE TABLE d.s.t (c INT)
  - CREATE OR REPLACE TABLE d.s.t (c INT)
  - CREATE TABLE d.s.u (c INT) DATA_RETENTION_TIME_IN_DAYS = 0
  - DROP TABLE d.s.u
  - {sql: SHOW TABLES HISTORY IN SCHEMA d.s, rows: &versions [{name: T, created_on: 1800000004000, dropped_on: null},
                                                              {name: T, created_on: 1800000003000, dropped_on: 1800000004000}]}
  - {sql: SHOW TABLES HISTORY IN DATABASE d, rows: *versions}
  - {sql: SHOW TABLES HISTORY IN ACCOUNT, rows: *versions}
  - {sql: SHOW TABLES HISTORY IN SCHEMA d.s, later: 86400, rows: [{name: T, dropped_on: null}]}
  - DROP SCHEMA d.s
  - {sql: SHOW SCHEMAS HISTORY IN DATABASE d STARTS WITH 'S', rows: [{name: S, created_on: 1800000002000, dropped_on: 1800086410000}]}
  - {sql: SHOW TABLES HISTORY IN SCHEMA d.s, error: '002043'}
  - {sql: SHOW SCHEMAS HISTORY IN DATABASE d STARTS WITH 'S', later: 86400, rows: []}
  - {sql: UNDROP SCHEMA d.s, error: '090025'}
