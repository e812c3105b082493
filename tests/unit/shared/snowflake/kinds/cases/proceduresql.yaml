# What Freehold sends for a ProcedureSQL.
- case: a block that runs with the caller's rights
  spec: {databaseName: DB, schemaName: SC, name: P, arguments: [{name: N, type: 'NUMBER(38,0)'}], returns: VARCHAR, executeAs: CALLER, comment: c, body: "BEGIN\n  RETURN 'ok';\nEND;"}
  create: "CREATE PROCEDURE \"DB\".\"SC\".\"P\" (\"N\" NUMBER(38,0)) RETURNS VARCHAR LANGUAGE SQL COMMENT = 'c' EXECUTE AS CALLER AS $$BEGIN\n  RETURN 'ok';\nEND;$$"
  drop: DROP PROCEDURE "DB"."SC"."P"(NUMBER)
- case: two dollars in a block make it a literal
  spec: {databaseName: DB, schemaName: SC, name: P, returns: VARCHAR, body: "BEGIN EXECUTE IMMEDIATE $$SELECT 1$$; RETURN 'x'; END"}
  create: CREATE PROCEDURE "DB"."SC"."P" () RETURNS VARCHAR LANGUAGE SQL AS 'BEGIN EXECUTE IMMEDIATE $$SELECT 1$$; RETURN ''x''; END'
  drop: DROP PROCEDURE "DB"."SC"."P"()
- case: other rights and a level
  spec: {databaseName: DB, schemaName: SC, name: P, arguments: [{name: N, type: 'NUMBER(38,0)'}], returns: VARCHAR, executeAs: OWNER, traceLevel: 'OFF', body: BEGIN RETURN 1; END}
  tracked: [executeAs]
  show: {name: P, arguments: P(NUMBER) RETURN VARCHAR}
  parameters: {TRACE_LEVEL: [ALWAYS, '']}
  details: {describe: [{property: execute as, value: CALLER}]}
  update: ["ALTER PROCEDURE \"DB\".\"SC\".\"P\"(NUMBER) SET TRACE_LEVEL = 'OFF'", ALTER PROCEDURE "DB"."SC"."P"(NUMBER) EXECUTE AS OWNER]
- case: with everything
  spec:
    databaseName: DB
    schemaName: SC
    name: P
    arguments: [{name: A, type: TEXT, defaultValue: "'x'"}]
    returns: TABLE ()
    returnsNotNull: true
    nullInputBehavior: CALLED ON NULL INPUT
    volatility: VOLATILE
    secure: true
    executeAs: RESTRICTED CALLER
    comment: c
    autoEventLogging: ALL
    body: DECLARE r RESULTSET; BEGIN RETURN TABLE(r); END
  create: CREATE SECURE PROCEDURE "DB"."SC"."P" ("A" VARCHAR DEFAULT 'x') RETURNS TABLE () NOT NULL LANGUAGE SQL CALLED ON NULL INPUT VOLATILE COMMENT = 'c' EXECUTE AS RESTRICTED CALLER AS $$DECLARE r RESULTSET; BEGIN RETURN TABLE(r); END$$
  drop: DROP PROCEDURE "DB"."SC"."P"(VARCHAR)
- case: removed rights go back to the owner's, removed levels to what is inherited
  spec: {databaseName: DB, schemaName: SC, name: P, returns: VARCHAR, body: BEGIN RETURN 1; END}
  tracked: [executeAs, autoEventLogging, enableConsoleOutput]
  show: {name: P, arguments: P() RETURN VARCHAR}
  parameters: {AUTO_EVENT_LOGGING: [ALL, PROCEDURE], ENABLE_CONSOLE_OUTPUT: ['true', PROCEDURE]}
  details: {describe: [{property: execute as, value: CALLER}]}
  update: ['ALTER PROCEDURE "DB"."SC"."P"() UNSET ENABLE_CONSOLE_OUTPUT', ALTER PROCEDURE "DB"."SC"."P"() EXECUTE AS OWNER, ALTER PROCEDURE "DB"."SC"."P"() UNSET AUTO_EVENT_LOGGING]
- case: what is logged by itself is set
  spec: {databaseName: DB, schemaName: SC, name: P, returns: VARCHAR, autoEventLogging: LOGGING, body: BEGIN RETURN 1; END}
  tracked: []
  show: {name: P, arguments: P() RETURN VARCHAR}
  parameters: {AUTO_EVENT_LOGGING: ['OFF', '']}
  update: ["ALTER PROCEDURE \"DB\".\"SC\".\"P\"() SET AUTO_EVENT_LOGGING = 'LOGGING'"]
- case: in order; how NULLs are handled and whether it is volatile nobody tells
  spec: {databaseName: DB, schemaName: SC, name: P, arguments: [{name: A, type: 'CHAR(3)'}], returns: TABLE (), nullInputBehavior: STRICT, volatility: IMMUTABLE, secure: false, executeAs: OWNER, comment: '', body: BEGIN RETURN 1; END}
  tracked: [arguments, returns, nullInputBehavior, volatility, secure, executeAs, comment, body]
  show: {name: P, arguments: P(VARCHAR) RETURN TABLE (), description: user-defined procedure, is_secure: 'N'}
  details: {describe: [{property: signature, value: (A VARCHAR)}, {property: returns, value: TABLE ()}, {property: language, value: SQL}, {property: execute as, value: OWNER}, {property: body, value: "BEGIN RETURN 1; END "}]}
  update: []
- case: another block, with the other rights at once
  spec: {databaseName: DB, schemaName: SC, name: P, returns: VARCHAR, executeAs: CALLER, body: BEGIN RETURN 2; END}
  tracked: [returns, executeAs, body]
  show: {name: P, arguments: P() RETURN VARCHAR, description: null, is_secure: 'N'}
  details: {describe: &told [{property: signature, value: ()}, {property: returns, value: VARCHAR}, {property: language, value: SQL}, {property: execute as, value: OWNER}, {property: body, value: BEGIN RETURN 1; END}]}
  update: [ALTER PROCEDURE "DB"."SC"."P"() EXECUTE AS CALLER]
  skipped_diffs: {body: CREATE_OR_ALTER}
  create_or_alter: CREATE OR ALTER PROCEDURE "DB"."SC"."P" () RETURNS VARCHAR LANGUAGE SQL EXECUTE AS CALLER AS $$BEGIN RETURN 2; END$$
- case: a block that differs in the case of a literal alone
  spec: {databaseName: DB, schemaName: SC, name: P, returns: VARCHAR, body: BEGIN RETURN 'a'; END}
  tracked: [returns, body]
  show: {name: P, arguments: P() RETURN VARCHAR, description: null, is_secure: 'N'}
  details: {describe: [{property: signature, value: ()}, {property: returns, value: VARCHAR}, {property: execute as, value: OWNER}, {property: body, value: BEGIN RETURN 'A'; END}]}
  update: []
  skipped_diffs: {body: CREATE_OR_ALTER}
  create_or_alter: CREATE OR ALTER PROCEDURE "DB"."SC"."P" () RETURNS VARCHAR LANGUAGE SQL AS $$BEGIN RETURN 'a'; END$$
- case: the rights of callers that the spec leaves alone are not lost to another block
  spec: {databaseName: DB, schemaName: SC, name: P, returns: VARCHAR, body: BEGIN RETURN 2; END}
  tracked: [returns, body]
  show: {name: P, arguments: P() RETURN VARCHAR, description: null, is_secure: 'N'}
  details: {describe: [{property: signature, value: ()}, {property: returns, value: VARCHAR}, {property: execute as, value: CALLER}, {property: body, value: BEGIN RETURN 1; END}]}
  update: []
  skipped_diffs: {body: CREATE_OR_ALTER}
  create_or_alter: null
- case: secure is switched on with the whole, since no ALTER does
  spec: {databaseName: DB, schemaName: SC, name: P, returns: VARCHAR, secure: true, body: BEGIN RETURN 1; END}
  tracked: [returns, body]
  show: {name: P, arguments: P() RETURN VARCHAR, description: null, is_secure: 'N'}
  details: {describe: *told}
  update: []
  skipped_diffs: {secure: CREATE_OR_ALTER}
  create_or_alter: CREATE OR ALTER SECURE PROCEDURE "DB"."SC"."P" () RETURNS VARCHAR LANGUAGE SQL AS $$BEGIN RETURN 1; END$$
- case: another name of an argument is another procedure
  spec: {databaseName: DB, schemaName: SC, name: P, arguments: [{name: B, type: INT}], returns: VARCHAR, body: BEGIN RETURN 1; END}
  tracked: [arguments]
  show: {name: P, arguments: P(NUMBER) RETURN VARCHAR}
  details: {describe: [{property: signature, value: (A NUMBER)}]}
  recreate: [arguments]
- case: a shallow look tells of nothing that DESCRIBE alone shows
  spec: {databaseName: DB, schemaName: SC, name: P, returns: VARCHAR, executeAs: CALLER, body: BEGIN RETURN 1; END}
  shallow: true
  tracked: [returns, executeAs, body]
  show: {name: P, arguments: P() RETURN FLOAT}
  update: []
- case: a procedure is told from functions
  spec: &plain {databaseName: DB, schemaName: SC, name: P, returns: VARCHAR, body: BEGIN RETURN 1; END}
  create: CREATE PROCEDURE "DB"."SC"."P" () RETURNS VARCHAR LANGUAGE SQL AS $$BEGIN RETURN 1; END$$
- case: one whose language nobody has asked for is taken over
  spec: *plain
  adopt: {name: P}
  adoption_error: null
- case: automatic events go back to OFF by UNSET
  spec: {databaseName: DB, schemaName: SC, name: P, returns: INT, body: BEGIN RETURN 1; END, autoEventLogging: 'OFF'}
  show: {name: P}
  parameters: {AUTO_EVENT_LOGGING: [ALL, PROCEDURE]}
  tracked: []
  update: [ALTER PROCEDURE "DB"."SC"."P"() UNSET AUTO_EVENT_LOGGING]
- case: inherited ones are turned off by SET
  spec: {databaseName: DB, schemaName: SC, name: P, returns: INT, body: BEGIN RETURN 1; END, autoEventLogging: 'OFF'}
  show: {name: P}
  parameters: {AUTO_EVENT_LOGGING: [ALL, ACCOUNT]}
  tracked: []
  update: [ALTER PROCEDURE "DB"."SC"."P"() SET AUTO_EVENT_LOGGING = 'OFF']
