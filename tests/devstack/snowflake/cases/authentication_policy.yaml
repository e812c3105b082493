# https://docs.snowflake.com/en/sql-reference/sql/create-authentication-policy; seen: snowflakedb/terraform-provider-snowflake pkg/sdk/testint/authentication_policies_gen_integration_test.go
properties:
  - {as: ACCOUNTADMIN, sql: CREATE DATABASE d}
  - CREATE AUTHENTICATION POLICY p
  - {sql: DESCRIBE AUTHENTICATION POLICY p, rows: [{property: NAME}, {property: OWNER}, {value: "null"}, {value: "[ALL]"}, {value: "[ALL]"}, {value: "{}"}, {value: "[ALL]"}, {value: "OPTIONAL"}, {value: "{ALLOWED_METHODS=[ALL], ENFORCE_MFA_ON_EXTERNAL_AUTHENTICATION=NONE}"}, {value: "{DEFAULT_EXPIRY_IN_DAYS=15, MAX_EXPIRY_IN_DAYS=365, NETWORK_POLICY_EVALUATION=ENFORCED_REQUIRED, REQUIRE_ROLE_RESTRICTION_FOR_SERVICE_USERS=true, REQUIRE_ROLE_RESTRICTION_FOR_PERSON_USERS=false, BLOCKED_ROLES_LIST=[]}"}, {value: "{ALLOWED_PROVIDERS=[ALL], ALLOWED_AWS_ACCOUNTS=[ALL], ALLOWED_AWS_PARTITIONS=[ALL], ALLOWED_AZURE_ISSUERS=[ALL], ALLOWED_OIDC_ISSUERS=[ALL]}"}]}
  - {sql: "ALTER AUTHENTICATION POLICY p SET AUTHENTICATION_METHODS = ('PASSWORD', 'SAML') CLIENT_TYPES = ('DRIVERS', 'SNOWFLAKE_UI') MFA_ENROLLMENT = REQUIRED COMMENT = 'c'", status: Statement executed successfully.}
  - {sql: "ALTER AUTHENTICATION POLICY p SET CLIENT_POLICY = (JDBC_DRIVER = (MINIMUM_VERSION = '3.25.0'), GO_DRIVER = (MINIMUM_VERSION = '1.14.1'))", status: Statement executed successfully.}
  - {sql: "ALTER AUTHENTICATION POLICY p SET MFA_POLICY = (ENFORCE_MFA_ON_EXTERNAL_AUTHENTICATION = ALL ALLOWED_METHODS = ('PASSKEY', 'DUO'))", status: Statement executed successfully.}
  - {sql: "ALTER AUTHENTICATION POLICY p SET PAT_POLICY = (DEFAULT_EXPIRY_IN_DAYS = 1 MAX_EXPIRY_IN_DAYS = 30 NETWORK_POLICY_EVALUATION = NOT_ENFORCED)", status: Statement executed successfully.}
  - {sql: "ALTER AUTHENTICATION POLICY p SET WORKLOAD_IDENTITY_POLICY = (ALLOWED_PROVIDERS = (ALL) ALLOWED_AWS_ACCOUNTS = ('111122223333'))", status: Statement executed successfully.}
  - {sql: DESCRIBE AUTHENTICATION POLICY p, rows: [{property: NAME}, {property: OWNER}, {value: "c"}, {value: "[PASSWORD, SAML]"}, {value: "[DRIVERS, SNOWFLAKE_UI]"}, {value: "{JDBC_DRIVER={MINIMUM_VERSION=3.25.0}, GO_DRIVER={MINIMUM_VERSION=1.14.1}}"}, {value: "[ALL]"}, {value: "REQUIRED"}, {value: "{ALLOWED_METHODS=[PASSKEY, DUO], ENFORCE_MFA_ON_EXTERNAL_AUTHENTICATION=ALL}"}, {value: "{DEFAULT_EXPIRY_IN_DAYS=1, MAX_EXPIRY_IN_DAYS=30, NETWORK_POLICY_EVALUATION=NOT_ENFORCED, REQUIRE_ROLE_RESTRICTION_FOR_SERVICE_USERS=true, REQUIRE_ROLE_RESTRICTION_FOR_PERSON_USERS=false, BLOCKED_ROLES_LIST=[]}"}, {value: "{ALLOWED_PROVIDERS=[ALL], ALLOWED_AWS_ACCOUNTS=[111122223333], ALLOWED_AWS_PARTITIONS=[ALL], ALLOWED_AZURE_ISSUERS=[ALL], ALLOWED_OIDC_ISSUERS=[ALL]}"}]}
  - {sql: "ALTER AUTHENTICATION POLICY p UNSET COMMENT, MFA_ENROLLMENT, CLIENT_TYPES, CLIENT_POLICY, AUTHENTICATION_METHODS, MFA_POLICY, PAT_POLICY, WORKLOAD_IDENTITY_POLICY", status: Statement executed successfully.}
  - {sql: DESCRIBE AUTHENTICATION POLICY p, rows: [{property: NAME}, {property: OWNER}, {value: "null"}, {value: "[ALL]"}, {value: "[ALL]"}, {value: "{}"}, {value: "[ALL]"}, {value: "OPTIONAL"}, {value: "{ALLOWED_METHODS=[ALL], ENFORCE_MFA_ON_EXTERNAL_AUTHENTICATION=NONE}"}, {value: "{DEFAULT_EXPIRY_IN_DAYS=15, MAX_EXPIRY_IN_DAYS=365, NETWORK_POLICY_EVALUATION=ENFORCED_REQUIRED, REQUIRE_ROLE_RESTRICTION_FOR_SERVICE_USERS=true, REQUIRE_ROLE_RESTRICTION_FOR_PERSON_USERS=false, BLOCKED_ROLES_LIST=[]}"}, {value: "{ALLOWED_PROVIDERS=[ALL], ALLOWED_AWS_ACCOUNTS=[ALL], ALLOWED_AWS_PARTITIONS=[ALL], ALLOWED_AZURE_ISSUERS=[ALL], ALLOWED_OIDC_ISSUERS=[ALL]}"}]}
  - {sql: "ALTER AUTHENTICATION POLICY p SET MFA_ENROLLMENT = 'REQUIRED_PASSWORD_ONLY' SECURITY_INTEGRATIONS = ('ALL')", status: Statement executed successfully.}
  - CREATE OR ALTER AUTHENTICATION POLICY p
  - {sql: DESCRIBE AUTHENTICATION POLICY p, rows: [{property: NAME}, {property: OWNER}, {value: "null"}, {value: "[ALL]"}, {value: "[ALL]"}, {value: "{}"}, {value: "[ALL]"}, {value: "OPTIONAL"}, {value: "{ALLOWED_METHODS=[ALL], ENFORCE_MFA_ON_EXTERNAL_AUTHENTICATION=NONE}"}, {value: "{DEFAULT_EXPIRY_IN_DAYS=15, MAX_EXPIRY_IN_DAYS=365, NETWORK_POLICY_EVALUATION=ENFORCED_REQUIRED, REQUIRE_ROLE_RESTRICTION_FOR_SERVICE_USERS=true, REQUIRE_ROLE_RESTRICTION_FOR_PERSON_USERS=false, BLOCKED_ROLES_LIST=[]}"}, {value: "{ALLOWED_PROVIDERS=[ALL], ALLOWED_AWS_ACCOUNTS=[ALL], ALLOWED_AWS_PARTITIONS=[ALL], ALLOWED_AZURE_ISSUERS=[ALL], ALLOWED_OIDC_ISSUERS=[ALL]}"}]}
  - {sql: "CREATE AUTHENTICATION POLICY q CLIENT_TYPES = ('SNOWFLAKE_UI') CLIENT_POLICY = (GO_DRIVER = (MINIMUM_VERSION = '1.0.0'))", error: '004800', sqlstate: '22023'}
  - {sql: "CREATE AUTHENTICATION POLICY q CLIENT_TYPES = ('DRIVERS') MFA_ENROLLMENT = REQUIRED", error: '999999', sqlstate: '99999'}
  - {sql: "CREATE AUTHENTICATION POLICY q AUTHENTICATION_METHODS = ('ALL', 'SAML')", error: '001422', sqlstate: '22023'}
  - {sql: "CREATE AUTHENTICATION POLICY q AUTHENTICATION_METHODS = ('PIN')", error: '001422', sqlstate: '22023'}
  - {sql: "CREATE AUTHENTICATION POLICY q MFA_AUTHENTICATION_METHODS = ('SAML')", error: '001420', sqlstate: '22023'}
  - {sql: "CREATE AUTHENTICATION POLICY q PAT_POLICY = (MAX_EXPIRY_IN_DAYS = 7)", error: '999999', sqlstate: '99999'}
  - {sql: "CREATE AUTHENTICATION POLICY q PAT_POLICY = (MAX_EXPIRY_IN_DAYS = 366)", error: '001422', sqlstate: '22023'}
  - {sql: "CREATE AUTHENTICATION POLICY q CLIENT_POLICY = (GO_DRIVER = (MINIMUM_VERSION = '1'))", error: '001422', sqlstate: '22023'}
  - {sql: "CREATE AUTHENTICATION POLICY q WORKLOAD_IDENTITY_POLICY = (ALLOWED_AWS_ACCOUNTS = ('1'))", error: '001422', sqlstate: '22023'}
  - {sql: "CREATE AUTHENTICATION POLICY q SECURITY_INTEGRATIONS = (nope)", error: '002003', sqlstate: '02000'}

# https://docs.snowflake.com/en/sql-reference/sql/alter-authentication-policy
lifecycle:
  - {as: ACCOUNTADMIN, sql: CREATE DATABASE d}
  - {sql: CREATE AUTHENTICATION POLICY p COMMENT = 'c', status: Authentication policy P successfully created.}
  - {sql: SHOW AUTHENTICATION POLICIES LIKE 'p' IN SCHEMA d.public, rows: [{name: P, database_name: D, kind: AUTHENTICATION_POLICY, owner: ACCOUNTADMIN, comment: c, options: ''}]}
  - {sql: CREATE AUTHENTICATION POLICY p, error: '002002', sqlstate: '42710'}
  - {sql: CREATE AUTHENTICATION POLICY IF NOT EXISTS p, effect: []}
  - {sql: CREATE OR REPLACE AUTHENTICATION POLICY p, status: Authentication policy P successfully created.}
  - {sql: SHOW AUTHENTICATION POLICIES IN DATABASE d, rows: [{comment: ''}]}
  - {sql: CREATE AUTHENTICATION POLICY q NOPE = 1, error: '001420', sqlstate: '22023'}
  - {sql: CREATE AUTHENTICATION POLICY nope.q, error: '002003', sqlstate: '02000'}
  - {sql: ALTER AUTHENTICATION POLICY p UNSET NOPE, error: '001420', sqlstate: '22023'}
  - {sql: ALTER AUTHENTICATION POLICY p RENAME TO q, status: Statement executed successfully.}
  - {sql: SHOW AUTHENTICATION POLICIES STARTS WITH 'Q' LIMIT 1, rows: [{name: Q}]}
  - {sql: DESCRIBE AUTHENTICATION POLICY p, error: '002003', sqlstate: '02000'}
  - {sql: ALTER AUTHENTICATION POLICY p SET COMMENT = 'c', error: '002003', sqlstate: '02000'}
  - {sql: ALTER AUTHENTICATION POLICY IF EXISTS p SET COMMENT = 'c', effect: []}
  - {sql: DROP AUTHENTICATION POLICY q, status: Q successfully dropped.}
  - {sql: DROP AUTHENTICATION POLICY q, error: '002003', sqlstate: '02000'}
  - {sql: DROP AUTHENTICATION POLICY IF EXISTS q, effect: []}

# https://docs.snowflake.com/en/sql-reference/sql/alter-user; set_on as in mlorek/frostlake HeldPolicyAttachmentTest
attachment:
  - {as: ACCOUNTADMIN, sql: CREATE DATABASE d}
  - CREATE AUTHENTICATION POLICY p
  - CREATE AUTHENTICATION POLICY q
  - CREATE USER bob
  - {sql: SHOW AUTHENTICATION POLICIES ON USER bob, rows: [{name: BUILT-IN, database_name: null, schema_name: null, set_on: SYSTEM}]}
  - {sql: ALTER ACCOUNT SET AUTHENTICATION POLICY p, status: Statement executed successfully.}
  - {sql: ALTER ACCOUNT SET AUTHENTICATION POLICY q, error: '003549', text: already has a AUTHENTICATION_POLICY}
  - {sql: SHOW AUTHENTICATION POLICIES ON USER bob, rows: [{name: P, set_on: ACCOUNT}]}
  - {sql: ALTER USER bob SET AUTHENTICATION POLICY p, status: Statement executed successfully.}
  - {sql: ALTER USER bob SET AUTHENTICATION POLICY q, error: '003549', text: Object BOB}
  - {sql: ALTER USER bob SET AUTHENTICATION POLICY q FORCE, status: Statement executed successfully.}
  - {sql: ALTER USER bob SET AUTHENTICATION POLICY q FOR ALL PERSON USERS, error: '001003', sqlstate: '42000'}
  - {sql: SHOW AUTHENTICATION POLICIES ON USER bob, rows: [{name: Q, set_on: USER, options: ''}]}
  - {sql: SHOW AUTHENTICATION POLICIES ON ACCOUNT, rows: [{name: P, set_on: ACCOUNT}]}
  - {sql: SHOW AUTHENTICATION POLICIES ON USER nope, error: '002003', sqlstate: '02000'}
  - {sql: "SELECT * FROM TABLE(d.INFORMATION_SCHEMA.POLICY_REFERENCES(POLICY_NAME => 'D.PUBLIC.Q'))", error: '000606'}
  - CREATE WAREHOUSE w
  - {sql: "SELECT * FROM TABLE(d.INFORMATION_SCHEMA.POLICY_REFERENCES(POLICY_NAME => 'D.PUBLIC.Q'))", rows: [{REF_ENTITY_NAME: BOB, POLICY_KIND: AUTHENTICATION_POLICY}]}
  - {sql: DROP AUTHENTICATION POLICY q, error: '003531', sqlstate: '23001'}
  - {sql: CREATE OR REPLACE AUTHENTICATION POLICY p, error: '003531', sqlstate: '23001'}
  - {sql: DROP DATABASE d, error: '003531', sqlstate: '23001'}
  - {sql: ALTER AUTHENTICATION POLICY q RENAME TO r, status: Statement executed successfully.}
  - {sql: SHOW AUTHENTICATION POLICIES ON USER bob, rows: [{name: R}]}
  - {sql: ALTER USER bob UNSET AUTHENTICATION POLICY, status: Statement executed successfully.}
  - {sql: ALTER USER bob UNSET AUTHENTICATION POLICY, error: '999999', text: is not attached to USER}
  - {sql: ALTER ACCOUNT UNSET AUTHENTICATION POLICY, status: Statement executed successfully.}
  - {sql: SHOW AUTHENTICATION POLICIES ON ACCOUNT, rows: [{name: BUILT-IN, database_name: null, schema_name: null, set_on: SYSTEM}]}
  - {sql: DROP AUTHENTICATION POLICY r, status: R successfully dropped.}

# https://docs.snowflake.com/en/sql-reference/sql/desc-authentication-policy
privileges:
  - {as: ACCOUNTADMIN, sql: CREATE DATABASE d}
  - CREATE AUTHENTICATION POLICY p
  - GRANT USAGE ON DATABASE d TO ROLE r
  - GRANT USAGE ON SCHEMA public TO ROLE r
  - {as: R, sql: CREATE AUTHENTICATION POLICY d.public.q, error: '003001', sqlstate: '42501'}
  - {sql: SHOW AUTHENTICATION POLICIES IN ACCOUNT, rows: []}
  - {sql: SHOW AUTHENTICATION POLICIES ON ACCOUNT, error: '003001', sqlstate: '42501'}
  - {sql: ALTER ACCOUNT SET AUTHENTICATION POLICY d.public.p, error: '003001', sqlstate: '42501'}
  - {as: ACCOUNTADMIN, sql: GRANT APPLY AUTHENTICATION POLICY ON ACCOUNT TO ROLE r}
  - {as: R, sql: DESCRIBE AUTHENTICATION POLICY d.public.p, columns: [property, value, default, description]}
  - {sql: ALTER ACCOUNT SET AUTHENTICATION POLICY d.public.p, status: Statement executed successfully.}
  - {sql: ALTER AUTHENTICATION POLICY d.public.p SET COMMENT = 'c', error: '003001', sqlstate: '42501'}
  - {sql: DROP AUTHENTICATION POLICY d.public.p, error: '003001', sqlstate: '42501'}

# https://docs.snowflake.com/en/sql-reference/sql/alter-account; seen: snowflakedb/terraform-provider-snowflake pkg/sdk/authentication_policies_ext_test.go
the account has a policy for each user type:
  - {as: ACCOUNTADMIN, sql: CREATE DATABASE d}
  - CREATE AUTHENTICATION POLICY p
  - CREATE AUTHENTICATION POLICY q
  - CREATE USER job TYPE = SERVICE
  - ALTER ACCOUNT SET AUTHENTICATION POLICY p
  - ALTER ACCOUNT SET AUTHENTICATION POLICY p FOR ALL PERSON USERS
  - {sql: SHOW AUTHENTICATION POLICIES ON ACCOUNT, rows: [{name: P, options: '{"target_scopes":["ACCOUNT","PERSON_USERS"]}'}]}
  - ALTER ACCOUNT SET AUTHENTICATION POLICY q FOR ALL SERVICE USERS FORCE
  - {sql: SHOW AUTHENTICATION POLICIES ON USER job, rows: [{name: Q, set_on: ACCOUNT, options: '{"target_scopes":["SERVICE_USERS"]}'}]}
  - ALTER ACCOUNT UNSET AUTHENTICATION POLICY FOR ALL SERVICE USERS
  - {sql: SHOW AUTHENTICATION POLICIES ON USER job, rows: [{name: P}]}
  - {sql: ALTER ACCOUNT SET AUTHENTICATION POLICY q FOR ALL OTHER USERS, error: '001003', sqlstate: '42000'}
