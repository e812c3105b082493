# https://docs.snowflake.com/en/sql-reference/sql/create-sequence
defaults:
  - CREATE DATABASE d
  - {sql: CREATE SEQUENCE q, status: Sequence Q successfully created.,
     effect: ["create SEQUENCE D.PUBLIC.Q {owner: 'R', ORDERED: False, START: 1, INCREMENT: 1, NEXT_VALUE: 1}"]}
  - sql: SHOW SEQUENCES
    rows: [{name: Q, database_name: D, schema_name: PUBLIC, next_value: 1, interval: 1, created_on: 1800000002000,
            owner: R, comment: '', owner_role_type: ROLE, ordered: N}]
    columns: [name, database_name, schema_name, next_value, interval, created_on, owner, comment, owner_role_type,
              ordered]

# https://docs.snowflake.com/en/sql-reference/sql/create-sequence
all syntax variants of the clauses:
  - CREATE DATABASE d
  - {sql: CREATE SEQUENCE a WITH START WITH = 10 INCREMENT BY = 5 ORDER COMMENT = 'it''s',
     effect: ["create SEQUENCE D.PUBLIC.A {owner: 'R', ORDERED: True, COMMENT: \"it's\", START: 10, INCREMENT: 5, NEXT_VALUE: 10}"]}
  - {sql: CREATE SEQUENCE b START 2 INCREMENT -3 NOORDER,
     effect: ["create SEQUENCE D.PUBLIC.B {owner: 'R', ORDERED: False, START: 2, INCREMENT: -3, NEXT_VALUE: 2}"]}
  - {sql: CREATE SEQUENCE c START WITH 0 INCREMENT BY 7,
     effect: ["create SEQUENCE D.PUBLIC.C {owner: 'R', ORDERED: False, START: 0, INCREMENT: 7, NEXT_VALUE: 0}"]}
  - {sql: CREATE SEQUENCE e START = 4 INCREMENT = 6,
     effect: ["create SEQUENCE D.PUBLIC.E {owner: 'R', ORDERED: False, START: 4, INCREMENT: 6, NEXT_VALUE: 4}"]}
  - {sql: CREATE SEQUENCE f WITH COMMENT = 'c',
     effect: ["create SEQUENCE D.PUBLIC.F {owner: 'R', ORDERED: False, COMMENT: 'c', START: 1, INCREMENT: 1, NEXT_VALUE: 1}"]}
  - {sql: SHOW SEQUENCES LIKE 'a', rows: [{next_value: 10, interval: 5, ordered: Y, comment: it's}]}

# https://docs.snowflake.com/en/sql-reference/sql/create-sequence: any 64-bit integer; the interval must not be zero
limits of start and increment:
  - CREATE DATABASE d
  - {sql: CREATE SEQUENCE low START = -9223372036854775808 INCREMENT = -9223372036854775808,
     effect: ["create SEQUENCE D.PUBLIC.LOW {owner: 'R', ORDERED: False, START: -9223372036854775808, INCREMENT: -9223372036854775808, NEXT_VALUE: -9223372036854775808}"]}
  - {sql: CREATE SEQUENCE high START = 9223372036854775807 INCREMENT = 9223372036854775807,
     effect: ["create SEQUENCE D.PUBLIC.HIGH {owner: 'R', ORDERED: False, START: 9223372036854775807, INCREMENT: 9223372036854775807, NEXT_VALUE: 9223372036854775807}"]}
  - {sql: SHOW SEQUENCES LIKE 'high', rows: [{next_value: 9223372036854775807, interval: 9223372036854775807}]}
  - {sql: CREATE SEQUENCE q START = 9223372036854775808, error: '999999', sqlstate: '99999', text: must be a 64-bit integer}
  - {sql: CREATE SEQUENCE q INCREMENT = -9223372036854775809, error: '999999', sqlstate: '99999', text: must be a 64-bit integer}
  - {sql: CREATE SEQUENCE q INCREMENT = 0, error: '999999', sqlstate: '99999', text: can't be 0}
  - {sql: CREATE SEQUENCE q INCREMENT BY 1.5, error: '001003', sqlstate: '42000', text: unexpected '1.5'}
  - {sql: CREATE SEQUENCE q START 'x', error: '001003', sqlstate: '42000', text: unexpected ''x''}
  - {sql: CREATE SEQUENCE q START, error: '001003', sqlstate: '42000', text: unexpected '<EOF>'}

# https://docs.snowflake.com/en/sql-reference/sql/create-sequence
invalid syntax is rejected:
  - CREATE DATABASE d
  - {sql: CREATE SEQUENCE q WITH, error: '001003', sqlstate: '42000', text: unexpected '<EOF>'}
  - {sql: CREATE SEQUENCE q MAXVALUE = 10, error: '001420', sqlstate: '22023', text: invalid property 'MAXVALUE' for 'SEQUENCE'}
  - {sql: CREATE SEQUENCE q ORDER NOORDER, error: '999999', sqlstate: '99999', text: duplicate property}
  - {sql: CREATE SEQUENCE q START 1 START 1, error: '999999', sqlstate: '99999', text: duplicate property 'START'}
  - {sql: CREATE SEQUENCE q CYCLE, error: '001003', sqlstate: '42000', text: unexpected '<EOF>'}
  - {sql: CREATE SEQUENCE q COMMENT = 5, error: '001008', sqlstate: '22023', text: 'invalid value [5] for parameter ''COMMENT'''}
  - {sql: CREATE OR REPLACE SEQUENCE IF NOT EXISTS q, error: '999999', sqlstate: 0A000, text: are incompatible}
  - {sql: CREATE SEQUENCE q COPY GRANTS, error: '001003', sqlstate: '42000', text: unexpected 'GRANTS'}
  - {sql: CREATE TEMPORARY SEQUENCE q, error: '001003', sqlstate: '42000', text: unexpected 'TEMPORARY'}
  - {sql: UNDROP SEQUENCE q, error: '001003', sqlstate: '42000', text: unexpected 'SEQUENCE'}

# https://docs.snowflake.com/en/sql-reference/parameters#noorder-sequence-as-default
a parameter sets the default order:
  - CREATE DATABASE d
  - ALTER SESSION SET NOORDER_SEQUENCE_AS_DEFAULT = FALSE
  - {sql: CREATE SEQUENCE a, effect: ["create SEQUENCE D.PUBLIC.A {owner: 'R', ORDERED: True, START: 1, INCREMENT: 1, NEXT_VALUE: 1}"]}
  - {sql: CREATE SEQUENCE b NOORDER, effect: ["create SEQUENCE D.PUBLIC.B {owner: 'R', ORDERED: False, START: 1, INCREMENT: 1, NEXT_VALUE: 1}"]}

# https://docs.snowflake.com/en/sql-reference/sql/alter-sequence
changing the interval requires a separate statement:
  - CREATE DATABASE d
  - CREATE SEQUENCE q START = 5
  - {sql: ALTER SEQUENCE q SET INCREMENT = 2, effect: ["alter SEQUENCE D.PUBLIC.Q {INCREMENT: 1 -> 2}"]}
  - {sql: ALTER SEQUENCE IF EXISTS q SET INCREMENT BY 3, effect: ["alter SEQUENCE D.PUBLIC.Q {INCREMENT: 2 -> 3}"]}
  - {sql: ALTER SEQUENCE q INCREMENT BY = -4, effect: ["alter SEQUENCE D.PUBLIC.Q {INCREMENT: 3 -> -4}"]}
  - {sql: ALTER SEQUENCE q INCREMENT 6, effect: ["alter SEQUENCE D.PUBLIC.Q {INCREMENT: -4 -> 6}"]}
  - {sql: SHOW SEQUENCES, rows: [{next_value: 5, interval: 6}]}
  - {sql: ALTER SEQUENCE q SET INCREMENT = 0, error: '999999', sqlstate: '99999', text: can't be 0}
  - {sql: ALTER SEQUENCE q SET INCREMENT = 2 COMMENT = 'c', error: '001003', sqlstate: '42000', text: unexpected 'COMMENT'}
  - {sql: ALTER SEQUENCE q SET START = 2, error: '001420', sqlstate: '22023', text: invalid property 'START' for 'SEQUENCE'}
  - {sql: ALTER SEQUENCE q SET, error: '001003', sqlstate: '42000', text: unexpected '<EOF>'}

# https://docs.snowflake.com/en/sql-reference/sql/alter-sequence: NOORDER can't be changed to ORDER
ORDER can change to NOORDER but not back:
  - CREATE DATABASE d
  - CREATE SEQUENCE q ORDER
  - {sql: ALTER SEQUENCE q SET ORDER COMMENT = 'c', effect: ["alter SEQUENCE D.PUBLIC.Q {COMMENT: '' -> 'c'}"]}
  - {sql: ALTER SEQUENCE q SET NOORDER COMMENT = 'd', effect: ["alter SEQUENCE D.PUBLIC.Q {ORDERED: True -> False, COMMENT: 'c' -> 'd'}"]}
  - {sql: SHOW SEQUENCES, rows: [{ordered: N, comment: d}]}
  - {sql: ALTER SEQUENCE q SET ORDER, error: '999999', sqlstate: '99999', text: from NOORDER to ORDER}
  - {sql: CREATE OR ALTER SEQUENCE q ORDER, error: '999999', sqlstate: '99999', text: from NOORDER to ORDER}

# seen: snowflakedb/terraform-provider-snowflake pkg/sdk/testint/sequences_integration_test.go (UNSET COMMENT is refused)
comments:
  - CREATE DATABASE d
  - CREATE SEQUENCE q COMMENT = 'c'
  - {sql: "ALTER SEQUENCE q SET COMMENT = '\\\\ $$ ; -- \"é\"'", effect: ["alter SEQUENCE D.PUBLIC.Q {COMMENT: 'c' -> '\\\\ $$ ; -- \"é\"'}"]}
  - {sql: ALTER SEQUENCE q SET COMMENT = '', effect: ["alter SEQUENCE D.PUBLIC.Q {COMMENT: '\\\\ $$ ; -- \"é\"' -> ''}"]}
  - {sql: COMMENT ON SEQUENCE q IS 'e', effect: ["alter SEQUENCE D.PUBLIC.Q {COMMENT: '' -> 'e'}"]}
  - {sql: COMMENT IF EXISTS ON SEQUENCE nope IS 'e', effect: []}
  - {sql: ALTER SEQUENCE q UNSET COMMENT, error: '001003', sqlstate: '42000', text: unexpected 'COMMENT'}
  - {sql: ALTER SEQUENCE q SET TAG t = 'v', error: '391801', sqlstate: 0A000, text: Object tagging not supported for object type SEQUENCE}
  - {sql: CREATE SEQUENCE p WITH TAG (t = 'v'), error: '000002', sqlstate: 0A000, text: TAG on SEQUENCE}

# https://docs.snowflake.com/en/sql-reference/sql/create-sequence#create-or-alter-sequence
create or alter:
  - CREATE DATABASE d
  - {sql: CREATE OR ALTER SEQUENCE q START = 3 INCREMENT = 2 ORDER COMMENT = 'c',
     effect: ["create SEQUENCE D.PUBLIC.Q {owner: 'R', ORDERED: True, COMMENT: 'c', START: 3, INCREMENT: 2, NEXT_VALUE: 3}"]}
  - {sql: CREATE OR ALTER SEQUENCE q START = 3 ORDER, effect: ["alter SEQUENCE D.PUBLIC.Q {COMMENT: 'c' -> '', INCREMENT: 2 -> 1}"]}
  - {sql: CREATE OR ALTER SEQUENCE q INCREMENT = 4, effect: ["alter SEQUENCE D.PUBLIC.Q {ORDERED: True -> False, INCREMENT: 1 -> 4}"]}
  - {sql: SHOW SEQUENCES, rows: [{next_value: 3, created_on: 1800000002000}]}
  - {sql: CREATE OR ALTER SEQUENCE q START = 4, error: '999999', sqlstate: '99999', text: START of sequence 'Q' can't be changed}

# https://docs.snowflake.com/en/sql-reference/sql/create-sequence
replacing restarts the sequence and loses grants:
  - CREATE DATABASE d
  - CREATE SEQUENCE q START = 5
  - GRANT USAGE ON SEQUENCE q TO ROLE r2
  - {sql: CREATE SEQUENCE IF NOT EXISTS q START = 9, status: 'Q already exists, statement succeeded.', effect: []}
  - {sql: CREATE SEQUENCE q, error: '002002', sqlstate: '42710', text: Object 'Q' already exists.}
  - {sql: CREATE OR REPLACE SEQUENCE q START = 7, effect: [drop SEQUENCE D.PUBLIC.Q, "create SEQUENCE D.PUBLIC.Q {owner: 'R', ORDERED: False, START: 7, INCREMENT: 1, NEXT_VALUE: 7}"]}
  - {sql: SHOW GRANTS ON SEQUENCE q, rows: [{privilege: OWNERSHIP}]}

# https://docs.snowflake.com/en/sql-reference/sql/create-clone
a clone continues from the value of its source:
  - CREATE DATABASE d
  - CREATE SEQUENCE q START = 5 INCREMENT = 5 ORDER COMMENT = 'numbers'
  - CREATE SCHEMA s
  - {sql: CREATE SEQUENCE p CLONE public.q,
     effect: ["create SEQUENCE D.S.P {owner: 'R', ORDERED: True, COMMENT: 'numbers', START: 5, INCREMENT: 5, NEXT_VALUE: 5}"]}
  - {sql: CREATE SEQUENCE p CLONE public.q, error: '002002', sqlstate: '42710', text: already exists}
  - {sql: CREATE SEQUENCE IF NOT EXISTS p CLONE public.q, status: 'P already exists, statement succeeded.'}
  - {sql: CREATE SEQUENCE o CLONE public.nope, error: '002003', sqlstate: '02000', text: Sequence 'D.PUBLIC.NOPE' does not exist or not authorized.}

# https://docs.snowflake.com/en/sql-reference/sql/alter-sequence
rename, also to another schema:
  - CREATE DATABASE d
  - CREATE SCHEMA s
  - CREATE SEQUENCE public.q
  - CREATE SEQUENCE s.taken
  - {sql: ALTER SEQUENCE public.q RENAME TO s."x", status: Statement executed successfully.}
  - {sql: SHOW SEQUENCES IN SCHEMA s, rows: [{name: TAKEN}, {name: x}]}
  - {sql: ALTER SEQUENCE s."x" RENAME TO s.taken, error: '002002', sqlstate: '42710', text: Object 'TAKEN' already exists.}
  - {sql: ALTER SEQUENCE s."x" RENAME TO nope.y, error: '002003', sqlstate: '02000', text: Schema 'D.NOPE' does not exist or not authorized.}

# https://docs.snowflake.com/en/sql-reference/sql/drop-sequence: CASCADE and RESTRICT have no effect
drop:
  - CREATE DATABASE d
  - CREATE SEQUENCE p
  - CREATE SEQUENCE q
  - {sql: DROP SEQUENCE p, status: P successfully dropped., effect: [drop SEQUENCE D.PUBLIC.P]}
  - {sql: DROP SEQUENCE q RESTRICT, status: Q successfully dropped., effect: [drop SEQUENCE D.PUBLIC.Q]}
  - {sql: DROP SEQUENCE q, error: '002003', sqlstate: '02000', text: Sequence 'D.PUBLIC.Q' does not exist or not authorized.}
  - {sql: DROP SEQUENCE IF EXISTS q, status: Drop statement executed successfully (Q already dropped).}
  - {sql: DROP SEQUENCE IF EXISTS nope.q, error: '002003', sqlstate: '02000', text: Schema 'D.NOPE'}
  - {sql: ALTER SEQUENCE q INCREMENT 2, error: '002003', sqlstate: '02000', text: Sequence 'D.PUBLIC.Q'}
  - {sql: ALTER SEQUENCE IF EXISTS q INCREMENT 2, effect: []}

# https://docs.snowflake.com/en/sql-reference/sql/show-sequences
show and describe:
  - CREATE DATABASE d
  - CREATE SEQUENCE aa
  - CREATE SEQUENCE ab INCREMENT = 2
  - CREATE SCHEMA s
  - CREATE SEQUENCE "Aa"
  - {sql: SHOW SEQUENCES, rows: [{name: Aa}]}
  - {sql: SHOW SEQUENCES IN DATABASE, rows: [{name: AA}, {name: AB}, {name: Aa}]}
  - {sql: SHOW SEQUENCES LIKE 'a_' IN SCHEMA public, rows: [{name: AA}, {name: AB}]}
  - {sql: SHOW SEQUENCES IN ACCOUNT, rows: [{name: AA}, {name: AB}, {name: Aa}]}
  - {sql: DESCRIBE SEQUENCE public.ab, rows: [{name: AB, interval: 2, ordered: N, created_on: 1800000003000}]}
  - {sql: DESC SEQUENCE "Aa", rows: [{name: Aa, schema_name: S}]}
  - {sql: SHOW SEQUENCES IN SCHEMA nope, error: '002003', sqlstate: '02000', text: Schema 'D.NOPE' does not exist or not authorized.}
  - {sql: SHOW SEQUENCES STARTS WITH 'A', error: '001003', sqlstate: '42000', text: unexpected 'STARTS'}
  - {sql: SHOW SEQUENCES LIMIT 1, error: '001003', sqlstate: '42000', text: unexpected 'LIMIT'}
  - {sql: SHOW TERSE SEQUENCES, error: '001003', sqlstate: '42000', text: unexpected 'TERSE'}
  - {sql: DESCRIBE SEQUENCE nope, error: '002003', sqlstate: '02000', text: Sequence 'D.S.NOPE' does not exist or not authorized.}

# https://docs.snowflake.com/en/user-guide/security-access-control-privileges#sequence-privileges
privileges and visibility:
  - CREATE DATABASE d
  - CREATE SEQUENCE q
  - 'GRANT USAGE ON DATABASE d TO ROLE r2'
  - 'GRANT USAGE ON SCHEMA d.public TO ROLE r2'
  - {as: R2, sql: SHOW SEQUENCES IN SCHEMA d.public, rows: []}
  - {sql: CREATE SEQUENCE d.public.p, error: '003001', sqlstate: '42501', text: schema 'PUBLIC'. Your primary role R2 must have CREATE SEQUENCE granted on SCHEMA D.PUBLIC.}
  - {sql: DESCRIBE SEQUENCE d.public.q, error: '002003', sqlstate: '02000', text: Sequence 'D.PUBLIC.Q' does not exist or not authorized.}
  - {as: R, sql: GRANT USAGE ON SEQUENCE d.public.q TO ROLE r2}
  - 'GRANT CREATE SEQUENCE ON SCHEMA d.public TO ROLE r2'
  - {as: R2, sql: DESCRIBE SEQUENCE d.public.q, rows: [{name: Q, owner: R}]}
  - {sql: ALTER SEQUENCE d.public.q SET INCREMENT = 2, error: '003001', sqlstate: '42501', text: sequence 'Q'. Your primary role R2 must have OWNERSHIP}
  - {sql: DROP SEQUENCE d.public.q, error: '003001', sqlstate: '42501', text: sequence 'Q'}
  - {sql: CREATE OR REPLACE SEQUENCE d.public.q, error: '003001', sqlstate: '42501', text: sequence 'Q'}
  - {sql: CREATE SEQUENCE d.public.p CLONE d.public.q, effect: ["create SEQUENCE D.PUBLIC.P {owner: 'R2', ORDERED: False, START: 1, INCREMENT: 1, NEXT_VALUE: 1}"]}
  - {as: R, sql: CREATE SEQUENCE d.public.p, error: '003041', sqlstate: '42710', text: "Sequence 'D.PUBLIC.P' already exists, but current role has no privileges on it."}

# https://docs.snowflake.com/en/sql-reference/identifiers-syntax
names:
  - CREATE DATABASE d
  - {sql: "CREATE SEQUENCE \"a\"\"b ; -- '$$\"", effect: ["create SEQUENCE D.PUBLIC.\"a\"\"b ; -- '$$\" {owner: 'R', ORDERED: False, START: 1, INCREMENT: 1, NEXT_VALUE: 1}"]}
  - {sql: "SHOW SEQUENCES", rows: [{name: "a\"b ; -- '$$"}]}
  - {sql: CREATE SEQUENCE start, error: '001003', sqlstate: '42000', text: unexpected 'start'}
  - {sql: CREATE SEQUENCE nope.s.q, error: '002003', sqlstate: '02000', text: Database 'NOPE' does not exist or not authorized.}
  - {sql: CREATE SEQUENCE a.b.c.q, error: '001003', sqlstate: '42000'}
