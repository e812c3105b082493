# What Freehold sends for a FunctionSQL.
- case: an expression over one argument, secure, with a comment
  spec: {databaseName: DB, schemaName: SC, name: F, arguments: [{name: X, type: FLOAT}], returns: FLOAT, secure: true, comment: c, body: X * 2}
  create: CREATE SECURE FUNCTION "DB"."SC"."F" ("X" FLOAT) RETURNS FLOAT COMMENT = 'c' AS $$X * 2$$
  drop: DROP FUNCTION "DB"."SC"."F"(FLOAT)
- case: a query that returns rows, without arguments
  spec: {databaseName: DB, schemaName: SC, name: F, returns: 'TABLE (ID NUMBER, N VARCHAR)', body: 'SELECT ID, N FROM SC.T'}
  create: CREATE FUNCTION "DB"."SC"."F" () RETURNS TABLE ("ID" NUMBER(38,0), "N" VARCHAR) AS $$SELECT ID, N FROM SC.T$$
  drop: DROP FUNCTION "DB"."SC"."F"()
- case: secure is switched on and a comment removed
  spec: {databaseName: DB, schemaName: SC, name: F, arguments: [{name: X, type: FLOAT}], returns: FLOAT, secure: true, body: X * 2}
  tracked: [secure, comment]
  show: {name: F, arguments: F(FLOAT) RETURN FLOAT, description: c, is_secure: 'N'}
  update: [ALTER FUNCTION "DB"."SC"."F"(FLOAT) UNSET COMMENT, ALTER FUNCTION "DB"."SC"."F"(FLOAT) SET SECURE]
- case: with everything that a SQL function has
  spec:
    databaseName: DB
    schemaName: SC
    name: F
    arguments: [{name: X, type: int}, {name: y, type: 'string', defaultValue: "'it''s'"}]
    returns: decimal(10, 2)
    returnsNotNull: true
    volatility: IMMUTABLE
    memoizable: true
    comment: it's
    body: |
      SELECT X
  create: "CREATE FUNCTION \"DB\".\"SC\".\"F\" (\"X\" NUMBER(38,0), \"y\" VARCHAR DEFAULT 'it''s') RETURNS NUMBER(10,2) NOT NULL IMMUTABLE MEMOIZABLE COMMENT = 'it''s' AS $$SELECT X\n$$"
  drop: DROP FUNCTION "DB"."SC"."F"(NUMBER, VARCHAR)
- case: types that Snowflake spells otherwise tell the same overload
  spec: {databaseName: DB, schemaName: SC, name: F, arguments: [{name: A, type: 'char varying(10)'}, {name: B, type: 'double precision'}, {name: C, type: 'vector(float4, 8)'}, {name: D, type: datetime}, {name: E, type: varbinary}], returns: VARIANT, body: A}
  create: CREATE FUNCTION "DB"."SC"."F" ("A" VARCHAR(10), "B" FLOAT, "C" VECTOR(FLOAT, 8), "D" TIMESTAMP_NTZ(9), "E" BINARY) RETURNS VARIANT AS $$A$$
  drop: DROP FUNCTION "DB"."SC"."F"(VARCHAR, FLOAT, VECTOR(FLOAT, 8), TIMESTAMP_NTZ, BINARY)
- case: hostile names, comments and defaults stay one statement
  spec: {databaseName: 'd"', schemaName: 's.t', name: 'f(x)"; DROP DATABASE "Y', arguments: [{name: 'a" INT) --', type: INT, defaultValue: '1 -- one'}], returns: INT, comment: "it's \\; --", body: '1'}
  create: "CREATE FUNCTION \"d\"\"\".\"s.t\".\"f(x)\"\"; DROP DATABASE \"\"Y\" (\"a\"\" INT) --\" NUMBER(38,0) DEFAULT 1 -- one\n) RETURNS NUMBER(38,0) COMMENT = 'it''s \\\\; --' AS $$1$$"
- case: a body with two dollars is a literal
  spec: {databaseName: DB, schemaName: SC, name: F, returns: VARCHAR, body: "'a\\\\b' || $$c$$"}
  create: CREATE FUNCTION "DB"."SC"."F" () RETURNS VARCHAR AS '''a\\\\b'' || $$c$$'
- case: so is one that begins with a dollar
  spec: {databaseName: DB, schemaName: SC, name: F, returns: VARCHAR, body: "$x"}
  create: CREATE FUNCTION "DB"."SC"."F" () RETURNS VARCHAR AS '$x'
- case: and one that ends with one
  spec: {databaseName: DB, schemaName: SC, name: F, returns: VARCHAR, body: "a$"}
  create: CREATE FUNCTION "DB"."SC"."F" () RETURNS VARCHAR AS 'a$'
- case: columns of a table keep their names
  spec: {databaseName: DB, schemaName: SC, name: F, returns: 'table(id int, "my ""col"", x" number(3, 1))', body: SELECT 1}
  create: CREATE FUNCTION "DB"."SC"."F" () RETURNS TABLE ("ID" NUMBER(38,0), "my ""col"", x" NUMBER(3,1)) AS $$SELECT 1$$
- case: in order, in Snowflake's spelling
  spec: &all {databaseName: DB, schemaName: SC, name: F, arguments: [{name: X, type: 'NUMBER(36,2)'}, {name: y z, type: TEXT, defaultValue: "'a'"}], returns: STRING, returnsNotNull: true, comment: '', secure: false, memoizable: false, logLevel: INFO, body: "SELECT 1\r\n"}
  tracked: [arguments, returns, returnsNotNull, comment, secure, memoizable, logLevel, body]
  show: {name: F, arguments: 'F(NUMBER, DEFAULT VARCHAR) RETURN VARCHAR', description: user-defined function, is_secure: 'N', is_memoizable: 'N', language: SQL}
  parameters: {LOG_LEVEL: [INFO, FUNCTION]}
  details: {describe: [{property: signature, value: '(X NUMBER, y z VARCHAR)'}, {property: returns, value: VARCHAR NOT NULL}, {property: language, value: SQL}, {property: body, value: "SELECT 1\n\n"}]}
  update: []
- case: in order, with lengths in what SHOW prints and quotes around a name
  spec: *all
  tracked: [arguments, returns, returnsNotNull, comment, secure, memoizable, logLevel, body]
  show: {name: F, arguments: 'F(NUMBER(36,2), DEFAULT VARCHAR(134217728)) RETURN VARCHAR(134217728)', description: null, is_secure: 'N', is_memoizable: 'N', language: SQL}
  parameters: {LOG_LEVEL: [INFO, FUNCTION]}
  details: {describe: [{property: signature, value: '(X NUMBER(36,2), "y z" VARCHAR(134217728))'}, {property: returns, value: VARCHAR(134217728) NOT NULL}, {property: body, value: SELECT 1}]}
  update: []
- case: a shallow look tells of nothing that DESCRIBE alone shows
  spec: *all
  shallow: true
  tracked: [arguments, returns, returnsNotNull, comment, secure, memoizable, logLevel, body]
  show: {name: F, arguments: 'F(NUMBER, DEFAULT VARCHAR) RETURN VARCHAR', description: other, is_secure: 'Y', is_memoizable: 'N'}
  update: ["ALTER FUNCTION \"DB\".\"SC\".\"F\"(NUMBER, VARCHAR) SET COMMENT = ''", 'ALTER FUNCTION "DB"."SC"."F"(NUMBER, VARCHAR) UNSET SECURE']
- case: what a role that isn't the owner can't read is no drift
  spec: {databaseName: DB, schemaName: SC, name: F, returns: FLOAT, body: '1'}
  tracked: [returns, body]
  show: {name: F, arguments: F() RETURN FLOAT, is_secure: 'Y'}
  details: {describe: [{property: signature, value: ()}, {property: returns, value: FLOAT}, {property: body, value: null}]}
  update: []
- case: another case in a literal is another body
  spec: &body {databaseName: DB, schemaName: SC, name: F, returns: VARCHAR, body: "'a'"}
  tracked: [returns, body]
  show: {name: F, arguments: F() RETURN VARCHAR, description: user-defined function, is_secure: 'N', is_memoizable: 'N'}
  details: {describe: [{property: signature, value: ()}, {property: returns, value: VARCHAR}, {property: body, value: "'A'"}]}
  update: []
  skipped_diffs: {body: CREATE_OR_ALTER}
  create_or_alter: CREATE OR ALTER FUNCTION "DB"."SC"."F" () RETURNS VARCHAR AS $$'a'$$
- case: so is one with a blank more in a literal
  spec: {databaseName: DB, schemaName: SC, name: F, returns: VARCHAR, body: "'a b'"}
  tracked: [returns, body]
  show: {name: F, arguments: F() RETURN VARCHAR, description: user-defined function, is_secure: 'N', is_memoizable: 'N'}
  details: {describe: [{property: signature, value: ()}, {property: returns, value: VARCHAR}, {property: body, value: "'a  b'"}]}
  update: []
  skipped_diffs: {body: CREATE_OR_ALTER}
  create_or_alter: CREATE OR ALTER FUNCTION "DB"."SC"."F" () RETURNS VARCHAR AS $$'a b'$$
- case: another return type, with all that is set
  spec: {databaseName: DB, schemaName: SC, name: F, returns: VARCHAR(100), returnsNotNull: false, secure: true, comment: c, logLevel: INFO, volatility: IMMUTABLE, body: "'a'"}
  tracked: [returns, returnsNotNull, secure, comment, logLevel, body]
  show: {name: F, arguments: F() RETURN VARCHAR, description: c, is_secure: 'Y', is_memoizable: 'N'}
  parameters: {LOG_LEVEL: [INFO, FUNCTION], TRACE_LEVEL: ['OFF', '']}
  details: {describe: [{property: signature, value: ()}, {property: returns, value: VARCHAR(10) NOT NULL}, {property: body, value: "'a'"}]}
  update: []
  skipped_diffs: {returns: CREATE_OR_ALTER, returnsNotNull: CREATE_OR_ALTER}
  create_or_alter: CREATE OR ALTER SECURE FUNCTION "DB"."SC"."F" () RETURNS VARCHAR(100) IMMUTABLE COMMENT = 'c' LOG_LEVEL = 'INFO' AS $$'a'$$
- case: a comment that the spec leaves alone is not lost to another body
  spec: *body
  tracked: [returns, body]
  show: {name: F, arguments: F() RETURN VARCHAR, description: theirs, is_secure: 'N', is_memoizable: 'N'}
  details: {describe: [{property: signature, value: ()}, {property: returns, value: VARCHAR}, {property: body, value: "'A'"}]}
  update: []
  skipped_diffs: {body: CREATE_OR_ALTER}
  create_or_alter: null
- case: nor is a level that somebody has set
  spec: *body
  tracked: [returns, body]
  show: {name: F, arguments: F() RETURN VARCHAR, description: user-defined function, is_secure: 'N', is_memoizable: 'N'}
  parameters: {TRACE_LEVEL: [ALWAYS, FUNCTION]}
  details: {describe: [{property: signature, value: ()}, {property: returns, value: VARCHAR}, {property: body, value: "'A'"}]}
  update: []
  skipped_diffs: {body: CREATE_OR_ALTER}
  create_or_alter: null
- case: nor is a secure function bared
  spec: *body
  tracked: [returns, body]
  show: {name: F, arguments: F() RETURN VARCHAR, description: user-defined function, is_secure: 'Y', is_memoizable: 'N'}
  details: {describe: [{property: signature, value: ()}, {property: returns, value: VARCHAR}, {property: body, value: "'A'"}]}
  update: []
  skipped_diffs: {body: CREATE_OR_ALTER}
  create_or_alter: null
- case: a table of other columns
  spec: {databaseName: DB, schemaName: SC, name: F, returns: 'TABLE (ID NUMBER, N VARCHAR(10))', body: SELECT 1}
  tracked: [returns, body]
  show: {name: F, arguments: 'F() RETURN TABLE (ID NUMBER, N VARCHAR)', description: null, is_secure: 'N', is_memoizable: 'N'}
  details: {describe: [{property: signature, value: ()}, {property: returns, value: 'TABLE (ID NUMBER(38,0), M VARCHAR(10))'}, {property: body, value: SELECT 1}]}
  update: []
  skipped_diffs: {returns: CREATE_OR_ALTER}
  create_or_alter: CREATE OR ALTER FUNCTION "DB"."SC"."F" () RETURNS TABLE ("ID" NUMBER(38,0), "N" VARCHAR(10)) AS $$SELECT 1$$
- case: a table with the same columns
  spec: {databaseName: DB, schemaName: SC, name: F, returns: 'TABLE (ID INT, "my col" VARCHAR)', body: SELECT 1}
  tracked: [returns, body]
  show: {name: F, arguments: 'F() RETURN TABLE (ID NUMBER, my col VARCHAR)', description: null, is_secure: 'N', is_memoizable: 'N'}
  details: {describe: [{property: signature, value: ()}, {property: returns, value: 'TABLE (ID NUMBER(38,0), my col VARCHAR)'}, {property: body, value: SELECT 1}]}
  update: []
- case: every level, the console and their resets
  spec: {databaseName: DB, schemaName: SC, name: F, returns: FLOAT, logLevel: WARN, traceLevel: 'OFF', body: '1'}
  tracked: [logLevel, logEventLevel, metricLevel, traceLevel, enableConsoleOutput]
  show: {name: F, arguments: F() RETURN FLOAT}
  parameters: {LOG_LEVEL: ['OFF', ''], LOG_EVENT_LEVEL: [INFO, FUNCTION], METRIC_LEVEL: [ALL, FUNCTION], TRACE_LEVEL: [ALWAYS, FUNCTION], ENABLE_CONSOLE_OUTPUT: ['true', FUNCTION]}
  update: ["ALTER FUNCTION \"DB\".\"SC\".\"F\"() SET LOG_LEVEL = 'WARN', TRACE_LEVEL = 'OFF'", 'ALTER FUNCTION "DB"."SC"."F"() UNSET LOG_EVENT_LEVEL, METRIC_LEVEL, ENABLE_CONSOLE_OUTPUT']
- case: a removed secure is switched off
  spec: {databaseName: DB, schemaName: SC, name: F, returns: FLOAT, body: '1'}
  tracked: [secure]
  show: {name: F, arguments: F() RETURN FLOAT, is_secure: 'Y'}
  update: [ALTER FUNCTION "DB"."SC"."F"() UNSET SECURE]
- case: where it is off already, nothing is sent
  spec: {databaseName: DB, schemaName: SC, name: F, returns: FLOAT, body: '1'}
  tracked: [secure]
  show: {name: F, arguments: F() RETURN FLOAT, is_secure: 'N'}
  update: []
- case: a removed promise is taken back
  spec: {databaseName: DB, schemaName: SC, name: F, returns: FLOAT, body: '1'}
  tracked: [returnsNotNull, body]
  show: {name: F, arguments: F() RETURN FLOAT, description: null, is_secure: 'N', is_memoizable: 'N'}
  details: {describe: [{property: signature, value: ()}, {property: returns, value: FLOAT NOT NULL}, {property: body, value: '1'}]}
  update: []
  skipped_diffs: {returnsNotNull: CREATE_OR_ALTER}
  create_or_alter: CREATE OR ALTER FUNCTION "DB"."SC"."F" () RETURNS FLOAT AS $$1$$
- case: another name of an argument is another function
  spec: {databaseName: DB, schemaName: SC, name: F, arguments: [{name: Y, type: FLOAT}], returns: FLOAT, body: '1'}
  tracked: [arguments]
  show: {name: F, arguments: F(FLOAT) RETURN FLOAT}
  details: {describe: [{property: signature, value: (X FLOAT)}, {property: returns, value: FLOAT}, {property: body, value: '1'}]}
  recreate: [arguments]
- case: so is one that became optional
  spec: {databaseName: DB, schemaName: SC, name: F, arguments: [{name: X, type: FLOAT, defaultValue: '1'}], returns: FLOAT, body: '1'}
  tracked: [arguments]
  show: {name: F, arguments: F(FLOAT) RETURN FLOAT}
  details: {describe: [{property: signature, value: (X FLOAT)}, {property: returns, value: FLOAT}, {property: body, value: '1'}]}
  recreate: [arguments]
- case: another default, which Snowflake doesn't show, is told from the manifests
  old: {databaseName: DB, schemaName: SC, name: F, arguments: [{name: X, type: FLOAT, defaultValue: '1'}], returns: FLOAT, body: '1'}
  spec: {databaseName: DB, schemaName: SC, name: F, arguments: [{name: X, type: FLOAT, defaultValue: '2'}], returns: FLOAT, body: '1'}
  recreate: [arguments]
- case: another spelling of a type is no change
  old: {databaseName: DB, schemaName: SC, name: F, arguments: [{name: X, type: VARCHAR(10)}], returns: FLOAT, body: '1'}
  spec: {databaseName: DB, schemaName: SC, name: F, arguments: [{name: X, type: text}], returns: FLOAT, body: '1'}
  recreate: []
- case: another volatility is another function
  old: {databaseName: DB, schemaName: SC, name: F, returns: FLOAT, body: '1'}
  spec: {databaseName: DB, schemaName: SC, name: F, returns: FLOAT, volatility: IMMUTABLE, body: '1'}
  recreate: [volatility]
- case: so is one that remembers
  old: {databaseName: DB, schemaName: SC, name: F, returns: FLOAT, body: '1'}
  spec: {databaseName: DB, schemaName: SC, name: F, returns: FLOAT, memoizable: true, body: '1'}
  recreate: [memoizable]
- case: a body, a return type and a comment are changed in place
  old: {databaseName: DB, schemaName: SC, name: F, returns: FLOAT, body: '1'}
  spec: {databaseName: DB, schemaName: SC, name: F, returns: INT, comment: c, body: '2'}
  recreate: []
- case: a function in another language is left alone
  spec: {databaseName: DB, schemaName: SC, name: F, returns: FLOAT, body: '1'}
  adopt: {name: F, language: PYTHON}
  adoption_error: its language is PYTHON, not SQL
- case: so is an external one
  spec: {databaseName: DB, schemaName: SC, name: F, returns: FLOAT, body: '1'}
  adopt: {name: F, language: EXTERNAL, is_external_function: 'Y'}
  adoption_error: it is an external function
- case: and one that measures data
  spec: {databaseName: DB, schemaName: SC, name: F, returns: FLOAT, body: '1'}
  adopt: {name: F, language: SQL, is_external_function: 'N', is_data_metric: 'Y'}
  adoption_error: it is a data metric function
- case: a SQL function is taken over
  spec: {databaseName: DB, schemaName: SC, name: F, returns: FLOAT, body: '1'}
  adopt: {name: F, language: SQL, is_external_function: 'N', is_data_metric: 'N'}
  adoption_error: null
