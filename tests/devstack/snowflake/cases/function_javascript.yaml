# Functions whose handler is JavaScript.

# https://docs.snowflake.com/en/developer-guide/udf/javascript/udf-javascript-introduction
create, show and describe:
  - CREATE DATABASE d
  - sql: >-
      CREATE FUNCTION js_factorial(d DOUBLE) RETURNS DOUBLE LANGUAGE JAVASCRIPT STRICT
      AS $$return D <= 1 ? 1 : D * JS_FACTORIAL(D - 1);$$
    status: Function JS_FACTORIAL successfully created.
  - {sql: SHOW USER FUNCTIONS, rows: [{name: JS_FACTORIAL, arguments: JS_FACTORIAL(FLOAT) RETURN FLOAT, language: JAVASCRIPT, is_memoizable: N}]}
  - sql: DESCRIBE FUNCTION js_factorial(FLOAT)
    rows:
      - {property: signature, value: (D FLOAT)}
      - {property: returns, value: FLOAT}
      - {property: language, value: JAVASCRIPT}
      - {property: null handling, value: RETURNS NULL ON NULL INPUT}
      - {property: volatility, value: VOLATILE}
      - {property: body, value: 'return D <= 1 ? 1 : D * JS_FACTORIAL(D - 1);'}
  - {sql: CREATE OR REPLACE FUNCTION js_factorial(d DOUBLE) RETURNS DOUBLE LANGUAGE JAVASCRIPT CALLED ON NULL INPUT IMMUTABLE AS $$return D$$, status: Function JS_FACTORIAL successfully created.}
  - {sql: DESCRIBE FUNCTION js_factorial(FLOAT), rows: [{}, {}, {}, {value: CALLED ON NULL INPUT}, {value: IMMUTABLE}, {value: return D}]}

# https://docs.snowflake.com/en/sql-reference/sql/create-function
null handling and volatility:
  - CREATE DATABASE d
  - CREATE FUNCTION f(v VARIANT) RETURNS VARIANT LANGUAGE JAVASCRIPT RETURNS NULL ON NULL INPUT AS 'return V'
  - {sql: DESCRIBE FUNCTION f(VARIANT), rows: [{}, {}, {}, {value: RETURNS NULL ON NULL INPUT}, {value: VOLATILE}, {value: return V}]}
  - {sql: CREATE FUNCTION g() RETURNS FLOAT LANGUAGE JAVASCRIPT STRICT STRICT AS 'return 1', error: '999999', sqlstate: '99999', text: duplicate property 'NULL_HANDLING'}
  - {sql: CREATE FUNCTION g() RETURNS FLOAT LANGUAGE JAVASCRIPT STRICT CALLED ON NULL INPUT AS 'return 1', error: '999999', sqlstate: '99999', text: duplicate property 'NULL_HANDLING'}
  - {sql: CREATE FUNCTION g() RETURNS FLOAT LANGUAGE JAVASCRIPT CALLED ON NULL AS 'return 1', error: '001003', sqlstate: '42000', text: unexpected 'ON'}
  - {sql: CREATE FUNCTION g() RETURNS FLOAT LANGUAGE JAVASCRIPT IMMUTABLE VOLATILE AS 'return 1', error: '999999', sqlstate: '99999', text: duplicate property 'VOLATILITY'}

# seen: mlorek/frostlake JavaScriptHandlerFunctionTest.java
types that JavaScript does not support:
  - CREATE DATABASE d
  - {sql: CREATE FUNCTION f(x NUMBER) RETURNS VARCHAR LANGUAGE JAVASCRIPT AS 'return 1', error: '999999', sqlstate: '99999', message: "Language JAVASCRIPT does not support type 'NUMBER(38,0)' for argument or return type."}
  - {sql: CREATE FUNCTION f() RETURNS INT LANGUAGE JAVASCRIPT AS 'return 1', error: '999999', sqlstate: '99999', message: "Language JAVASCRIPT does not support type 'NUMBER(38,0)' for argument or return type."}
  - {sql: CREATE FUNCTION f(t TIME) RETURNS FLOAT LANGUAGE JAVASCRIPT AS 'return 1', error: '999999', sqlstate: '99999', message: "Language JAVASCRIPT does not support type 'TIME(9)' for argument or return type."}
  - {sql: CREATE FUNCTION f(t DECFLOAT) RETURNS FLOAT LANGUAGE JAVASCRIPT AS 'return 1', error: '999999', sqlstate: '99999', message: "Language JAVASCRIPT does not support type 'DECFLOAT(38)' for argument or return type."}
  - sql: 'CREATE FUNCTION f(a FLOAT, b VARCHAR, c BOOLEAN, d DATE, e TIMESTAMP_LTZ, f BINARY, g VARIANT, h OBJECT, i ARRAY) RETURNS ARRAY LANGUAGE JAVASCRIPT AS ''return I'''
    status: Function F successfully created.
  - {sql: "CREATE FUNCTION t() RETURNS TABLE (n INT) LANGUAGE JAVASCRIPT AS '{processRow}'", status: Function T successfully created.}
  - {sql: "CREATE FUNCTION u() RETURNS TABLE () LANGUAGE JAVASCRIPT AS '{processRow}'", status: Function U successfully created.}
  - {sql: SHOW USER FUNCTIONS LIKE '_', rows: [{}, {arguments: T() RETURN TABLE (N NUMBER), is_table_function: 'Y'}, {arguments: U() RETURN TABLE ()}]}

# seen: mlorek/frostlake JavaScriptHandlerFunctionTest.java
names that are invalid in JavaScript:
  - CREATE DATABASE d
  - {sql: CREATE FUNCTION "delete"() RETURNS FLOAT LANGUAGE JAVASCRIPT AS 'return 1', error: '999999', sqlstate: '99999', message: "Invalid UDF function name: 'delete'"}
  - {sql: CREATE FUNCTION "1abc"() RETURNS FLOAT LANGUAGE JAVASCRIPT AS 'return 1', error: '999999', sqlstate: '99999', message: "Invalid UDF function name: '1abc'"}
  - {sql: CREATE FUNCTION "x.y"() RETURNS FLOAT LANGUAGE JAVASCRIPT AS 'return 1', error: '999999', sqlstate: '99999', message: "Invalid UDF function name: 'x.y'"}
  - {sql: 'CREATE FUNCTION f("my arg" FLOAT, "class" FLOAT, ok FLOAT) RETURNS FLOAT LANGUAGE JAVASCRIPT AS ''return 1''', error: '999999', sqlstate: '99999', message: "Invalid argument name(s): 'my arg, class'"}
  - {sql: CREATE FUNCTION "delete"(x NUMBER) RETURNS FLOAT LANGUAGE JAVASCRIPT AS 'return 1', error: '999999', sqlstate: '99999', text: Language JAVASCRIPT does not support type}
  - {sql: CREATE FUNCTION "ünï$"("arguments" FLOAT) RETURNS FLOAT LANGUAGE JAVASCRIPT AS 'return 1', status: Function ünï$ successfully created.}

# seen: mlorek/frostlake RoutineBodyCompilationTest.java
the body is not validated:
  - CREATE DATABASE d
  - {sql: "CREATE FUNCTION f(x FLOAT) RETURNS FLOAT LANGUAGE JAVASCRIPT AS '}{'", status: Function F successfully created.}
  - {sql: 'CREATE FUNCTION g() RETURNS VARCHAR LANGUAGE JAVASCRIPT AS $$return `a ${1 + 1} '' " \n ; -- é`;$$', status: Function G successfully created.}
  - {sql: DESCRIBE FUNCTION g(), rows: [{}, {}, {}, {}, {}, {value: 'return `a ${1 + 1} '' " \n ; -- é`;'}]}
  - {sql: CREATE FUNCTION h() RETURNS VARCHAR LANGUAGE JAVASCRIPT AS 'return ''$$''', status: Function H successfully created.}
  - {sql: DESCRIBE FUNCTION h(), rows: [{}, {}, {}, {}, {}, {value: return '$$'}]}
  - {sql: CREATE FUNCTION i() RETURNS VARCHAR LANGUAGE JAVASCRIPT, error: '999999', sqlstate: '99999', text: Function I has no body.}
  - {sql: CREATE FUNCTION i() RETURNS VARCHAR LANGUAGE JAVASCRIPT AS return 1, error: '001003', sqlstate: '42000', text: unexpected 'return'}

# seen: mlorek/frostlake RuntimeVersionPropertyTest.java
properties that inline languages reject:
  - CREATE DATABASE d
  - {sql: 'CREATE FUNCTION f(a INT, a INT) RETURNS INT LANGUAGE JAVASCRIPT RUNTIME_VERSION = ''x'' AS ''return 1''', error: '001420', sqlstate: '22023', message: "SQL compilation error:\ninvalid property 'RUNTIME_VERSION' for 'FUNCTION'"}
  - {sql: CREATE FUNCTION f() RETURNS FLOAT LANGUAGE JAVASCRIPT HANDLER = 'h' AS 'return 1', error: '001420', sqlstate: '22023', message: "SQL compilation error:\ninvalid property 'handler' for 'JAVASCRIPT function'"}
  - {sql: CREATE FUNCTION f() RETURNS FLOAT LANGUAGE JAVASCRIPT PACKAGES = ('numpy') AS 'return 1', error: '001420', sqlstate: '22023', text: PACKAGES}
  - {sql: CREATE FUNCTION f() RETURNS FLOAT LANGUAGE JAVASCRIPT IMPORTS = ('@~/a.js') AS 'return 1', error: '001423', sqlstate: '22023', text: dependency import list}
  - {sql: CREATE FUNCTION f() RETURNS FLOAT LANGUAGE JAVASCRIPT SECRETS = ('s' = t) AS 'return 1', error: '001420', sqlstate: '22023', text: SECRETS}
  - {sql: CREATE AGGREGATE FUNCTION f() RETURNS FLOAT LANGUAGE JAVASCRIPT AS 'return 1', error: '000002', sqlstate: 0A000, message: Unsupported feature 'AGGREGATE FUNCTION in JAVASCRIPT'.}
  - {sql: CREATE FUNCTION f() RETURNS FLOAT LANGUAGE JAVASCRIPT EXECUTE AS CALLER AS 'return 1', error: '001003', sqlstate: '42000', text: unexpected 'AS'}

# https://docs.snowflake.com/en/sql-reference/sql/alter-function
alter:
  - CREATE DATABASE d
  - CREATE SECURE FUNCTION f(x FLOAT) RETURNS FLOAT LANGUAGE JAVASCRIPT COMMENT = 'c' AS 'return X'
  - {sql: SHOW USER FUNCTIONS, rows: [{is_secure: 'Y', description: c}]}
  - {sql: ALTER FUNCTION f(DOUBLE) UNSET SECURE, effect: ['alter FUNCTION D.PUBLIC.F(FLOAT) {SECURE: True -> False}']}
  - {sql: ALTER FUNCTION f(REAL) RENAME TO g, status: Statement executed successfully.}
  - {sql: ALTER FUNCTION g(FLOAT) SET EXTERNAL_ACCESS_INTEGRATIONS = (e), error: '001420', sqlstate: '22023', text: EXTERNAL_ACCESS_INTEGRATIONS}
  - {sql: CREATE OR ALTER FUNCTION g(x FLOAT) RETURNS VARCHAR LANGUAGE JAVASCRIPT AS 'return 2', effect: ["alter FUNCTION D.PUBLIC.G(FLOAT) {COMMENT: 'c' -> 'user-defined function', BODY: 'return X' -> 'return 2', RETURNS: {type: 'FLOAT'} -> {type: 'VARCHAR'}}"]}
  - {sql: CREATE OR ALTER FUNCTION g(x FLOAT) RETURNS VARCHAR LANGUAGE JAVASCRIPT STRICT AS 'return 2', error: '000002', sqlstate: 0A000, message: Unsupported feature 'CREATE OR ALTER FUNCTION with another NULL_HANDLING'.}
  - {sql: CREATE OR ALTER FUNCTION g(x FLOAT) RETURNS VARCHAR AS $$'a'$$, error: '000002', sqlstate: 0A000, message: Unsupported feature 'CREATE OR ALTER FUNCTION with another LANGUAGE'.}
