# https://docs.snowflake.com/en/user-guide/object-tagging/work
set and unset on account objects:
  - CREATE DATABASE d
  - CREATE TAG t
  - CREATE TAG u
  - {sql: "CREATE WAREHOUSE w WITH TAG (d.public.t = 'a', u = 'b')", status: Warehouse W successfully created.}
  - {sql: CREATE WAREHOUSE x TAG (t = 'a'), status: Warehouse X successfully created.}
  - {sql: "SELECT SYSTEM$GET_TAG('u', 'w', 'WAREHOUSE') AS v, SYSTEM$GET_TAG('t', 'x', 'WAREHOUSE') AS w", rows: [{V: b, W: a}]}
  - sql: CREATE DATABASE e WITH TAG (d.public.t = 'x')
    status: Database E successfully created.
    effect:
      - "create DATABASE E {owner: 'R', TRANSIENT: False, tag D.PUBLIC.T: 'x'}"
      - 'create SCHEMA E.INFORMATION_SCHEMA {TRANSIENT: False, MANAGED ACCESS: False}'
      - "create SCHEMA E.PUBLIC {owner: 'R', TRANSIENT: False, MANAGED ACCESS: False}"
      - grant USAGE ON SCHEMA E.INFORMATION_SCHEMA TO ROLE PUBLIC
  - USE SCHEMA d.public
  - {sql: "ALTER WAREHOUSE w SET TAG t = 'c', u = ''", effect: ["alter WAREHOUSE W {tag D.PUBLIC.T: 'a' -> 'c', tag D.PUBLIC.U: 'b' -> ''}"]}
  - {sql: ALTER WAREHOUSE w SET TAG t = 'c', status: Statement executed successfully.}
  - {sql: 'ALTER WAREHOUSE IF EXISTS w UNSET TAG t, u', effect: ["alter WAREHOUSE W {tag D.PUBLIC.T: 'c' -> None, tag D.PUBLIC.U: '' -> None}"]}
  - {sql: ALTER WAREHOUSE w UNSET TAG t, status: Statement executed successfully.}
  - {sql: ALTER WAREHOUSE IF EXISTS nope SET TAG t = 'x', status: Statement executed successfully.}
  - {sql: ALTER DATABASE d SET TAG t = 'x', effect: ["alter DATABASE D {tag D.PUBLIC.T: None -> 'x'}"]}
  - {sql: ALTER SCHEMA d.public SET TAG d.public.t = 'it''s', effect: ["alter SCHEMA D.PUBLIC {tag D.PUBLIC.T: None -> \"it's\"}"]}
  - sql: CREATE SCHEMA d.s WITH TAG (d.public.t = 'z')
    status: Schema S successfully created.
  - {sql: "SELECT SYSTEM$GET_TAG('d.public.t', 'd.s', 'SCHEMA') AS v", rows: [{V: z}]}
  - {as: ACCOUNTADMIN, sql: ALTER ROLE r2 SET TAG d.public.t = 'x', effect: ["alter ROLE R2 {tag D.PUBLIC.T: None -> 'x'}"]}
  - {sql: "SELECT SYSTEM$GET_TAG('d.public.t', 'r2', 'ROLE') AS v", rows: [{V: x}]}
  - {sql: ALTER ROLE r2 UNSET TAG d.public.t, effect: ["alter ROLE R2 {tag D.PUBLIC.T: 'x' -> None}"]}

# https://docs.snowflake.com/en/user-guide/object-tagging/work
set and unset on policies and other schema objects:
  - CREATE DATABASE d
  - CREATE TAG t
  - CREATE MASKING POLICY mp AS (val STRING) RETURNS STRING -> val
  - CREATE ROW ACCESS POLICY rap AS (val STRING) RETURNS BOOLEAN -> TRUE
  - CREATE WAREHOUSE w
  - {sql: ALTER MASKING POLICY mp SET TAG t = 'a', effect: ["alter MASKING POLICY D.PUBLIC.MP {tag D.PUBLIC.T: None -> 'a'}"]}
  - {sql: ALTER MASKING POLICY IF EXISTS mp UNSET TAG t, effect: ["alter MASKING POLICY D.PUBLIC.MP {tag D.PUBLIC.T: 'a' -> None}"]}
  - {sql: ALTER ROW ACCESS POLICY rap SET TAG t = 'b', effect: ["alter ROW ACCESS POLICY D.PUBLIC.RAP {tag D.PUBLIC.T: None -> 'b'}"]}
  - {sql: "SELECT SYSTEM$GET_TAG('t', 'mp', 'MASKING POLICY') AS v", rows: [{V: null}]}
  - {sql: "SELECT SYSTEM$GET_TAG('t', 'd.public.rap', 'row access policy') AS v", rows: [{V: b}]}
  - {sql: CREATE STAGE stg WITH TAG (t = 'c'), status: Stage area STG successfully created.}
  - {sql: "SELECT SYSTEM$GET_TAG('d.public.t', 'stg', 'STAGE') AS v", rows: [{V: c}]}
  - {sql: ALTER ROW ACCESS POLICY rap UNSET TAG t, effect: ["alter ROW ACCESS POLICY D.PUBLIC.RAP {tag D.PUBLIC.T: 'b' -> None}"]}

# https://docs.snowflake.com/en/user-guide/object-tagging/introduction#supported-objects
kinds that do not support tags:
  - CREATE DATABASE d
  - CREATE TAG t
  - CREATE WAREHOUSE w
  - CREATE SEQUENCE q
  - {sql: ALTER SEQUENCE q SET TAG t = 'x', error: '391801', sqlstate: '0A000', text: Object tagging not supported for object type SEQUENCE.}
  - {sql: CREATE SEQUENCE q2 WITH TAG (t = 'x'), error: '000002', sqlstate: '0A000', text: Unsupported feature 'TAG on SEQUENCE'.}
  - sql: "SELECT SYSTEM$GET_TAG('t', 'q', 'SEQUENCE')"
    error: '391801'
    sqlstate: '0A000'
    text: Object tagging not supported for object type SEQUENCE.
  - sql: "SELECT SYSTEM$GET_TAG('t', 'x', 'APPLICATION')"
    error: '391801'
    sqlstate: '0A000'
    text: Object tagging not supported for object type APPLICATION.
  - {sql: "SELECT SYSTEM$GET_TAG(NULL, 'w', 'WAREHOUSE')", error: '999999', sqlstate: '99999', text: The arguments of SYSTEM$GET_TAG must be strings.}
  - sql: "SELECT * FROM TABLE(d.INFORMATION_SCHEMA.TAG_REFERENCES('q', 'SEQUENCE'))"
    error: '391801'
    sqlstate: '0A000'
    text: Object tagging not supported for object type SEQUENCE.

# https://docs.snowflake.com/en/user-guide/object-tagging/work
tag values and statement variants:
  - CREATE DATABASE d
  - CREATE WAREHOUSE w
  - "CREATE TAG t ALLOWED_VALUES 'a', 'b'"
  - CREATE TAG free
  - {sql: ALTER WAREHOUSE w SET TAG t = 'c', error: '999999', sqlstate: '99999', text: Tag value 'c' is not an allowed value of tag 'T'.}
  - {sql: ALTER WAREHOUSE w SET TAG t = 'A', error: '999999', sqlstate: '99999', text: Tag value 'A' is not an allowed value of tag 'T'.}
  - {sql: ALTER WAREHOUSE w SET TAG t = 'a', effect: ["alter WAREHOUSE W {tag D.PUBLIC.T: None -> 'a'}"]}
  - {sql: ALTER TAG t DROP ALLOWED_VALUES 'a', effect: ["alter TAG D.PUBLIC.T {ALLOWED_VALUES: ['a', 'b'] -> ['b']}"]}
  - {sql: "SELECT SYSTEM$GET_TAG('t', 'w', 'WAREHOUSE') AS v", rows: [{V: a}]}
  - {sql: ALTER WAREHOUSE w SET TAG t = 'a', error: '999999', sqlstate: '99999', text: Tag value 'a' is not an allowed value of tag 'T'.}
  - {sql: ALTER WAREHOUSE w SET TAG t = b, error: '001003', sqlstate: '42000', text: syntax error line 1 at position 30 unexpected 'b'.}
  - {sql: ALTER WAREHOUSE w SET TAG t = 5, error: '001003', sqlstate: '42000', text: syntax error line 1 at position 30 unexpected '5'.}
  - {sql: ALTER WAREHOUSE w SET TAG t, error: '001003', sqlstate: '42000', text: syntax error line 1 at position 27 unexpected '<EOF>'.}
  - {sql: ALTER WAREHOUSE w SET TAG t 'b', error: '001003', sqlstate: '42000', text: syntax error line 1 at position 28 unexpected ''b''.}
  - {sql: "ALTER WAREHOUSE w SET TAG t = 'b', t = 'b'", error: '999999', sqlstate: '99999', text: duplicate property 'T'}
  - {sql: ALTER WAREHOUSE w SET TAG nope = 'b', error: '002003', sqlstate: '02000', text: Tag 'D.PUBLIC.NOPE' does not exist or not authorized.}
  - {sql: ALTER WAREHOUSE w SET TAG d.nope.t = 'b', error: '002003', sqlstate: '02000', text: Schema 'D.NOPE' does not exist or not authorized.}
  - {sql: ALTER WAREHOUSE w UNSET TAG nope, error: '002003', sqlstate: '02000', text: Tag 'D.PUBLIC.NOPE' does not exist or not authorized.}
  - {sql: ALTER WAREHOUSE w UNSET TAG t = 'b', error: '001003', sqlstate: '42000', text: syntax error line 1 at position 30 unexpected '='.}
  - sql: ALTER WAREHOUSE w SET TAG t = 'b' COMMENT = 'c'
    error: '001003'
    sqlstate: '42000'
    text: syntax error line 1 at position 34 unexpected 'COMMENT'.
  - {sql: ALTER WAREHOUSE w SET TAGS t = 'b', error: '001003', sqlstate: '42000', text: syntax error line 1 at position 27 unexpected 't'.}
  - {sql: CREATE WAREHOUSE w2 WITH TAG t = 'b', error: '001003', sqlstate: '42000', text: syntax error line 1 at position 25 unexpected 'TAG'.}
  - {sql: CREATE WAREHOUSE w2 WITH TAG (), error: '001003', sqlstate: '42000', text: syntax error line 1 at position 30 unexpected ')'.}
  - {sql: "CREATE WAREHOUSE w2 WITH TAG (t = 'b', t = 'b')", error: '999999', sqlstate: '99999', text: duplicate property 'T'}
  - {sql: CREATE WAREHOUSE w2 WITH TAG (t = 'nope'), error: '999999', sqlstate: '99999', text: Tag value 'nope' is not an allowed value of tag 'T'.}
  - {sql: ALTER WAREHOUSE w SET TAG free = 'ü''"\\;--', effect: ["alter WAREHOUSE W {tag D.PUBLIC.FREE: None -> 'ü\\'\"\\\\;--'}"]}
  - {sql: "SELECT SYSTEM$GET_TAG('free', 'w', 'WAREHOUSE') AS v", rows: [{V: ü'"\;--}]}

# https://docs.snowflake.com/en/user-guide/object-tagging/work#access-control-privileges
privileges for setting a tag:
  - CREATE DATABASE d
  - CREATE TAG t
  - CREATE WAREHOUSE w
  - GRANT USAGE ON DATABASE d TO ROLE supplier
  - GRANT USAGE ON SCHEMA d.public TO ROLE supplier
  - GRANT MODIFY ON WAREHOUSE w TO ROLE supplier
  - as: SUPPLIER
    sql: ALTER WAREHOUSE w SET TAG d.public.t = 'x'
    error: '002003'
    sqlstate: '02000'
    text: Tag 'D.PUBLIC.T' does not exist or not authorized.
  - {as: R, sql: GRANT READ ON TAG d.public.t TO ROLE supplier}
  - as: SUPPLIER
    sql: ALTER WAREHOUSE w SET TAG d.public.t = 'x'
    error: '003001'
    sqlstate: '42501'
    text: Insufficient privileges to operate on tag 'T'.
  - {as: R, sql: GRANT APPLY ON TAG d.public.t TO ROLE supplier}
  - as: SUPPLIER
    sql: ALTER WAREHOUSE w SET TAG d.public.t = 'x'
    error: '003001'
    sqlstate: '42501'
    text: Insufficient privileges to operate on warehouse 'W'.
  - {as: ACCOUNTADMIN, sql: GRANT APPLY TAG ON ACCOUNT TO ROLE supplier}
  - {as: SUPPLIER, sql: ALTER WAREHOUSE w SET TAG d.public.t = 'x', effect: ["alter WAREHOUSE W {tag D.PUBLIC.T: None -> 'x'}"]}
  - {sql: ALTER WAREHOUSE w UNSET TAG d.public.t, effect: ["alter WAREHOUSE W {tag D.PUBLIC.T: 'x' -> None}"]}

# https://docs.snowflake.com/en/user-guide/tag-based-masking-policies#privileges-for-tag-owners
setting a tag with a masking policy on a schema requires more privileges:
  - CREATE DATABASE d
  - CREATE TAG t
  - CREATE MASKING POLICY mp AS (val STRING) RETURNS STRING -> '***'
  - {as: ACCOUNTADMIN, sql: GRANT APPLY MASKING POLICY ON ACCOUNT TO ROLE r}
  - {as: R, sql: USE SCHEMA d.public}
  - ALTER TAG t SET MASKING POLICY mp
  - {sql: ALTER SCHEMA public SET TAG t = 'x', effect: ["alter SCHEMA D.PUBLIC {tag D.PUBLIC.T: None -> 'x'}"]}
  - {as: ACCOUNTADMIN, sql: REVOKE APPLY MASKING POLICY ON ACCOUNT FROM ROLE r}
  - {as: R, sql: USE SCHEMA d.public}
  - {sql: ALTER SCHEMA public SET TAG t = 'y', error: '003001', sqlstate: '42501', text: Insufficient privileges to operate on account 'FH00001'.}
  - {sql: ALTER SCHEMA public UNSET TAG t, error: '003001', sqlstate: '42501', text: Insufficient privileges to operate on account 'FH00001'.}
  - {sql: ALTER DATABASE d SET TAG t = 'y', error: '003001', sqlstate: '42501', text: Insufficient privileges to operate on account 'FH00001'.}
  - CREATE WAREHOUSE w
  - {sql: ALTER WAREHOUSE w SET TAG t = 'y', effect: ["alter WAREHOUSE W {tag D.PUBLIC.T: None -> 'y'}"]}

# https://docs.snowflake.com/en/sql-reference/sql/alter-account
tags on the account:
  - CREATE DATABASE d
  - CREATE TAG t
  - CREATE WAREHOUSE w
  - {sql: ALTER ACCOUNT SET TAG d.public.t = 'x', error: '003001', sqlstate: '42501', text: Insufficient privileges to operate on account 'FH00001'.}
  - {as: ACCOUNTADMIN, sql: GRANT APPLY TAG ON ACCOUNT TO ROLE r}
  - {as: R, sql: USE SCHEMA d.public}
  - USE WAREHOUSE w
  - {sql: ALTER ACCOUNT SET TAG t = 'x', effect: ["alter ACCOUNT DEVSTACK {tag D.PUBLIC.T: None -> 'x'}"]}
  - {sql: ALTER ACCOUNT devstack SET TAG d.public.t = 'y', effect: ["alter ACCOUNT DEVSTACK {tag D.PUBLIC.T: 'x' -> 'y'}"]}
  - {sql: ALTER ACCOUNT fh00001 SET TAG t = 'z', effect: ["alter ACCOUNT DEVSTACK {tag D.PUBLIC.T: 'y' -> 'z'}"]}
  - {sql: ALTER ACCOUNT other SET TAG t = 'x', error: '001999', sqlstate: '99999', text: Account 'OTHER' does not exist.}
  - {sql: ALTER ACCOUNT SET TAG nope = 'x', error: '002003', sqlstate: '02000', text: Tag 'D.PUBLIC.NOPE' does not exist or not authorized.}
  - {sql: ALTER ACCOUNT SET TAG t, error: '001003', sqlstate: '42000', text: syntax error line 1 at position 23 unexpected '<EOF>'.}
  - {sql: "SELECT SYSTEM$GET_TAG('t', 'DEVSTACK', 'ACCOUNT') AS v", rows: [{V: z}]}
  - {sql: "SELECT SYSTEM$GET_TAG('t', 'w', 'WAREHOUSE') AS v", rows: [{V: z}]}
  - {sql: "SELECT SYSTEM$GET_TAG('t', 'other', 'ACCOUNT') AS v", error: '001999', sqlstate: '99999', text: Account 'OTHER' does not exist.}
  - sql: "SELECT * FROM TABLE(SNOWFLAKE.INFORMATION_SCHEMA.TAG_REFERENCES('FH00001', 'ACCOUNT'))"
    rows: [{TAG_NAME: T, TAG_VALUE: z, LEVEL: ACCOUNT, DOMAIN: ACCOUNT, OBJECT_NAME: DEVSTACK, APPLY_METHOD: MANUAL}]
  - sql: "SELECT * FROM TABLE(d.INFORMATION_SCHEMA.TAG_REFERENCES(CURRENT_ACCOUNT(), 'ACCOUNT'))"
    rows: [{TAG_VALUE: z, APPLY_METHOD: MANUAL}]
  - {sql: ALTER ACCOUNT UNSET TAG t, effect: ["alter ACCOUNT DEVSTACK {tag D.PUBLIC.T: 'z' -> None}"]}
  - {sql: ALTER ACCOUNT UNSET TAG, error: '001003', sqlstate: '42000', text: syntax error line 1 at position 23 unexpected '<EOF>'.}
  - {sql: "SELECT SYSTEM$GET_TAG('t', 'DEVSTACK', 'ACCOUNT') AS v", rows: [{V: null}]}

# https://docs.snowflake.com/en/user-guide/object-tagging/inheritance
objects inherit tags from their containers:
  - CREATE DATABASE d
  - CREATE TAG t
  - CREATE TAG u
  - CREATE WAREHOUSE w
  - "ALTER DATABASE d SET TAG t = 'of d', u = 'x'"
  - sql: "SELECT * FROM TABLE(INFORMATION_SCHEMA.TAG_REFERENCES('d.public', 'SCHEMA'))"
    columns: [TAG_DATABASE, TAG_SCHEMA, TAG_NAME, TAG_VALUE, APPLY_METHOD, LEVEL, OBJECT_DATABASE, OBJECT_SCHEMA, OBJECT_NAME, DOMAIN, COLUMN_NAME]
    rows:
      - {TAG_DATABASE: D, TAG_SCHEMA: PUBLIC, TAG_NAME: T, TAG_VALUE: of d, APPLY_METHOD: INHERITED, LEVEL: DATABASE, OBJECT_DATABASE: D, OBJECT_SCHEMA: null, OBJECT_NAME: PUBLIC, DOMAIN: SCHEMA, COLUMN_NAME: null}
      - {TAG_DATABASE: D, TAG_SCHEMA: PUBLIC, TAG_NAME: U, TAG_VALUE: x, APPLY_METHOD: INHERITED, LEVEL: DATABASE, OBJECT_DATABASE: D, OBJECT_SCHEMA: null, OBJECT_NAME: PUBLIC, DOMAIN: SCHEMA, COLUMN_NAME: null}
  - ALTER SCHEMA public SET TAG t = 'of public'
  - sql: "SELECT TAG_NAME, TAG_VALUE, LEVEL, APPLY_METHOD FROM TABLE(INFORMATION_SCHEMA.TAG_REFERENCES('public', 'schema')) ORDER BY TAG_VALUE"
    rows:
      - {TAG_NAME: T, TAG_VALUE: of public, LEVEL: SCHEMA, APPLY_METHOD: MANUAL}
      - {TAG_NAME: U, TAG_VALUE: x, LEVEL: DATABASE, APPLY_METHOD: INHERITED}
  - sql: "SELECT tag_value AS v FROM TABLE(d.INFORMATION_SCHEMA.TAG_REFERENCES('d', 'DATABASE')) WHERE TAG_DATABASE = 'D' AND TAG_SCHEMA = 'PUBLIC' AND TAG_NAME = 'T' AND APPLY_METHOD = 'MANUAL'"
    rows: [{V: of d}]
  - sql: "SELECT TAG_NAME FROM TABLE(d.INFORMATION_SCHEMA.TAG_REFERENCES('d', 'DATABASE')) WHERE COLUMN_NAME IS NULL ORDER BY TAG_NAME DESC"
    rows: [{TAG_NAME: U}, {TAG_NAME: T}]
  - {sql: "SELECT TAG_NAME FROM TABLE(d.INFORMATION_SCHEMA.TAG_REFERENCES('d', 'DATABASE')) WHERE COLUMN_NAME IS NOT NULL", rows: []}
  - {sql: "SELECT SYSTEM$GET_TAG('u', 'public', 'SCHEMA') AS v", rows: [{V: x}]}
  - {sql: ALTER SCHEMA public UNSET TAG t, effect: ["alter SCHEMA D.PUBLIC {tag D.PUBLIC.T: 'of public' -> None}"]}
  - {sql: "SELECT SYSTEM$GET_TAG('t', 'public', 'SCHEMA') AS v", rows: [{V: of d}]}

# https://docs.snowflake.com/en/sql-reference/sql/undrop-tag
associations are dropped and restored with the tag:
  - CREATE DATABASE d
  - CREATE TAG t
  - CREATE WAREHOUSE w
  - ALTER WAREHOUSE w SET TAG t = 'x'
  - DROP TAG t
  - {sql: "SELECT * FROM TABLE(INFORMATION_SCHEMA.TAG_REFERENCES('w', 'WAREHOUSE'))", rows: []}
  - sql: "SELECT SYSTEM$GET_TAG('t', 'w', 'WAREHOUSE') AS v"
    error: '002003'
    sqlstate: '02000'
    text: Tag 'D.PUBLIC.T' does not exist or not authorized.
  - UNDROP TAG t
  - {sql: "SELECT SYSTEM$GET_TAG('t', 'w', 'WAREHOUSE') AS v", rows: [{V: x}]}
  - ALTER TAG t RENAME TO t2
  - {sql: "SELECT TAG_NAME, TAG_VALUE FROM TABLE(INFORMATION_SCHEMA.TAG_REFERENCES('w', 'WAREHOUSE'))", rows: [{TAG_NAME: T2, TAG_VALUE: x}]}
  - CREATE OR REPLACE TAG t2
  - {sql: "SELECT SYSTEM$GET_TAG('t2', 'w', 'WAREHOUSE') AS v", rows: [{V: null}]}

# https://docs.snowflake.com/en/sql-reference/functions/tag_references
call syntax:
  - CREATE DATABASE d
  - CREATE TAG t
  - sql: "SELECT * FROM TABLE(INFORMATION_SCHEMA.TAG_REFERENCES('d', 'DATABASE'))"
    error: '000606'
    sqlstate: '57P03'
    text: No active warehouse selected in the current session. Select an active warehouse with the 'use warehouse' command.
  - CREATE WAREHOUSE w
  - {sql: "SELECT * FROM TABLE(INFORMATION_SCHEMA.TAG_REFERENCES('d', 'DATABASE'))", rows: []}
  - {sql: "SELECT * FROM TABLE(INFORMATION_SCHEMA.TAG_REFERENCES($$d$$, 'DATABASE'))", rows: []}
  - sql: "SELECT * FROM TABLE(INFORMATION_SCHEMA.TAG_REFERENCES('nope', 'DATABASE'))"
    error: '002003'
    sqlstate: '02000'
    text: Database 'NOPE' does not exist or not authorized.
  - sql: "SELECT * FROM TABLE(INFORMATION_SCHEMA.TAG_REFERENCES('d', 'DATABASES'))"
    error: '391801'
    sqlstate: '0A000'
    text: Object tagging not supported for object type DATABASES.
  - sql: SELECT * FROM TABLE(INFORMATION_SCHEMA.TAG_REFERENCES('d'))
    error: '999999'
    sqlstate: '99999'
    text: 'Invalid arguments of table function TAG_REFERENCES, expected (OBJECT_NAME, OBJECT_DOMAIN).'
  - sql: "SELECT * FROM TABLE(INFORMATION_SCHEMA.TAG_REFERENCES(d, 'DATABASE'))"
    error: '002018'
    sqlstate: '22023'
    text: 'Invalid argument [d] for table function. Table function argument is required to be a constant.'
  - sql: "SELECT * FROM TABLE(INFORMATION_SCHEMA.TAG_REFERENCES('', 'DATABASE'))"
    error: '001003'
    sqlstate: '42000'
    text: syntax error line 1 at position 0 unexpected '<EOF>'.
  - sql: "SELECT * FROM TABLE(INFORMATION_SCHEMA.TAG_REFERENCES('d x', 'DATABASE'))"
    error: '001003'
    sqlstate: '42000'
    text: syntax error line 1 at position 2 unexpected 'x'.
  - sql: "SELECT * FROM TABLE(TAG_REFERENCES('d', 'DATABASE'))"
    error: '002143'
    sqlstate: '99999'
    text: Unknown user-defined table function TAG_REFERENCES
  - sql: "SELECT * FROM TABLE(PUBLIC.TAG_REFERENCES('d', 'DATABASE'))"
    error: '002143'
    sqlstate: '99999'
    text: Unknown user-defined table function PUBLIC.TAG_REFERENCES
  - sql: "SELECT * FROM TABLE(INFORMATION_SCHEMA.TAG_REFERENCE('d', 'DATABASE'))"
    error: '002143'
    sqlstate: '99999'
    text: Unknown user-defined table function INFORMATION_SCHEMA.TAG_REFERENCE
  - sql: "SELECT * FROM TABLE(nope.INFORMATION_SCHEMA.TAG_REFERENCES('d', 'DATABASE'))"
    error: '002003'
    sqlstate: '02000'
    text: Database 'NOPE' does not exist or not authorized.
  - sql: "SELECT VALUE FROM TABLE(INFORMATION_SCHEMA.TAG_REFERENCES('d', 'DATABASE'))"
    error: '000904'
    sqlstate: '42000'
    text: "error line 1 at position 7\ninvalid identifier 'VALUE'"
  - sql: "SELECT * FROM TABLE(INFORMATION_SCHEMA.TAG_REFERENCES('d', 'DATABASE')) WHERE VALUE = 'x'"
    error: '000904'
    sqlstate: '42000'
    text: "error line 1 at position 78\ninvalid identifier 'VALUE'"
  - sql: "SELECT * FROM TABLE(INFORMATION_SCHEMA.TAG_REFERENCES('d', 'DATABASE')) WHERE TAG_NAME = 5"
    error: '001003'
    sqlstate: '42000'
    text: syntax error line 1 at position 89 unexpected '5'.
  - sql: "SELECT * FROM TABLE(INFORMATION_SCHEMA.TAG_REFERENCES('d', 'DATABASE')) ORDER BY 1"
    error: '001003'
    sqlstate: '42000'
    text: syntax error line 1 at position 81 unexpected '1'.
  - sql: "SELECT * FROM TABLE(INFORMATION_SCHEMA.TAG_REFERENCES('d', 'DATABASE')) LIMIT 1"
    error: '001003'
    sqlstate: '42000'
    text: syntax error line 1 at position 72 unexpected 'LIMIT'.
  - USE SCHEMA INFORMATION_SCHEMA
  - {sql: "SELECT * FROM TABLE(TAG_REFERENCES('d', 'DATABASE'))", rows: []}

# https://docs.snowflake.com/en/sql-reference/functions/system_get_tag
call syntax of the system functions:
  - CREATE DATABASE d
  - "CREATE TAG t ALLOWED_VALUES 'finance', 'marketing'"
  - CREATE TAG free
  - {sql: SELECT SYSTEM$GET_TAG_ALLOWED_VALUES('d.public.t') AS v, rows: [{V: '["finance","marketing"]'}]}
  - {sql: SELECT SYSTEM$GET_TAG_ALLOWED_VALUES('free') AS v, rows: [{V: null}]}
  - {sql: "SELECT SYSTEM$GET_TAG('t', 'd', 'database') AS v", rows: [{V: null}]}
  - sql: "SELECT SYSTEM$GET_TAG('nope', 'd', 'DATABASE')"
    error: '002003'
    sqlstate: '02000'
    text: Tag 'D.PUBLIC.NOPE' does not exist or not authorized.
  - sql: "SELECT SYSTEM$GET_TAG('t', 'nope', 'DATABASE')"
    error: '002003'
    sqlstate: '02000'
    text: Database 'NOPE' does not exist or not authorized.
  - {sql: "SELECT SYSTEM$GET_TAG('t', 'd')", error: '000938', sqlstate: '22023', text: 'expected 3, got 2'}
  - sql: SELECT SYSTEM$GET_TAG_ALLOWED_VALUES('nope')
    error: '002003'
    sqlstate: '02000'
    text: Tag 'D.PUBLIC.NOPE' does not exist or not authorized.
  - {sql: SELECT SYSTEM$GET_TAG_ALLOWED_VALUES(), error: '000938', sqlstate: '22023', text: 'expected 1, got 0'}
  - {sql: SELECT SYSTEM$GET_TAG_ON_CURRENT_COLUMN('t'), error: '002140', sqlstate: '42601', text: Unknown function SYSTEM$GET_TAG_ON_CURRENT_COLUMN}
  - {sql: "SELECT SYSTEM$GET_TAGS('t', 'd', 'DATABASE')", error: '002140', sqlstate: '42601', text: Unknown function SYSTEM$GET_TAGS}
  - GRANT USAGE ON DATABASE d TO ROLE supplier
  - as: SUPPLIER
    sql: SELECT SYSTEM$GET_TAG_ALLOWED_VALUES('d.public.t') AS v
    error: '002003'
    sqlstate: '02000'
    text: Schema 'D.PUBLIC' does not exist or not authorized.
  - {as: R, sql: GRANT USAGE ON SCHEMA d.public TO ROLE supplier}
  - {as: SUPPLIER, sql: SELECT SYSTEM$GET_TAG_ALLOWED_VALUES('d.public.t') AS v, rows: [{V: '["finance","marketing"]'}]}
  - {sql: "SELECT SYSTEM$GET_TAG('d.public.t', 'd', 'DATABASE') AS v", rows: [{V: null}]}

# https://docs.snowflake.com/en/sql-reference/functions/tag_references_all_columns
tags on tables and their columns:
  - CREATE DATABASE d
  - CREATE WAREHOUSE w
  - CREATE TAG t
  - CREATE TAG u
  - "CREATE TABLE tab (a STRING WITH TAG (t = 'of a'), \"b c\" NUMBER) WITH TAG (u = 'of tab')"
  - sql: "SELECT TAG_NAME, TAG_VALUE, APPLY_METHOD, LEVEL, OBJECT_DATABASE, OBJECT_SCHEMA, OBJECT_NAME, DOMAIN, COLUMN_NAME FROM TABLE(INFORMATION_SCHEMA.TAG_REFERENCES_ALL_COLUMNS('tab', 'table'))"
    rows:
      - {TAG_NAME: T, TAG_VALUE: of a, APPLY_METHOD: MANUAL, LEVEL: COLUMN, OBJECT_DATABASE: D, OBJECT_SCHEMA: PUBLIC, OBJECT_NAME: TAB, DOMAIN: COLUMN, COLUMN_NAME: A}
      - {TAG_NAME: U, TAG_VALUE: of tab, APPLY_METHOD: INHERITED, LEVEL: TABLE, OBJECT_DATABASE: D, OBJECT_SCHEMA: PUBLIC, OBJECT_NAME: TAB, DOMAIN: COLUMN, COLUMN_NAME: A}
      - {TAG_NAME: U, TAG_VALUE: of tab, APPLY_METHOD: INHERITED, LEVEL: TABLE, OBJECT_DATABASE: D, OBJECT_SCHEMA: PUBLIC, OBJECT_NAME: TAB, DOMAIN: COLUMN, COLUMN_NAME: b c}
  - {sql: "SELECT TAG_NAME, LEVEL FROM TABLE(INFORMATION_SCHEMA.TAG_REFERENCES('d.public.tab', 'TABLE'))", rows: [{TAG_NAME: U, LEVEL: TABLE}]}
  - sql: "SELECT TAG_NAME, LEVEL, DOMAIN, COLUMN_NAME FROM TABLE(INFORMATION_SCHEMA.TAG_REFERENCES('tab.a', 'COLUMN'))"
    rows:
      - {TAG_NAME: T, LEVEL: COLUMN, DOMAIN: COLUMN, COLUMN_NAME: A}
      - {TAG_NAME: U, LEVEL: TABLE, DOMAIN: COLUMN, COLUMN_NAME: A}
  - {sql: ALTER TABLE tab MODIFY COLUMN "b c" SET TAG u = 'of b c', status: Statement executed successfully.}
  - sql: "SELECT SYSTEM$GET_TAG('u', 'tab.\"b c\"', 'column') AS b, SYSTEM$GET_TAG('u', 'tab.a', 'column') AS a, SYSTEM$GET_TAG('t', 'tab', 'table') AS c"
    rows: [{B: of b c, A: of tab, C: null}]
  - CREATE VIEW v AS SELECT a FROM tab
  - {sql: ALTER VIEW v SET TAG t = 'of v', effect: ["alter VIEW D.PUBLIC.V {tag D.PUBLIC.T: None -> 'of v'}"]}
  - {sql: "SELECT SYSTEM$GET_TAG('t', 'v', 'TABLE') AS v", rows: [{V: of v}]}
  - sql: "SELECT SYSTEM$GET_TAG('t', 'v', 'VIEW') AS v"
    error: '391801'
    sqlstate: '0A000'
    text: Object tagging not supported for object type VIEW.
  - {sql: "SELECT SYSTEM$GET_TAG('u', 'tab.nope', 'COLUMN') AS v", error: '000904', sqlstate: '42000', text: invalid identifier 'NOPE'}
  - {sql: "SELECT SYSTEM$GET_TAG('u', 'tab', 'COLUMN') AS v", error: '000904', sqlstate: '42000', text: invalid identifier 'TAB'}
  - sql: "SELECT SYSTEM$GET_TAG('u', 'nope.a', 'COLUMN') AS v"
    error: '002003'
    sqlstate: '42S02'
    text: Table 'D.PUBLIC.NOPE' does not exist or not authorized.
  - sql: "SELECT * FROM TABLE(INFORMATION_SCHEMA.TAG_REFERENCES_ALL_COLUMNS('tab', 'COLUMN'))"
    error: '391801'
    sqlstate: '0A000'
    text: Object tagging not supported for object type COLUMN.
  - sql: "SELECT * FROM TABLE(INFORMATION_SCHEMA.TAG_REFERENCES('nope', 'TABLE'))"
    error: '002003'
    sqlstate: '42S02'
    text: Table 'D.PUBLIC.NOPE' does not exist or not authorized.
  - {sql: ALTER TABLE tab UNSET TAG u, effect: ["alter TABLE D.PUBLIC.TAB {tag D.PUBLIC.U: 'of tab' -> None}"]}
  - {sql: ALTER TABLE tab MODIFY COLUMN a UNSET TAG t, status: Statement executed successfully.}
  - sql: "SELECT COLUMN_NAME, TAG_NAME FROM TABLE(INFORMATION_SCHEMA.TAG_REFERENCES_ALL_COLUMNS('tab', 'TABLE'))"
    rows: [{COLUMN_NAME: b c, TAG_NAME: U}]

# https://docs.snowflake.com/en/user-guide/object-tagging/inheritance
a column inherits from the nearest level:
  - CREATE DATABASE d
  - CREATE TAG t
  - CREATE SCHEMA d.s
  - CREATE TABLE d.s.tab (a STRING)
  - USE SCHEMA d.public
  - ALTER DATABASE d SET TAG t = 'database'
  - {sql: "SELECT SYSTEM$GET_TAG('t', 'd.s.tab.a', 'COLUMN') AS v", rows: [{V: database}]}
  - ALTER SCHEMA d.s SET TAG t = 'schema'
  - {sql: "SELECT SYSTEM$GET_TAG('t', 'd.s.tab.a', 'COLUMN') AS v", rows: [{V: schema}]}
  - ALTER TABLE d.s.tab SET TAG t = 'table'
  - {sql: "SELECT SYSTEM$GET_TAG('t', 'd.s.tab.a', 'COLUMN') AS v", rows: [{V: table}]}
  - ALTER TABLE d.s.tab ALTER COLUMN a SET TAG t = 'column'
  - {sql: "SELECT SYSTEM$GET_TAG('t', 'd.s.tab.a', 'COLUMN') AS v", rows: [{V: column}]}
  - ALTER TABLE d.s.tab RENAME TO d.public.tab
  - ALTER TABLE tab ALTER COLUMN a UNSET TAG t
  - ALTER TABLE tab UNSET TAG t
  - {sql: "SELECT SYSTEM$GET_TAG('t', 'tab.a', 'COLUMN') AS v", rows: [{V: database}]}
