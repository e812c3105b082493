# seen: terraform-provider-snowflake, pkg/sdk/testint/secrets_gen_integration_test.go
generic string and password:
  - CREATE DATABASE d
  - {sql: "CREATE SECRET a TYPE = GENERIC_STRING SECRET_STRING = 'x' COMMENT = 'c'", status: Secret A successfully created.}
  - sql: SHOW SECRETS
    columns: [created_on, name, schema_name, database_name, owner, comment, secret_type, oauth_scopes, owner_role_type]
    rows: [{name: A, schema_name: PUBLIC, database_name: D, owner: R, comment: c, secret_type: GENERIC_STRING, oauth_scopes: null}]
  - sql: DESCRIBE SECRET a
    columns: [created_on, name, schema_name, database_name, owner, comment, secret_type, username, oauth_access_token_expiry_time,
              oauth_refresh_token_expiry_time, oauth_scopes, integration_name]
    rows: [{username: null, oauth_refresh_token_expiry_time: null, integration_name: null}]
  - {sql: "CREATE SECRET b TYPE = GENERIC_STRING SECRET_STRING = ''", status: Secret B successfully created.}
  - {sql: "CREATE SECRET p TYPE = PASSWORD USERNAME = 'Bob' PASSWORD = 'x'", status: Secret P successfully created.}
  - {sql: DESC SECRET d.public.p, rows: [{secret_type: PASSWORD, username: Bob, comment: null}]}
  - {sql: "ALTER SECRET p SET USERNAME = 'eve' PASSWORD = 'y' COMMENT = 'c'", status: &done Statement executed successfully.}
  - {sql: DESC SECRET p, rows: [{username: eve, comment: c}]}
  - {sql: ALTER SECRET p SET COMMENT = NULL, status: *done}
  - {sql: DESC SECRET p, rows: [{comment: null}]}
  - {sql: "ALTER SECRET a SET SECRET_STRING = 'y'", status: *done}
  - {sql: ALTER SECRET a UNSET COMMENT, status: *done}
  - {sql: "CREATE SECRET q TYPE = PASSWORD USERNAME = '' PASSWORD = ''", status: Secret Q successfully created.}
  - {sql: DESC SECRET q, rows: [{username: ''}]}
  - {sql: SHOW SECRETS LIKE 'p' IN SCHEMA d.public, rows: [{name: P}]}
  - {sql: SHOW SECRETS IN DATABASE d, rows: [{name: A}, {name: B}, {name: P}, {name: Q}]}
  - {sql: DROP SECRET q, status: Q successfully dropped.}
  - {sql: DROP SECRET q, error: '002003', text: Secret 'D.PUBLIC.Q' does not exist}

# https://docs.snowflake.com/en/sql-reference/sql/create-secret
each type has its own properties:
  - CREATE DATABASE d
  - {sql: "CREATE SECRET a SECRET_STRING = 'x'", error: '002029', text: TYPE}
  - {sql: CREATE SECRET a TYPE = TOKEN, error: '001422', text: TYPE}
  - {sql: CREATE SECRET a TYPE = GENERIC_STRING, error: '002029', text: SECRET_STRING}
  - {sql: "CREATE SECRET a TYPE = PASSWORD USERNAME = 'u'", error: '002029', text: PASSWORD}
  - {sql: "CREATE SECRET a TYPE = PASSWORD PASSWORD = 'x'", error: '002029', text: USERNAME}
  - {sql: CREATE SECRET a TYPE = OAUTH2, error: '002029', text: API_AUTHENTICATION}
  - {sql: CREATE SECRET a TYPE = SYMMETRIC_KEY, error: '002029', text: ALGORITHM}
  - {sql: "CREATE SECRET a TYPE = GENERIC_STRING SECRET_STRING = 'x' USERNAME = 'u'", error: '001420', text: USERNAME}
  - {sql: CREATE SECRET a TYPE = GENERIC_STRING SECRET_STRING = 7, error: '001008', text: SECRET_STRING}
  - {sql: CREATE SECRET a TYPE = OAUTH2 API_AUTHENTICATION = nope, error: '002003', text: Integration 'NOPE'}
  - {sql: CREATE SECRET a TYPE = SYMMETRIC_KEY ALGORITHM = GENERIC, status: Secret A successfully created.}
  - {sql: "CREATE SECRET a TYPE = GENERIC_STRING SECRET_STRING = 'x'", error: '002002', text: already exists}
  - {sql: "CREATE SECRET IF NOT EXISTS a TYPE = GENERIC_STRING SECRET_STRING = 'x'", status: 'A already exists, statement succeeded.'}
  - {sql: "CREATE OR REPLACE SECRET a TYPE = GENERIC_STRING SECRET_STRING = 'x'", status: Secret A successfully created.}
  - {sql: SHOW SECRETS IN ACCOUNT, rows: [{secret_type: GENERIC_STRING}]}

# https://docs.snowflake.com/en/sql-reference/sql/alter-secret
limits of ALTER:
  - CREATE DATABASE d
  - CREATE TAG t
  - CREATE SECRET a TYPE = GENERIC_STRING SECRET_STRING = 'x'
  - {sql: ALTER SECRET a SET TYPE = PASSWORD, error: '001420', text: TYPE}
  - {sql: "ALTER SECRET a SET PASSWORD = 'x'", error: '001420', text: PASSWORD}
  - {sql: "ALTER SECRET a SET OAUTH_SCOPES = ('a')", error: '001420', text: OAUTH_SCOPES}
  - {sql: ALTER SECRET a SET API_AUTHENTICATION = i, error: '001420', text: API_AUTHENTICATION}
  - {sql: ALTER SECRET a UNSET SECRET_STRING, error: '000002', text: UNSET}
  - {sql: ALTER SECRET a RENAME TO b, error: '000002', text: renaming}
  - {sql: "ALTER SECRET b SET COMMENT = 'c'", error: '002003', text: Secret 'D.PUBLIC.B'}
  - {sql: "ALTER SECRET IF EXISTS b SET COMMENT = 'c'", status: *done}
  - {sql: "ALTER SECRET a SET TAG t = 'v'", status: *done}
  - {sql: ALTER SECRET a UNSET TAG t, status: *done}
  - {sql: DROP SECRET IF EXISTS b, status: Drop statement executed successfully (B already dropped).}

# https://docs.snowflake.com/en/user-guide/security-access-control-privileges#secret-privileges
privileges:
  - CREATE DATABASE d
  - CREATE SECRET a TYPE = GENERIC_STRING SECRET_STRING = 'x'
  - GRANT USAGE ON DATABASE d TO ROLE r2
  - GRANT USAGE ON SCHEMA d.public TO ROLE r2
  - {as: R2, sql: SHOW SECRETS IN DATABASE d, rows: []}
  - {sql: "CREATE SECRET d.public.b TYPE = GENERIC_STRING SECRET_STRING = 'x'", error: '003001', text: schema}
  - {as: R, sql: 'GRANT USAGE, READ ON SECRET d.public.a TO ROLE r2', status: *done}
  - {as: R2, sql: DESC SECRET d.public.a, rows: [{name: A}]}
  - {sql: "ALTER SECRET d.public.a SET SECRET_STRING = 'y'", error: '003001', text: secret}
  - {as: R, sql: GRANT MODIFY ON SECRET d.public.a TO ROLE r2, status: *done}
  - {as: R2, sql: "ALTER SECRET d.public.a SET SECRET_STRING = 'y'", status: *done}
  - {sql: DROP SECRET d.public.a, error: '003001', text: secret}

# seen: terraform-provider-snowflake, pkg/sdk/testint/secrets_gen_integration_test.go
OAuth flows:
  - {as: ACCOUNTADMIN, sql: CREATE DATABASE d}
  - >-
    CREATE SECURITY INTEGRATION i TYPE = API_AUTHENTICATION AUTH_TYPE = OAUTH2 ENABLED = TRUE OAUTH_CLIENT_ID = 'c'
    OAUTH_CLIENT_SECRET = 's' OAUTH_ALLOWED_SCOPES = ('foo', 'bar')
  - CREATE SECRET a TYPE = OAUTH2 API_AUTHENTICATION = i
  - {sql: DESC SECRET a, rows: [{secret_type: OAUTH2, oauth_scopes: null, integration_name: I}]}
  - ALTER SECRET a SET OAUTH_SCOPES = ('foo', 'bar')
  - {sql: SHOW SECRETS, rows: [{oauth_scopes: '[foo, bar]'}]}
  - {sql: "ALTER SECRET a SET OAUTH_SCOPES = ('baz')", error: '999999', text: not allowed by integration I}
  - ALTER SECRET a SET OAUTH_SCOPES = ()
  - {sql: DESC SECRET a, rows: [{oauth_scopes: null}]}
  - CREATE SECRET b TYPE = OAUTH2 OAUTH_REFRESH_TOKEN = 't' OAUTH_REFRESH_TOKEN_EXPIRY_TIME = '2030-01-01' API_AUTHENTICATION = i
  - {sql: DESC SECRET b, rows: [{oauth_refresh_token_expiry_time: 1893456000000}]}
  - ALTER SECRET b SET OAUTH_REFRESH_TOKEN = 'u' OAUTH_REFRESH_TOKEN_EXPIRY_TIME = '2030-01-01 12:00 +0100'
  - {sql: DESC SECRET b, rows: [{oauth_refresh_token_expiry_time: 1893495600000}]}
  - {sql: "ALTER SECRET b SET OAUTH_REFRESH_TOKEN_EXPIRY_TIME = 'soon'", error: '001422', text: soon}
  - {sql: "ALTER SECRET b SET OAUTH_SCOPES = ('foo')", error: '999999', text: different OAuth flows}
  - CREATE NETWORK RULE r TYPE = HOST_PORT MODE = EGRESS VALUE_LIST = ('example.com')
  - CREATE EXTERNAL ACCESS INTEGRATION e ALLOWED_NETWORK_RULES = (r) ALLOWED_API_AUTHENTICATION_INTEGRATIONS = (i) ENABLED = TRUE
  - {sql: DESC INTEGRATION e, rows: [{}, {}, {}, {property: ALLOWED_API_AUTHENTICATION_INTEGRATIONS, property_value: '[I]'}, {}]}
  - {sql: CREATE SECRET c TYPE = OAUTH2 API_AUTHENTICATION = e, error: '999999', text: is not a security integration}
