# https://docs.snowflake.com/en/sql-reference/sql/create-table-constraint
inline and out-of-line keys:
  - CREATE DATABASE d
  - sql: >-
      CREATE TABLE parent (c_1 INT, c_2 VARCHAR(10) CONSTRAINT u_2 UNIQUE NOT DEFERRABLE NORELY, c_3 DATE, CONSTRAINT
      primary_key_1 PRIMARY KEY (c_1, c_2) RELY COMMENT 'both', UNIQUE (c_3))
    status: Table PARENT successfully created.
  - sql: DESCRIBE TABLE parent
    rows:
      - {name: C_1, primary key: Y, unique key: N, 'null?': N}
      - {name: C_2, primary key: Y, unique key: Y, 'null?': N}
      - {name: C_3, primary key: N, unique key: Y, 'null?': Y}
  - sql: SHOW PRIMARY KEYS IN TABLE parent
    columns: [created_on, database_name, schema_name, table_name, column_name, key_sequence, constraint_name, rely,
              comment]
    rows:
      - {created_on: 1800000002000, database_name: D, schema_name: PUBLIC, table_name: PARENT, column_name: C_1,
         key_sequence: 1, constraint_name: PRIMARY_KEY_1, rely: 'true', comment: both}
      - {column_name: C_2, key_sequence: 2, constraint_name: PRIMARY_KEY_1, rely: 'true'}
  - sql: SHOW UNIQUE KEYS IN parent
    rows:
      - {column_name: C_2, key_sequence: 1, constraint_name: U_2, rely: 'false', comment: null}
      - {column_name: C_3, key_sequence: 1}
  - {sql: SHOW PRIMARY KEYS IN SCHEMA d.public, rows: [{table_name: PARENT}, {table_name: PARENT}]}
  - {sql: SHOW PRIMARY KEYS IN DATABASE d, rows: [{column_name: C_1}, {column_name: C_2}]}
  - {sql: SHOW UNIQUE KEYS IN ACCOUNT, rows: [{column_name: C_2}, {column_name: C_3}]}
  - {sql: SHOW UNIQUE KEYS, rows: [{column_name: C_2}, {column_name: C_3}]}
  - sql: SHOW TERSE PRIMARY KEYS IN TABLE
    columns: [created_on, database_name, schema_name, table_name, column_name, key_sequence, constraint_name, rely,
              comment]
    rows: [{column_name: C_1}, {column_name: C_2}]
  - {sql: SHOW PRIMARY KEYS IN VIEW parent, error: '001003', sqlstate: '42000', text: unexpected 'VIEW'}
  - {sql: SHOW PRIMARY KEYS IN TABLE nope, error: '002003', sqlstate: 42S02, text: Table 'D.PUBLIC.NOPE'}
  - {sql: SHOW PRIMARY KEYS IN SCHEMA d.nope, error: '002043', sqlstate: '02000', text: Object does not exist}
  - {sql: SHOW PRIMARY KEYS LIKE 'p%', error: '001003', sqlstate: '42000', text: unexpected 'LIKE'}

# https://docs.snowflake.com/en/sql-reference/sql/create-table-constraint
foreign keys:
  - CREATE DATABASE d
  - CREATE TABLE parent (c_1 INT, c_2 VARCHAR(10), CONSTRAINT pk PRIMARY KEY (c_1, c_2), CONSTRAINT u UNIQUE (c_1))
  - sql: >-
      CREATE TABLE child (a INT CONSTRAINT one REFERENCES parent (c_1) MATCH SIMPLE ON DELETE CASCADE RELY, c_2
      VARCHAR(10), c_1 INT, CONSTRAINT two FOREIGN KEY (c_1, c_2) REFERENCES d.public.parent ON UPDATE SET NULL ON DELETE
      SET DEFAULT DEFERRABLE INITIALLY IMMEDIATE COMMENT 'k')
    status: Table CHILD successfully created.
  - sql: SHOW IMPORTED KEYS IN TABLE child
    columns: [created_on, pk_database_name, pk_schema_name, pk_table_name, pk_column_name, fk_database_name,
              fk_schema_name, fk_table_name, fk_column_name, key_sequence, update_rule, delete_rule, fk_name, pk_name,
              deferrability, rely, comment]
    rows:
      - {pk_table_name: PARENT, pk_column_name: C_1, fk_table_name: CHILD, fk_column_name: A, key_sequence: 1,
         update_rule: NO ACTION, delete_rule: CASCADE, fk_name: ONE, pk_name: U, deferrability: NOT DEFERRABLE,
         rely: 'true', comment: null}
      - {pk_column_name: C_1, fk_column_name: C_1, key_sequence: 1, update_rule: SET NULL, delete_rule: SET DEFAULT,
         fk_name: TWO, pk_name: PK, deferrability: INITIALLY IMMEDIATE, rely: 'false', comment: k}
      - {pk_column_name: C_2, fk_column_name: C_2, key_sequence: 2, pk_name: PK}
  - {sql: SHOW EXPORTED KEYS IN TABLE parent, rows: [{fk_name: ONE}, {fk_name: TWO}, {fk_name: TWO}]}
  - {sql: SHOW IMPORTED KEYS IN TABLE parent, rows: []}
  - {sql: SHOW EXPORTED KEYS IN TABLE child, rows: []}
  - {sql: SHOW EXPORTED KEYS IN SCHEMA, rows: [{fk_name: ONE}, {fk_name: TWO}, {fk_name: TWO}]}
  - {sql: CREATE TABLE x (a INT REFERENCES nope (b)), error: '002003', sqlstate: 42S02, text: Table 'D.PUBLIC.NOPE'}
  - {sql: CREATE TABLE x (a INT REFERENCES parent (nope)), error: '000904', sqlstate: '42000', text: invalid identifier 'NOPE'}
  - {sql: CREATE TABLE x (a VARCHAR(10) REFERENCES parent (c_2)), error: '999999', text: Foreign key does not match a primary or unique key of table 'PARENT'.}
  - {sql: CREATE TABLE x (a NUMBER(5) REFERENCES parent (c_1)), error: '999999', text: Column 'A' does not match column 'C_1'}
  - {sql: 'CREATE TABLE x (a INT, b VARCHAR(10), FOREIGN KEY (b, a) REFERENCES parent (c_2, c_1))', error: '999999', text: Foreign key does not match}
  - {sql: 'CREATE TABLE x (a INT, b VARCHAR(10), FOREIGN KEY (a, b) REFERENCES parent)', error: '999999', text: Column 'A' does not match}
  - {sql: 'CREATE TABLE x (a INT, FOREIGN KEY (a) REFERENCES parent)', error: '999999', text: Foreign key does not match}
  - {sql: 'CREATE TABLE x (a INT, FOREIGN KEY (nope) REFERENCES parent (c_1))', error: '000904', text: invalid identifier 'NOPE'}
  - {sql: CREATE TABLE x (a INT REFERENCES parent (c_1) MATCH ALL), error: '001003', text: unexpected 'ALL'}
  - {sql: CREATE TABLE x (a INT REFERENCES parent (c_1) ON DELETE), error: '001003', text: "unexpected ')'"}
  - {sql: CREATE TABLE x (a INT UNIQUE MATCH FULL), error: '001003', text: unexpected 'MATCH'}
  - {sql: 'CREATE TABLE x (a INT, CONSTRAINT c REFERENCES parent (c_1))', error: '001003', text: unexpected 'REFERENCES'}
  - {sql: 'CREATE TABLE x (id INT UNIQUE, up INT REFERENCES x (id))', status: Table X successfully created.}
  - {sql: SHOW IMPORTED KEYS IN TABLE x, rows: [{pk_table_name: X, fk_table_name: X, pk_column_name: ID, fk_column_name: UP}]}

# https://docs.snowflake.com/en/sql-reference/sql/create-table-constraint
a foreign key requires REFERENCES on the table:
  - CREATE DATABASE d
  - CREATE TABLE parent (id INT PRIMARY KEY)
  - GRANT USAGE ON DATABASE d TO ROLE r2
  - GRANT USAGE, CREATE TABLE ON SCHEMA d.public TO ROLE r2
  - GRANT SELECT ON TABLE parent TO ROLE r2
  - {as: R2, sql: CREATE TABLE d.public.x (a INT REFERENCES d.public.parent (id)), error: '003001', sqlstate: '42501', text: Insufficient privileges to operate on table 'PARENT'.}
  - {as: R, sql: GRANT REFERENCES ON TABLE d.public.parent TO ROLE r2}
  - {as: R2, sql: CREATE TABLE d.public.x (a INT REFERENCES d.public.parent (id)), status: Table X successfully created.}

# https://docs.snowflake.com/en/sql-reference/sql/create-table-constraint
invalid constraints:
  - CREATE DATABASE d
  - {sql: 'CREATE TABLE t (a INT PRIMARY KEY, b INT PRIMARY KEY)', error: '999999', message: "SQL compilation error:\nprimary key already exists for table 'T'"}
  - {sql: 'CREATE TABLE t (a INT UNIQUE, UNIQUE (a))', error: '999999', message: "SQL compilation error:\nconstraint with the same signature already exists on table 'T'"}
  - {sql: 'CREATE TABLE t (a INT CONSTRAINT c UNIQUE, b INT CONSTRAINT c UNIQUE)', error: '999999', text: constraint 'C' already exists}
  - {sql: 'CREATE TABLE t (a INT, PRIMARY KEY (b))', error: '000904', text: invalid identifier 'B'}
  - {sql: 'CREATE TABLE t (a INT, PRIMARY KEY (a, a))', error: '002025', text: duplicate column name 'A'}
  - {sql: 'CREATE TABLE t (a INT, PRIMARY KEY)', error: '001003', text: "unexpected ')'"}
  - {sql: CREATE TABLE t (a INT CONSTRAINT c), error: '001003', text: "unexpected ')'"}
  - {sql: CREATE TABLE t (a INT UNIQUE ENABLE), error: '999999', text: Unsupported constraint property 'ENABLE'}
  - {sql: CREATE TABLE t (a INT UNIQUE VALIDATE), error: '999999', text: Unsupported constraint property 'VALIDATE'}
  - {sql: CREATE TABLE t (a INT UNIQUE ENFORCED), error: '999999', text: Unsupported constraint property 'ENFORCED'}
  - {sql: CREATE TABLE t (a INT UNIQUE RELY NORELY), error: '001003', text: unexpected 'NORELY'}
  - {sql: CREATE TABLE t (a INT UNIQUE INITIALLY), error: '001003', text: "unexpected ')'"}
  - {sql: CREATE TABLE t (a INT CHECK (sum(a) > 1)), error: '999999', text: 'Invalid expression [sum(a) > 1] in CHECK constraint.'}
  - {sql: CREATE TABLE t (a DATE CHECK (a > CURRENT_DATE())), error: '999999', text: in CHECK constraint}
  - {sql: CREATE TABLE t (a INT CHECK (f(a))), error: '999999', text: in CHECK constraint}
  - {sql: CREATE TABLE t (a INT CHECK (a + 1)), error: '999999', text: in CHECK constraint}
  - {sql: CREATE TABLE t (a INT CHECK (b > 1)), error: '000904', text: invalid identifier 'B'}
  - {sql: CREATE TABLE t (a INT CHECK (a > 1) DISABLE), error: '999999', text: Unsupported constraint property 'DISABLE'}
  - {sql: CREATE TABLE t (a INT CHECK a > 1), error: '001003', text: unexpected 'a'}
  - {sql: CREATE TABLE t (a INT UNIQUE NOT ENFORCED DISABLE NOVALIDATE NOT NULL), status: Table T successfully created.}

# https://docs.snowflake.com/en/sql-reference/sql/alter-table
add, alter and drop constraints:
  - CREATE DATABASE d
  - CREATE TABLE t (a INT, b INT, c VARCHAR)
  - {sql: 'ALTER TABLE t ADD CONSTRAINT "pk t" PRIMARY KEY (a, b)', status: Statement executed successfully.}
  - {sql: ALTER TABLE t ADD CONSTRAINT u UNIQUE (c) RELY, status: Statement executed successfully.}
  - {sql: ALTER TABLE t ADD CONSTRAINT k CHECK (a > 0) ENABLE NOVALIDATE, status: Statement executed successfully.}
  - {sql: ALTER TABLE t ADD CHECK (a > 1), error: '999999', text: ENABLE VALIDATE is not supported for a CHECK constraint on an existing table.}
  - {sql: ALTER TABLE t ADD CHECK (a > 1) ENABLE VALIDATE, error: '999999', text: ENABLE VALIDATE}
  - {sql: ALTER TABLE t ADD COLUMN d INT CHECK (d > 1), error: '999999', text: ENABLE VALIDATE}
  - {sql: ALTER TABLE t ALTER CONSTRAINT k ENABLE VALIDATE, error: '000002', text: ALTER CONSTRAINT ENABLE}
  - {sql: ALTER TABLE t ALTER CONSTRAINT k RELY, error: '999999', text: CHECK constraint 'K'}
  - {sql: ALTER TABLE t ADD PRIMARY KEY (c), error: '999999', text: primary key already exists for table 'T'}
  - {sql: DESCRIBE TABLE t, rows: [{name: A, 'null?': N, primary key: Y}, {name: B, 'null?': N}, {name: C, unique key: Y}]}
  - {sql: ALTER TABLE t ALTER COLUMN a DROP NOT NULL, error: '999999', text: Column 'A' of the primary key cannot be nullable.}
  - {sql: ALTER TABLE t ALTER CONSTRAINT u NORELY, status: Statement executed successfully.}
  - {sql: SHOW UNIQUE KEYS IN TABLE t, rows: [{constraint_name: U, rely: 'false'}]}
  - {sql: ALTER TABLE t MODIFY UNIQUE (c) RELY, status: Statement executed successfully.}
  - {sql: SHOW UNIQUE KEYS IN TABLE t, rows: [{constraint_name: U, rely: 'true'}]}
  - {sql: ALTER TABLE t ALTER PRIMARY KEY RELY, status: Statement executed successfully.}
  - {sql: SHOW PRIMARY KEYS IN TABLE t, rows: [{constraint_name: pk t, rely: 'true'}, {rely: 'true'}]}
  - {sql: ALTER TABLE t ALTER CONSTRAINT u ENFORCED, error: '000002', sqlstate: 0A000, text: ENFORCED}
  - {sql: ALTER TABLE t ALTER CONSTRAINT u, error: '001003', text: unexpected '<EOF>'}
  - {sql: ALTER TABLE t ALTER CONSTRAINT nope RELY, error: '002003', text: Constraint 'NOPE'}
  - {sql: ALTER TABLE t RENAME CONSTRAINT u TO w, status: Statement executed successfully.}
  - {sql: ALTER TABLE t RENAME CONSTRAINT u TO v, error: '002003', text: Constraint 'U'}
  - {sql: ALTER TABLE t RENAME CONSTRAINT w TO k, error: '999999', text: constraint 'K' already exists on table 'T'}
  - {sql: SHOW UNIQUE KEYS IN TABLE t, rows: [{constraint_name: W}]}
  - {sql: ALTER TABLE t DROP CONSTRAINT w, status: Statement executed successfully.}
  - {sql: ALTER TABLE t DROP PRIMARY KEY, status: Statement executed successfully.}
  - {sql: DESCRIBE TABLE t, rows: [{name: A, 'null?': N, primary key: N}, {name: B}, {name: C, unique key: N}]}
  - {sql: ALTER TABLE t DROP PRIMARY KEY, error: '002003', sqlstate: '02000', text: Constraint 'PRIMARY KEY'}
  - {sql: ALTER TABLE t DROP UNIQUE (c), error: '002003', text: Constraint 'UNIQUE (C)'}
  - {sql: ALTER TABLE t DROP UNIQUE, error: '001003', text: unexpected '<EOF>'}
  - {sql: ALTER TABLE t DROP CONSTRAINT k, status: Statement executed successfully.}

# https://docs.snowflake.com/en/sql-reference/constraints-drop
dependencies of constraints:
  - CREATE DATABASE d
  - CREATE TABLE p (id INT PRIMARY KEY, u INT, n INT, CONSTRAINT uk UNIQUE (u), CONSTRAINT ck CHECK (id > n))
  - CREATE TABLE c (id INT, u INT, CONSTRAINT f1 FOREIGN KEY (id) REFERENCES p (id), CONSTRAINT f2 FOREIGN KEY (u) REFERENCES p (u))
  - {sql: ALTER TABLE p DROP CONSTRAINT uk RESTRICT, error: '999999', text: Cannot drop the constraint because of dependencies}
  - {sql: ALTER TABLE p DROP CONSTRAINT uk, status: Statement executed successfully.}
  - {sql: SHOW IMPORTED KEYS IN TABLE c, rows: [{fk_name: F1}]}
  - {sql: ALTER TABLE p DROP COLUMN n, error: '999999', text: Cannot drop a column of constraint 'CK' of table 'P'.}
  - {sql: ALTER TABLE p DROP COLUMN n CASCADE, status: Statement executed successfully.}
  - {sql: ALTER TABLE p RENAME COLUMN id TO key, status: Statement executed successfully.}
  - {sql: SHOW IMPORTED KEYS IN TABLE c, rows: [{fk_name: F1, pk_column_name: KEY, fk_column_name: ID}]}
  - {sql: ALTER TABLE p DROP COLUMN key RESTRICT, error: '999999', text: Cannot drop a column of constraint}
  - {sql: DROP TABLE p RESTRICT, error: '999999', text: Cannot drop the table because of dependencies}
  - {sql: DROP TABLE p CASCADE, status: P successfully dropped.}
  - {sql: SHOW IMPORTED KEYS IN TABLE c, rows: []}
  - {sql: UNDROP TABLE p, status: Table P successfully restored.}
  - {sql: SHOW IMPORTED KEYS IN TABLE c, rows: [{fk_name: F1}]}
  - {sql: ALTER TABLE c DROP FOREIGN KEY (id), status: Statement executed successfully.}
  - {sql: DROP TABLE p RESTRICT, status: P successfully dropped.}

# https://docs.snowflake.com/en/sql-reference/constraints-overview
check constraints:
  - CREATE DATABASE d
  - {sql: 'CREATE TABLE t (a INT, b INT, CONSTRAINT k CHECK (a < "B") ENABLE NOVALIDATE)', status: Table T successfully created.}
  - sql: ALTER TABLE t RENAME COLUMN b TO "b b"
    effect:
      - "alter TABLE D.PUBLIC.T {COLUMNS: [{name: 'A', type: 'NUMBER(38,0)', nullable: True}, {name: 'B', type:
        'NUMBER(38,0)', nullable: True}] -> [{name: 'A', type: 'NUMBER(38,0)', nullable: True}, {name: 'b b', type:
        'NUMBER(38,0)', nullable: True}], CONSTRAINTS: [{type: 'CHECK', name: 'K', columns: ['A', 'B'], expression: 'a <
        \"B\"', novalidate: True}] -> [{type: 'CHECK', name: 'K', columns: ['A', 'b b'], expression: 'a < \"b b\"',
        novalidate: True}]}"
  - {sql: CREATE OR ALTER TABLE t (a INT), error: '000002', sqlstate: 0A000, text: CREATE OR ALTER of a table with a CHECK constraint}
  - {sql: CREATE OR ALTER TABLE u (a INT CHECK (a > 0)), error: '000002', text: CREATE OR ALTER TABLE with a CHECK constraint}
  - {sql: CREATE OR ALTER TABLE u (a INT TAG (t = 'v')), error: '000002', text: CREATE OR ALTER TABLE with a TAG}
  - {sql: 'CREATE OR ALTER TABLE u (a INT, b INT AS (a + 1))', error: '000002', text: virtual column}
  - {sql: CREATE TABLE u (PRIMARY KEY (a)), error: '001003', text: "unexpected ')'"}

# https://docs.snowflake.com/en/sql-reference/info-schema/check_constraints
# https://docs.snowflake.com/en/sql-reference/info-schema/referential_constraints
the Information Schema has checks and match options:
  - CREATE DATABASE d
  - CREATE TABLE p (a INT PRIMARY KEY, CONSTRAINT k CHECK (a > 0))
  - CREATE TABLE c (a INT CONSTRAINT f REFERENCES p MATCH SIMPLE, b INT REFERENCES p (a))
  - CREATE WAREHOUSE w
  - sql: SELECT * FROM d.INFORMATION_SCHEMA.CHECK_CONSTRAINTS
    rows: [{CONSTRAINT_SCHEMA: PUBLIC, CONSTRAINT_TABLE: P, CONSTRAINT_NAME: K, CHECK_CLAUSE: a > 0}]
  - sql: SELECT * FROM d.INFORMATION_SCHEMA.REFERENTIAL_CONSTRAINTS WHERE match_option <> 'FULL'
    rows: [{CONSTRAINT_NAME: F, MATCH_OPTION: SIMPLE}]
