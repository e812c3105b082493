# https://docs.snowflake.com/en/sql-reference/sql/create-password-policy; seen: snowflakedb/terraform-provider-snowflake pkg/sdk/testint/password_policy_integration_test.go
properties:
  - {as: ACCOUNTADMIN, sql: CREATE DATABASE d}
  - CREATE PASSWORD POLICY p
  - {sql: DESCRIBE PASSWORD POLICY p, rows: [{property: NAME}, {property: OWNER}, {value: "null"}, {value: "14"}, {value: "256"}, {value: "1"}, {value: "1"}, {value: "1"}, {value: "0"}, {value: "0"}, {value: "90"}, {value: "5"}, {value: "15"}, {value: "5"}]}
  - {sql: "ALTER PASSWORD POLICY p SET PASSWORD_MIN_LENGTH = 10, PASSWORD_MAX_LENGTH = 20, PASSWORD_MIN_SPECIAL_CHARS = 2", status: Statement executed successfully.}
  - {sql: DESCRIBE PASSWORD POLICY p, rows: [{property: NAME}, {property: OWNER}, {value: "null"}, {value: "10"}, {value: "20"}, {value: "1"}, {value: "1"}, {value: "1"}, {value: "2"}, {value: "0"}, {value: "90"}, {value: "5"}, {value: "15"}, {value: "5"}]}
  - {sql: "ALTER USER u SET PASSWORD POLICY p", status: Statement executed successfully.}
  - {sql: ALTER USER u SET PASSWORD = 'Abcdefgh-12', error: '003002', sqlstate: '28P01'}
  - {sql: ALTER USER u SET PASSWORD = 'Abcdefgh-1-abcdefghijk', error: '003002', sqlstate: '28P01'}
  - {sql: "ALTER USER u SET PASSWORD = 'Abcdefg-1-'", status: Statement executed successfully.}
  - {sql: "ALTER PASSWORD POLICY p UNSET PASSWORD_MIN_LENGTH, PASSWORD_MAX_LENGTH, PASSWORD_MIN_SPECIAL_CHARS", status: Statement executed successfully.}
  - {sql: DESCRIBE PASSWORD POLICY p, rows: [{property: NAME}, {property: OWNER}, {value: "null"}, {value: "14"}, {value: "256"}, {value: "1"}, {value: "1"}, {value: "1"}, {value: "0"}, {value: "0"}, {value: "90"}, {value: "5"}, {value: "15"}, {value: "5"}]}
  - {sql: "CREATE PASSWORD POLICY q PASSWORD_MIN_LENGTH = 7", error: '001422', sqlstate: '22023'}
  - {sql: "CREATE PASSWORD POLICY q PASSWORD_MAX_LENGTH = 15", error: '999999', sqlstate: '99999'}
  - {sql: "CREATE PASSWORD POLICY q PASSWORD_MAX_RETRIES = 11", error: '001422', sqlstate: '22023'}
  - {sql: "CREATE PASSWORD POLICY q PASSWORD_HISTORY = 25", error: '001422', sqlstate: '22023'}
  - {sql: "CREATE PASSWORD POLICY q PASSWORD_MAX_AGE_DAYS = 'x'", error: '001008', sqlstate: '22023'}
  - {sql: ALTER ACCOUNT SET PASSWORD POLICY p FOR ALL PERSON USERS, error: '001003', sqlstate: '42000'}

# https://docs.snowflake.com/en/sql-reference/sql/alter-password-policy
lifecycle:
  - {as: ACCOUNTADMIN, sql: CREATE DATABASE d}
  - {sql: CREATE PASSWORD POLICY p COMMENT = 'c', status: Password policy P successfully created.}
  - {sql: SHOW PASSWORD POLICIES LIKE 'p' IN SCHEMA d.public, rows: [{name: P, database_name: D, kind: PASSWORD_POLICY, owner: ACCOUNTADMIN, comment: c, options: ''}]}
  - {sql: CREATE PASSWORD POLICY p, error: '002002', sqlstate: '42710'}
  - {sql: CREATE PASSWORD POLICY IF NOT EXISTS p, effect: []}
  - {sql: CREATE OR REPLACE PASSWORD POLICY p, status: Password policy P successfully created.}
  - {sql: SHOW PASSWORD POLICIES IN DATABASE d, rows: [{comment: ''}]}
  - {sql: CREATE PASSWORD POLICY q NOPE = 1, error: '001420', sqlstate: '22023'}
  - {sql: CREATE PASSWORD POLICY nope.q, error: '002003', sqlstate: '02000'}
  - {sql: ALTER PASSWORD POLICY p UNSET NOPE, error: '001420', sqlstate: '22023'}
  - {sql: ALTER PASSWORD POLICY p RENAME TO q, status: Statement executed successfully.}
  - {sql: SHOW PASSWORD POLICIES STARTS WITH 'Q' LIMIT 1, rows: [{name: Q}]}
  - {sql: DESCRIBE PASSWORD POLICY p, error: '002003', sqlstate: '02000'}
  - {sql: ALTER PASSWORD POLICY p SET COMMENT = 'c', error: '002003', sqlstate: '02000'}
  - {sql: ALTER PASSWORD POLICY IF EXISTS p SET COMMENT = 'c', effect: []}
  - {sql: DROP PASSWORD POLICY q, status: Q successfully dropped.}
  - {sql: DROP PASSWORD POLICY q, error: '002003', sqlstate: '02000'}
  - {sql: DROP PASSWORD POLICY IF EXISTS q, effect: []}

# https://docs.snowflake.com/en/sql-reference/sql/alter-user; set_on as in mlorek/frostlake HeldPolicyAttachmentTest
attachment:
  - {as: ACCOUNTADMIN, sql: CREATE DATABASE d}
  - CREATE PASSWORD POLICY p
  - CREATE PASSWORD POLICY q
  - CREATE USER bob
  - {sql: SHOW PASSWORD POLICIES ON USER bob, rows: [{name: BUILT-IN, database_name: null, schema_name: null, set_on: SYSTEM}]}
  - {sql: ALTER ACCOUNT SET PASSWORD POLICY p, status: Statement executed successfully.}
  - {sql: ALTER ACCOUNT SET PASSWORD POLICY q, error: '003549', text: already has a PASSWORD_POLICY}
  - {sql: SHOW PASSWORD POLICIES ON USER bob, rows: [{name: P, set_on: ACCOUNT}]}
  - {sql: ALTER USER bob SET PASSWORD POLICY p, status: Statement executed successfully.}
  - {sql: ALTER USER bob SET PASSWORD POLICY q, error: '003549', text: Object BOB}
  - {sql: ALTER USER bob SET PASSWORD POLICY q FORCE, status: Statement executed successfully.}
  - {sql: ALTER USER bob SET PASSWORD POLICY q FOR ALL PERSON USERS, error: '001003', sqlstate: '42000'}
  - {sql: SHOW PASSWORD POLICIES ON USER bob, rows: [{name: Q, set_on: USER, options: ''}]}
  - {sql: SHOW PASSWORD POLICIES ON ACCOUNT, rows: [{name: P, set_on: ACCOUNT}]}
  - {sql: SHOW PASSWORD POLICIES ON USER nope, error: '002003', sqlstate: '02000'}
  - {sql: "SELECT * FROM TABLE(d.INFORMATION_SCHEMA.POLICY_REFERENCES(POLICY_NAME => 'D.PUBLIC.Q'))", error: '000606'}
  - CREATE WAREHOUSE w
  - {sql: "SELECT * FROM TABLE(d.INFORMATION_SCHEMA.POLICY_REFERENCES(POLICY_NAME => 'D.PUBLIC.Q'))", rows: [{REF_ENTITY_NAME: BOB, POLICY_KIND: PASSWORD_POLICY}]}
  - {sql: DROP PASSWORD POLICY q, error: '003531', sqlstate: '23001'}
  - {sql: CREATE OR REPLACE PASSWORD POLICY p, error: '003531', sqlstate: '23001'}
  - {sql: DROP DATABASE d, error: '003531', sqlstate: '23001'}
  - {sql: ALTER PASSWORD POLICY q RENAME TO r, status: Statement executed successfully.}
  - {sql: SHOW PASSWORD POLICIES ON USER bob, rows: [{name: R}]}
  - {sql: ALTER USER bob UNSET PASSWORD POLICY, status: Statement executed successfully.}
  - {sql: ALTER USER bob UNSET PASSWORD POLICY, error: '999999', text: is not attached to USER}
  - {sql: ALTER ACCOUNT UNSET PASSWORD POLICY, status: Statement executed successfully.}
  - {sql: SHOW PASSWORD POLICIES ON ACCOUNT, rows: [{name: BUILT-IN, database_name: null, schema_name: null, set_on: SYSTEM}]}
  - {sql: DROP PASSWORD POLICY r, status: R successfully dropped.}

# https://docs.snowflake.com/en/sql-reference/sql/desc-password-policy
privileges:
  - {as: ACCOUNTADMIN, sql: CREATE DATABASE d}
  - CREATE PASSWORD POLICY p
  - GRANT USAGE ON DATABASE d TO ROLE r
  - GRANT USAGE ON SCHEMA public TO ROLE r
  - {as: R, sql: CREATE PASSWORD POLICY d.public.q, error: '003001', sqlstate: '42501'}
  - {sql: SHOW PASSWORD POLICIES IN ACCOUNT, rows: []}
  - {sql: SHOW PASSWORD POLICIES ON ACCOUNT, error: '003001', sqlstate: '42501'}
  - {sql: ALTER ACCOUNT SET PASSWORD POLICY d.public.p, error: '003001', sqlstate: '42501'}
  - {as: ACCOUNTADMIN, sql: GRANT APPLY PASSWORD POLICY ON ACCOUNT TO ROLE r}
  - {as: R, sql: DESCRIBE PASSWORD POLICY d.public.p, columns: [property, value, default, description]}
  - {sql: ALTER ACCOUNT SET PASSWORD POLICY d.public.p, status: Statement executed successfully.}
  - {sql: ALTER PASSWORD POLICY d.public.p SET COMMENT = 'c', error: '003001', sqlstate: '42501'}
  - {sql: DROP PASSWORD POLICY d.public.p, error: '003001', sqlstate: '42501'}
