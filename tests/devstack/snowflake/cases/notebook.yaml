# seen: terraform-provider-snowflake, pkg/sdk/testint/notebooks_integration_test.go
an empty notebook has defaults:
  - {provided: {INTEGRATION: [E], SECRET: [D.PUBLIC.K]}}
  - CREATE DATABASE d
  - CREATE WAREHOUSE wh
  - {sql: CREATE NOTEBOOK n, status: Notebook N successfully created.}
  - {sql: SHOW NOTEBOOKS, rows: [{name: N, comment: null, owner: R, query_warehouse: null, owner_role_type: ROLE, code_warehouse: SYSTEM$STREAMLIT_NOTEBOOK_WH}]}
  - {sql: DESCRIBE NOTEBOOK n, rows: [{title: null, main_file: notebook_app.ipynb, compute_pool: null, import_urls: '[]', external_access_integrations: '[]', external_access_secrets: '{}', idle_auto_shutdown_time_seconds: 1800, runtime_environment_version: WH-RUNTIME-2.0, default_version: LAST, default_version_source_location_uri: null, live_version_location_uri: null}]}
  - {sql: ALTER NOTEBOOK n SET COMMENT = 'c' QUERY_WAREHOUSE = wh WAREHOUSE = wh IDLE_AUTO_SHUTDOWN_TIME_SECONDS = 3600 MAIN_FILE = 'a.ipynb', status: Statement executed successfully.}
  - {sql: DESCRIBE NOTEBOOK n, rows: [{comment: c, query_warehouse: WH, code_warehouse: WH, idle_auto_shutdown_time_seconds: 3600, main_file: a.ipynb}]}
  - {sql: ALTER NOTEBOOK n SET RUNTIME_NAME = 'SYSTEM$BASIC_RUNTIME' COMPUTE_POOL = SYSTEM_COMPUTE_POOL_CPU EXTERNAL_ACCESS_INTEGRATIONS = (e) SECRETS = ('k' = d.public.k), status: Statement executed successfully.}
  - {sql: DESCRIBE NOTEBOOK n, rows: [{runtime_name: SYSTEM$BASIC_RUNTIME, compute_pool: SYSTEM_COMPUTE_POOL_CPU, external_access_integrations: '[E]', external_access_secrets: '{"k": "D.PUBLIC.K"}'}]}
  - {sql: 'ALTER NOTEBOOK n UNSET QUERY_WAREHOUSE, WAREHOUSE', error: '999999', text: separate}
  - {sql: 'ALTER NOTEBOOK n UNSET COMMENT, QUERY_WAREHOUSE, SECRETS, RUNTIME_NAME, COMPUTE_POOL, EXTERNAL_ACCESS_INTEGRATIONS, RUNTIME_ENVIRONMENT_VERSION', status: Statement executed successfully.}
  - {sql: ALTER NOTEBOOK n UNSET WAREHOUSE, status: Statement executed successfully.}
  - {sql: DESCRIBE NOTEBOOK n, rows: [{comment: null, query_warehouse: null, compute_pool: null, code_warehouse: SYSTEM$STREAMLIT_NOTEBOOK_WH}]}
  - {sql: ALTER NOTEBOOK n SET WAREHOUSE = nope, error: 091083, sqlstate: '42601', text: NOPE}
  - {sql: ALTER NOTEBOOK n UNSET IDLE_AUTO_SHUTDOWN_TIME_SECONDS, error: '000002', sqlstate: 0A000, text: UNSET}
  - {sql: ALTER NOTEBOOK n UNSET MAIN_FILE, error: '000002', sqlstate: 0A000, text: UNSET}
  - {sql: ALTER NOTEBOOK n SET TITLE = 't', error: '001420', sqlstate: '22023', text: TITLE}

# https://docs.snowflake.com/en/sql-reference/sql/create-notebook
a notebook from a stage:
  - CREATE DATABASE d
  - CREATE STAGE st
  - {sql: CREATE NOTEBOOK n FROM '@st', error: 002029, sqlstate: '42601', text: MAIN_FILE}
  - {sql: CREATE NOTEBOOK n FROM '@nope' MAIN_FILE = 'a.ipynb', error: '002003', sqlstate: '02000', text: NOPE}
  - {sql: CREATE NOTEBOOK n FROM 'st' MAIN_FILE = 'a.ipynb', error: '001422', sqlstate: '22023', text: FROM}
  - {sql: CREATE NOTEBOOK n IDLE_AUTO_SHUTDOWN_TIME_SECONDS = 59, error: '001422', sqlstate: '22023', text: IDLE}
  - {sql: CREATE NOTEBOOK n IDLE_AUTO_SHUTDOWN_TIME_SECONDS = 259201, error: '001422', sqlstate: '22023', text: IDLE}
  - {sql: CREATE NOTEBOOK n RUNTIME_NAME = 'x', error: '001422', sqlstate: '22023', text: RUNTIME_NAME}
  - {sql: CREATE NOTEBOOK n COMPUTE_POOL = nope, error: '002003', sqlstate: '02000', text: NOPE}
  - {sql: CREATE NOTEBOOK n EXTERNAL_ACCESS_INTEGRATIONS = (nope), error: '002003', sqlstate: '02000', text: NOPE}
  - {sql: CREATE NOTEBOOK n SECRETS = ('k' = d.public.nope), error: '002003', sqlstate: '02000', text: NOPE}
  - {sql: CREATE NOTEBOOK n ROOT_LOCATION = '@st', error: '001420', sqlstate: '22023', text: ROOT_LOCATION}
  - {sql: CREATE NOTEBOOK n FROM '@st/nb' MAIN_FILE = 'a.ipynb' TITLE = 't' DEFAULT_VERSION = FIRST, status: Notebook N successfully created.}
  - {sql: DESCRIBE NOTEBOOK n, rows: [{title: t, default_version: FIRST, default_version_name: VERSION$1, default_version_source_location_uri: '@D.PUBLIC.ST/nb'}]}
  - {sql: CREATE NOTEBOOK n, error: '002002', sqlstate: '42710', text: already exists}
  - {sql: CREATE NOTEBOOK IF NOT EXISTS n, status: 'N already exists, statement succeeded.'}
  - {sql: ALTER NOTEBOOK n ADD LIVE VERSION FROM LAST, status: Statement executed successfully.}
  - {sql: DESCRIBE NOTEBOOK n, rows: [{live_version_location_uri: 'snow://notebook/D.PUBLIC.N/versions/live/'}]}
  - {sql: ALTER NOTEBOOK n ADD LIVE VERSION FROM LAST, error: 099106, sqlstate: '42710', text: already a live version}
  - {sql: ALTER NOTEBOOK n ABORT, status: Statement executed successfully.}
  - {sql: CREATE OR REPLACE NOTEBOOK n, status: Notebook N successfully created.}
  - {sql: DESCRIBE NOTEBOOK n, rows: [{title: null}]}

# https://docs.snowflake.com/en/sql-reference/sql/alter-notebook
rename, drop and privileges:
  - CREATE DATABASE d
  - {sql: CREATE NOTEBOOK n, status: Notebook N successfully created.}
  - {sql: ALTER NOTEBOOK n RENAME TO m, status: Statement executed successfully.}
  - {sql: SHOW NOTEBOOKS LIKE 'm' IN SCHEMA d.public LIMIT 1, rows: [{name: M}]}
  - {sql: DESCRIBE NOTEBOOK n, error: '002003', sqlstate: '02000', text: D.PUBLIC.N}
  - {sql: ALTER NOTEBOOK IF EXISTS n SET COMMENT = 'c', status: Statement executed successfully.}
  - {sql: DROP NOTEBOOK m, status: M successfully dropped.}
  - {sql: SHOW NOTEBOOKS, rows: []}
  - {sql: UNDROP NOTEBOOK m, status: Notebook M successfully restored.}
  - GRANT USAGE ON DATABASE d TO ROLE r2
  - GRANT USAGE ON SCHEMA d.public TO ROLE r2
  - {sql: GRANT USAGE ON NOTEBOOK m TO ROLE r2, status: Statement executed successfully.}
  - {sql: DESCRIBE NOTEBOOK d.public.m, rows: [{owner: R}], as: R2}
  - {sql: SHOW NOTEBOOKS IN ACCOUNT, rows: [{name: M}]}
  - {sql: ALTER NOTEBOOK d.public.m SET COMMENT = 'c', error: '003001', sqlstate: '42501', text: Insufficient}
  - {sql: SHOW NOTEBOOKS IN DATABASE d STARTS WITH 'M', rows: [{name: M}]}
  - {sql: SHOW NOTEBOOKS LIKE 'n' IN ACCOUNT, rows: []}
  - {sql: DROP NOTEBOOK d.public.m, error: '003001', sqlstate: '42501', text: Insufficient}
  - {sql: CREATE NOTEBOOK d.public.n, error: '003001', sqlstate: '42501', text: Insufficient}
