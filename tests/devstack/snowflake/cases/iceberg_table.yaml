# seen: pkg/sdk/testint/iceberg_tables_integration_test.go of the Terraform provider.
Snowflake-managed table:
  - CREATE DATABASE d
  - {sql: "CREATE ICEBERG TABLE t (a INT NOT NULL, b STRING, c TIMESTAMP_NTZ, d ARRAY(LONG))", status: Table T successfully created.}
  - sql: SHOW ICEBERG TABLES
    rows: [{name: T, external_volume_name: SNOWFLAKE_MANAGED, catalog_name: SNOWFLAKE, iceberg_table_type: MANAGED,
            can_write_metadata: Y, partition_specs: '[{"spec-id": 0, "fields": []}]', iceberg_table_format_version: 2}]
  - {sql: SHOW TABLES, rows: [{name: T, is_iceberg: Y, change_tracking: 'ON'}]}
  - sql: DESCRIBE ICEBERG TABLE t
    rows: [{type: 'NUMBER(10,0)'}, {type: VARCHAR(134217728), source iceberg type: string}, {type: TIMESTAMP_NTZ(6)}, {type: 'ARRAY(NUMBER(19,0))'}]
  - {sql: ALTER ICEBERG TABLE t ALTER COLUMN a SET DATA TYPE LONG, status: Statement executed successfully.}
  - {sql: ALTER ICEBERG TABLE t ALTER COLUMN a SET DATA TYPE INT, error: '002108', text: cannot change column}
  - {sql: ALTER ICEBERG TABLE t ADD COLUMN e DOUBLE, status: Statement executed successfully.}
  - {sql: ALTER ICEBERG TABLE t RENAME COLUMN e TO f, status: Statement executed successfully.}
  - {sql: ALTER ICEBERG TABLE t ALTER COLUMN f COMMENT 'c', status: Statement executed successfully.}
  - {sql: ALTER ICEBERG TABLE t DROP COLUMN f, status: Statement executed successfully.}
  - {sql: ALTER ICEBERG TABLE t CLUSTER BY (a), status: Statement executed successfully.}
  - {sql: ALTER ICEBERG TABLE t DROP CLUSTERING KEY, status: Statement executed successfully.}
  - {sql: ALTER ICEBERG TABLE t SET TARGET_FILE_SIZE = '64MB' ERROR_LOGGING = TRUE COMMENT = 'c', status: Statement executed successfully.}
  - {sql: SHOW PARAMETERS LIKE 'TARGET_FILE_SIZE' IN TABLE t, rows: [{value: 64MB, level: TABLE}]}
  - {sql: "ALTER ICEBERG TABLE t UNSET TARGET_FILE_SIZE, COMMENT", status: Statement executed successfully.}
  - {sql: ALTER ICEBERG TABLE t ALTER COLUMN b SET WRITE DEFAULT 'x', error: '093695', text: WRITE DEFAULT}
  - {sql: ALTER ICEBERG TABLE t SET AUTO_REFRESH = TRUE, error: '001420', text: invalid property}
  - {sql: ALTER ICEBERG TABLE t SET STORAGE_SERIALIZATION_POLICY = COMPATIBLE, error: '001420', text: invalid property}
  - {sql: ALTER ICEBERG TABLE t SET CHANGE_TRACKING = FALSE, error: '001435', text: cannot be turned off}
  - {sql: ALTER TABLE t ALTER COLUMN b COMMENT 'c', error: '999999', text: ICEBERG}
  - {sql: CREATE TABLE t (a INT), error: '001998', text: already exists as}
  - GRANT SELECT ON TABLE t TO ROLE r2
  - {sql: ALTER ICEBERG TABLE t RENAME TO u, status: Statement executed successfully.}
  - {sql: DROP ICEBERG TABLE u RESTRICT, status: U successfully dropped.}
  - UNDROP ICEBERG TABLE u

# seen: the same file.
partitions and version 3:
  - CREATE DATABASE d
  - {sql: "CREATE TRANSIENT ICEBERG TABLE t (a INT, b STRING DEFAULT 'x', c VARIANT) PARTITION BY (BUCKET(4, a)) PATH_LAYOUT = HIERARCHICAL ICEBERG_VERSION = 3", status: Table T successfully created.}
  - {sql: SHOW ICEBERG TABLES, rows: [{partition_specs: '[{"spec-id": 0, "fields": [{"name": "A_bucket_4", "transform": "bucket[4]", "source-id": 1, "field-id": 1000}]}]'}]}
  - {sql: ALTER ICEBERG TABLE t ALTER COLUMN b SET WRITE DEFAULT 'y', status: Statement executed successfully.}
  - {sql: DESCRIBE ICEBERG TABLE t TYPE = COLUMNS, rows: [{}, {write default: "'y'"}, {}]}
  - {sql: ALTER ICEBERG TABLE t ALTER COLUMN b DROP WRITE DEFAULT, status: Statement executed successfully.}
  - {sql: ALTER ICEBERG TABLE t CLUSTER BY (a), error: '099207', sqlstate: 0A000}
  - {sql: CREATE ICEBERG TABLE u (a INT) PARTITION BY (b), error: '000904', text: invalid identifier}
  - {sql: CREATE ICEBERG TABLE u, error: '091361', text: column schemas}
  - {sql: CREATE ICEBERG TABLE u (a TIME(3)), error: '091385', text: time type scale}
  - {sql: CREATE ICEBERG TABLE u (a VARIANT), error: '091386', text: Unsupported data type}
  - {sql: CREATE ICEBERG TABLE u (a VARCHAR(5)), error: '091386', text: Unsupported data type}
  - {sql: CREATE ICEBERG TABLE u (a INT IDENTITY), error: '000002', text: Unsupported feature}
  - {sql: CREATE ICEBERG TABLE u (a INT) EXTERNAL_VOLUME = 'v', error: '002003', text: does not exist}
  - {sql: CREATE ICEBERG TABLE u CATALOG = 'c', error: '002003', text: does not exist}

# https://docs.snowflake.com/en/sql-reference/sql/create-iceberg-table
external catalogs:
  - {sql: CREATE DATABASE d, as: ACCOUNTADMIN}
  - {sql: CREATE EXTERNAL VOLUME v STORAGE_LOCATIONS = ((NAME = 'g' STORAGE_PROVIDER = 'GCS' STORAGE_BASE_URL = 'gcs://b')) ALLOW_WRITES = FALSE, status: External volume V successfully created.}
  - {sql: CREATE CATALOG INTEGRATION i CATALOG_SOURCE = OBJECT_STORE TABLE_FORMAT = ICEBERG ENABLED = TRUE, status: Integration I successfully created.}
  - {sql: CREATE CATALOG INTEGRATION e CATALOG_SOURCE = OBJECT_STORE TABLE_FORMAT = DELTA ENABLED = TRUE, status: Integration E successfully created.}
  - {sql: CREATE CATALOG INTEGRATION r CATALOG_SOURCE = ICEBERG_REST TABLE_FORMAT = ICEBERG REST_CONFIG = (CATALOG_URI = 'https://c') REST_AUTHENTICATION = (TYPE = BEARER BEARER_TOKEN = 's') ENABLED = TRUE, status: Integration R successfully created.}
  - {sql: CREATE ICEBERG TABLE f CATALOG = 'i' METADATA_FILE_PATH = 'a.json', error: '002029', text: EXTERNAL_VOLUME}
  - {sql: ALTER DATABASE d SET EXTERNAL_VOLUME = v, status: Statement executed successfully.}
  - {sql: CREATE ICEBERG TABLE m (a INT), error: '999999', text: must allow writes}
  - {sql: CREATE ICEBERG TABLE f CATALOG = 'i' BASE_LOCATION = 'a', error: '002029', text: METADATA_FILE_PATH}
  - {sql: CREATE ICEBERG TABLE f CATALOG = 'i' METADATA_FILE_PATH = 'a.json', status: Table F successfully created.}
  - {sql: ALTER ICEBERG TABLE f REFRESH 'b.json', status: Statement executed successfully.}
  - {sql: ALTER ICEBERG TABLE f SET AUTO_REFRESH = TRUE REPLACE_INVALID_CHARACTERS = TRUE, status: Statement executed successfully.}
  - {sql: ALTER ICEBERG TABLE f UNSET AUTO_REFRESH, error: '000002', text: Unsupported feature}
  - {sql: ALTER ICEBERG TABLE f ADD COLUMN x INT, error: '999999', text: external catalog}
  - {sql: CREATE ICEBERG TABLE g CATALOG = 'e' BASE_LOCATION = 'a/' AUTO_REFRESH = TRUE, status: Table G successfully created.}
  - {sql: ALTER ICEBERG TABLE g SET TARGET_FILE_SIZE = '16MB', error: '001420', text: invalid property}
  - {sql: CREATE ICEBERG TABLE h CATALOG = 'r' CATALOG_TABLE_NAME = 't' CATALOG_NAMESPACE = 'n', status: Table H successfully created.}
  - {sql: ALTER ICEBERG TABLE h SET COMMENT = 'lost' TARGET_FILE_SIZE = '16MB', status: Statement executed successfully.}
  - {sql: SHOW ICEBERG TABLES LIKE 'h', rows: [{iceberg_table_type: UNMANAGED, catalog_name: R, external_volume_name: V, catalog_table_name: t, comment: ''}]}
