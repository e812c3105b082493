# Procedures whose handler is JavaScript.

# https://docs.snowflake.com/en/sql-reference/sql/desc-procedure
create and describe:
  - CREATE DATABASE d
  - {sql: CREATE PROCEDURE my_pi() RETURNS FLOAT LANGUAGE JAVASCRIPT EXECUTE AS CALLER AS 'return 3.1415926;', status: Procedure MY_PI successfully created.}
  - sql: DESC PROCEDURE my_pi()
    rows:
      - {property: signature, value: ()}
      - {property: returns, value: FLOAT}
      - {property: language, value: JAVASCRIPT}
      - {property: null handling, value: CALLED ON NULL INPUT}
      - {property: volatility, value: VOLATILE}
      - {property: execute as, value: CALLER}
      - {property: body, value: return 3.1415926;}
  - {sql: CREATE PROCEDURE area(radius FLOAT DEFAULT 1.0) RETURNS FLOAT NOT NULL LANGUAGE JAVASCRIPT STRICT IMMUTABLE COMMENT = 'c' EXECUTE AS RESTRICTED CALLER AS $$return RADIUS;$$, status: Procedure AREA successfully created.}
  - {sql: DESC PROCEDURE area(REAL), rows: [{value: (RADIUS FLOAT)}, {value: FLOAT NOT NULL}, {}, {value: RETURNS NULL ON NULL INPUT}, {value: IMMUTABLE}, {value: RESTRICTED CALLER}, {value: return RADIUS;}]}
  - {sql: SHOW PROCEDURES, rows: [{arguments: AREA(DEFAULT FLOAT) RETURN FLOAT, description: c}, {arguments: MY_PI() RETURN FLOAT}]}

# https://docs.snowflake.com/en/sql-reference/sql/create-procedure
features that JavaScript does not support:
  - CREATE DATABASE d
  - {sql: CREATE PROCEDURE p(n INT) RETURNS VARCHAR LANGUAGE JAVASCRIPT AS 'return 1', error: '999999', sqlstate: '99999', message: "Language JAVASCRIPT does not support type 'NUMBER(38,0)' for argument or return type."}
  - {sql: CREATE PROCEDURE p() RETURNS TIME LANGUAGE JAVASCRIPT AS 'return 1', error: '999999', sqlstate: '99999', text: "does not support type 'TIME(9)'"}
  - {sql: CREATE PROCEDURE p() RETURNS TABLE (a FLOAT) LANGUAGE JAVASCRIPT AS 'return 1', error: '000002', sqlstate: 0A000, message: Unsupported feature 'RETURNS TABLE of a JavaScript procedure'.}
  - {sql: CREATE PROCEDURE "my proc"() RETURNS FLOAT LANGUAGE JAVASCRIPT AS 'return 1', error: '999999', sqlstate: '99999', message: "Invalid UDF function name: 'my proc'"}
  - {sql: CREATE PROCEDURE p("my arg" FLOAT) RETURNS FLOAT LANGUAGE JAVASCRIPT AS 'return 1', error: '999999', sqlstate: '99999', message: "Invalid argument name(s): 'my arg'"}
  - {sql: CREATE PROCEDURE p() RETURNS FLOAT LANGUAGE JAVASCRIPT PACKAGES = () AS 'return 1', error: '001420', sqlstate: '22023', text: PACKAGES}
  - {sql: CREATE PROCEDURE p() RETURNS FLOAT LANGUAGE JAVASCRIPT, error: '999999', sqlstate: '99999', text: Procedure P has no body.}
  - {sql: CREATE PROCEDURE p() RETURNS FLOAT LANGUAGE JAVASCRIPT AS 'not JavaScript', status: Procedure P successfully created.}
  - {sql: ALTER PROCEDURE p() SET AUTO_EVENT_LOGGING = 'ALL', error: '001420', sqlstate: '22023', text: AUTO_EVENT_LOGGING}
  - {sql: ALTER PROCEDURE p() SET EXTERNAL_ACCESS_INTEGRATIONS = (e), error: '001420', sqlstate: '22023', text: EXTERNAL_ACCESS_INTEGRATIONS}
  - {sql: ALTER PROCEDURE p() EXECUTE AS CALLER, effect: ["alter PROCEDURE D.PUBLIC.P() {EXECUTE_AS: 'OWNER' -> 'CALLER'}"]}
  - {sql: CREATE OR ALTER PROCEDURE p() RETURNS VARCHAR LANGUAGE JAVASCRIPT EXECUTE AS CALLER AS 'return 2', effect: ["alter PROCEDURE D.PUBLIC.P() {BODY: 'not JavaScript' -> 'return 2', RETURNS: {type: 'FLOAT'} -> {type: 'VARCHAR'}}"]}
