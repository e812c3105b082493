# seen: terraform-provider-snowflake, pkg/sdk/testint/materialized_views_gen_integration_test.go
defaults and changes:
  - CREATE DATABASE d
  - CREATE TABLE t (a INT, b VARCHAR(10))
  - {sql: 'CREATE MATERIALIZED VIEW x AS SELECT a, b FROM t', status: Materialized view X successfully created.}
  - {sql: SHOW MATERIALIZED VIEWS, rows: [{name: X, cluster_by: '', rows: 0, source_table_name: T, invalid: 'false', text: 'CREATE MATERIALIZED VIEW x AS SELECT a, b FROM t', is_secure: 'false', automatic_clustering: 'OFF'}]}
  - {sql: DESCRIBE MATERIALIZED VIEW x, rows: [{name: A, kind: COLUMN}, {name: B}]}
  - {sql: ALTER MATERIALIZED VIEW x SUSPEND RECLUSTER, error: '999999', text: not clustered}
  - {sql: ALTER MATERIALIZED VIEW x CLUSTER BY ("A"), status: Statement executed successfully.}
  - {sql: SHOW MATERIALIZED VIEWS, rows: [{cluster_by: LINEAR("A"), automatic_clustering: 'ON'}]}
  - {sql: ALTER MATERIALIZED VIEW x SUSPEND RECLUSTER, status: Statement executed successfully.}
  - {sql: SHOW MATERIALIZED VIEWS, rows: [{automatic_clustering: 'OFF'}]}
  - {sql: ALTER MATERIALIZED VIEW x RESUME RECLUSTER, status: Statement executed successfully.}
  - {sql: ALTER MATERIALIZED VIEW x DROP CLUSTERING KEY, status: Statement executed successfully.}
  - {sql: ALTER MATERIALIZED VIEW x SUSPEND, status: Statement executed successfully.}
  - {sql: SHOW MATERIALIZED VIEWS, rows: [{invalid: 'true', invalid_reason: Marked Materialized View as invalid manually.}]}
  - {sql: ALTER MATERIALIZED VIEW x RESUME, status: Statement executed successfully.}
  - {sql: SHOW MATERIALIZED VIEWS, rows: [{invalid: 'false'}]}
  - {sql: ALTER MATERIALIZED VIEW x SET SECURE, status: Statement executed successfully.}
  - {sql: ALTER MATERIALIZED VIEW x SET COMMENT = 'c', status: Statement executed successfully.}
  - {sql: SHOW MATERIALIZED VIEWS, rows: [{is_secure: 'true', comment: c}]}
  - {sql: ALTER MATERIALIZED VIEW x UNSET SECURE, status: Statement executed successfully.}
  - {sql: ALTER MATERIALIZED VIEW x UNSET COMMENT, status: Statement executed successfully.}
  - {sql: ALTER MATERIALIZED VIEW x RENAME TO y, status: Statement executed successfully.}
  - {sql: SHOW MATERIALIZED VIEWS, rows: [{name: Y, comment: '', is_secure: 'false'}]}
  - {sql: DROP MATERIALIZED VIEW y, status: Y successfully dropped.}
  - {sql: DROP MATERIALIZED VIEW y, error: '002003', text: does not exist}
  - {sql: UNDROP MATERIALIZED VIEW y, error: '001003', text: syntax error}

# https://docs.snowflake.com/en/sql-reference/sql/show-views
it is a view of a special type:
  - CREATE DATABASE d
  - CREATE TABLE t (a INT, b VARCHAR(10))
  - {sql: 'CREATE MATERIALIZED VIEW x (p COMMENT ''c'', q) COMMENT = ''c'' CLUSTER BY (p) AS SELECT a, b FROM t', status: Materialized view X successfully created.}
  - {sql: SHOW VIEWS, rows: [{name: X, is_materialized: 'true'}]}
  - {sql: SHOW TABLES, rows: [{name: T}]}
  - {sql: DROP VIEW x, error: '999999', text: Object found is of type}
  - {sql: ALTER VIEW x SET COMMENT = 'c', error: '999999', text: Object found is of type}
  - {sql: 'CREATE VIEW x AS SELECT a, b FROM t', error: '001998', text: already exists as MATERIALIZED_VIEW}
  - {sql: CREATE STREAM s ON VIEW x, error: '999999', text: MATERIALIZED_VIEW}
  - CREATE TAG g
  - {sql: ALTER VIEW x SET TAG g = 'v', status: Statement executed successfully.}
  - {sql: COMMENT ON COLUMN x.q IS 'd', status: Statement executed successfully.}
  - {sql: GRANT SELECT ON VIEW x TO ROLE r2, status: Statement executed successfully.}
  - {as: R2, sql: SHOW GRANTS TO ROLE r2, rows: [{granted_on: MATERIALIZED_VIEW}]}

# https://docs.snowflake.com/en/user-guide/views-materialized#limitations-on-creating-materialized-views
queries:
  - CREATE DATABASE d
  - CREATE TABLE t (a INT, b VARCHAR(10))
  - CREATE VIEW v AS SELECT a, b FROM t
  - {sql: CREATE MATERIALIZED VIEW x AS SELECT t.a FROM t JOIN t u ON t.a = u.a, error: '002212', text: More than one table}
  - {sql: CREATE MATERIALIZED VIEW x AS SELECT a FROM v, error: '999999', text: one table}
  - {sql: CREATE MATERIALIZED VIEW x AS SELECT 1 AS a, error: '999999', text: one table}
  - {sql: 'CREATE MATERIALIZED VIEW x AS SELECT a, b FROM t ORDER BY a', error: '999999', text: ORDER BY}
  - {sql: 'CREATE MATERIALIZED VIEW x AS SELECT a, b FROM t LIMIT 1', error: '999999', text: LIMIT}
  - {sql: CREATE MATERIALIZED VIEW x AS SELECT a FROM t GROUP BY a HAVING a > 1, error: '999999', text: HAVING}
  - {sql: CREATE MATERIALIZED VIEW x AS SELECT SUM(a) OVER () AS s FROM t, error: '999999', text: window}
  - {sql: 'CREATE MATERIALIZED VIEW x AS SELECT a, CURRENT_TIMESTAMP() AS n FROM t', error: '999999', text: non-deterministic}
  - {sql: CREATE MATERIALIZED VIEW x AS SELECT a FROM nope, error: '002003', text: NOPE}
  - {sql: 'CREATE MATERIALIZED VIEW x CLUSTER BY (c) AS SELECT a, b FROM t', error: 000904, text: invalid identifier}
  - {sql: 'CREATE OR ALTER MATERIALIZED VIEW x AS SELECT a, b FROM t', error: '000002', text: Unsupported}
  - {sql: 'CREATE MATERIALIZED VIEW x AS SELECT b, SUM(a) AS s FROM t GROUP BY b', status: Materialized view X successfully created.}

# https://docs.snowflake.com/en/user-guide/views-materialized#effects-of-changes-to-base-tables-on-materialized-views
changes to the base table:
  - CREATE DATABASE d
  - CREATE TABLE t (a INT, b VARCHAR(10))
  - CREATE MATERIALIZED VIEW x AS SELECT a FROM t
  - {sql: ALTER TABLE t DROP COLUMN b, status: Statement executed successfully.}
  - {sql: SHOW MATERIALIZED VIEWS, rows: [{invalid: 'false'}]}
  - DROP TABLE t
  - {sql: ALTER MATERIALIZED VIEW x RESUME, status: Statement executed successfully.}
  - {sql: SHOW MATERIALIZED VIEWS, rows: [{invalid: 'true'}]}

# seen: terraform-provider-snowflake, pkg/sdk/testint/materialized_views_gen_integration_test.go
policies:
  - CREATE DATABASE d
  - CREATE TABLE t (a INT, b VARCHAR(10))
  - CREATE ROW ACCESS POLICY p AS (a INT) RETURNS BOOLEAN -> TRUE
  - {sql: 'CREATE MATERIALIZED VIEW x ROW ACCESS POLICY p ON (a) AS SELECT a, b FROM t', status: Materialized view X successfully created.}
  - CREATE WAREHOUSE w
  - {sql: 'SELECT * FROM TABLE(INFORMATION_SCHEMA.POLICY_REFERENCES(REF_ENTITY_NAME => ''x'', REF_ENTITY_DOMAIN => ''VIEW''))', rows: [{POLICY_NAME: P, REF_ENTITY_DOMAIN: MATERIALIZED_VIEW}]}
  - {sql: DROP ROW ACCESS POLICY p, error: '003531', text: P}
  - {sql: ALTER VIEW x DROP ROW ACCESS POLICY p, status: Statement executed successfully.}
  - DROP MATERIALIZED VIEW x
  - ALTER TABLE t ADD ROW ACCESS POLICY p ON (a)
  - {sql: 'CREATE MATERIALIZED VIEW x AS SELECT a, b FROM t', error: '000002', text: Unsupported}

# https://docs.snowflake.com/en/user-guide/views-materialized
Standard Edition:
  - {edition: STANDARD}
  - CREATE DATABASE d
  - CREATE TABLE t (a INT, b VARCHAR(10))
  - {sql: 'CREATE MATERIALIZED VIEW x AS SELECT a, b FROM t', error: '000002', text: Unsupported}
