# https://docs.snowflake.com/en/sql-reference/functions-context
context functions:
  - sql: >-
      SELECT CURRENT_ACCOUNT(), CURRENT_ACCOUNT_NAME(), current_organization_name(), CURRENT_REGION(), CURRENT_ROLE() AS "my role",
      CURRENT_WAREHOUSE() w, CURRENT_DATABASE(), CURRENT_SCHEMA(), CURRENT_TIMESTAMP(), CURRENT_USER()
    columns: [CURRENT_ACCOUNT(), CURRENT_ACCOUNT_NAME(), CURRENT_ORGANIZATION_NAME(), CURRENT_REGION(), my role, W,
              CURRENT_DATABASE(), CURRENT_SCHEMA(), CURRENT_TIMESTAMP(), CURRENT_USER()]
    rows: [{CURRENT_ACCOUNT(): FH00001, CURRENT_ACCOUNT_NAME(): DEVSTACK, CURRENT_ORGANIZATION_NAME(): FREEHOLD, W: null,
            CURRENT_REGION(): AWS_EU_CENTRAL_1, my role: R, CURRENT_TIMESTAMP(): 1800000001000}]

# https://docs.snowflake.com/en/sql-reference/sql/select
literals:
  - {sql: 'SELECT 1, ''a'', null', columns: ['1', '''A''', 'NULL'], rows: [{'1': 1, '''A''': a, 'NULL': null}]}
  - {sql: '/* c */ select 1 -- d', rows: [{'1': 1}]}

# https://docs.snowflake.com/en/sql-reference/sql/select
invalid statements:
  - {sql: '-- nothing', error: '000900', sqlstate: '42601'}
  - {sql: SELEC 1, error: '001003', sqlstate: '42000', text: syntax error line 1 at position 0 unexpected 'SELEC'.}
  - {sql: '"SELECT" 1', error: '001003', sqlstate: '42000'}
  - {sql: SELECT 1 FROM t, error: '000002', sqlstate: 0A000}
  - {sql: 'SELECT * FROM d.s.t', error: '002003'}
  - {sql: 'SELECT * FROM d.s.t LIMIT 1', error: '000002', text: Unsupported feature 'SELECT'.}
  - {sql: SELECT 1 + 1, error: '000002', text: Unsupported feature 'SELECT'.}
  - {sql: SELECT 1 WHERE TRUE, error: '000002', text: Unsupported feature 'SELECT'.}
  - {sql: SELECT COUNT(1), error: '000002', text: Unsupported feature 'SELECT'.}
  - {sql: SELECT 1 +, error: '001003', text: unexpected '+'}
  - {sql: BEGIN SELECT 1; SELECT 2; END, error: '000002', text: Unsupported feature 'BEGIN'.}
  - {sql: DECLARE x INT; BEGIN RETURN 1; END, error: '000002', text: Unsupported feature 'DECLARE'.}
  - {sql: BEGIN; SELECT 1, error: '000008'}
  - {sql: SELECT SYSTEM$TYPEOF(1), error: '002140', text: Unknown function SYSTEM$TYPEOF}
  - {sql: SELECT CURRENT_ROLE(1), error: '000939', sqlstate: '22023', text: 'too many arguments for function [CURRENT_ROLE(1)] expected 0, got 1'}
  - {sql: SELECT PARSE_JSON(), error: '000938', sqlstate: '22023', text: 'not enough arguments for function [PARSE_JSON()], expected 1, got 0'}
  - {sql: SELECT a_column, error: '000904', sqlstate: '42000', text: invalid identifier 'A_COLUMN'}
  - {sql: 'SELECT 1,', error: '001003', text: unexpected '<EOF>'}
  - {sql: SELECT, error: '001003', sqlstate: '42000'}
  - {sql: SELECT $x, error: '002211', text: Session variable '$X' does not exist}
  - {sql: SELECT 'open, error: '001003', text: near '<EOF>'}
  - {sql: SELECT 1; SELECT 2, error: '000008', sqlstate: 0A000}
  - {sql: DELETE FROM t, error: '000002', sqlstate: 0A000}
  - {sql: CREATE TABLE t (c INT), error: '090106', text: Cannot perform CREATE TABLE.}
  - {sql: CREATE THING t, error: '001003', text: unexpected 'THING'}
  - {sql: SHOW THINGS, error: '001003', sqlstate: '42000'}
  - {sql: SHOW LOCKS, error: '000002', text: Unsupported feature 'LOCKS'.}
  - {sql: SHOW ORGANIZATION ACCOUNTS, error: '000002', text: Unsupported feature 'ORGANIZATION ACCOUNTS'.}
  - {sql: CREATE LOCK l, error: '001003', text: unexpected 'LOCK'}
  - {sql: SHOW MANAGED ACCOUNTS, error: '000002', sqlstate: 0A000, text: Unsupported feature 'MANAGED ACCOUNTS'.}

# https://docs.snowflake.com/en/sql-reference/sql/use
use:
  - CREATE DATABASE d
  - CREATE SCHEMA d.s
  - CREATE DATABASE e
  - USE DATABASE d
  - {sql: 'SELECT CURRENT_DATABASE(), CURRENT_SCHEMA()', rows: [{CURRENT_DATABASE(): D, CURRENT_SCHEMA(): PUBLIC}]}
  - USE SCHEMA s
  - USE e
  - {sql: 'SELECT CURRENT_DATABASE(), CURRENT_SCHEMA()', rows: [{CURRENT_DATABASE(): E, CURRENT_SCHEMA(): PUBLIC}]}
  - USE d.s
  - {sql: 'SELECT CURRENT_DATABASE(), CURRENT_SCHEMA()', rows: [{CURRENT_DATABASE(): D, CURRENT_SCHEMA(): S}]}
  - {sql: USE DATABASE nope, error: '002043', sqlstate: '02000'}
  - {sql: USE SCHEMA d.nope, error: '002043', sqlstate: '02000'}
  - {sql: USE WAREHOUSE nope, error: '002043', sqlstate: '02000'}
  - {sql: USE ROLE nope, error: '002043', sqlstate: '02000'}
  - {as: R, user: U, sql: USE ROLE supplier, error: '003013', sqlstate: '42501', text: Requested role 'SUPPLIER' is not assigned}
  - USE ROLE "R2"
  - {sql: SELECT CURRENT_ROLE(), rows: [{CURRENT_ROLE(): R2}]}

# https://docs.snowflake.com/en/sql-reference/sql/alter-session
session parameters:
  - ALTER SESSION SET QUERY_TAG = 'it''s' TIMEZONE = 'UTC'
  - 'ALTER SESSION SET AUTOCOMMIT = FALSE, STATEMENT_TIMEOUT_IN_SECONDS = 5'
  - {sql: SHOW PARAMETERS LIKE 'query_tag', rows: [{key: QUERY_TAG, value: it's, default: '', level: SESSION, type: STRING}]}
  - {sql: SHOW PARAMETERS LIKE 'AUTOCOMMIT' IN SESSION, rows: [{value: 'false', default: 'true', level: SESSION, type: BOOLEAN}]}
  - ALTER SESSION UNSET QUERY_TAG, AUTOCOMMIT
  - {sql: SHOW PARAMETERS LIKE 'AUTOCOMMIT' FOR SESSION, rows: [{value: 'true', level: ''}]}
  - {sql: ALTER SESSION SET NO_SUCH = 1, error: '001420', text: invalid property 'NO_SUCH' for 'SESSION'}
  - {sql: ALTER SESSION SET DATA_RETENTION_TIME_IN_DAYS = 1, error: '001420', sqlstate: '22023'}
  - {sql: ALTER SESSION SET TIMEZONE = 'Mars', error: '001008', sqlstate: '22023'}
  - {sql: ALTER SESSION SET, error: '001003', sqlstate: '42000'}
  - {sql: 'ALTER SESSION UNSET QUERY_TAG, QUERY_TAG', error: '999999', text: duplicate property}
  - {sql: ALTER SESSION RESET, error: '001003', sqlstate: '42000'}
  - {sql: SHOW PARAMETERS IN USER u, error: '003001', sqlstate: '42501'}

# https://docs.snowflake.com/en/sql-reference/functions/is_role_in_session
roles in the session:
  - sql: SELECT IS_ROLE_IN_SESSION('R') AS own, IS_ROLE_IN_SESSION('SYSADMIN') AS above, IS_ROLE_IN_SESSION('r') AS lower
    rows: [{OWN: true, ABOVE: false, LOWER: false}]
  - {as: SYSADMIN, sql: SELECT IS_ROLE_IN_SESSION('R') AS inherited, rows: [{INHERITED: true}]}

# https://docs.snowflake.com/en/sql-reference/functions/current_region
region with its group:
  - {region_group: PUBLIC}
  - {sql: SELECT CURRENT_REGION() AS region, rows: [{REGION: PUBLIC.AWS_EU_CENTRAL_1}]}

# https://docs.snowflake.com/en/sql-reference/parameters#rows-per-resultset
row limit of a session:
  - {as: SECURITYADMIN, sql: ALTER SESSION SET ROWS_PER_RESULTSET = 1 CLIENT_PREFETCH_THREADS = 4}
  - {sql: SHOW ROLES LIKE 'R%', rows: [{name: R}]}
  - ALTER SESSION SET ROWS_PER_RESULTSET = NULL
  - {sql: SHOW ROLES LIKE 'R%', rows: [{name: R}, {name: R2}]}

# seen: SnowDDL reads the version and the edition from this function
bootstrap data of the account:
  - {edition: STANDARD}
  - sql: SELECT SYSTEM$BOOTSTRAP_DATA_REQUEST('ACCOUNT') AS data
    rows: [{DATA: '{"serverVersion": "10.37.0", "accountInfo": {"serviceLevelName": "STANDARD"}}'}]
