# https://docs.snowflake.com/en/sql-reference/sql/show-schemas#usage-notes
show lists objects with a privilege, and privileges on the container do not count:
  - CREATE DATABASE d
  - CREATE SCHEMA d.s
  - CREATE SEQUENCE d.s.q
  - {as: R2, sql: SHOW DATABASES, rows: [{name: SNOWFLAKE}]}
  - {as: R, sql: GRANT MONITOR ON DATABASE d TO ROLE r2}
  - {as: R2, sql: SHOW DATABASES, rows: [{name: D}, {name: SNOWFLAKE}]}
  - {sql: SHOW SCHEMAS IN DATABASE d, rows: [{name: INFORMATION_SCHEMA}]}
  - {as: R, sql: GRANT USAGE ON SCHEMA d.s TO ROLE r2}
  - {as: R2, sql: SHOW SCHEMAS IN DATABASE d, rows: [{name: INFORMATION_SCHEMA}, {name: S}]}
  - {sql: SHOW SEQUENCES IN SCHEMA d.s, rows: []}
  - {as: R, sql: GRANT USAGE ON SEQUENCE d.s.q TO ROLE r2}
  - {as: R2, sql: SHOW SEQUENCES IN SCHEMA d.s, rows: [{name: Q}]}
  - {as: R, sql: REVOKE USAGE ON SCHEMA d.s FROM ROLE r2}
  - {as: R2, sql: SHOW SEQUENCES IN DATABASE d, rows: []}
  - {sql: SHOW GRANTS ON SEQUENCE d.s.q, error: '002003', sqlstate: '02000', text: Schema 'D.S' does not exist or not authorized.}

# https://docs.snowflake.com/en/user-guide/security-access-control-privileges
MANAGE GRANTS and RESOLVE ALL list everything but allow nothing else:
  - CREATE DATABASE d
  - CREATE SEQUENCE d.public.q
  - {as: ACCOUNTADMIN, sql: GRANT RESOLVE ALL ON ACCOUNT TO ROLE r2}
  - GRANT MANAGE GRANTS ON ACCOUNT TO ROLE supplier
  - {as: R2, sql: SHOW SEQUENCES IN SCHEMA d.public, rows: [{name: Q}]}
  - {sql: SHOW GRANTS ON SEQUENCE d.public.q, rows: [{privilege: OWNERSHIP, grantee_name: R}]}
  - {sql: DROP SEQUENCE d.public.q, error: '003001', sqlstate: '42501', text: "Insufficient privileges to operate on sequence 'Q'."}
  - {sql: GRANT USAGE ON SEQUENCE d.public.q TO ROLE r2, error: '003102', sqlstate: '42501'}
  - {as: SUPPLIER, sql: SHOW SEQUENCES IN SCHEMA d.public, rows: [{name: Q}]}
  - {sql: ALTER SEQUENCE d.public.q SET COMMENT = 'c', error: '003001', sqlstate: '42501'}
  - {sql: CREATE SEQUENCE d.public.q2, error: '003001', sqlstate: '42501', text: CREATE SEQUENCE granted on SCHEMA D.PUBLIC}
  - {sql: GRANT USAGE ON SEQUENCE d.public.q TO ROLE r2, effect: [grant USAGE ON SEQUENCE D.PUBLIC.Q TO ROLE R2 BY R]}
  - {sql: SHOW GRANTS TO ROLE r, rows: [{privilege: CREATE DATABASE}, {privilege: CREATE WAREHOUSE}, {granted_on: DATABASE}, {granted_on: SCHEMA}, {granted_on: SEQUENCE}]}

# https://docs.snowflake.com/en/release-notes/bcr-bundles/2026_07/bcr-2339
describe can deny an object that show lists:
  - CREATE DATABASE d
  - CREATE SEQUENCE d.public.q
  - {as: SECURITYADMIN, sql: SHOW DATABASES, rows: [{name: D}, {name: SNOWFLAKE}]}
  - {sql: DESCRIBE DATABASE d, error: '002003', sqlstate: '02000', text: Database 'D' does not exist or not authorized.}
  - {sql: DESCRIBE SEQUENCE d.public.q, error: '002003', sqlstate: '02000', text: Sequence 'D.PUBLIC.Q'}

# https://docs.snowflake.com/en/release-notes/bcr-bundles/2026_07/bcr-2339
before the bundle, MANAGE GRANTS allows describe:
  - {bundles: {'2026_07': false}}
  - CREATE DATABASE d
  - {as: SECURITYADMIN, sql: DESCRIBE DATABASE d, rows: [{name: INFORMATION_SCHEMA}, {name: PUBLIC}]}
  - {as: ACCOUNTADMIN, sql: GRANT RESOLVE ALL ON ACCOUNT TO ROLE supplier}
  - {as: SUPPLIER, sql: DESCRIBE DATABASE d, error: '002003', sqlstate: '02000'}

# https://docs.snowflake.com/en/user-guide/security-access-control-privileges
account privileges that list one kind:
  - CREATE DATABASE d
  - CREATE WAREHOUSE w
  - {as: ACCOUNTADMIN, sql: GRANT MONITOR USAGE ON ACCOUNT TO ROLE r2}
  - {as: R2, sql: SHOW DATABASES, rows: [{name: D}, {name: SNOWFLAKE}]}
  - {sql: SHOW WAREHOUSES, rows: [{name: W}]}
  - {sql: SHOW SCHEMAS IN DATABASE d, rows: []}
  - {sql: SHOW ROLES LIKE 'supplier', rows: []}
  - {as: ACCOUNTADMIN, sql: GRANT MONITOR ROLE ON ACCOUNT TO ROLE supplier}
  - {as: SUPPLIER, sql: SHOW ROLES LIKE 'r2', rows: [{name: R2}]}
  - {sql: SHOW DATABASES, rows: [{name: SNOWFLAKE}]}

# seen: slingdata-io/sling-cli #458, the three responses to CREATE SCHEMA
create reveals that an object exists:
  - CREATE DATABASE d
  - CREATE SCHEMA d.s
  - {sql: CREATE SCHEMA d.s, error: '002002', sqlstate: '42710', text: Object 'S' already exists.}
  - GRANT CREATE SCHEMA ON DATABASE d TO ROLE r2
  - GRANT USAGE ON DATABASE d TO ROLE supplier
  - {as: R2, sql: CREATE SCHEMA d.s, error: '003041', sqlstate: '42710', text: "already exists, but current role has no privileges on it."}
  - {sql: CREATE SCHEMA IF NOT EXISTS d.s, error: '003041', sqlstate: '42710'}
  - {sql: DROP SCHEMA IF EXISTS d.s, status: Drop statement executed successfully (S already dropped).}
  - {as: SUPPLIER, sql: CREATE SCHEMA d.s, error: '003001', sqlstate: '42501', text: "Insufficient privileges to operate on database 'D'."}
  - {sql: CREATE SCHEMA IF NOT EXISTS d.s, error: '003001', sqlstate: '42501'}
  - {as: R, sql: SHOW SCHEMAS LIKE 's' IN DATABASE d, rows: [{owner: R}]}

# https://docs.snowflake.com/en/user-guide/security-access-control-considerations
ACCOUNTADMIN has no implicit ownership:
  - {as: SECURITYADMIN, sql: CREATE ROLE alone}
  - {as: ACCOUNTADMIN, sql: CREATE DATABASE d}
  - GRANT OWNERSHIP ON DATABASE d TO ROLE alone
  - {sql: SHOW DATABASES, rows: [{name: D, owner: ALONE}, {name: SNOWFLAKE}]}
  - {sql: DROP DATABASE d, error: '003001', sqlstate: '42501', text: OWNERSHIP granted on DATABASE D}
  - {sql: ALTER DATABASE d SET COMMENT = 'c', error: '003001', sqlstate: '42501'}
  - {sql: GRANT USAGE ON DATABASE d TO ROLE accountadmin, effect: [grant USAGE ON DATABASE D TO ROLE ACCOUNTADMIN BY ALONE]}

# https://docs.snowflake.com/en/sql-reference/sql/show-grants#variants
every role has some database roles of SNOWFLAKE:
  - sql: SHOW GRANTS TO ROLE public LIMIT 2
    as: SUPPLIER
    rows: [{privilege: USAGE, granted_on: DATABASE_ROLE, name: ALERT_VIEWER, granted_to: ROLE, grantee_name: PUBLIC, grant_option: 'false', granted_by: ''}, {name: CLASSIFICATION_VIEWER}]

# https://docs.snowflake.com/en/sql-reference/sql/alter-schema
rename, swap and undrop require the CREATE privilege on the destination:
  - CREATE DATABASE d
  - CREATE DATABASE e
  - CREATE SCHEMA d.s
  - CREATE SCHEMA e.s
  - GRANT USAGE ON DATABASE d TO ROLE r2
  - GRANT USAGE ON DATABASE e TO ROLE r2
  - {as: SECURITYADMIN, sql: GRANT OWNERSHIP ON SCHEMA d.s TO ROLE r2}
  - GRANT OWNERSHIP ON SCHEMA e.s TO ROLE r2
  - {as: R2, sql: ALTER SCHEMA d.s RENAME TO e.t, error: '003001', sqlstate: '42501', text: CREATE SCHEMA granted on DATABASE E}
  - {sql: ALTER SCHEMA d.s SWAP WITH e.s, error: '003001', sqlstate: '42501', text: CREATE SCHEMA granted on DATABASE}
  - {sql: DROP SCHEMA d.s, status: S successfully dropped.}
  - {sql: UNDROP SCHEMA d.s, error: '003001', sqlstate: '42501', text: CREATE SCHEMA granted on DATABASE D}
  - {as: R, sql: GRANT CREATE SCHEMA ON DATABASE d TO ROLE r2}
  - GRANT CREATE SCHEMA ON DATABASE e TO ROLE r2
  - {as: R2, sql: UNDROP SCHEMA d.s, status: Schema S successfully restored.}
  - {sql: ALTER SCHEMA d.s SWAP WITH e.s, status: Statement executed successfully.}
  - {sql: ALTER SCHEMA d.s RENAME TO e.t, status: Statement executed successfully.}

# https://docs.snowflake.com/en/sql-reference/sql/show-pipes, show-alerts
show of opaque types without objects is empty:
  - CREATE DATABASE d
  - {sql: SHOW PIPES IN SCHEMA d.public, rows: [], columns: [created_on, name, database_name, schema_name, definition, owner, notification_channel, comment, integration, pattern, error_integration, owner_role_type, invalid_reason, kind, is_snowflake_managed]}
  - {sql: SHOW ALERTS LIKE 'a%' IN DATABASE d STARTS WITH 'A' LIMIT 5, rows: [], columns: [created_on, name, database_name, schema_name, owner, comment, warehouse, schedule, state, condition, action, owner_role_type]}
  - {sql: SHOW PIPES IN SCHEMA d.public LIMIT 5, error: '001003', sqlstate: '42000', text: unexpected 'LIMIT'}
  - {sql: SHOW DBT PROJECTS IN SCHEMA d.public, rows: [], columns: [created_on, name, database_name, schema_name, owner, comment]}
  - {sql: SHOW ALERTS IN SCHEMA d.nowhere, error: '002003', sqlstate: '02000', text: Schema 'D.NOWHERE' does not exist or not authorized.}
  - {sql: SHOW PIPES IN DATABASE nowhere, error: '002003', sqlstate: '02000', text: Database 'NOWHERE' does not exist or not authorized.}

# https://docs.snowflake.com/en/sql-reference/sql/show-schemas#parameters
LIKE ignores case, and a backslash escapes a wildcard:
  - CREATE DATABASE d
  - CREATE SCHEMA "a_b"
  - CREATE SCHEMA axb
  - CREATE SCHEMA "A_B"
  - {sql: SHOW SCHEMAS LIKE 'a_b' IN DATABASE d, rows: [{name: AXB}, {name: A_B}, {name: a_b}]}
  - {sql: 'SHOW SCHEMAS LIKE ''a\\_B'' IN DATABASE d', rows: [{name: A_B}, {name: a_b}]}
  - {sql: SHOW SCHEMAS LIKE 'Axb' IN DATABASE d, rows: [{name: AXB}]}
  - {sql: SHOW SCHEMAS LIKE 'a%' IN DATABASE d STARTS WITH 'A', rows: [{name: AXB}, {name: A_B}]}
  - {sql: SHOW SCHEMAS LIKE 'a' IN DATABASE d, rows: []}

# https://docs.snowflake.com/en/sql-reference/sql/show-parameters#syntax
SHOW PARAMETERS works only for types with parameters:
  - CREATE DATABASE d
  - {sql: SHOW PARAMETERS IN ROLE r, error: '001003', sqlstate: '42000', text: unexpected 'ROLE'}
  - {sql: SHOW PARAMETERS FOR SEQUENCE d.public.q, error: '001003', sqlstate: '42000', text: unexpected 'SEQUENCE'}
  - {sql: SHOW PARAMETERS LIKE 'LOG_LEVEL' IN SCHEMA d.public, rows: [{key: LOG_LEVEL, value: 'OFF', level: ''}]}
