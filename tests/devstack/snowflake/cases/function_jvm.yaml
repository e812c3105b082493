# Functions whose handler is Java or Scala.

# seen: snowflakedb/terraform-provider-snowflake pkg/sdk/testint/functions_integration_test.go
create, show and describe:
  - "CREATE DATABASE d"
  - "CREATE STAGE st"
  - {sql: "CREATE FUNCTION f(x VARCHAR) RETURNS VARCHAR LANGUAGE JAVA HANDLER = 'T.echo' AS 'class T { static String echo(String x) { return x; } }'", status: Function F successfully created.}
  - {sql: "SHOW USER FUNCTIONS", rows: [{name: F, language: JAVA, is_external_function: N}]}
  - {sql: "DESCRIBE FUNCTION f(VARCHAR)", rows: [{property: signature, value: "(X VARCHAR)"}, {}, {property: language, value: "JAVA"}, {}, {}, {}, {property: imports, value: "[]"}, {property: handler, value: "T.echo"}, {property: runtime_version, value: null}, {property: packages, value: "[]"}, {property: target_path, value: null}]}
  - {sql: "CREATE FUNCTION g(x VARCHAR) RETURNS VARCHAR LANGUAGE JAVA HANDLER = 'T.echo' RUNTIME_VERSION = '11' IMPORTS = ('@~/a.jar') PACKAGES = ('com.snowflake:snowpark:1.14.0', 'com.snowflake:telemetry:0.1.0') TARGET_PATH = '@~/g.jar' AS 'class T { static String echo(String x) { return x; } }'", status: Function G successfully created.}
  - {sql: "DESCRIBE FUNCTION g(VARCHAR)", rows: [{}, {}, {}, {}, {}, {}, {property: imports, value: "[@~/a.jar]"}, {}, {property: runtime_version, value: "11"}, {property: packages, value: "[com.snowflake:snowpark:1.14.0,com.snowflake:telemetry:0.1.0]"}, {property: target_path, value: "@~/g.jar"}]}
  - {sql: "CREATE FUNCTION staged(x VARCHAR) RETURNS VARCHAR LANGUAGE JAVA HANDLER = 'T.echo' IMPORTS = ('@st/t.jar')", status: Function STAGED successfully created.}
  - {sql: "CREATE FUNCTION s(x VARCHAR) RETURNS VARCHAR LANGUAGE SCALA RUNTIME_VERSION = 2.12 HANDLER = 'T.echo' AS 'class T { def echo(x: String) = x }'", status: Function S successfully created.}
  - {sql: "DESCRIBE FUNCTION s(VARCHAR)", rows: [{}, {}, {property: language, value: "SCALA"}, {}, {}, {}, {}, {}, {property: runtime_version, value: "2.12"}, {property: packages, value: "[]"}, {}]}
  - {sql: "CREATE FUNCTION h(x VARCHAR) RETURNS VARCHAR LANGUAGE JAVA HANDLER = 'T.echo' IMPORTS = ('@st/t.jar') TARGET_PATH = '@st/h.jar'", error: '391516', text: "Cannot specify TARGET_PATH without a function BODY."}

# https://docs.snowflake.com/en/sql-reference/sql/create-function
invalid definitions:
  - "CREATE DATABASE d"
  - {sql: "CREATE FUNCTION f(x VARCHAR) RETURNS VARCHAR LANGUAGE JAVA HANDLER = 'T.echo' ", error: '999999', text: "has no body"}
  - {sql: "CREATE FUNCTION f(x VARCHAR) RETURNS VARCHAR LANGUAGE JAVA HANDLER = 'T.echo' RUNTIME_VERSION = '8' AS 'class T { static String echo(String x) { return x; } }'", error: '001422', text: "RUNTIME_VERSION"}
  - {sql: "CREATE FUNCTION f(x VARCHAR) RETURNS VARCHAR LANGUAGE JAVA HANDLER = 'T.echo' PACKAGES = ('numpy') AS 'class T { static String echo(String x) { return x; } }'", error: '999999', text: "Package 'numpy'"}
  - {sql: "CREATE FUNCTION f(x VARCHAR) RETURNS VARCHAR LANGUAGE JAVA HANDLER = 'T.echo' PACKAGES = ('com.snowflake:snowpark:0.0.0') AS 'class T { static String echo(String x) { return x; } }'", error: '999999', text: "is not supported"}
  - {sql: "CREATE FUNCTION f(x VARCHAR) RETURNS VARCHAR LANGUAGE JAVA HANDLER = 'T.echo' ARTIFACT_REPOSITORY = a.b.c AS 'class T { static String echo(String x) { return x; } }'", error: '001420', text: "ARTIFACT_REPOSITORY"}
  - {sql: "CREATE FUNCTION f(x VARCHAR) RETURNS VARCHAR LANGUAGE JAVA HANDLER = 'T.echo' AS 'class U {}'", error: '999999', text: "Cannot find handler"}
  - {sql: "CREATE FUNCTION f(x VARCHAR) RETURNS VARCHAR LANGUAGE JAVA HANDLER = 'echo' AS 'class T { static String echo(String x) { return x; } }'", error: '999999', text: "<class>.<method>"}
  - {sql: "CREATE FUNCTION f(x DECFLOAT) RETURNS VARCHAR LANGUAGE JAVA HANDLER = 'T.echo' AS 'class T { static String echo(String x) { return x; } }'", error: '999999', text: "Language JAVA does not support"}
  - {sql: "CREATE FUNCTION f(x VARCHAR) RETURNS VARCHAR LANGUAGE JAVA HANDLER = 'T.echo' IMPORTS = ('@nope/t.jar')", error: '002003', text: "NOPE"}
  - {sql: "CREATE FUNCTION f() RETURNS TABLE (a INT) LANGUAGE SCALA HANDLER = 'T' AS 'class T'", error: '000002', text: "RETURNS TABLE of a Scala function"}
  - {sql: "CREATE FUNCTION f() RETURNS INT LANGUAGE SCALA RUNTIME_VERSION = '17' HANDLER = 'T.f' AS 'T f'", error: '001422', text: "RUNTIME_VERSION"}
  - {sql: "CREATE FUNCTION f() RETURNS INT TARGET_PATH = '@~/a.jar' AS '1'", error: '001420', text: "TARGET_PATH"}
  - {sql: "CREATE FUNCTION f() RETURNS TABLE (a INT) LANGUAGE JAVA HANDLER = 'T' AS 'class T {}'", status: Function F successfully created.}

# https://docs.snowflake.com/en/sql-reference/sql/create-function
the target path is never overwritten or changed:
  - "CREATE DATABASE d"
  - "CREATE STAGE st"
  - {sql: "CREATE FUNCTION f(x VARCHAR) RETURNS VARCHAR LANGUAGE JAVA HANDLER = 'T.echo' TARGET_PATH = 'f.jar' AS 'class T { static String echo(String x) { return x; } }'", error: '001422', text: "TARGET_PATH"}
  - {sql: "CREATE FUNCTION f(x VARCHAR) RETURNS VARCHAR LANGUAGE JAVA HANDLER = 'T.echo' IMPORTS = ('@~/lib/f.jar') TARGET_PATH = '@st/f.jar' AS 'class T { static String echo(String x) { return x; } }'", error: '999999', text: "both IMPORTS and TARGET_PATH"}
  - {sql: "CREATE FUNCTION f(x VARCHAR) RETURNS VARCHAR LANGUAGE JAVA HANDLER = 'T.echo' TARGET_PATH = '@st/f.jar' AS 'class T { static String echo(String x) { return x; } }'", status: Function F successfully created.}
  - {sql: "CREATE OR ALTER FUNCTION f(x VARCHAR) RETURNS VARCHAR LANGUAGE JAVA HANDLER = 'T.echo' RUNTIME_VERSION = '21' TARGET_PATH = '@st/f.jar' AS 'class T { static String echo(String x) { return x; } }'", status: Statement executed successfully.}
  - {sql: "CREATE OR ALTER FUNCTION f(x VARCHAR) RETURNS VARCHAR LANGUAGE JAVA HANDLER = 'T.echo' TARGET_PATH = '@st/g.jar' AS 'class T { static String echo(String x) { return x; } }'", error: '000002', text: "another TARGET_PATH"}
  - "DROP FUNCTION f(VARCHAR)"
  - {sql: "CREATE FUNCTION f(x VARCHAR) RETURNS VARCHAR LANGUAGE JAVA HANDLER = 'T.echo' TARGET_PATH = '@st/f.jar' AS 'class T { static String echo(String x) { return x; } }'", error: '999999', text: "already exists"}

# seen: snowflakedb/terraform-provider-snowflake pkg/sdk/testint/functions_integration_test.go
an integration must allow each secret:
  - {sql: GRANT CREATE INTEGRATION ON ACCOUNT TO ROLE R, as: ACCOUNTADMIN}
  - {sql: SELECT 1, as: R}
  - "CREATE DATABASE d"
  - "CREATE NETWORK RULE n TYPE = HOST_PORT MODE = EGRESS VALUE_LIST = ('example.com')"
  - "CREATE SECRET a TYPE = GENERIC_STRING SECRET_STRING = 'a'"
  - "CREATE SECRET b TYPE = GENERIC_STRING SECRET_STRING = 'b'"
  - "CREATE EXTERNAL ACCESS INTEGRATION ea ALLOWED_NETWORK_RULES = (n) ALLOWED_AUTHENTICATION_SECRETS = (a) ENABLED = TRUE"
  - "CREATE EXTERNAL ACCESS INTEGRATION eb ALLOWED_NETWORK_RULES = (n) ALLOWED_AUTHENTICATION_SECRETS = (b) ENABLED = TRUE"
  - {sql: "CREATE FUNCTION f(x VARCHAR) RETURNS VARCHAR LANGUAGE JAVA HANDLER = 'T.echo' SECRETS = ('v' = a) AS 'class T { static String echo(String x) { return x; } }'", error: '999999', text: "requires a valid external access integration"}
  - {sql: "CREATE FUNCTION f(x VARCHAR) RETURNS VARCHAR LANGUAGE JAVA HANDLER = 'T.echo' EXTERNAL_ACCESS_INTEGRATIONS = (eb) SECRETS = ('v' = a) AS 'class T { static String echo(String x) { return x; } }'", error: '999999', text: "Integrations do not allow secret 'D.PUBLIC.A'."}
  - {sql: "CREATE FUNCTION f(x VARCHAR) RETURNS VARCHAR LANGUAGE JAVA HANDLER = 'T.echo' EXTERNAL_ACCESS_INTEGRATIONS = (ea) SECRETS = ('v' = a) AS 'class T { static String echo(String x) { return x; } }'", status: Function F successfully created.}
  - {sql: "ALTER FUNCTION f(VARCHAR) SET SECRETS = ('v' = b)", error: '999999', text: "do not allow secret"}
  - {sql: "ALTER FUNCTION f(VARCHAR) SET EXTERNAL_ACCESS_INTEGRATIONS = (eb)", error: '999999', text: "do not allow secret"}
  - {sql: "ALTER FUNCTION f(VARCHAR) SET EXTERNAL_ACCESS_INTEGRATIONS = (eb), SECRETS = ('v' = b)", status: Statement executed successfully.}
  - {sql: "DESCRIBE FUNCTION f(VARCHAR)", rows: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {property: external_access_integrations, value: "[EB]"}, {property: secrets, value: "{\"v\": \"D.PUBLIC.B\"}"}]}
  - {sql: "ALTER FUNCTION f(VARCHAR) UNSET EXTERNAL_ACCESS_INTEGRATIONS", status: Statement executed successfully.}
  - {sql: "DESCRIBE FUNCTION f(VARCHAR)", rows: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
  - {sql: "ALTER FUNCTION f(VARCHAR) SET SECRETS = ()", status: Statement executed successfully.}

# https://docs.snowflake.com/en/sql-reference/sql/create-function
a secret requires READ:
  - {sql: GRANT CREATE INTEGRATION ON ACCOUNT TO ROLE R, as: ACCOUNTADMIN}
  - {sql: SELECT 1, as: R}
  - "CREATE DATABASE d"
  - "CREATE NETWORK RULE n TYPE = HOST_PORT MODE = EGRESS VALUE_LIST = ('example.com')"
  - "CREATE SECRET a TYPE = GENERIC_STRING SECRET_STRING = 'a'"
  - "CREATE SECRET b TYPE = GENERIC_STRING SECRET_STRING = 'b'"
  - "CREATE EXTERNAL ACCESS INTEGRATION ea ALLOWED_NETWORK_RULES = (n) ALLOWED_AUTHENTICATION_SECRETS = (a) ENABLED = TRUE"
  - "CREATE EXTERNAL ACCESS INTEGRATION eb ALLOWED_NETWORK_RULES = (n) ALLOWED_AUTHENTICATION_SECRETS = (b) ENABLED = TRUE"
  - "GRANT USAGE ON DATABASE d TO ROLE r2"
  - "GRANT USAGE, CREATE FUNCTION ON SCHEMA public TO ROLE r2"
  - "GRANT USAGE ON INTEGRATION ea TO ROLE r2"
  - "GRANT USAGE ON SECRET a TO ROLE r2"
  - {sql: "CREATE FUNCTION d.public.f(x VARCHAR) RETURNS VARCHAR LANGUAGE JAVA HANDLER = 'T.echo' EXTERNAL_ACCESS_INTEGRATIONS = (ea) SECRETS = ('v' = d.public.a) AS 'class T { static String echo(String x) { return x; } }'", as: R2, error: '003001', text: "secret 'A'"}
