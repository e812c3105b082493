# seen: terraform-provider-snowflake, pkg/sdk/testint/git_repositories_integration_test.go
create, alter and drop:
  - &database {as: ACCOUNTADMIN, sql: CREATE DATABASE d}
  - &secret CREATE SECRET s TYPE = PASSWORD USERNAME = 'u' PASSWORD = 'p'
  - &integration CREATE API INTEGRATION i API_PROVIDER = git_https_api API_ALLOWED_PREFIXES = ('https://git.test/o') ENABLED = TRUE
  - CREATE API INTEGRATION j API_PROVIDER = git_https_api API_ALLOWED_PREFIXES = ('https://git.test') ENABLED = TRUE
  - {sql: CREATE GIT REPOSITORY g ORIGIN = 'https://git.test/o/r.git' API_INTEGRATION = i, status: &created Git Repository G successfully created.}
  - sql: SHOW GIT REPOSITORIES
    columns: &columns [created_on, name, database_name, schema_name, origin, api_integration, git_credentials, owner, owner_role_type,
                       comment, last_fetched_at]
    rows: [{name: G, origin: 'https://git.test/o/r.git', api_integration: I, git_credentials: null, comment: null, owner: ACCOUNTADMIN}]
  - {sql: DESCRIBE GIT REPOSITORY g, columns: *columns}
  - {sql: ALTER GIT REPOSITORY g SET API_INTEGRATION = j GIT_CREDENTIALS = s COMMENT = 'c', status: &done Statement executed successfully.}
  - {sql: DESC GIT REPOSITORY g, rows: [{api_integration: J, git_credentials: D.PUBLIC.S, comment: c}]}
  - {sql: 'ALTER GIT REPOSITORY g UNSET GIT_CREDENTIALS, COMMENT', status: *done}
  - {sql: SHOW GIT REPOSITORIES LIKE 'g' IN SCHEMA d.public, rows: [{git_credentials: null, comment: null}]}
  - {sql: CREATE GIT REPOSITORY IF NOT EXISTS g ORIGIN = 'https://git.test/o/r.git' API_INTEGRATION = i, status: 'G already exists, statement succeeded.'}
  - {sql: CREATE OR REPLACE GIT REPOSITORY g ORIGIN = 'https://git.test/o/r.git' API_INTEGRATION = i GIT_CREDENTIALS = d.public.s COMMENT = 'c', status: *created}
  - {sql: SHOW GIT REPOSITORIES IN DATABASE d, rows: [{git_credentials: D.PUBLIC.S}]}
  - {sql: SHOW GIT REPOSITORIES LIKE 'x' IN ACCOUNT, rows: []}
  - {sql: SHOW GIT BRANCHES IN GIT REPOSITORY g, columns: [name, path, checkouts, commit_hash], rows: [{path: /branches/main}]}
  - {sql: SHOW GIT BRANCHES LIKE 'x' IN g, rows: []}
  - {sql: SHOW GIT TAGS IN g, columns: [name, path, commit_hash, author, message], rows: []}
  - {sql: DROP GIT REPOSITORY g, status: G successfully dropped.}
  - {sql: DROP GIT REPOSITORY IF EXISTS g, status: Drop statement executed successfully (G already dropped).}
  - {sql: DROP GIT REPOSITORY g, error: '002003', text: D.PUBLIC.G}
  - {sql: SHOW GIT TAGS IN g, error: '002003', text: D.PUBLIC.G}

# https://docs.snowflake.com/en/sql-reference/sql/create-git-repository
the integration must allow the origin and the secret:
  - *database
  - *secret
  - *integration
  - CREATE SECRET token TYPE = GENERIC_STRING SECRET_STRING = 'x'
  - {sql: CREATE GIT REPOSITORY g ORIGIN = 'https://git.test/o/r.git', error: '002029', text: API_INTEGRATION}
  - {sql: CREATE GIT REPOSITORY g API_INTEGRATION = i, error: '002029', text: ORIGIN}
  - {sql: CREATE GIT REPOSITORY g ORIGIN = 'git@git.test:o/r' API_INTEGRATION = i, error: '001422', text: ORIGIN}
  - {sql: CREATE GIT REPOSITORY g ORIGIN = 'https://git.test/x' API_INTEGRATION = i, error: '999999', text: is not allowed by integration I}
  - {sql: CREATE GIT REPOSITORY g ORIGIN = 'https://git.test/o/r.git' API_INTEGRATION = nope, error: '002003', text: Integration 'NOPE'}
  - {sql: CREATE GIT REPOSITORY g ORIGIN = 'https://git.test/o/r.git' API_INTEGRATION = i GIT_CREDENTIALS = nope, error: '002003', text: Secret 'D.PUBLIC.NOPE'}
  - {sql: CREATE GIT REPOSITORY g ORIGIN = 'https://git.test/o/r.git' API_INTEGRATION = i GIT_CREDENTIALS = token, error: '999999', text: must be of type PASSWORD}
  - {sql: ALTER API INTEGRATION i SET ALLOWED_AUTHENTICATION_SECRETS = none, status: *done}
  - {sql: CREATE GIT REPOSITORY g ORIGIN = 'https://git.test/o/r.git' API_INTEGRATION = i GIT_CREDENTIALS = s, error: '999999', text: Secret 'S' is not allowed}
  - {sql: ALTER API INTEGRATION i SET ALLOWED_AUTHENTICATION_SECRETS = (s), status: *done}
  - {sql: CREATE GIT REPOSITORY g ORIGIN = 'https://git.test/o/r.git' API_INTEGRATION = i GIT_CREDENTIALS = s, status: *created}
  - {sql: CREATE GIT REPOSITORY g ORIGIN = 'https://git.test/o/r.git' API_INTEGRATION = i, error: '002002', text: already exists}

# https://docs.snowflake.com/en/sql-reference/sql/alter-git-repository
fetch and the limits of ALTER:
  - *database
  - *secret
  - *integration
  - {sql: CREATE GIT REPOSITORY g ORIGIN = 'https://git.test/o/r.git' API_INTEGRATION = i GIT_CREDENTIALS = s, status: *created}
  - {sql: ALTER GIT REPOSITORY g FETCH, status: *done}
  - {sql: SHOW GIT REPOSITORIES, rows: [{last_fetched_at: 1800000005000}]}
  - CREATE TAG t
  - {sql: ALTER GIT REPOSITORY g SET TAG t = 'v', status: *done}
  - {sql: ALTER GIT REPOSITORY g UNSET TAG t, status: *done}
  - {sql: ALTER GIT REPOSITORY g SET ORIGIN = 'https://git.test/o/r.git', error: '001420', text: ORIGIN}
  - {sql: ALTER GIT REPOSITORY g UNSET API_INTEGRATION, error: '000002', text: UNSET}
  - {sql: ALTER GIT REPOSITORY g RENAME TO h, error: '000002', text: renaming}
  - {sql: ALTER GIT REPOSITORY h FETCH, error: '002003', text: D.PUBLIC.H}
  - {sql: ALTER GIT REPOSITORY IF EXISTS h SET COMMENT = 'c', status: *done}
  - DROP SECRET s
  - {sql: ALTER GIT REPOSITORY g FETCH, error: '002003', text: Secret 'D.PUBLIC.S'}
  - {sql: ALTER GIT REPOSITORY g UNSET GIT_CREDENTIALS, status: *done}
  - ALTER API INTEGRATION i SET ENABLED = FALSE
  - {sql: ALTER GIT REPOSITORY g FETCH, error: '999999', text: is not enabled}

# https://docs.snowflake.com/en/user-guide/security-access-control-privileges#git-repository-privileges
privileges:
  - *database
  - *integration
  - CREATE GIT REPOSITORY g ORIGIN = 'https://git.test/o/r.git' API_INTEGRATION = i
  - GRANT USAGE ON DATABASE d TO ROLE r2
  - GRANT USAGE ON SCHEMA public TO ROLE r2
  - GRANT USAGE ON INTEGRATION i TO ROLE r2
  - {sql: GRANT READ ON GIT REPOSITORY g TO ROLE r2, status: *done}
  - {as: R2, sql: SHOW GIT BRANCHES IN d.public.g, rows: [{name: main}]}
  - {sql: ALTER GIT REPOSITORY d.public.g FETCH, error: '003001', sqlstate: '42501'}
  - {sql: CREATE GIT REPOSITORY d.public.h ORIGIN = 'https://git.test/o/r.git' API_INTEGRATION = i, error: '003001', text: schema}
  - {as: ACCOUNTADMIN, sql: GRANT WRITE ON GIT REPOSITORY d.public.g TO ROLE r2, status: *done}
  - {as: R2, sql: ALTER GIT REPOSITORY d.public.g FETCH, status: *done}
  - {sql: DROP GIT REPOSITORY d.public.g, error: '003001', sqlstate: '42501'}
