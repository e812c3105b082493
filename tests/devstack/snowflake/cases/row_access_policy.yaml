# https://docs.snowflake.com/en/sql-reference/sql/create-row-access-policy
create with every clause:
  - CREATE DATABASE d
  - sql: CREATE ROW ACCESS POLICY rap AS (empl_id VARCHAR) RETURNS BOOLEAN -> CASE WHEN 'it_admin' = CURRENT_ROLE() THEN TRUE ELSE FALSE END COMMENT = 'it''s'
    status: Row access policy RAP successfully created.
    effect:
      - "create ROW ACCESS POLICY D.PUBLIC.RAP {owner: 'R', COMMENT: \"it's\", ARGUMENTS: [{name: 'EMPL_ID', type: 'VARCHAR(16777216)'}], RETURNS: 'BOOLEAN', BODY: \"CASE WHEN 'it_admin' = CURRENT_ROLE() THEN TRUE ELSE FALSE END\"}"
  - {sql: CREATE ROW ACCESS POLICY IF NOT EXISTS rap AS (v VARCHAR) RETURNS BOOLEAN -> TRUE, status: 'RAP already exists, statement succeeded.'}
  - sql: 'CREATE ROW ACCESS POLICY d.public.two AS (n NUMBER, v VARCHAR) RETURNS BOOLEAN -> TRUE'
    status: Row access policy TWO successfully created.
    effect:
      - "create ROW ACCESS POLICY D.PUBLIC.TWO {owner: 'R', ARGUMENTS: [{name: 'N', type: 'NUMBER(38,0)'}, {name: 'V', type: 'VARCHAR(16777216)'}], RETURNS: 'BOOLEAN', BODY: 'TRUE'}"
  - sql: SHOW ROW ACCESS POLICIES
    columns: [created_on, name, database_name, schema_name, kind, owner, comment, options, owner_role_type]
    rows:
      - {created_on: 1800000002000, name: RAP, database_name: D, schema_name: PUBLIC, kind: ROW_ACCESS_POLICY, owner: R, comment: it's, options: '', owner_role_type: ROLE}
      - {created_on: 1800000004000, name: TWO, database_name: D, schema_name: PUBLIC, kind: ROW_ACCESS_POLICY, owner: R, comment: '', options: '', owner_role_type: ROLE}
  - sql: DESCRIBE ROW ACCESS POLICY rap
    columns: [name, signature, return_type, body]
    rows:
      - {name: RAP, signature: (EMPL_ID VARCHAR), return_type: BOOLEAN, body: CASE WHEN 'it_admin' = CURRENT_ROLE() THEN TRUE ELSE FALSE END}

# seen: snowflakedb/terraform-provider-snowflake pkg/sdk/testint/row_access_policies_gen_integration_test.go
DESCRIBE output of types:
  - CREATE DATABASE d
  - 'CREATE ROW ACCESS POLICY rap AS (A NUMBER(2, 0), B DECIMAL, C INTEGER, D FLOAT, E DOUBLE, F VARCHAR(100), G CHAR, H STRING, J BINARY, L BOOLEAN, M DATE, N DATETIME, O TIME, R TIMESTAMP_LTZ, T TIMESTAMP_TZ, U VARIANT, V OBJECT, W ARRAY, X GEOGRAPHY, Y GEOMETRY, Z VECTOR(INT, 16)) RETURNS BOOLEAN -> true'
  - sql: DESC ROW ACCESS POLICY rap
    rows:
      - {name: RAP, signature: '(A NUMBER, B NUMBER, C NUMBER, D FLOAT, E FLOAT, F VARCHAR, G VARCHAR, H VARCHAR, J BINARY, L BOOLEAN, M DATE, N TIMESTAMP_NTZ, O TIME, R TIMESTAMP_LTZ, T TIMESTAMP_TZ, U VARIANT, V OBJECT, W ARRAY, X GEOGRAPHY, Y GEOMETRY, Z VECTOR(INT, 16))', return_type: BOOLEAN, body: 'true'}
  - 'CREATE ROW ACCESS POLICY odd AS ("a b" VARCHAR(200), "c""d" TEXT) RETURNS BOOLEAN -> "a b" = "c""d"'
  - {sql: DESC ROW ACCESS POLICY odd, rows: [{name: ODD, signature: '(a b VARCHAR, c"d VARCHAR)', return_type: BOOLEAN, body: '"a b" = "c""d"'}]}

# https://docs.snowflake.com/en/sql-reference/sql/create-row-access-policy
valid bodies:
  - CREATE DATABASE d
  - sql: "CREATE ROW ACCESS POLICY a AS (v VARCHAR) RETURNS BOOLEAN -> CURRENT_ROLE() = 'R' OR v IN ('x', 'y')"
    status: Row access policy A successfully created.
    effect:
      - "create ROW ACCESS POLICY D.PUBLIC.A {owner: 'R', ARGUMENTS: [{name: 'V', type: 'VARCHAR(16777216)'}], RETURNS: 'BOOLEAN', BODY: \"CURRENT_ROLE() = 'R' OR v IN ('x', 'y')\"}"
  - sql: "CREATE ROW ACCESS POLICY b AS (v VARCHAR, n NUMBER) RETURNS BOOLEAN -> v LIKE 'x%' AND n BETWEEN 1 AND 5"
    status: Row access policy B successfully created.
    effect:
      - "create ROW ACCESS POLICY D.PUBLIC.B {owner: 'R', ARGUMENTS: [{name: 'V', type: 'VARCHAR(16777216)'}, {name: 'N', type: 'NUMBER(38,0)'}], RETURNS: 'BOOLEAN', BODY: \"v LIKE 'x%' AND n BETWEEN 1 AND 5\"}"
  - sql: CREATE ROW ACCESS POLICY c AS (v NUMBER) RETURNS BOOLEAN -> IS_ROLE_IN_SESSION('R') AND NOT v IS NULL
    status: Row access policy C successfully created.
    effect:
      - "create ROW ACCESS POLICY D.PUBLIC.C {owner: 'R', ARGUMENTS: [{name: 'V', type: 'NUMBER(38,0)'}], RETURNS: 'BOOLEAN', BODY: \"IS_ROLE_IN_SESSION('R') AND NOT v IS NULL\"}"
  - sql: CREATE ROW ACCESS POLICY e AS (v NUMBER) RETURNS BOOLEAN -> SYSTEM$GET_TAG_ON_CURRENT_TABLE('tags.t') = 'visible' AND 'R' = CURRENT_ROLE()
    status: Row access policy E successfully created.
    effect:
      - "create ROW ACCESS POLICY D.PUBLIC.E {owner: 'R', ARGUMENTS: [{name: 'V', type: 'NUMBER(38,0)'}], RETURNS: 'BOOLEAN', BODY: \"SYSTEM$GET_TAG_ON_CURRENT_TABLE('tags.t') = 'visible' AND 'R' = CURRENT_ROLE()\"}"
  - sql: CREATE ROW ACCESS POLICY f AS (v BOOLEAN) RETURNS BOOLEAN -> v COMMENT = 'c'
    status: Row access policy F successfully created.
    effect:
      - "create ROW ACCESS POLICY D.PUBLIC.F {owner: 'R', COMMENT: 'c', ARGUMENTS: [{name: 'V', type: 'BOOLEAN'}], RETURNS: 'BOOLEAN', BODY: 'v'}"
  - {sql: DESC ROW ACCESS POLICY f, rows: [{signature: (V BOOLEAN), return_type: BOOLEAN, body: v}]}

# https://docs.snowflake.com/en/sql-reference/sql/create-row-access-policy
invalid bodies:
  - CREATE DATABASE d
  - sql: CREATE ROW ACCESS POLICY rap AS (v VARCHAR) RETURNS BOOLEAN -> other = 'x'
    error: '000904'
    sqlstate: '42000'
    text: "error line 1 at position 63\ninvalid identifier 'OTHER'"
  - sql: CREATE ROW ACCESS POLICY rap AS (v VARCHAR) RETURNS BOOLEAN -> v
    error: '002023'
    sqlstate: '22000'
    text: 'Expression type does not match column data type, expecting BOOLEAN but got VARCHAR(16777216) for column RAP'
  - sql: CREATE ROW ACCESS POLICY rap AS (v VARCHAR) RETURNS BOOLEAN -> 1
    error: '002023'
    sqlstate: '22000'
    text: 'Expression type does not match column data type, expecting BOOLEAN but got NUMBER(1,0) for column RAP'
  - sql: CREATE ROW ACCESS POLICY rap AS (v VARCHAR) RETURNS BOOLEAN -> v = 'x' AND
    error: '001003'
    sqlstate: '42000'
    text: syntax error line 1 at position 71 unexpected 'AND'.
  - sql: CREATE ROW ACCESS POLICY rap AS (v VARCHAR) RETURNS BOOLEAN -> (v = 'x'
    error: '001003'
    sqlstate: '42000'
    text: syntax error line 1 at position 68 unexpected ''x''.
  - sql: CREATE ROW ACCESS POLICY rap AS (v VARCHAR) RETURNS BOOLEAN -> MAY_SEE(v)
    error: '002141'
    sqlstate: '42601'
    text: Unknown user-defined function MAY_SEE
  - sql: CREATE ROW ACCESS POLICY rap AS (v VARCHAR) RETURNS BOOLEAN -> d.public.MAY_SEE(v)
    error: '002141'
    sqlstate: '42601'
    text: Unknown user-defined function D.PUBLIC.MAY_SEE
  - sql: CREATE ROW ACCESS POLICY rap AS (v VARCHAR) RETURNS BOOLEAN ->
    error: '001003'
    sqlstate: '42000'
    text: syntax error line 1 at position 62 unexpected '<EOF>'.

# https://docs.snowflake.com/en/sql-reference/sql/create-row-access-policy
invalid syntax is rejected:
  - CREATE DATABASE d
  - sql: CREATE ROW ACCESS POLICY rap AS (v VARCHAR) RETURNS VARCHAR -> v
    error: '999999'
    sqlstate: '99999'
    text: Row access policy return type 'VARCHAR(16777216)' is not BOOLEAN.
  - {sql: CREATE ROW ACCESS POLICY rap AS (v VARCHAR) RETURNS BOOL -> TRUE, error: '002040', sqlstate: '42601', text: Unsupported data type 'BOOL'.}
  - sql: CREATE ROW ACCESS POLICY rap AS () RETURNS BOOLEAN -> TRUE
    error: '001003'
    sqlstate: '42000'
    text: syntax error line 1 at position 33 unexpected ')'.
  - sql: 'CREATE ROW ACCESS POLICY rap AS (v VARCHAR, v VARCHAR) RETURNS BOOLEAN -> TRUE'
    error: '999999'
    sqlstate: '99999'
    text: duplicate argument name 'V'
  - sql: CREATE ROW ACCESS POLICY rap AS (v VARCHAR) RETURNS BOOLEAN -> TRUE EXEMPT_OTHER_POLICIES = TRUE
    error: '001420'
    sqlstate: '22023'
    text: invalid property 'EXEMPT_OTHER_POLICIES' for 'ROW_ACCESS_POLICY'
  - sql: CREATE ROW ACCESS POLICY rap AS (v VARCHAR) RETURNS BOOLEAN -> TRUE COMMENT = c
    error: '001008'
    sqlstate: '22023'
    text: 'invalid value [c] for parameter ''COMMENT'''
  - sql: CREATE ROW ACCESS POLICY rap AS (v VARCHAR) RETURNS BOOLEAN TRUE
    error: '001003'
    sqlstate: '42000'
    text: syntax error line 1 at position 60 unexpected 'TRUE'.
  - sql: CREATE ROW ACCESS POLICY rap AS v VARCHAR RETURNS BOOLEAN -> TRUE
    error: '001003'
    sqlstate: '42000'
    text: syntax error line 1 at position 32 unexpected 'v'.
  - sql: CREATE ROW POLICY rap AS (v VARCHAR) RETURNS BOOLEAN -> TRUE
    error: '001003'
    sqlstate: '42000'
    text: syntax error line 1 at position 7 unexpected 'ROW'.
  - sql: CREATE OR REPLACE ROW ACCESS POLICY IF NOT EXISTS rap AS (v VARCHAR) RETURNS BOOLEAN -> TRUE
    error: '999999'
    sqlstate: '0A000'
    text: options IF NOT EXISTS and OR REPLACE are incompatible
  - sql: CREATE ROW ACCESS POLICY rap AS (v VARCHAR) RETURNS BOOLEAN -> TRUE COMMENT = 'c' TAG (t = 'v')
    error: '001003'
    sqlstate: '42000'
    text: syntax error line 1 at position 82 unexpected 'TAG'.
  - {sql: UNDROP ROW ACCESS POLICY rap, error: '001003', sqlstate: '42000', text: syntax error line 1 at position 7 unexpected 'ROW'.}
  - {sql: SHOW ROW ACCESS POLICIES LIKE rap, error: '001003', sqlstate: '42000', text: syntax error line 1 at position 30 unexpected 'rap'.}
  - {sql: SHOW ROW ACCESS POLICIES STARTS WITH 'R', error: '001003', sqlstate: '42000', text: syntax error line 1 at position 25 unexpected 'STARTS'.}

# https://docs.snowflake.com/en/sql-reference/sql/alter-row-access-policy
alter the body and the comment:
  - CREATE DATABASE d
  - CREATE ROW ACCESS POLICY rap AS (v VARCHAR) RETURNS BOOLEAN -> TRUE COMMENT = 'old'
  - {sql: ALTER ROW ACCESS POLICY rap SET BODY -> false, effect: ["alter ROW ACCESS POLICY D.PUBLIC.RAP {BODY: 'TRUE' -> 'false'}"]}
  - {sql: ALTER ROW ACCESS POLICY IF EXISTS rap SET COMMENT = 'new', effect: ["alter ROW ACCESS POLICY D.PUBLIC.RAP {COMMENT: 'old' -> 'new'}"]}
  - {sql: ALTER ROW ACCESS POLICY rap UNSET COMMENT, effect: ["alter ROW ACCESS POLICY D.PUBLIC.RAP {COMMENT: 'new' -> ''}"]}
  - {sql: COMMENT IF EXISTS ON ROW ACCESS POLICY rap IS 'again', effect: ["alter ROW ACCESS POLICY D.PUBLIC.RAP {COMMENT: '' -> 'again'}"]}
  - {sql: ALTER ROW ACCESS POLICY IF EXISTS nope SET BODY -> TRUE, status: Statement executed successfully.}
  - {sql: ALTER ROW ACCESS POLICY IF EXISTS nope UNSET COMMENT, status: Statement executed successfully.}
  - {sql: DESC ROW ACCESS POLICY rap, rows: [{body: 'false'}]}
  - sql: ALTER ROW ACCESS POLICY nope SET BODY -> TRUE
    error: '002003'
    sqlstate: '02000'
    text: Row access policy 'D.PUBLIC.NOPE' does not exist or not authorized.
  - sql: ALTER ROW ACCESS POLICY rap SET BODY -> w = 'x'
    error: '000904'
    sqlstate: '42000'
    text: "error line 1 at position 40\ninvalid identifier 'W'"
  - sql: ALTER ROW ACCESS POLICY rap SET BODY -> 'x'
    error: '002023'
    sqlstate: '22000'
    text: 'Expression type does not match column data type, expecting BOOLEAN but got VARCHAR(1) for column RAP'
  - {sql: ALTER ROW ACCESS POLICY rap SET BODY TRUE, error: '001003', sqlstate: '42000', text: syntax error line 1 at position 37 unexpected 'TRUE'.}
  - sql: "ALTER ROW ACCESS POLICY rap SET BODY -> TRUE, COMMENT = 'c'"
    error: '001003'
    sqlstate: '42000'
    text: "syntax error line 1 at position 44 unexpected ','."
  - sql: ALTER ROW ACCESS POLICY rap SET SIGNATURE = 'x'
    error: '001420'
    sqlstate: '22023'
    text: invalid property 'SIGNATURE' for 'ROW_ACCESS_POLICY'
  - {sql: ALTER ROW ACCESS POLICY rap, error: '001003', sqlstate: '42000', text: syntax error line 1 at position 27 unexpected '<EOF>'.}

# https://docs.snowflake.com/en/sql-reference/sql/create-row-access-policy: CREATE OR ALTER ROW ACCESS POLICY
create or alter:
  - CREATE DATABASE d
  - sql: CREATE OR ALTER ROW ACCESS POLICY rap AS (v VARCHAR) RETURNS BOOLEAN -> v = 'x' COMMENT = 'c'
    status: Row access policy RAP successfully created.
    effect:
      - "create ROW ACCESS POLICY D.PUBLIC.RAP {owner: 'R', COMMENT: 'c', ARGUMENTS: [{name: 'V', type: 'VARCHAR(16777216)'}], RETURNS: 'BOOLEAN', BODY: \"v = 'x'\"}"
  - sql: CREATE OR ALTER ROW ACCESS POLICY rap AS (v VARCHAR) RETURNS BOOLEAN -> v = 'y'
    effect: ["alter ROW ACCESS POLICY D.PUBLIC.RAP {COMMENT: 'c' -> '', BODY: \"v = 'x'\" -> \"v = 'y'\"}"]
  - sql: CREATE OR ALTER ROW ACCESS POLICY rap AS (v NUMBER) RETURNS BOOLEAN -> v = 1
    error: '000002'
    sqlstate: '0A000'
    text: Unsupported feature 'CREATE OR ALTER ROW ACCESS POLICY with another signature'.
  - sql: CREATE OR ALTER ROW ACCESS POLICY rap AS (v VARCHAR) RETURNS BOOLEAN -> v = 'y' COMMENT = 5
    error: '001008'
    sqlstate: '22023'
    text: 'invalid value [5] for parameter ''COMMENT'''

# https://docs.snowflake.com/en/sql-reference/sql/create-row-access-policy
replacing loses grants and creates a new object:
  - CREATE DATABASE d
  - CREATE ROW ACCESS POLICY rap AS (v VARCHAR) RETURNS BOOLEAN -> TRUE
  - {sql: GRANT APPLY ON ROW ACCESS POLICY rap TO ROLE r2, effect: [grant APPLY ON ROW ACCESS POLICY D.PUBLIC.RAP TO ROLE R2 BY R]}
  - sql: CREATE OR REPLACE ROW ACCESS POLICY rap AS (v NUMBER) RETURNS BOOLEAN -> v > 0
    status: Row access policy RAP successfully created.
    effect:
      - drop ROW ACCESS POLICY D.PUBLIC.RAP
      - "create ROW ACCESS POLICY D.PUBLIC.RAP {owner: 'R', ARGUMENTS: [{name: 'V', type: 'NUMBER(38,0)'}], RETURNS: 'BOOLEAN', BODY: 'v > 0'}"
  - {sql: SHOW GRANTS ON ROW ACCESS POLICY rap, rows: [{privilege: OWNERSHIP, granted_on: ROW_ACCESS_POLICY, grantee_name: R}]}
  - {sql: CREATE ROW ACCESS POLICY rap AS (v NUMBER) RETURNS BOOLEAN -> TRUE, error: '002002', sqlstate: '42710', text: Object 'RAP' already exists.}
  - sql: GRANT USAGE ON ROW ACCESS POLICY rap TO ROLE r2
    error: '003008'
    sqlstate: '99999'
    text: Invalid object type 'POLICY' for privilege 'USAGE'.
  - sql: CREATE MASKING POLICY rap AS (v NUMBER) RETURNS NUMBER -> v
    status: Masking policy RAP successfully created.
    effect:
      - "create MASKING POLICY D.PUBLIC.RAP {owner: 'R', EXEMPT_OTHER_POLICIES: False, ARGUMENTS: [{name: 'V', type: 'NUMBER(38,0)'}], RETURNS: 'NUMBER(38,0)', BODY: 'v'}"

# https://docs.snowflake.com/en/sql-reference/sql/alter-row-access-policy
rename, also to another schema:
  - CREATE DATABASE d
  - CREATE SCHEMA d.s
  - USE SCHEMA d.public
  - CREATE ROW ACCESS POLICY rap AS (v VARCHAR) RETURNS BOOLEAN -> TRUE
  - {sql: ALTER ROW ACCESS POLICY rap RENAME TO "rap 2", effect: ["alter ROW ACCESS POLICY D.PUBLIC.RAP {name: 'RAP' -> 'rap 2'}"]}
  - ALTER ROW ACCESS POLICY "rap 2" RENAME TO d.s.rap
  - {sql: SHOW ROW ACCESS POLICIES IN DATABASE d, rows: [{name: RAP, schema_name: S}]}
  - sql: ALTER ROW ACCESS POLICY "rap 2" RENAME TO x
    error: '002003'
    sqlstate: '02000'
    text: Row access policy 'D.PUBLIC."rap 2"' does not exist or not authorized.
  - sql: ALTER ROW ACCESS POLICY d.s.rap RENAME TO d.nope.rap
    error: '002003'
    sqlstate: '02000'
    text: Schema 'D.NOPE' does not exist or not authorized.
  - {sql: ALTER ROW ACCESS POLICY d.s.rap RENAME x, error: '001003', sqlstate: '42000', text: syntax error line 1 at position 32 unexpected 'RENAME'.}

# https://docs.snowflake.com/en/sql-reference/sql/drop-row-access-policy
drop:
  - CREATE DATABASE d
  - CREATE ROW ACCESS POLICY rap AS (v VARCHAR) RETURNS BOOLEAN -> TRUE
  - {sql: DROP ROW ACCESS POLICY d.public.rap, status: RAP successfully dropped., effect: [drop ROW ACCESS POLICY D.PUBLIC.RAP]}
  - {sql: DROP ROW ACCESS POLICY rap, error: '002003', sqlstate: '02000', text: Row access policy 'D.PUBLIC.RAP' does not exist or not authorized.}
  - {sql: DROP ROW ACCESS POLICY IF EXISTS rap, status: Drop statement executed successfully (RAP already dropped).}
  - {sql: DROP ROW ACCESS POLICY IF EXISTS nope.s.rap, error: '002003', sqlstate: '02000', text: Database 'NOPE' does not exist or not authorized.}
  - {sql: DROP ROW ACCESS POLICY rap RESTRICT, error: '001003', sqlstate: '42000', text: syntax error line 1 at position 27 unexpected 'RESTRICT'.}

# https://docs.snowflake.com/en/sql-reference/sql/show-row-access-policies
privileges and visibility:
  - CREATE DATABASE d
  - CREATE ROW ACCESS POLICY rap AS (v VARCHAR) RETURNS BOOLEAN -> TRUE
  - GRANT USAGE ON DATABASE d TO ROLE supplier
  - 'GRANT USAGE, CREATE ROW ACCESS POLICY ON SCHEMA d.public TO ROLE supplier'
  - {as: SUPPLIER, sql: SHOW ROW ACCESS POLICIES IN SCHEMA d.public, rows: []}
  - sql: DESC ROW ACCESS POLICY d.public.rap
    error: '002003'
    sqlstate: '02000'
    text: Row access policy 'D.PUBLIC.RAP' does not exist or not authorized.
  - sql: CREATE ROW ACCESS POLICY d.public.rap AS (v VARCHAR) RETURNS BOOLEAN -> TRUE
    error: '003041'
    sqlstate: '42710'
    text: "Row access policy 'D.PUBLIC.RAP' already exists, but current role has no privileges on it."
  - sql: CREATE ROW ACCESS POLICY d.public.mine AS (v VARCHAR) RETURNS BOOLEAN -> TRUE
    status: Row access policy MINE successfully created.
    effect:
      - "create ROW ACCESS POLICY D.PUBLIC.MINE {owner: 'SUPPLIER', ARGUMENTS: [{name: 'V', type: 'VARCHAR(16777216)'}], RETURNS: 'BOOLEAN', BODY: 'TRUE'}"
  - {as: R, sql: GRANT APPLY ON ROW ACCESS POLICY d.public.rap TO ROLE supplier}
  - {as: SUPPLIER, sql: SHOW ROW ACCESS POLICIES IN SCHEMA d.public, rows: [{name: MINE, owner: SUPPLIER}, {name: RAP, owner: R}]}
  - {sql: DESC ROW ACCESS POLICY d.public.rap, rows: [{name: RAP}]}
  - sql: ALTER ROW ACCESS POLICY d.public.rap SET BODY -> FALSE
    error: '003001'
    sqlstate: '42501'
    text: Insufficient privileges to operate on row_access_policy 'RAP'.
  - sql: DROP ROW ACCESS POLICY IF EXISTS d.public.rap
    error: '003001'
    sqlstate: '42501'
    text: Insufficient privileges to operate on row_access_policy 'RAP'.
  - as: R2
    sql: CREATE ROW ACCESS POLICY d.public.other AS (v VARCHAR) RETURNS BOOLEAN -> TRUE
    error: '002003'
    sqlstate: '02000'
    text: Database 'D' does not exist or not authorized.
  - {as: SECURITYADMIN, sql: SHOW ROW ACCESS POLICIES IN ACCOUNT, rows: [{name: MINE}, {name: RAP}]}
  - sql: DESC ROW ACCESS POLICY d.public.rap
    error: '002003'
    sqlstate: '02000'
    text: Row access policy 'D.PUBLIC.RAP' does not exist or not authorized.

# https://docs.snowflake.com/en/sql-reference/sql/create-row-access-policy: Enterprise Edition
Standard edition does not support them:
  - {edition: STANDARD}
  - CREATE DATABASE d
  - sql: CREATE ROW ACCESS POLICY rap AS (v VARCHAR) RETURNS BOOLEAN -> TRUE
    error: '000002'
    sqlstate: '0A000'
    text: Unsupported feature 'ROW ACCESS POLICY'.
  - {sql: SHOW ROW ACCESS POLICIES IN ACCOUNT, error: '000002', sqlstate: '0A000', text: Unsupported feature 'ROW ACCESS POLICY'.}
  - {sql: ALTER ROW ACCESS POLICY IF EXISTS rap SET BODY -> TRUE, error: '000002', sqlstate: '0A000', text: Unsupported feature 'ROW ACCESS POLICY'.}

# https://docs.snowflake.com/en/sql-reference/sql/show-row-access-policies
show with scopes and pagination:
  - CREATE DATABASE d
  - CREATE ROW ACCESS POLICY a AS (v VARCHAR) RETURNS BOOLEAN -> TRUE
  - CREATE ROW ACCESS POLICY b AS (v VARCHAR) RETURNS BOOLEAN -> TRUE
  - {sql: SHOW ROW ACCESS POLICIES LIKE 'A', rows: [{name: A}]}
  - {sql: SHOW ROW ACCESS POLICIES LIKE '_' IN DATABASE LIMIT 1, rows: [{name: A}]}
  - {sql: SHOW ROW ACCESS POLICIES LIMIT 10 FROM 'A', rows: [{name: B}]}
  - {sql: SHOW ROW ACCESS POLICIES IN SCHEMA d.nope, error: '002003', sqlstate: '02000', text: Schema 'D.NOPE' does not exist or not authorized.}
  - sql: CREATE ROW ACCESS POLICY d.nope.rap AS (v VARCHAR) RETURNS BOOLEAN -> TRUE
    error: '002003'
    sqlstate: '02000'
    text: Schema 'D.NOPE' does not exist or not authorized.

# https://docs.snowflake.com/en/sql-reference/identifiers-syntax
hostile names and texts:
  - CREATE DATABASE d
  - sql: CREATE ROW ACCESS POLICY "a.""b'; -- ü" AS (v VARCHAR) RETURNS BOOLEAN -> v = 'a;b''c\\d' COMMENT = $$it's; --$$
    status: Row access policy a."b'; -- ü successfully created.
    effect:
      - "create ROW ACCESS POLICY D.PUBLIC.\"a.\"\"b'; -- ü\" {owner: 'R', COMMENT: \"it's; --\", ARGUMENTS: [{name: 'V', type: 'VARCHAR(16777216)'}], RETURNS: 'BOOLEAN', BODY: \"v = 'a;b''c\\\\\\\\d'\"}"
  - {sql: DESC ROW ACCESS POLICY "a.""b'; -- ü", rows: [{name: a."b'; -- ü, body: v = 'a;b''c\\d'}]}
  - {sql: SHOW ROW ACCESS POLICIES, rows: [{name: a."b'; -- ü, comment: it's; --}]}
  - sql: DROP ROW ACCESS POLICY "A.""B'; -- ü"
    error: '002003'
    sqlstate: '02000'
    text: Row access policy 'D.PUBLIC."A.""B'; -- ü"' does not exist or not authorized.
  - sql: CREATE ROW ACCESS POLICY "" AS (v VARCHAR) RETURNS BOOLEAN -> TRUE
    error: '001003'
    sqlstate: '42000'
    text: syntax error line 1 at position 25 unexpected '""'.

# https://docs.snowflake.com/en/sql-reference/sql/drop-row-access-policy: a policy in use cannot be dropped
a policy on a table cannot be dropped:
  - CREATE DATABASE d
  - CREATE ROW ACCESS POLICY rap AS (v VARCHAR) RETURNS BOOLEAN -> TRUE
  - CREATE TABLE t (a VARCHAR) WITH ROW ACCESS POLICY rap ON (a)
  - sql: DROP ROW ACCESS POLICY rap
    error: '003531'
    sqlstate: '23001'
    text: Policy RAP cannot be dropped/replaced as it is associated with one or more entities.
  - sql: CREATE OR REPLACE ROW ACCESS POLICY rap AS (v VARCHAR) RETURNS BOOLEAN -> FALSE
    error: '003531'
    sqlstate: '23001'
    text: Policy RAP cannot be dropped/replaced as it is associated with one or more entities.
  - {sql: ALTER ROW ACCESS POLICY rap SET BODY -> FALSE, effect: ["alter ROW ACCESS POLICY D.PUBLIC.RAP {BODY: 'TRUE' -> 'FALSE'}"]}
  - sql: CREATE OR ALTER ROW ACCESS POLICY rap AS (v VARCHAR) RETURNS BOOLEAN -> v = 'x'
    effect: ["alter ROW ACCESS POLICY D.PUBLIC.RAP {BODY: 'FALSE' -> \"v = 'x'\"}"]
  - {sql: ALTER ROW ACCESS POLICY rap RENAME TO rap2, effect: ["alter ROW ACCESS POLICY D.PUBLIC.RAP {name: 'RAP' -> 'RAP2'}"]}
  - ALTER TABLE t DROP ROW ACCESS POLICY rap2
  - {sql: DROP ROW ACCESS POLICY rap2, status: RAP2 successfully dropped., effect: [drop ROW ACCESS POLICY D.PUBLIC.RAP2]}

# https://docs.snowflake.com/en/sql-reference/sql/create-row-access-policy: sales manager regions
a body that reads a mapping table:
  - CREATE DATABASE d
  - 'CREATE TABLE salesmanagerregions (sales_manager VARCHAR, region VARCHAR)'
  - sql: CREATE ROW ACCESS POLICY rap AS (sales_region VARCHAR) RETURNS BOOLEAN -> 'sales_executive_role' = CURRENT_ROLE() OR EXISTS (SELECT 1 FROM salesmanagerregions WHERE sales_manager = CURRENT_ROLE() AND region = sales_region)
    status: Row access policy RAP successfully created.
    effect:
      - "create ROW ACCESS POLICY D.PUBLIC.RAP {owner: 'R', ARGUMENTS: [{name: 'SALES_REGION', type: 'VARCHAR(16777216)'}], RETURNS: 'BOOLEAN', BODY: \"'sales_executive_role' = CURRENT_ROLE() OR EXISTS (SELECT 1 FROM salesmanagerregions WHERE sales_manager = CURRENT_ROLE() AND region = sales_region)\"}"
  - sql: CREATE ROW ACCESS POLICY rap2 AS (sales_region VARCHAR) RETURNS BOOLEAN -> EXISTS (SELECT 1 FROM salesmanagerregions WHERE manager = CURRENT_ROLE())
    error: '000904'
    sqlstate: '42000'
    text: "invalid identifier 'MANAGER'"
  - sql: CREATE ROW ACCESS POLICY rap2 AS (sales_region VARCHAR) RETURNS BOOLEAN -> EXISTS (SELECT 1 FROM regions)
    error: '002003'
    sqlstate: '42S02'
    text: Object 'D.PUBLIC.REGIONS' does not exist or not authorized.

# seen: output of GET_DDL in public repositories
GET_DDL has the full types of the arguments:
  - CREATE DATABASE d
  - CREATE ROW ACCESS POLICY p AS (a INT) RETURNS BOOLEAN -> a > 0
  - sql: SELECT GET_DDL('POLICY', 'p') AS ddl
    rows: [{DDL: "create or replace row access policy P as (A NUMBER(38,0)) \nreturns BOOLEAN ->\na > 0\n;"}]
  - {sql: "SELECT GET_DDL('POLICY', 'q')", error: '002003', sqlstate: '02000', text: does not exist}
