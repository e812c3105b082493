# seen: terraform-provider-snowflake, pkg/sdk/testint/cortex_search_services_integration_test.go
columns and properties:
  - CREATE DATABASE d
  - CREATE WAREHOUSE wh
  - CREATE TABLE t (body TEXT, id TEXT, a TEXT, "low" TEXT)
  - {sql: 'CREATE CORTEX SEARCH SERVICE s ON body WAREHOUSE = wh TARGET_LAG = ''2 minutes'' AS SELECT body, id, a FROM t', status: Cortex search service S successfully created.}
  - {sql: SHOW CORTEX SEARCH SERVICES, rows: [{name: S, warehouse: WH, target_lag: 2 minutes, search_column: BODY, attribute_columns: null, columns: 'BODY,ID,A', primary_key_columns: null, scoring_profile_count: 0, comment: ''}]}
  - {sql: DESCRIBE CORTEX SEARCH SERVICE s, rows: [{comment: null, indexing_error: '', embedding_model: snowflake-arctic-embed-m-v1.5, full_index_build_interval_days: null}]}
  - {sql: 'ALTER CORTEX SEARCH SERVICE s SET PRIMARY KEY = (id, a)', status: Statement executed successfully.}
  - {sql: DESCRIBE CORTEX SEARCH SERVICE s, rows: [{primary_key_columns: 'ID,A', full_index_build_interval_days: 1}]}
  - {sql: ALTER CORTEX SEARCH SERVICE s SET ATTRIBUTES (a), status: Statement executed successfully.}
  - {sql: SHOW CORTEX SEARCH SERVICES, rows: [{attribute_columns: A, columns: 'BODY,ID,A'}]}
  - {sql: ALTER CORTEX SEARCH SERVICE s SET TARGET_LAG = '1 hour' FULL_INDEX_BUILD_INTERVAL_DAYS = 30 REQUEST_LOGGING = TRUE AUTO_SUSPEND = 1800 COMMENT = 'c', status: Statement executed successfully.}
  - {sql: DESCRIBE CORTEX SEARCH SERVICE s, rows: [{target_lag: 1 hour, full_index_build_interval_days: 30, comment: c}]}
  - {sql: ALTER CORTEX SEARCH SERVICE s SET AUTO_SUSPEND = NULL, status: Statement executed successfully.}
  - {sql: ALTER CORTEX SEARCH SERVICE s SET FULL_INDEX_BUILD_INTERVAL_DAYS = 0 COMMENT = '', status: Statement executed successfully.}
  - {sql: ALTER CORTEX SEARCH SERVICE s UNSET PRIMARY KEY, status: Statement executed successfully.}
  - {sql: ALTER CORTEX SEARCH SERVICE s UNSET ATTRIBUTES, status: Statement executed successfully.}
  - {sql: SHOW CORTEX SEARCH SERVICES, rows: [{attribute_columns: null, primary_key_columns: null}]}
  - {sql: ALTER CORTEX SEARCH SERVICE s UNSET COMMENT, error: '000002', sqlstate: 0A000, text: UNSET}
  - {sql: ALTER CORTEX SEARCH SERVICE s SET PRIMARY KEY (id), error: '001003', sqlstate: '42000', text: '''('''}
  - {sql: ALTER CORTEX SEARCH SERVICE s SET ATTRIBUTES a, error: '001003', sqlstate: '42000', text: '''a'''}
  - {sql: ALTER CORTEX SEARCH SERVICE s SET ATTRIBUTES (nope), error: 000904, sqlstate: '42000', text: NOPE}
  - {sql: ALTER CORTEX SEARCH SERVICE s SET EMBEDDING_MODEL = 'voyage-multilingual-2', error: '001420', sqlstate: '22023', text: EMBEDDING_MODEL}
  - {sql: ALTER CORTEX SEARCH SERVICE s RENAME TO u, error: '000002', sqlstate: 0A000, text: renaming}
  - {sql: DROP CORTEX SEARCH SERVICE s, status: S successfully dropped.}
  - {sql: SHOW CORTEX SEARCH SERVICES, rows: []}
  - {sql: DESCRIBE CORTEX SEARCH SERVICE s, error: '002003', sqlstate: '02000', text: D.PUBLIC.S}
  - {sql: 'CREATE CORTEX SEARCH SERVICE s ON body WAREHOUSE = wh TARGET_LAG = ''2 minutes'' AS SELECT body, "low" FROM t', error: '399115', sqlstate: '42601', text: reserved word "low" not allowed}

# https://docs.snowflake.com/en/sql-reference/sql/alter-cortex-search
indexing and serving states:
  - {startup_seconds: 60}
  - CREATE DATABASE d
  - CREATE WAREHOUSE wh
  - CREATE TABLE t (body TEXT, id TEXT, a TEXT, "low" TEXT)
  - {sql: 'CREATE CORTEX SEARCH SERVICE s ON body PRIMARY KEY (id) ATTRIBUTES a, id WAREHOUSE = wh TARGET_LAG = ''2 minutes'' EMBEDDING_MODEL = ''voyage-multilingual-2'' REFRESH_MODE = FULL INITIALIZE = ON_SCHEDULE AS SELECT body, id, a FROM t', status: Cortex search service S successfully created.}
  - {sql: DESCRIBE CORTEX SEARCH SERVICE s, rows: [{attribute_columns: 'A,ID', indexing_state: ACTIVE, serving_state: INITIALIZING}]}
  - {sql: DESCRIBE CORTEX SEARCH SERVICE s, rows: [{serving_state: ACTIVE}], later: 60}
  - {sql: ALTER CORTEX SEARCH SERVICE s SUSPEND INDEXING, status: Statement executed successfully.}
  - {sql: DESCRIBE CORTEX SEARCH SERVICE s, rows: [{indexing_state: SUSPENDED, serving_state: ACTIVE}]}
  - {sql: ALTER CORTEX SEARCH SERVICE s SUSPEND, status: Statement executed successfully.}
  - {sql: ALTER CORTEX SEARCH SERVICE s RESUME SERVING, status: Statement executed successfully.}
  - {sql: DESCRIBE CORTEX SEARCH SERVICE s, rows: [{indexing_state: SUSPENDED, serving_state: ACTIVE}]}
  - {sql: ALTER CORTEX SEARCH SERVICE s RESUME, status: Statement executed successfully.}
  - {sql: ALTER CORTEX SEARCH SERVICE s REFRESH, status: Statement executed successfully.}
  - {sql: ALTER CORTEX SEARCH SERVICE s SUSPEND ALL, error: '001003', sqlstate: '42000', text: ALL}
  - DROP TABLE t
  - {sql: DESCRIBE CORTEX SEARCH SERVICE s, rows: [{indexing_error: A base table of the service was dropped or replaced.}]}
  - GRANT USAGE ON DATABASE d TO ROLE r2
  - GRANT USAGE ON SCHEMA d.public TO ROLE r2
  - {sql: GRANT USAGE ON CORTEX SEARCH SERVICE s TO ROLE r2, status: Statement executed successfully.}
  - {sql: SHOW CORTEX SEARCH SERVICES IN ACCOUNT, rows: [{name: S}], as: R2}
  - {sql: ALTER CORTEX SEARCH SERVICE d.public.s SUSPEND, error: '003001', sqlstate: '42501', text: Insufficient}

# https://docs.snowflake.com/en/sql-reference/sql/create-cortex-search
invalid services are rejected:
  - CREATE DATABASE d
  - CREATE WAREHOUSE wh
  - CREATE TABLE t (body TEXT, id TEXT, a TEXT, "low" TEXT)
  - {sql: CREATE CORTEX SEARCH SERVICE s ON body WAREHOUSE = wh TARGET_LAG = '2 minutes', error: '001003', sqlstate: '42000', text: EOF}
  - {sql: 'CREATE CORTEX SEARCH SERVICE s ON body WAREHOUSE = wh AS SELECT body, id, a FROM t', error: 002029, sqlstate: '42601', text: TARGET_LAG}
  - {sql: 'CREATE CORTEX SEARCH SERVICE s ON body TARGET_LAG = ''1 day'' AS SELECT body, id, a FROM t', error: 002029, sqlstate: '42601', text: WAREHOUSE}
  - {sql: 'CREATE CORTEX SEARCH SERVICE s ON body WAREHOUSE = wh TARGET_LAG = ''59 seconds'' AS SELECT body, id, a FROM t', error: '001422', sqlstate: '22023', text: TARGET_LAG}
  - {sql: 'CREATE CORTEX SEARCH SERVICE s ON body WAREHOUSE = nope TARGET_LAG = ''1 day'' AS SELECT body, id, a FROM t', error: 091083, sqlstate: '42601', text: NOPE}
  - {sql: CREATE CORTEX SEARCH SERVICE s ON body WAREHOUSE = wh TARGET_LAG = '2 minutes' AS SELECT id FROM t, error: 000904, sqlstate: '42000', text: BODY}
  - {sql: CREATE CORTEX SEARCH SERVICE s ON body WAREHOUSE = wh TARGET_LAG = '2 minutes' AS SELECT body FROM nope, error: '002003', sqlstate: 42S02, text: NOPE}
  - {sql: 'CREATE CORTEX SEARCH SERVICE s ON body ATTRIBUTES body WAREHOUSE = wh TARGET_LAG = ''2 minutes'' AS SELECT body, id, a FROM t', error: '999999', text: cannot be an attribute}
  - {sql: 'CREATE CORTEX SEARCH SERVICE s ON body WAREHOUSE = wh TARGET_LAG = ''2 minutes'' EMBEDDING_MODEL = ''x'' AS SELECT body, id, a FROM t', error: '001422', sqlstate: '22023', text: EMBEDDING_MODEL}
  - {sql: 'CREATE CORTEX SEARCH SERVICE s ON body WAREHOUSE = wh TARGET_LAG = ''2 minutes'' AS SELECT body, id, a FROM t', status: Cortex search service S successfully created.}
  - {sql: 'CREATE CORTEX SEARCH SERVICE s ON body WAREHOUSE = wh TARGET_LAG = ''2 minutes'' AS SELECT body, id, a FROM t', error: '002002', sqlstate: '42710', text: already exists}
  - {sql: 'CREATE OR REPLACE CORTEX SEARCH SERVICE s ON body WAREHOUSE = wh TARGET_LAG = ''2 minutes'' AS SELECT body, id, a FROM t', status: Cortex search service S successfully created.}
