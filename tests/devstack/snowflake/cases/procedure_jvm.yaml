# Procedures whose handler is Java or Scala.

# seen: snowflakedb/terraform-provider-snowflake pkg/sdk/testint/procedures_integration_test.go
create and describe:
  - "CREATE DATABASE d"
  - {sql: "CREATE PROCEDURE p() RETURNS VARCHAR LANGUAGE JAVA HANDLER = 'T.run' RUNTIME_VERSION = '11' PACKAGES = ('com.snowflake:snowpark:latest') EXECUTE AS CALLER AS 'class T run'", status: Procedure P successfully created.}
  - {sql: "DESCRIBE PROCEDURE p()", rows: [{}, {}, {property: language, value: "JAVA"}, {}, {}, {property: execute as, value: "CALLER"}, {}, {property: imports, value: "[]"}, {property: handler, value: "T.run"}, {property: runtime_version, value: "11"}, {property: packages, value: "[com.snowflake:snowpark:1.16.0]"}, {property: target_path, value: null}]}
  - {sql: "CREATE PROCEDURE q() RETURNS TABLE () LANGUAGE SCALA HANDLER = 'T.run' RUNTIME_VERSION = '2.12' PACKAGES = ('com.snowflake:snowpark:latest') AS 'class T run'", status: Procedure Q successfully created.}

# https://docs.snowflake.com/en/sql-reference/sql/create-procedure
the runtime and Snowpark are required:
  - "CREATE DATABASE d"
  - {sql: "CREATE PROCEDURE p() RETURNS INT LANGUAGE JAVA HANDLER = 'T.run' PACKAGES = ('com.snowflake:snowpark:latest') AS 'class T run'", error: '999999', text: "runtime_version"}
  - {sql: "CREATE PROCEDURE p() RETURNS INT LANGUAGE SCALA HANDLER = 'T.run' RUNTIME_VERSION = '2.13' AS 'class T run'", error: '999999', text: "must include 'com.snowflake:snowpark'"}
  - {sql: "CREATE PROCEDURE p() RETURNS INT LANGUAGE JAVA HANDLER = 'T.run' RUNTIME_VERSION = '17' PACKAGES = ('com.snowflake:telemetry:latest') AS 'class T run'", error: '999999', text: "must include"}
