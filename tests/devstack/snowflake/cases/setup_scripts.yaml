# https://docs.snowflake.com/en/sql-reference/session-variables
variables:
  - {as: R, user: U, sql: "SET prefix = 'it''s \\\\'"}
  - SET (seconds, suspended, me) = (60, TRUE, (SELECT CURRENT_USER()))
  - SET note = $prefix || '_' || $Seconds
  - CREATE WAREHOUSE w AUTO_SUSPEND = $seconds INITIALLY_SUSPENDED = $suspended COMMENT = $note
  - {sql: SHOW WAREHOUSES, rows: [{auto_suspend: 60, state: SUSPENDED, comment: "it's \\_60"}]}
  - {sql: SELECT $me, rows: [{$ME: U}]}
  - {sql: 'SET (a, b) = (1)', error: '999999'}
  - UNSET (me, note)
  - {sql: SELECT $me, error: '002211'}
  - {sql: UNSET me, error: '002211'}
  - {as: R, sql: SELECT $seconds, error: '002211'}

# https://docs.snowflake.com/en/sql-reference/identifier-literal
IDENTIFIER:
  - SET db = 'select_db'
  - SET schema_name = $db || '."lower.case"'
  - CREATE DATABASE IF NOT EXISTS IDENTIFIER($db)
  - CREATE SCHEMA IDENTIFIER($schema_name)
  - USE SCHEMA IDENTIFIER($schema_name)
  - {sql: 'SELECT CURRENT_DATABASE() d, CURRENT_SCHEMA() s', rows: [{D: SELECT_DB, S: lower.case}]}
  - GRANT USAGE ON DATABASE IDENTIFIER($db) TO ROLE IDENTIFIER('r2')
  - {sql: SHOW GRANTS ON DATABASE IDENTIFIER($db), rows: [{grantee_name: R}, {grantee_name: R2}]}
  - {sql: CREATE SCHEMA IDENTIFIER($db).s, error: '001003'}
  - {sql: DROP SCHEMA IDENTIFIER('a; DROP DATABASE select_db'), error: '001003'}
  - {sql: DROP SCHEMA IDENTIFIER($unknown), error: '002211'}
  - CREATE TASK t AS INSERT INTO IDENTIFIER('x') SELECT $1, $db
  - {sql: SHOW TASKS, rows: [{definition: "INSERT INTO IDENTIFIER('x') SELECT $1, $db"}]}

# https://docs.snowflake.com/en/sql-reference/sql/alter-user
ALTER USER without a name:
  - {as: R, user: U, sql: ALTER USER SET DEFAULT_ROLE = R2, effect: ["alter USER U {DEFAULT_ROLE: 'R' -> 'R2'}"]}
  - {sql: ALTER USER SET DISABLED = TRUE, error: '003001'}

# https://docs.snowflake.com/en/sql-reference/sql/create-user; assumed: it takes commas, as ALTER USER does
commas between the properties of a user:
  - {as: USERADMIN, sql: "CREATE USER v TYPE = SERVICE, DEFAULT_ROLE = R2, COMMENT = 'c'"}
  - {sql: SHOW USERS LIKE 'V', rows: [{default_role: R2, comment: c}]}

# https://docs.snowflake.com/en/sql-reference/sql/copy-into-table
loading and updating rows:
  - CREATE DATABASE d
  - CREATE WAREHOUSE w
  - CREATE TABLE t (a INT, b INT)
  - CREATE STAGE s
  - {sql: COPY INTO t FROM @d.public.s/raw/2026-01/ FILE_FORMAT = (TYPE = CSV), status: Copy executed with 0 files processed.}
  - COPY INTO t (a) FROM 's3://bucket/a.csv'
  - {sql: COPY FILES INTO @s/new/ FROM @s/old/ FILES = ('a.yaml'), rows: []}
  - {sql: COPY INTO t (c) FROM @s, error: '000904'}
  - {sql: COPY INTO t FROM @missing, error: '002003'}
  - {sql: COPY INTO t FROM @s VALIDATION_MODE = RETURN_ERRORS, error: '000002'}
  - {sql: COPY INTO @s FROM t, error: '000002'}
  - {sql: 'UPDATE t SET a = b + 1, b = 0 WHERE a > 1', rows: [{number of rows updated: 0}]}
  - {sql: UPDATE t SET a = c, error: '000904'}
  - GRANT USAGE ON DATABASE d TO ROLE r2
  - GRANT USAGE ON SCHEMA d.public TO ROLE r2
  - GRANT SELECT ON TABLE t TO ROLE r2
  - {as: R2, sql: COPY INTO d.public.t FROM 's3://bucket/a.csv', error: '003001'}
  - {sql: UPDATE d.public.t SET a = 1, error: '003001'}

# https://docs.snowflake.com/en/sql-reference/sql/create-view
a new name with COPY GRANTS has the future grants:
  - CREATE DATABASE d
  - {as: SECURITYADMIN, sql: GRANT SELECT ON FUTURE VIEWS IN DATABASE d TO ROLE r2}
  - {as: R, sql: CREATE OR REPLACE VIEW d.public.v COPY GRANTS AS SELECT 1 AS a}
  - {sql: SHOW GRANTS ON VIEW d.public.v, rows: [{privilege: OWNERSHIP}, {privilege: SELECT, grantee_name: R2}]}
  - REVOKE SELECT ON VIEW d.public.v FROM ROLE r2
  - CREATE OR REPLACE VIEW d.public.v COPY GRANTS AS SELECT 1 AS a
  - {sql: SHOW GRANTS ON VIEW d.public.v, rows: [{privilege: OWNERSHIP}]}

# https://docs.snowflake.com/en/sql-reference/functions/listagg
WITHIN GROUP in a grouped view:
  - CREATE DATABASE d
  - CREATE TABLE t (a INT, b VARCHAR, c INT)
  - CREATE VIEW v AS SELECT a, LISTAGG(b, ',') WITHIN GROUP (ORDER BY c) AS l FROM t GROUP BY a
  - CREATE VIEW p AS SELECT PERCENTILE_CONT(0.5) WITHIN GROUP (ORDER BY c) AS m FROM t
  - {sql: 'CREATE VIEW w AS SELECT b, ARRAY_AGG(b) WITHIN GROUP (ORDER BY c) AS l FROM t GROUP BY a', error: '001104'}
  - {sql: 'CREATE VIEW w AS SELECT a, LISTAGG(b) WITHIN GROUP (ORDER BY c) OVER () AS l FROM t GROUP BY a', error: '001104'}
