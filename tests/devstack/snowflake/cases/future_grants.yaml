# https://docs.snowflake.com/en/sql-reference/sql/grant-privilege#future-grants-on-database-or-schema-objects
new objects receive future grants:
  - CREATE DATABASE d
  - CREATE SEQUENCE d.public.before
  - {as: SECURITYADMIN, sql: GRANT USAGE ON FUTURE SEQUENCES IN SCHEMA d.public TO ROLE supplier, status: Statement executed successfully.,
     effect: [grant USAGE ON FUTURE SEQUENCE IN SCHEMA D.PUBLIC TO ROLE SUPPLIER BY R]}
  - {sql: GRANT USAGE ON FUTURE SEQUENCES IN SCHEMA d.public TO ROLE supplier, effect: []}
  - {sql: GRANT USAGE ON FUTURE SCHEMAS IN DATABASE d TO ROLE supplier WITH GRANT OPTION, status: Statement executed successfully.}
  - {sql: SHOW GRANTS TO ROLE supplier, rows: []}
  - {as: R, sql: CREATE SEQUENCE d.public.later}
  - {sql: SHOW GRANTS ON SEQUENCE d.public.before, rows: [{privilege: OWNERSHIP}]}
  - {sql: SHOW GRANTS ON SEQUENCE d.public.later, rows: [{privilege: OWNERSHIP, grantee_name: R}, {privilege: USAGE, grantee_name: SUPPLIER, grant_option: 'false', granted_by: R}]}
  - {sql: CREATE SCHEMA d.s, status: Schema S successfully created.}
  - {sql: SHOW GRANTS ON SCHEMA d.s, rows: [{privilege: OWNERSHIP}, {privilege: USAGE, grantee_name: SUPPLIER, grant_option: 'true'}]}
  - {as: SECURITYADMIN, sql: REVOKE USAGE ON FUTURE SEQUENCES IN SCHEMA d.public FROM ROLE supplier, status: Statement executed successfully.,
     effect: [revoke USAGE ON FUTURE SEQUENCE IN SCHEMA D.PUBLIC FROM ROLE SUPPLIER BY R]}
  - {as: R, sql: CREATE SEQUENCE d.public.last}
  - {sql: SHOW GRANTS ON SEQUENCE d.public.last, rows: [{privilege: OWNERSHIP}]}
  - {sql: SHOW GRANTS ON SEQUENCE d.public.later, rows: [{privilege: OWNERSHIP}, {privilege: USAGE}]}

# seen: mlorek/frostlake GrantOptionAndFutureGrantTest, futureGrantsAreListedByScopeAndGrantee
show lists them by scope and by role:
  - CREATE DATABASE d
  - CREATE SCHEMA d.s
  - {as: SECURITYADMIN, sql: GRANT USAGE ON FUTURE SEQUENCES IN SCHEMA d.s TO ROLE supplier WITH GRANT OPTION}
  - 'GRANT USAGE, MONITOR ON FUTURE SCHEMAS IN DATABASE d TO ROLE supplier'
  - GRANT USAGE ON FUTURE SEQUENCES IN DATABASE d TO ROLE r2
  - sql: SHOW FUTURE GRANTS IN SCHEMA d.s
    columns: [created_on, privilege, grant_on, name, grant_to, grantee_name, grant_option]
    rows: [{created_on: 1800000003000, privilege: USAGE, grant_on: SEQUENCE, name: D.S.<SEQUENCE>, grant_to: ROLE, grantee_name: SUPPLIER, grant_option: 'true'}]
  - {sql: SHOW FUTURE GRANTS IN DATABASE d, rows: [{privilege: USAGE, grant_on: SEQUENCE, name: D.<SEQUENCE>, grantee_name: R2},
     {privilege: MONITOR, grant_on: SCHEMA, name: D.<SCHEMA>, grantee_name: SUPPLIER}, {privilege: USAGE, name: D.<SCHEMA>}]}
  - {sql: SHOW FUTURE GRANTS TO ROLE supplier, rows: [{privilege: MONITOR, name: D.<SCHEMA>}, {privilege: USAGE, name: D.<SCHEMA>}, {name: D.S.<SEQUENCE>}]}
  - {sql: SHOW FUTURE GRANTS IN DATABASE d LIMIT 1, rows: [{grant_on: SEQUENCE}]}
  - {sql: REVOKE GRANT OPTION FOR USAGE ON FUTURE SEQUENCES IN SCHEMA d.s FROM ROLE supplier, effect: [grant USAGE ON FUTURE SEQUENCE IN SCHEMA D.S TO ROLE SUPPLIER BY R]}
  - {sql: SHOW FUTURE GRANTS IN SCHEMA d.s, rows: [{privilege: USAGE, grant_option: 'false'}]}
  - {sql: SHOW FUTURE GRANTS IN SCHEMA d.nope, error: '002003', sqlstate: '02000', text: Schema 'D.NOPE'}
  - {sql: SHOW FUTURE GRANTS IN DATABASE nope, error: '002003', sqlstate: '02000', text: Database 'NOPE'}
  - {sql: SHOW FUTURE GRANTS TO ROLE nope, error: '002003', sqlstate: '02000', text: Role 'NOPE'}
  - {sql: SHOW FUTURE GRANTS TO USER u, error: '001003', sqlstate: '42000', text: unexpected 'USER'}
  - {sql: SHOW FUTURE GRANTS IN ACCOUNT, error: '001003', sqlstate: '42000', text: unexpected 'ACCOUNT'}
  - {sql: SHOW FUTURE GRANTS, error: '001003', sqlstate: '42000', text: unexpected '<EOF>'}
  - {as: R2, sql: SHOW FUTURE GRANTS TO ROLE supplier, error: '002003', sqlstate: '02000', text: Role 'SUPPLIER'}
  - {sql: SHOW FUTURE GRANTS IN DATABASE d, error: '002003', sqlstate: '02000'}

# seen: mlorek/frostlake FutureGrantApplicationTest, aSchemaScopeShutsOutTheDatabaseScope
future grants in a schema override all those in the database for the same kind:
  - CREATE DATABASE d
  - CREATE SCHEMA d.s
  - {as: SECURITYADMIN, sql: GRANT OWNERSHIP ON FUTURE SEQUENCES IN SCHEMA d.s TO ROLE r2, status: Statement executed successfully.}
  - {sql: GRANT USAGE ON FUTURE SEQUENCES IN DATABASE d TO ROLE supplier, status: Statement executed successfully.}
  - {sql: GRANT OWNERSHIP ON FUTURE SEQUENCES IN DATABASE d TO ROLE supplier, status: Statement executed successfully.}
  - {as: R, sql: CREATE SEQUENCE d.s.q, status: Sequence Q successfully created.}
  - {as: SECURITYADMIN, sql: SHOW GRANTS ON SEQUENCE d.s.q, rows: [{privilege: OWNERSHIP, grantee_name: R2, granted_by: R2}]}
  - {as: R, sql: CREATE SEQUENCE d.public.q}
  - {as: SECURITYADMIN, sql: SHOW GRANTS ON SEQUENCE d.public.q, rows: [{privilege: OWNERSHIP, grantee_name: SUPPLIER}, {privilege: USAGE, grantee_name: SUPPLIER, granted_by: SUPPLIER}]}

# https://docs.snowflake.com/en/sql-reference/sql/grant-ownership
a future owner owns new objects, which their creator then cannot see:
  - CREATE DATABASE d
  - {as: SECURITYADMIN, sql: GRANT OWNERSHIP ON FUTURE SEQUENCES IN SCHEMA d.public TO ROLE r2}
  - GRANT USAGE ON FUTURE SEQUENCES IN SCHEMA d.public TO ROLE supplier WITH GRANT OPTION
  - {as: R, sql: CREATE SEQUENCE d.public.q, status: Sequence Q successfully created.}
  - {sql: SHOW SEQUENCES IN SCHEMA d.public, rows: []}
  - {sql: DROP SEQUENCE d.public.q, error: '002003', sqlstate: '02000', text: Sequence 'D.PUBLIC.Q'}
  - {sql: CREATE SEQUENCE d.public.q, error: '003041', sqlstate: '42710'}
  - {as: SECURITYADMIN, sql: SHOW GRANTS ON SEQUENCE d.public.q, rows: [{privilege: OWNERSHIP, grantee_name: R2}, {privilege: USAGE, grantee_name: SUPPLIER, granted_by: R2, grant_option: 'true'}]}
  - {sql: GRANT OWNERSHIP ON FUTURE SEQUENCES IN SCHEMA d.public TO ROLE supplier, error: '003504', sqlstate: '01000', text: A future grant with privilege 'OWNERSHIP'}
  - {sql: GRANT OWNERSHIP ON FUTURE SEQUENCES IN SCHEMA d.public TO ROLE r2, effect: []}
  - {sql: REVOKE OWNERSHIP ON FUTURE SEQUENCES IN SCHEMA d.public FROM ROLE r2, effect: [revoke OWNERSHIP ON FUTURE SEQUENCE IN SCHEMA D.PUBLIC FROM ROLE R2 BY R]}
  - {sql: GRANT OWNERSHIP ON FUTURE SEQUENCES IN SCHEMA d.public TO ROLE supplier, status: Statement executed successfully.}
  - {sql: GRANT OWNERSHIP ON FUTURE SCHEMAS IN DATABASE d TO ROLE r2 COPY CURRENT GRANTS, status: Statement executed successfully.}
  - {sql: GRANT OWNERSHIP ON FUTURE SCHEMAS IN DATABASE d TO ROLE r2 REVOKE CURRENT GRANTS, error: '999999', text: REVOKE CURRENT GRANTS can't be combined with future objects.}
  - {as: R, sql: CREATE SCHEMA d.s}
  - {as: SECURITYADMIN, sql: SHOW SCHEMAS LIKE 's' IN DATABASE d, rows: [{name: S, owner: R2}]}

# https://docs.snowflake.com/en/sql-reference/sql/grant-privilege#access-control-requirements
allowed grantors:
  - CREATE DATABASE d
  - CREATE SCHEMA d.s
  - {sql: GRANT USAGE ON FUTURE SEQUENCES IN SCHEMA d.s TO ROLE supplier, error: '003102', sqlstate: '42501'}
  - {sql: GRANT USAGE ON FUTURE SCHEMAS IN DATABASE d TO ROLE supplier, error: '003102', sqlstate: '42501'}
  - {sql: GRANT OWNERSHIP ON FUTURE SEQUENCES IN SCHEMA d.s TO ROLE r, error: '003102', sqlstate: '42501'}
  - {sql: REVOKE USAGE ON FUTURE SEQUENCES IN SCHEMA d.s FROM ROLE supplier, error: '003103', sqlstate: '42501'}
  - {as: R2, sql: GRANT USAGE ON FUTURE SEQUENCES IN SCHEMA d.s TO ROLE supplier, error: '002003', sqlstate: '02000', text: Database 'D'}
  - {as: R, sql: ALTER SCHEMA d.s ENABLE MANAGED ACCESS}
  - {sql: GRANT USAGE ON FUTURE SEQUENCES IN SCHEMA d.s TO ROLE supplier, status: Statement executed successfully.}
  - {sql: REVOKE USAGE ON FUTURE SEQUENCES IN SCHEMA d.s FROM ROLE supplier, effect: [revoke USAGE ON FUTURE SEQUENCE IN SCHEMA D.S FROM ROLE SUPPLIER BY R]}
  - {sql: GRANT USAGE ON FUTURE SEQUENCES IN DATABASE d TO ROLE supplier, error: '003102', sqlstate: '42501'}

# https://docs.snowflake.com/en/sql-reference/sql/grant-privilege#restrictions-and-limitations
invalid grants are rejected:
  - CREATE DATABASE d
  - {as: SECURITYADMIN, sql: GRANT USAGE ON FUTURE DATABASES IN ACCOUNT TO ROLE supplier, error: '001003', sqlstate: '42000', text: unexpected 'DATABASES'}
  - {sql: GRANT USAGE ON FUTURE SEQUENCES IN ACCOUNT TO ROLE supplier, error: '001003', sqlstate: '42000', text: unexpected 'ACCOUNT'}
  - {sql: GRANT USAGE ON FUTURE SCHEMAS IN SCHEMA d.public TO ROLE supplier, error: '001003', sqlstate: '42000', text: unexpected 'SCHEMA'}
  - {sql: GRANT USAGE ON FUTURE DATABASE ROLES IN DATABASE d TO ROLE supplier, error: '001003', sqlstate: '42000', text: unexpected 'DATABASE'}
  - {sql: GRANT SELECT ON FUTURE SEQUENCES IN DATABASE d TO ROLE supplier, error: '003008', text: Invalid object type 'SEQUENCE' for privilege 'SELECT'.}
  - {sql: GRANT USAGE ON FUTURE SEQUENCES IN DATABASE d TO USER u, error: '999999', text: Future grants to a user are not supported.}
  - {sql: GRANT USAGE ON FUTURE SEQUENCES IN DATABASE d TO ROLE nope, error: '002003', sqlstate: '02000', text: Role 'NOPE'}
  - {sql: GRANT USAGE ON FUTURE SEQUENCES IN DATABASE nope TO ROLE supplier, error: '002003', sqlstate: '02000', text: Database 'NOPE'}
  - {sql: GRANT 'USAGE' ON FUTURE SEQUENCES IN DATABASE d TO ROLE supplier, error: '001003', sqlstate: '42000'}
  - {as: ACCOUNTADMIN, sql: CREATE SHARE s}
  - {sql: GRANT USAGE ON FUTURE SEQUENCES IN DATABASE d TO SHARE s, error: '999999', text: Future grants to a share are not supported.}
  - {sql: REVOKE USAGE ON FUTURE SEQUENCES IN DATABASE d FROM SHARE s, error: '999999', text: Future grants to a share are not supported.}
  - {sql: REVOKE USAGE ON FUTURE SEQUENCES IN DATABASE d FROM USER u, error: '999999', text: Future grants to a user are not supported.}
  - {sql: REVOKE USAGE ON FUTURE SEQUENCES IN DATABASE d FROM ROLE supplier, effect: []}
  - {sql: GRANT ALL PRIVILEGES ON FUTURE SEQUENCES IN DATABASE d TO ROLE supplier, effect: [grant USAGE ON FUTURE SEQUENCE IN DATABASE D TO ROLE SUPPLIER BY R]}
  - {sql: REVOKE ALL ON FUTURE SEQUENCES IN DATABASE d FROM ROLE supplier CASCADE, effect: [revoke USAGE ON FUTURE SEQUENCE IN DATABASE D FROM ROLE SUPPLIER BY R]}

# https://docs.snowflake.com/en/sql-reference/sql/grant-privilege#access-control-requirements
database roles need USAGE on their database and must not be in a share:
  - CREATE DATABASE d
  - CREATE DATABASE e
  - CREATE DATABASE ROLE d.a
  - {as: SECURITYADMIN, sql: GRANT USAGE ON FUTURE SEQUENCES IN SCHEMA d.public TO DATABASE ROLE d.a, error: '003001', sqlstate: '42501', text: "Insufficient privileges to operate on database 'D'."}
  - GRANT USAGE ON DATABASE d TO ROLE securityadmin
  - {sql: GRANT USAGE ON FUTURE SEQUENCES IN SCHEMA d.public TO DATABASE ROLE d.a, status: Statement executed successfully.}
  - {sql: GRANT USAGE ON FUTURE SEQUENCES IN DATABASE e TO DATABASE ROLE d.a, error: '999999', text: can only be granted privileges on its database}
  - {sql: SHOW FUTURE GRANTS TO DATABASE ROLE d.a, rows: [{privilege: USAGE, grant_on: SEQUENCE, name: D.PUBLIC.<SEQUENCE>, grant_to: DATABASE_ROLE, grantee_name: A}]}
  - {as: R, sql: CREATE SEQUENCE d.public.q}
  - {sql: SHOW GRANTS ON SEQUENCE d.public.q, rows: [{privilege: USAGE, granted_to: DATABASE_ROLE, grantee_name: A}, {privilege: OWNERSHIP}]}
  - {as: ACCOUNTADMIN, sql: CREATE SHARE s}
  - GRANT USAGE ON DATABASE d TO SHARE s
  - {sql: GRANT DATABASE ROLE d.a TO SHARE s, error: '999999', text: Cannot share a database role with future grants to it.}
  - REVOKE USAGE ON FUTURE SEQUENCES IN SCHEMA d.public FROM DATABASE ROLE d.a
  - {sql: GRANT DATABASE ROLE d.a TO SHARE s, status: Statement executed successfully.}
  - {sql: GRANT USAGE ON FUTURE SEQUENCES IN SCHEMA d.public TO DATABASE ROLE d.a, error: '999999', text: Cannot grant future grants to a database role that is granted to a share.}

# https://docs.snowflake.com/en/sql-reference/sql/grant-privilege#considerations
renaming and replacing:
  - CREATE DATABASE d
  - CREATE SCHEMA d.s
  - {as: SECURITYADMIN, sql: GRANT USAGE ON FUTURE SEQUENCES IN SCHEMA d.s TO ROLE supplier}
  - {as: R, sql: CREATE SEQUENCE d.public.q}
  - ALTER SEQUENCE d.public.q RENAME TO d.s.q
  - {sql: SHOW GRANTS ON SEQUENCE d.s.q, rows: [{privilege: OWNERSHIP}]}
  - CREATE OR REPLACE SEQUENCE d.s.q
  - {sql: SHOW GRANTS ON SEQUENCE d.s.q, rows: [{privilege: OWNERSHIP}, {privilege: USAGE, grantee_name: SUPPLIER}]}
  - {as: USERADMIN, sql: DROP ROLE supplier, status: SUPPLIER successfully dropped.}
  - {as: SECURITYADMIN, sql: SHOW FUTURE GRANTS IN SCHEMA d.s, rows: []}

# https://docs.snowflake.com/en/sql-reference/sql/grant-privilege#restrictions-and-limitations
stages receive only applicable privileges, and unsupported kinds receive none:
  - CREATE DATABASE d
  - {as: SECURITYADMIN, sql: GRANT WRITE ON FUTURE STAGES IN SCHEMA d.public TO ROLE supplier, error: '999999', text: A future grant of WRITE on stages requires a future grant of READ.}
  - {sql: GRANT ALL ON FUTURE STAGES IN SCHEMA d.public TO ROLE supplier, effect: [grant READ ON FUTURE STAGE IN SCHEMA D.PUBLIC TO ROLE SUPPLIER BY R,
       grant USAGE ON FUTURE STAGE IN SCHEMA D.PUBLIC TO ROLE SUPPLIER BY R, grant WRITE ON FUTURE STAGE IN SCHEMA D.PUBLIC TO ROLE SUPPLIER BY R]}
  - {as: R, sql: CREATE STAGE d.public.inside}
  - {sql: SHOW GRANTS ON STAGE d.public.inside, rows: [{privilege: OWNERSHIP}, {privilege: READ}, {privilege: WRITE}]}
  - CREATE STAGE d.public.outside URL = 's3://bucket/path/'
  - {sql: SHOW GRANTS ON STAGE d.public.outside, rows: [{privilege: OWNERSHIP}, {privilege: USAGE}]}
  - {as: SECURITYADMIN, sql: REVOKE READ ON FUTURE STAGES IN SCHEMA d.public FROM ROLE supplier, error: '003512', sqlstate: '23001',
     text: Privilege order violation for the future grants on stage. WRITE should be revoked before/simultaneously with READ.}
  - {sql: 'REVOKE READ, WRITE ON FUTURE STAGES IN SCHEMA d.public FROM ROLE supplier', status: Statement executed successfully.}
  - {sql: GRANT APPLY ON FUTURE TAGS IN SCHEMA d.public TO ROLE supplier, error: '999999', text: Future grants on objects of type TAG are not supported.}
  - {sql: GRANT APPLY ON FUTURE MASKING POLICIES IN DATABASE d TO ROLE supplier, error: '999999', text: Future grants on objects of type MASKING_POLICY are not supported.}

# seen: mlorek/frostlake FutureGrantApplicationTest, everyKindAnswersItsOwnGrant
each kind receives its own future grant:
  - CREATE DATABASE d
  - {as: SECURITYADMIN, sql: GRANT SELECT ON FUTURE TABLES IN DATABASE d TO ROLE supplier, status: Statement executed successfully.}
  - GRANT USAGE ON FUTURE FILE FORMATS IN DATABASE d TO ROLE supplier
  - {as: R, sql: CREATE TABLE d.public.t (a INT)}
  - {sql: SHOW GRANTS ON TABLE d.public.t, rows: [{privilege: OWNERSHIP}, {privilege: SELECT}]}
  - CREATE VIEW d.public.v AS SELECT a FROM d.public.t
  - {sql: SHOW GRANTS ON VIEW d.public.v, rows: [{privilege: OWNERSHIP}]}
  - CREATE FILE FORMAT d.public.ff TYPE = CSV
  - {sql: SHOW GRANTS ON FILE FORMAT d.public.ff, rows: [{privilege: OWNERSHIP}, {privilege: USAGE}]}
  - {as: SECURITYADMIN, sql: SHOW FUTURE GRANTS IN DATABASE d, rows: [{grant_on: FILE_FORMAT, name: D.<FILE_FORMAT>}, {grant_on: TABLE, name: D.<TABLE>}]}

# https://docs.snowflake.com/en/sql-reference/sql/grant-privilege
types that are not emulated accept future grants:
  - CREATE DATABASE d
  - {as: SECURITYADMIN, sql: GRANT SELECT ON FUTURE SEMANTIC VIEWS IN SCHEMA d.public TO ROLE supplier, effect: [grant SELECT ON FUTURE SEMANTIC VIEW IN SCHEMA D.PUBLIC TO ROLE SUPPLIER BY R]}
  - GRANT USAGE ON FUTURE MODELS IN DATABASE d TO ROLE supplier WITH GRANT OPTION
  - GRANT USAGE ON FUTURE AGENTS IN DATABASE d TO ROLE supplier
  - GRANT OWNERSHIP ON FUTURE DYNAMIC TABLES IN DATABASE d TO ROLE r2
  - {sql: SHOW FUTURE GRANTS IN DATABASE d, rows: [{privilege: OWNERSHIP, grant_on: DYNAMIC_TABLE, name: D.<DYNAMIC_TABLE>, grantee_name: R2},
      {privilege: USAGE, grant_on: CORTEX_AGENT, name: D.<CORTEX_AGENT>}, {privilege: USAGE, grant_on: MODULE, grant_option: 'true'}]}
  - {sql: REVOKE GRANT OPTION FOR USAGE ON FUTURE MODELS IN DATABASE d FROM ROLE supplier, status: Statement executed successfully.}
  - {sql: REVOKE SELECT ON FUTURE SEMANTIC VIEWS IN SCHEMA d.public FROM ROLE supplier, effect: [revoke SELECT ON FUTURE SEMANTIC VIEW IN SCHEMA D.PUBLIC FROM ROLE SUPPLIER BY R]}
  - {sql: GRANT SELECT ON FUTURE AGENTS IN DATABASE d TO ROLE supplier, error: '003008', text: Invalid object type 'CORTEX_AGENT' for privilege 'SELECT'.}
  - {sql: GRANT APPLY ON FUTURE JOIN POLICIES IN DATABASE d TO ROLE supplier, error: '999999', text: Future grants on objects of type JOIN_POLICY are not supported.}
  - {sql: GRANT OWNERSHIP ON FUTURE BACKUP SETS IN DATABASE d TO ROLE supplier, error: '999999', text: Future grants on objects of type BACKUP_SET are not supported.}

# https://docs.snowflake.com/en/sql-reference/sql/grant-privilege
opaque types without objects:
  - CREATE DATABASE d
  - {sql: GRANT SELECT ON ALL SEMANTIC VIEWS IN DATABASE d TO ROLE supplier, status: Statement executed successfully. 0 objects affected.}
  - {sql: GRANT SELECT ON SEMANTIC VIEW d.public.v TO ROLE supplier, error: '002003', sqlstate: 42S02, text: Semantic view 'D.PUBLIC.V'}
  - {sql: GRANT SELECT ON ALL SEMANTIC VIEWS IN DATABASE nope TO ROLE supplier, error: '002003', sqlstate: '02000', text: Database 'NOPE'}
  - {sql: GRANT CREATE SEMANTIC VIEW ON SCHEMA d.public TO ROLE supplier, status: Statement executed successfully.}

# https://docs.snowflake.com/en/user-guide/dynamic-tables-create-iceberg
a dynamic Iceberg table gets the future grants of Iceberg tables:
  - {sql: CREATE DATABASE d, as: ACCOUNTADMIN}
  - CREATE WAREHOUSE w
  - CREATE TABLE s (a INT)
  - GRANT SELECT ON FUTURE ICEBERG TABLES IN DATABASE d TO ROLE supplier
  - GRANT MONITOR ON FUTURE DYNAMIC TABLES IN DATABASE d TO ROLE supplier
  - CREATE DYNAMIC ICEBERG TABLE t TARGET_LAG = DOWNSTREAM WAREHOUSE = w EXTERNAL_VOLUME = 'SNOWFLAKE_MANAGED' AS SELECT a FROM d.public.s
  - {sql: SHOW GRANTS ON DYNAMIC TABLE t, rows: [{privilege: OWNERSHIP}, {privilege: SELECT}]}
