# https://docs.snowflake.com/en/sql-reference/sql/create-alert
a new alert is suspended and shows its condition and action verbatim:
  - CREATE DATABASE d
  - CREATE WAREHOUSE wh
  - {sql: "CREATE ALERT a SCHEDULE = '5 MINUTE' WAREHOUSE = wh COMMENT = 'c' IF (EXISTS ( select (1) from t )) THEN CALL p()", status: Alert A successfully created.}
  - {sql: "SHOW ALERTS", rows: [{name: A, owner: R, comment: c, warehouse: WH, schedule: 5 MINUTE, state: suspended, condition: select (1) from t, action: CALL p()}]}
  - {sql: "SHOW ALERTS", columns: [created_on, name, database_name, schema_name, owner, comment, warehouse, schedule, state, condition, action, owner_role_type]}
  - {sql: "DESCRIBE ALERT a", columns: [created_on, name, database_name, schema_name, owner, comment, warehouse, schedule, state, condition, action]}
  - {sql: "CREATE ALERT a IF (EXISTS (SELECT 1)) THEN SELECT 2", error: '002002', text: already exists}
  - {sql: "CREATE ALERT IF NOT EXISTS a IF (EXISTS (SELECT 1)) THEN SELECT 2", effect: []}
  - {sql: "CREATE OR REPLACE ALERT a IF (EXISTS (SHOW TABLES)) THEN BEGIN CALL p(); CALL q(); END", status: Alert A successfully created.}
  - {sql: "SHOW ALERTS", rows: [{comment: '', warehouse: null, schedule: null, condition: SHOW TABLES, action: BEGIN CALL p(); CALL q(); END}]}
  - {sql: "CREATE ALERT b CLONE a", status: Alert B successfully created.}
  - {sql: "SHOW ALERTS LIKE 'b' IN DATABASE d", rows: [{name: B, condition: SHOW TABLES}]}
  - {sql: "SHOW ALERTS LIMIT 1", rows: [{name: A}]}
  - {sql: "DROP ALERT a", status: A successfully dropped.}
  - {sql: "SHOW ALERTS STARTS WITH 'A'", rows: []}
  - {sql: "DROP ALERT a", error: '002003', text: does not exist}
  - {sql: "DESCRIBE ALERT a", error: '002003', text: does not exist}
  - {sql: "DROP ALERT IF EXISTS a", effect: []}

# https://docs.snowflake.com/en/sql-reference/sql/create-alert#syntax
invalid definitions are rejected:
  - CREATE DATABASE d
  - CREATE WAREHOUSE wh
  - {sql: "CREATE ALERT a", error: '001003', text: "unexpected '<EOF>'"}
  - {sql: "CREATE ALERT a IF EXISTS (SELECT 1) THEN SELECT 2", error: '001003', text: "unexpected 'EXISTS'"}
  - {sql: "CREATE ALERT a IF (SELECT 1) THEN SELECT 2", error: '001003', text: "unexpected 'SELECT'"}
  - {sql: "CREATE ALERT a IF (EXISTS (SELECT 1)) THEN", error: '001003', text: "unexpected '<EOF>'"}
  - {sql: "CREATE ALERT a IF (EXISTS (SELECT 1 -- c)) THEN SELECT 2", error: '001003', text: "unexpected '<EOF>'"}
  - {sql: "CREATE ALERT a IF (EXISTS (SELECT 1)) THEN nothing", error: '001003', text: "unexpected 'nothing'"}
  - {sql: "CREATE ALERT a IF (EXISTS (DELETE FROM t)) THEN SELECT 2", error: '001003', text: syntax error}
  - {sql: "CREATE ALERT a WAREHOUSE = nowhere IF (EXISTS (SELECT 1)) THEN SELECT 2", error: '091083', text: NOWHERE}
  - {sql: "CREATE ALERT a SCHEDULE = 'often' IF (EXISTS (SELECT 1)) THEN SELECT 2", error: '999999', text: valid schedule}
  - {sql: "CREATE ALERT a SCHEDULE = 'USING CRON 0 9 * * * Mars' IF (EXISTS (SELECT 1)) THEN SELECT 2", error: '999999', text: time zone}

# https://docs.snowflake.com/en/sql-reference/sql/alter-alert
each part has its own form of ALTER:
  - CREATE DATABASE d
  - CREATE WAREHOUSE wh
  - {sql: "CREATE ALERT a SCHEDULE = '5 MINUTE' IF (EXISTS (SELECT 1)) THEN SELECT 2", status: Alert A successfully created.}
  - {sql: "ALTER ALERT a SET WAREHOUSE = wh SCHEDULE = 'USING CRON 0 9 * * MON UTC' COMMENT = 'c'", status: Statement executed successfully.}
  - {sql: "SHOW ALERTS", rows: [{warehouse: WH, schedule: USING CRON 0 9 * * MON UTC, comment: c}]}
  - {sql: "ALTER ALERT a MODIFY CONDITION EXISTS (CALL p())", status: Statement executed successfully.}
  - {sql: "ALTER ALERT a MODIFY ACTION BEGIN CALL q(); END", status: Statement executed successfully.}
  - {sql: "SHOW ALERTS", rows: [{condition: CALL p(), action: BEGIN CALL q(); END}]}
  - {sql: "ALTER ALERT a UNSET WAREHOUSE, COMMENT", error: '001003', text: "unexpected ','"}
  - {sql: "ALTER ALERT a UNSET WAREHOUSE", status: Statement executed successfully.}
  - {sql: "ALTER ALERT a UNSET COMMENT", status: Statement executed successfully.}
  - {sql: "SHOW ALERTS", rows: [{warehouse: null, comment: ''}]}
  - {sql: "ALTER ALERT a UNSET SCHEDULE", error: '000002', text: UNSET}
  - {sql: "ALTER ALERT a MODIFY CONDITION IF (EXISTS (SELECT 1))", error: '001003', text: "unexpected 'IF'"}
  - {sql: "ALTER ALERT a RENAME TO b", error: '000002', text: renaming ALERT}
  - {sql: "ALTER ALERT a SET WAREHOUSE = nowhere", error: '091083', text: NOWHERE}
  - {sql: "ALTER ALERT b SUSPEND", error: '002003', text: does not exist}
  - {sql: "ALTER ALERT IF EXISTS b SUSPEND", effect: []}

# https://docs.snowflake.com/en/sql-reference/sql/alter-alert#access-control-requirements
resuming requires the owner's privileges:
  - {as: ACCOUNTADMIN, sql: CREATE ROLE o}
  - GRANT ROLE o TO ROLE ACCOUNTADMIN
  - CREATE DATABASE d
  - CREATE WAREHOUSE wh
  - {sql: "CREATE ALERT a IF (EXISTS (SELECT 1)) THEN SELECT 2", status: Alert A successfully created.}
  - {sql: "ALTER ALERT a RESUME", status: Statement executed successfully.}
  - {sql: "SHOW ALERTS", rows: [{state: started}]}
  - GRANT OWNERSHIP ON ALL ALERTS IN DATABASE d TO ROLE o
  - {sql: "SHOW ALERTS", rows: [{owner: O, state: suspended}]}
  - {sql: "ALTER ALERT a RESUME", error: '003001', text: EXECUTE ALERT}
  - GRANT EXECUTE ALERT ON ACCOUNT TO ROLE o
  - {sql: "ALTER ALERT a RESUME", error: '003001', text: EXECUTE MANAGED ALERT}
  - {sql: "ALTER ALERT a SET WAREHOUSE = wh", status: Statement executed successfully.}
  - {sql: "ALTER ALERT a RESUME", status: Statement executed successfully.}
  - {sql: "ALTER ALERT a SUSPEND", status: Statement executed successfully.}
  - {sql: "SHOW ALERTS", rows: [{state: suspended}]}
