# https://docs.snowflake.com/en/sql-reference/sql/create-session-policy; seen: snowflakedb/terraform-provider-snowflake pkg/sdk/testint/session_policies_gen_integration_test.go
properties:
  - {as: ACCOUNTADMIN, sql: CREATE DATABASE d}
  - CREATE SESSION POLICY p
  - {sql: DESCRIBE SESSION POLICY p, rows: [{property: NAME}, {property: OWNER}, {value: "null"}, {value: "240"}, {value: "1080"}, {value: "0"}, {value: "0"}, {value: "[ALL]"}, {value: "[]"}]}
  - {sql: "ALTER SESSION POLICY p SET SESSION_IDLE_TIMEOUT_MINS = 5 SESSION_MAX_LIFESPAN_MINS = 480 ALLOWED_SECONDARY_ROLES = (r, r2) BLOCKED_SECONDARY_ROLES = ('ALL')", status: Statement executed successfully.}
  - {sql: DESCRIBE SESSION POLICY p, rows: [{property: NAME}, {property: OWNER}, {value: "null"}, {value: "5"}, {value: "1080"}, {value: "480"}, {value: "0"}, {value: "[R, R2]"}, {value: "[ALL]"}]}
  - {sql: "ALTER SESSION POLICY p SET ALLOWED_SECONDARY_ROLES = ()", status: Statement executed successfully.}
  - {sql: DESCRIBE SESSION POLICY p, rows: [{property: NAME}, {property: OWNER}, {value: "null"}, {value: "5"}, {value: "1080"}, {value: "480"}, {value: "0"}, {value: "[]"}, {value: "[ALL]"}]}
  - {sql: "ALTER SESSION POLICY p UNSET SESSION_IDLE_TIMEOUT_MINS, SESSION_MAX_LIFESPAN_MINS, ALLOWED_SECONDARY_ROLES, BLOCKED_SECONDARY_ROLES", status: Statement executed successfully.}
  - {sql: DESCRIBE SESSION POLICY p, rows: [{property: NAME}, {property: OWNER}, {value: "null"}, {value: "240"}, {value: "1080"}, {value: "0"}, {value: "0"}, {value: "[ALL]"}, {value: "[]"}]}
  - {sql: "CREATE SESSION POLICY q SESSION_IDLE_TIMEOUT_MINS = 4", error: '001422', sqlstate: '22023'}
  - {sql: "CREATE SESSION POLICY q SESSION_UI_IDLE_TIMEOUT_MINS = 1441", error: '001422', sqlstate: '22023'}
  - {sql: "CREATE SESSION POLICY q ALLOWED_SECONDARY_ROLES = (nope)", error: '002003', sqlstate: '02000'}
  - {sql: "CREATE SESSION POLICY q BLOCKED_SECONDARY_ROLES = ('ALL', r)", error: '001422', sqlstate: '22023'}

# https://docs.snowflake.com/en/sql-reference/sql/alter-session-policy
lifecycle:
  - {as: ACCOUNTADMIN, sql: CREATE DATABASE d}
  - {sql: CREATE SESSION POLICY p COMMENT = 'c', status: Session policy P successfully created.}
  - {sql: SHOW SESSION POLICIES LIKE 'p' IN SCHEMA d.public, rows: [{name: P, database_name: D, kind: SESSION_POLICY, owner: ACCOUNTADMIN, comment: c, options: ''}]}
  - {sql: CREATE SESSION POLICY p, error: '002002', sqlstate: '42710'}
  - {sql: CREATE SESSION POLICY IF NOT EXISTS p, effect: []}
  - {sql: CREATE OR REPLACE SESSION POLICY p, status: Session policy P successfully created.}
  - {sql: SHOW SESSION POLICIES IN DATABASE d, rows: [{comment: ''}]}
  - {sql: CREATE SESSION POLICY q NOPE = 1, error: '001420', sqlstate: '22023'}
  - {sql: CREATE SESSION POLICY nope.q, error: '002003', sqlstate: '02000'}
  - {sql: ALTER SESSION POLICY p UNSET NOPE, error: '001420', sqlstate: '22023'}
  - {sql: ALTER SESSION POLICY p RENAME TO q, status: Statement executed successfully.}
  - {sql: SHOW SESSION POLICIES STARTS WITH 'Q' LIMIT 1, rows: [{name: Q}]}
  - {sql: DESCRIBE SESSION POLICY p, error: '002003', sqlstate: '02000'}
  - {sql: ALTER SESSION POLICY p SET COMMENT = 'c', error: '002003', sqlstate: '02000'}
  - {sql: ALTER SESSION POLICY IF EXISTS p SET COMMENT = 'c', effect: []}
  - {sql: DROP SESSION POLICY q, status: Q successfully dropped.}
  - {sql: DROP SESSION POLICY q, error: '002003', sqlstate: '02000'}
  - {sql: DROP SESSION POLICY IF EXISTS q, effect: []}

# https://docs.snowflake.com/en/sql-reference/sql/alter-user; set_on as in mlorek/frostlake HeldPolicyAttachmentTest
attachment:
  - {as: ACCOUNTADMIN, sql: CREATE DATABASE d}
  - CREATE SESSION POLICY p
  - CREATE SESSION POLICY q
  - CREATE USER bob
  - {sql: SHOW SESSION POLICIES ON USER bob, rows: []}
  - {sql: ALTER ACCOUNT SET SESSION POLICY p, status: Statement executed successfully.}
  - {sql: ALTER ACCOUNT SET SESSION POLICY q, error: '003549', text: already has a SESSION_POLICY}
  - {sql: SHOW SESSION POLICIES ON USER bob, rows: [{name: P, set_on: ACCOUNT}]}
  - {sql: ALTER USER bob SET SESSION POLICY p, status: Statement executed successfully.}
  - {sql: ALTER USER bob SET SESSION POLICY q, error: '003549', text: Object BOB}
  - {sql: ALTER USER bob SET SESSION POLICY q FORCE, status: Statement executed successfully.}
  - {sql: ALTER USER bob SET SESSION POLICY q FOR ALL PERSON USERS, error: '001003', sqlstate: '42000'}
  - {sql: SHOW SESSION POLICIES ON USER bob, rows: [{name: Q, set_on: USER, options: ''}]}
  - {sql: SHOW SESSION POLICIES ON ACCOUNT, rows: [{name: P, set_on: ACCOUNT}]}
  - {sql: SHOW SESSION POLICIES ON USER nope, error: '002003', sqlstate: '02000'}
  - {sql: "SELECT * FROM TABLE(d.INFORMATION_SCHEMA.POLICY_REFERENCES(POLICY_NAME => 'D.PUBLIC.Q'))", error: '000606'}
  - CREATE WAREHOUSE w
  - {sql: "SELECT * FROM TABLE(d.INFORMATION_SCHEMA.POLICY_REFERENCES(POLICY_NAME => 'D.PUBLIC.Q'))", rows: [{REF_ENTITY_NAME: BOB, POLICY_KIND: SESSION_POLICY}]}
  - {sql: DROP SESSION POLICY q, error: '003531', sqlstate: '23001'}
  - {sql: CREATE OR REPLACE SESSION POLICY p, error: '003531', sqlstate: '23001'}
  - {sql: DROP DATABASE d, error: '003531', sqlstate: '23001'}
  - {sql: ALTER SESSION POLICY q RENAME TO r, status: Statement executed successfully.}
  - {sql: SHOW SESSION POLICIES ON USER bob, rows: [{name: R}]}
  - {sql: ALTER USER bob UNSET SESSION POLICY, status: Statement executed successfully.}
  - {sql: ALTER USER bob UNSET SESSION POLICY, error: '999999', text: is not attached to USER}
  - {sql: ALTER ACCOUNT UNSET SESSION POLICY, status: Statement executed successfully.}
  - {sql: SHOW SESSION POLICIES ON ACCOUNT, rows: []}
  - {sql: DROP SESSION POLICY r, status: R successfully dropped.}

# https://docs.snowflake.com/en/sql-reference/sql/desc-session-policy
privileges:
  - {as: ACCOUNTADMIN, sql: CREATE DATABASE d}
  - CREATE SESSION POLICY p
  - GRANT USAGE ON DATABASE d TO ROLE r
  - GRANT USAGE ON SCHEMA public TO ROLE r
  - {as: R, sql: CREATE SESSION POLICY d.public.q, error: '003001', sqlstate: '42501'}
  - {sql: SHOW SESSION POLICIES IN ACCOUNT, rows: []}
  - {sql: SHOW SESSION POLICIES ON ACCOUNT, error: '003001', sqlstate: '42501'}
  - {sql: ALTER ACCOUNT SET SESSION POLICY d.public.p, error: '003001', sqlstate: '42501'}
  - {as: ACCOUNTADMIN, sql: GRANT APPLY SESSION POLICY ON ACCOUNT TO ROLE r}
  - {as: R, sql: DESCRIBE SESSION POLICY d.public.p, columns: [property, value, default, description]}
  - {sql: ALTER ACCOUNT SET SESSION POLICY d.public.p, status: Statement executed successfully.}
  - {sql: ALTER SESSION POLICY d.public.p SET COMMENT = 'c', error: '003001', sqlstate: '42501'}
  - {sql: DROP SESSION POLICY d.public.p, error: '003001', sqlstate: '42501'}

# https://docs.snowflake.com/en/sql-reference/sql/alter-account; seen: snowflakedb/terraform-provider-snowflake pkg/sdk/authentication_policies_ext_test.go
the account has a policy for each user type:
  - {as: ACCOUNTADMIN, sql: CREATE DATABASE d}
  - CREATE SESSION POLICY p
  - CREATE SESSION POLICY q
  - CREATE USER job TYPE = SERVICE
  - ALTER ACCOUNT SET SESSION POLICY p
  - ALTER ACCOUNT SET SESSION POLICY p FOR ALL PERSON USERS
  - {sql: SHOW SESSION POLICIES ON ACCOUNT, rows: [{name: P, options: '{"target_scopes":["ACCOUNT","PERSON_USERS"]}'}]}
  - ALTER ACCOUNT SET SESSION POLICY q FOR ALL SERVICE USERS FORCE
  - {sql: SHOW SESSION POLICIES ON USER job, rows: [{name: Q, set_on: ACCOUNT, options: '{"target_scopes":["SERVICE_USERS"]}'}]}
  - ALTER ACCOUNT UNSET SESSION POLICY FOR ALL SERVICE USERS
  - {sql: SHOW SESSION POLICIES ON USER job, rows: [{name: P}]}
  - {sql: ALTER ACCOUNT SET SESSION POLICY q FOR ALL OTHER USERS, error: '001003', sqlstate: '42000'}
