# https://docs.snowflake.com/en/sql-reference/sql/create-pipe
a pipe shows its definition and needs its table and stage:
  - CREATE DATABASE d
  - {sql: CREATE PIPE p AS COPY INTO t FROM @s, error: '002003', text: Table}
  - CREATE TABLE t (a INT)
  - {sql: CREATE PIPE p AS COPY INTO t FROM @s, error: '002003', text: Stage}
  - {sql: "CREATE PIPE p AS COPY INTO t FROM '@s/a b'", error: '002003', text: Stage}
  - CREATE STAGE s
  - {sql: CREATE PIPE p, error: '001003', text: "unexpected '<EOF>'"}
  - {sql: CREATE PIPE p AS, error: '001003', text: "unexpected '<EOF>'"}
  - {sql: CREATE PIPE p AS SELECT 1, error: '001003', text: "unexpected 'SELECT'"}
  - {sql: "CREATE PIPE p COMMENT = 'c' AS copy into t from @s/In", status: Pipe P successfully created.}
  - {sql: SHOW PIPES, rows: [{name: P, owner: R, comment: c, definition: copy into t from @s/In, notification_channel: null, invalid_reason: null}]}
  - {sql: CREATE PIPE p AS COPY INTO t FROM @s, error: '002002', text: already exists}
  - {sql: CREATE PIPE IF NOT EXISTS p AS COPY INTO t FROM @s, rows: [{status: 'P already exists, statement succeeded.'}]}
  - {sql: CREATE OR REPLACE PIPE p AS COPY INTO t FROM @s, status: Pipe P successfully created.}
  - {sql: DESCRIBE PIPE p, rows: [{definition: COPY INTO t FROM @s, comment: ''}]}
  - DROP STAGE s
  - {sql: DESCRIBE PIPE p, rows: [{invalid_reason: The stage of the pipe was dropped.}]}
  - {sql: SELECT SYSTEM$PIPE_STATUS('p') AS s, rows: [{S: '{"executionState":"STOPPED_STAGE_DROPPED","pendingFileCount":0}'}]}
  - DROP TABLE t
  - {sql: SELECT SYSTEM$PIPE_STATUS('p') AS s, rows: [{S: '{"executionState":"STOPPED_MISSING_TABLE","pendingFileCount":0}'}]}
  - {sql: DROP PIPE p, status: P successfully dropped.}
  - {sql: SHOW PIPES, rows: []}
  - {sql: DROP PIPE p, error: '002003', text: does not exist}
  - {sql: DESCRIBE PIPE p, error: '002003', text: does not exist}
  - {sql: SELECT SYSTEM$PIPE_STATUS('p'), error: '002003', text: does not exist}
  - {sql: DROP PIPE IF EXISTS p, effect: []}

# https://docs.snowflake.com/en/user-guide/data-load-snowpipe-manage#changing-the-cloud-parameters-of-the-referenced-stage
a pipe stops when its stage gets another location:
  - CREATE DATABASE d
  - CREATE TABLE t (a INT)
  - CREATE STAGE s URL = 's3://b/'
  - CREATE PIPE p AS COPY INTO t FROM @s
  - ALTER STAGE s SET COMMENT = 'c'
  - {sql: SELECT SYSTEM$PIPE_STATUS('p') AS s, rows: [{S: '{"executionState":"RUNNING","pendingFileCount":0}'}]}
  - ALTER STAGE s SET URL = 's3://c/'
  - {sql: SELECT SYSTEM$PIPE_STATUS('p') AS s, rows: [{S: '{"executionState":"STOPPED_STAGE_ALTERED","pendingFileCount":0}'}]}
  - CREATE OR REPLACE PIPE p AS COPY INTO t FROM @s
  - {sql: SHOW PIPES, rows: [{invalid_reason: null}]}

# https://docs.snowflake.com/en/sql-reference/sql/create-pipe#optional-parameters
automatic loading creates a notification channel:
  - {provided: {INTEGRATION: [NI]}}
  - CREATE DATABASE d
  - CREATE TABLE t (a INT)
  - CREATE STAGE s URL = 's3://b/'
  - {sql: "CREATE PIPE p INTEGRATION = 'NI' AS COPY INTO t FROM @s", error: '999999', text: require AUTO_INGEST}
  - {sql: "CREATE PIPE p AWS_SNS_TOPIC = 'a' AS COPY INTO t FROM @s", error: '999999', text: require AUTO_INGEST}
  - {sql: "CREATE PIPE p AUTO_INGEST = TRUE INTEGRATION = 'X' AS COPY INTO t FROM @s", error: '002003', text: does not exist}
  - {sql: CREATE PIPE p ERROR_INTEGRATION = x AS COPY INTO t FROM @s, error: '002003', text: does not exist}
  - {sql: "CREATE PIPE p AUTO_INGEST = TRUE INTEGRATION = 'NI' AS COPY INTO t FROM @s", status: Pipe P successfully created.}
  - {sql: SHOW PIPES, rows: [{integration: NI, notification_channel: projects/devstack/subscriptions/snowpipe}]}
  - {sql: ALTER PIPE p SET ERROR_INTEGRATION = ni, status: Statement executed successfully.}
  - {sql: SHOW PIPES, rows: [{error_integration: NI}]}
  - {sql: "ALTER PIPE p UNSET ERROR_INTEGRATION, COMMENT", status: Statement executed successfully.}
  - {sql: SHOW PIPES, rows: [{error_integration: null}]}

# https://docs.snowflake.com/en/sql-reference/sql/alter-pipe
a pipe inherits the pause of its schema unless it has its own value:
  - CREATE DATABASE d
  - CREATE TABLE t (a INT)
  - {sql: CREATE PIPE p AS COPY INTO t FROM @%t, status: Pipe P successfully created.}
  - {sql: SELECT SYSTEM$PIPE_STATUS('p') AS s, rows: &running [{S: '{"executionState":"RUNNING","pendingFileCount":0}'}]}
  - ALTER SCHEMA public SET PIPE_EXECUTION_PAUSED = TRUE
  - {sql: SELECT SYSTEM$PIPE_STATUS('p') AS s, rows: &paused [{S: '{"executionState":"PAUSED","pendingFileCount":0}'}]}
  - {sql: ALTER PIPE p SET PIPE_EXECUTION_PAUSED = FALSE, status: Statement executed successfully.}
  - {sql: SELECT SYSTEM$PIPE_STATUS('p') AS s, rows: *running}
  - {sql: ALTER PIPE p UNSET PIPE_EXECUTION_PAUSED, status: Statement executed successfully.}
  - {sql: SELECT SYSTEM$PIPE_STATUS('p') AS s, rows: *paused}
  - {sql: ALTER PIPE p RENAME TO q, error: '000002', text: renaming PIPE}
  - {sql: ALTER PIPE q SET PIPE_EXECUTION_PAUSED = TRUE, error: '002003', text: does not exist}

# https://docs.snowflake.com/en/user-guide/data-load-snowpipe-manage
OPERATE allows pausing but no other change:
  - CREATE DATABASE d
  - CREATE TABLE t (a INT)
  - CREATE PIPE p AS COPY INTO t FROM @%t
  - {as: ACCOUNTADMIN, sql: CREATE ROLE operator}
  - {as: R, sql: GRANT USAGE ON DATABASE d TO ROLE operator}
  - GRANT USAGE ON SCHEMA d.public TO ROLE operator
  - {as: OPERATOR, sql: SHOW PIPES IN DATABASE d, rows: []}
  - {as: R, sql: GRANT OPERATE ON PIPE d.public.p TO ROLE operator, status: Statement executed successfully.}
  - {as: OPERATOR, sql: SHOW PIPES IN DATABASE d, rows: [{name: P}]}
  - {sql: ALTER PIPE d.public.p SET PIPE_EXECUTION_PAUSED = TRUE, status: Statement executed successfully.}
  - {sql: "ALTER PIPE d.public.p SET COMMENT = 'c'", error: '003001', text: Insufficient privileges}
  - {sql: SELECT SYSTEM$PIPE_STATUS('d.public.p'), error: '003001', text: Insufficient privileges}
  - {sql: DROP PIPE d.public.p, error: '003001', text: Insufficient privileges}

# https://docs.snowflake.com/en/sql-reference/functions/system_pipe_force_resume
a pipe is transferred while paused and then resumed by force:
  - {as: ACCOUNTADMIN, sql: CREATE ROLE new_owner}
  - GRANT ROLE new_owner TO ROLE r
  - {as: R, sql: CREATE DATABASE d}
  - CREATE TABLE t (a INT)
  - CREATE PIPE p AS COPY INTO t FROM @%t
  - {sql: GRANT OWNERSHIP ON PIPE p TO ROLE new_owner, error: '999999', text: not in paused state}
  - ALTER PIPE p SET PIPE_EXECUTION_PAUSED = TRUE
  - {sql: GRANT OWNERSHIP ON PIPE p TO ROLE new_owner, status: Statement executed successfully.}
  - {sql: ALTER PIPE p SET PIPE_EXECUTION_PAUSED = FALSE, error: '999999', text: ownership had changed}
  - SELECT SYSTEM$PIPE_FORCE_RESUME('p')
  - {sql: SELECT SYSTEM$PIPE_STATUS('p') AS s, rows: *running}

# seen: the Terraform provider reads aws_sns_topic_arn from this column.
the notification channel of a pipe with an SNS topic is the topic:
  - CREATE DATABASE d
  - CREATE TABLE t (a INT)
  - CREATE STAGE s URL = 's3://b/'
  - CREATE PIPE p AUTO_INGEST = TRUE AWS_SNS_TOPIC = 'arn:aws:sns:us-west-2:123456789012:a' AS COPY INTO t FROM @s
  - {sql: SHOW PIPES, rows: [{notification_channel: 'arn:aws:sns:us-west-2:123456789012:a'}]}
