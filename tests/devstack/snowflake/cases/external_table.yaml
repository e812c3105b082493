# seen: terraform-provider-snowflake, pkg/sdk/testint/external_tables_integration_test.go
defaults and files:
  - CREATE DATABASE d
  - CREATE STAGE s URL = 's3://b/r/'
  - {sql: CREATE EXTERNAL TABLE x LOCATION = @s FILE_FORMAT = (TYPE = JSON), status: Table X successfully created.}
  - {sql: SHOW EXTERNAL TABLES, rows: [{name: X, invalid: 'false', stage: '@D.PUBLIC.S', location: 's3://b/r/', file_format_type: JSON, table_format: UNSPECIFIED}]}
  - {sql: DESCRIBE EXTERNAL TABLE x TYPE = COLUMNS, rows: [{name: VALUE, type: VARIANT, kind: COLUMN, 'null?': Y, comment: The value of this row}]}
  - {sql: DESCRIBE EXTERNAL TABLE x TYPE = STAGE, columns: [parent_property, property, property_type, property_value, property_default]}
  - {sql: ALTER EXTERNAL TABLE x REFRESH, status: Statement executed successfully.}
  - {sql: ALTER EXTERNAL TABLE x REFRESH 'p', status: Statement executed successfully.}
  - {sql: 'ALTER EXTERNAL TABLE x ADD FILES (''a'', ''b'')', status: Statement executed successfully.}
  - {sql: ALTER EXTERNAL TABLE x REMOVE FILES ('a'), status: Statement executed successfully.}
  - {sql: ALTER EXTERNAL TABLE x SET AUTO_REFRESH = FALSE, status: Statement executed successfully.}
  - {sql: SHOW EXTERNAL TABLES, rows: [{notification_channel: null}]}
  - {sql: ALTER EXTERNAL TABLE x UNSET AUTO_REFRESH, error: '000002', text: Unsupported}
  - {sql: ALTER EXTERNAL TABLE x ADD PARTITION (p = 'a') LOCATION 'a', error: '999999', text: partition type}
  - {sql: DROP EXTERNAL TABLE x RESTRICT, status: X successfully dropped.}
  - {sql: SHOW EXTERNAL TABLES, rows: []}

# seen: terraform-provider-snowflake, pkg/sdk/testint/external_tables_integration_test.go
user-specified partitions:
  - CREATE DATABASE d
  - CREATE STAGE s URL = 's3://b/r/'
  - {sql: 'CREATE EXTERNAL TABLE x (p DATE AS (parse_json(metadata$external_table_partition):d::date)) PARTITION BY (p) PARTITION_TYPE = USER_SPECIFIED LOCATION = @s FILE_FORMAT = (TYPE = JSON)', status: Table X successfully created.}
  - {sql: ALTER EXTERNAL TABLE x ADD PARTITION (p = '2026-01-01') LOCATION 'a', status: Statement executed successfully.}
  - {sql: ALTER EXTERNAL TABLE x ADD PARTITION (p = '2026-01-01') LOCATION 'a', error: '999999', text: already exists}
  - {sql: ALTER EXTERNAL TABLE x ADD PARTITION (q = 'b') LOCATION 'b', error: '999999', text: not a partition column}
  - {sql: ALTER EXTERNAL TABLE x ADD PARTITION (p = 7) LOCATION 'b', error: '001003', sqlstate: '42000'}
  - {sql: ALTER EXTERNAL TABLE x DROP PARTITION LOCATION 'a', status: Statement executed successfully.}
  - {sql: ALTER EXTERNAL TABLE x REFRESH, error: '999999', text: partition type}
  - {sql: ALTER EXTERNAL TABLE x SET AUTO_REFRESH = TRUE, error: '999999', text: AUTO_REFRESH}
  - {sql: ALTER TABLE x DROP COLUMN p, error: '999999', text: partition column}

# https://docs.snowflake.com/en/sql-reference/sql/create-external-table
required and exclusive properties:
  - CREATE DATABASE d
  - CREATE STAGE s URL = 's3://b/r/'
  - CREATE STAGE i
  - CREATE STAGE g URL = 'azure://a.blob.core.windows.net/c/'
  - {sql: CREATE EXTERNAL TABLE x FILE_FORMAT = (TYPE = JSON), error: '001003', text: syntax error}
  - {sql: CREATE EXTERNAL TABLE x LOCATION = @s, error: 002029, text: FILE_FORMAT}
  - {sql: CREATE EXTERNAL TABLE x LOCATION = @i FILE_FORMAT = (TYPE = JSON), error: '999999', text: internal stage}
  - {sql: CREATE EXTERNAL TABLE x LOCATION = @nope FILE_FORMAT = (TYPE = JSON), error: '002003', text: NOPE}
  - {sql: CREATE EXTERNAL TABLE x LOCATION = @s FILE_FORMAT = (TYPE = XML), error: '000002', text: XML}
  - {sql: CREATE EXTERNAL TABLE x (a INT) LOCATION = @s FILE_FORMAT = (TYPE = JSON), error: '999999', text: defining expression}
  - {sql: CREATE EXTERNAL TABLE x (a INT AS (b)) LOCATION = @s FILE_FORMAT = (TYPE = JSON), error: 000904, text: invalid identifier}
  - {sql: 'CREATE EXTERNAL TABLE x (a INT AS (value:a::INT)) PARTITION BY (a) LOCATION = @s FILE_FORMAT = (TYPE = JSON)', error: '999999', text: METADATA$FILENAME}
  - {sql: CREATE EXTERNAL TABLE x LOCATION = @s FILE_FORMAT = (TYPE = JSON) PARTITION_TYPE = USER_SPECIFIED PATTERN = 'a', error: '001425', text: PATTERN}
  - {sql: CREATE EXTERNAL TABLE x LOCATION = @s FILE_FORMAT = (TYPE = JSON) TABLE_FORMAT = DELTA, error: '999999', text: REFRESH_ON_CREATE}
  - {sql: CREATE EXTERNAL TABLE x LOCATION = @s FILE_FORMAT = (TYPE = JSON) INTEGRATION = 'N', error: '999999', text: storage provider}
  - {sql: CREATE EXTERNAL TABLE x LOCATION = @g FILE_FORMAT = (TYPE = JSON) AUTO_REFRESH = TRUE, error: '999999', text: INTEGRATION}
  - {sql: CREATE EXTERNAL TABLE x WITH LOCATION = @d.public.s/y=2026/01-a/ REFRESH_ON_CREATE = FALSE AUTO_REFRESH = FALSE FILE_FORMAT = (TYPE = PARQUET) TABLE_FORMAT = DELTA, status: Table X successfully created.}
  - {sql: SHOW EXTERNAL TABLES, rows: [{location: 's3://b/r/y=2026/01-a/', table_format: DELTA}]}

# https://docs.snowflake.com/en/sql-reference/sql/alter-table
columns and comments are changed with ALTER TABLE:
  - CREATE DATABASE d
  - CREATE STAGE s URL = 's3://b/r/'
  - {sql: 'CREATE EXTERNAL TABLE x (a INT AS (value:a::INT) NOT NULL) LOCATION = @s FILE_FORMAT = (TYPE = JSON)', status: Table X successfully created.}
  - {sql: SHOW TABLES, rows: [{name: X, is_external: Y}]}
  - {sql: ALTER TABLE x ADD COLUMN f VARCHAR AS (metadata$filename), status: Statement executed successfully.}
  - {sql: ALTER TABLE x ADD COLUMN c INT, error: '999999', text: defining expression}
  - {sql: ALTER TABLE x RENAME COLUMN a TO b, status: Statement executed successfully.}
  - {sql: ALTER TABLE x DROP COLUMN f, status: Statement executed successfully.}
  - {sql: DESCRIBE EXTERNAL TABLE x, rows: [{name: VALUE}, {name: B, kind: VIRTUAL, 'null?': N}]}
  - {sql: ALTER EXTERNAL TABLE x SET COMMENT = 'c', error: '001420', text: COMMENT}
  - {sql: COMMENT ON TABLE x IS 'c', status: Statement executed successfully.}
  - {sql: SHOW EXTERNAL TABLES, rows: [{comment: c}]}
  - {sql: DROP TABLE x, error: '999999', text: Object found is of type}

# https://docs.snowflake.com/en/user-guide/tables-external-intro
stage and file format:
  - CREATE DATABASE d
  - CREATE STAGE s URL = 's3://b/r/'
  - CREATE FILE FORMAT f TYPE = CSV
  - {sql: CREATE EXTERNAL TABLE x LOCATION = '@s/a b/' FILE_FORMAT = (FORMAT_NAME = 'd.public.f'), status: Table X successfully created.}
  - {sql: SHOW EXTERNAL TABLES, rows: [{file_format_name: D.PUBLIC.F, location: 's3://b/r/a b/'}]}
  - {sql: DROP FILE FORMAT f, error: '999999', text: external table X}
  - ALTER STAGE s SET URL = 's3://b/other/'
  - {sql: SHOW EXTERNAL TABLES, rows: [{invalid: 'true'}]}
  - {sql: ALTER EXTERNAL TABLE x REFRESH, error: 091093, text: location altered}

# seen: terraform-provider-snowflake, pkg/sdk/testint/streams_gen_integration_test.go
streams:
  - CREATE DATABASE d
  - CREATE STAGE s URL = 's3://b/r/'
  - CREATE EXTERNAL TABLE x LOCATION = @s FILE_FORMAT = (TYPE = JSON)
  - {sql: CREATE STREAM r ON EXTERNAL TABLE x, error: '999999', text: INSERT_ONLY}
  - {sql: CREATE STREAM r ON EXTERNAL TABLE x INSERT_ONLY = TRUE, status: Stream R successfully created.}
  - {sql: SHOW STREAMS, rows: [{source_type: External Table, mode: INSERT_ONLY, table_name: D.PUBLIC.X}]}
