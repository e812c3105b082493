# External functions.

# seen: snowflakedb/terraform-provider-snowflake pkg/sdk/testint/external_functions_integration_test.go
create, show and describe:
  - {sql: GRANT CREATE INTEGRATION ON ACCOUNT TO ROLE R, as: ACCOUNTADMIN}
  - {sql: SELECT 1, as: R}
  - "CREATE DATABASE d"
  - "CREATE API INTEGRATION api API_PROVIDER = aws_api_gateway API_AWS_ROLE_ARN = 'arn:aws:iam::123456789012:role/a' API_ALLOWED_PREFIXES = ('https://api.example.com/prod/') ENABLED = TRUE"
  - "CREATE FUNCTION plain() RETURNS INT AS '1'"
  - {sql: "CREATE EXTERNAL FUNCTION f(x VARCHAR) RETURNS VARIANT API_INTEGRATION = api  AS 'https://api.example.com/prod/echo'", status: Function F successfully created.}
  - {sql: "SHOW EXTERNAL FUNCTIONS", rows: [{name: F, arguments: F(VARCHAR) RETURN VARIANT, description: user-defined function, is_external_function: Y, language: EXTERNAL, is_secure: N}]}
  - {sql: "SHOW USER FUNCTIONS", rows: [{name: F}, {name: PLAIN}]}
  - {sql: "SHOW EXTERNAL FUNCTIONS LIKE 'plain' IN SCHEMA d.public", rows: []}
  - {sql: "DESCRIBE FUNCTION f(VARCHAR)", rows: [{property: signature, value: "(X VARCHAR)"}, {property: returns, value: "VARIANT"}, {property: language, value: "EXTERNAL"}, {property: null handling, value: "CALLED ON NULL INPUT"}, {property: volatility, value: "VOLATILE"}, {property: body, value: "https://api.example.com/prod/echo"}, {property: headers, value: "null"}, {property: context_headers, value: "null"}, {property: max_batch_rows, value: "not set"}, {property: compression, value: "AUTO"}]}
  - {sql: "CREATE SECURE EXTERNAL FUNCTION g(x VARCHAR) RETURNS VARIANT NOT NULL STRICT IMMUTABLE API_INTEGRATION = api HEADERS = ('measure' = 'kilometers') CONTEXT_HEADERS = (CURRENT_DATE, current_timestamp) MAX_BATCH_ROWS = 10 COMPRESSION = GZIP AS 'https://api.example.com/prod/echo'", status: Function G successfully created.}
  - {sql: "DESCRIBE FUNCTION g(VARCHAR)", rows: [{}, {property: returns, value: "VARIANT NOT NULL"}, {}, {property: null handling, value: "RETURNS NULL ON NULL INPUT"}, {property: volatility, value: "IMMUTABLE"}, {}, {property: headers, value: "{\"measure\":\"kilometers\"}"}, {property: context_headers, value: "[\"CURRENT_DATE\",\"CURRENT_TIMESTAMP\"]"}, {property: max_batch_rows, value: "10"}, {property: compression, value: "GZIP"}]}
  - "GRANT USAGE ON DATABASE d TO ROLE r2"
  - "GRANT USAGE ON SCHEMA public TO ROLE r2"
  - "GRANT USAGE ON FUNCTION g(VARCHAR) TO ROLE r2"
  - {sql: "DESCRIBE FUNCTION d.public.g(VARCHAR)", as: R2, rows: [{}, {}, {}, {}, {}, {property: body, value: null}, {property: headers, value: null}, {property: context_headers, value: null}, {}, {}]}

# seen: snowflakedb/terraform-provider-snowflake pkg/sdk/testint/external_functions_integration_test.go
alter, rename and drop:
  - {sql: GRANT CREATE INTEGRATION ON ACCOUNT TO ROLE R, as: ACCOUNTADMIN}
  - {sql: SELECT 1, as: R}
  - "CREATE DATABASE d"
  - "CREATE API INTEGRATION api API_PROVIDER = aws_api_gateway API_AWS_ROLE_ARN = 'arn:aws:iam::123456789012:role/a' API_ALLOWED_PREFIXES = ('https://api.example.com/prod/') ENABLED = TRUE"
  - "CREATE API INTEGRATION other API_PROVIDER = aws_api_gateway API_AWS_ROLE_ARN = 'arn:aws:iam::123456789012:role/a' API_ALLOWED_PREFIXES = ('https://api.example.com/') ENABLED = TRUE"
  - "CREATE API INTEGRATION test API_PROVIDER = aws_api_gateway API_AWS_ROLE_ARN = 'arn:aws:iam::123456789012:role/a' API_ALLOWED_PREFIXES = ('https://api.example.com/test/') ENABLED = TRUE"
  - "CREATE EXTERNAL FUNCTION f(x VARCHAR) RETURNS VARIANT API_INTEGRATION = api  AS 'https://api.example.com/prod/echo'"
  - {sql: "ALTER FUNCTION f(VARCHAR) SET API_INTEGRATION = other", status: Statement executed successfully.}
  - {sql: "ALTER FUNCTION f(VARCHAR) SET HEADERS = ('a' = 'b', 'c' = 'd')", status: Statement executed successfully.}
  - {sql: "ALTER FUNCTION f(VARCHAR) SET CONTEXT_HEADERS = (CURRENT_USER)", status: Statement executed successfully.}
  - {sql: "ALTER FUNCTION f(VARCHAR) SET MAX_BATCH_ROWS = 20", status: Statement executed successfully.}
  - {sql: "ALTER FUNCTION f(VARCHAR) SET COMPRESSION = NONE", status: Statement executed successfully.}
  - {sql: "ALTER FUNCTION f(VARCHAR) SET COMMENT = 'c'", status: Statement executed successfully.}
  - {sql: "ALTER FUNCTION f(VARCHAR) SET SECURE", status: Statement executed successfully.}
  - {sql: "DESCRIBE FUNCTION f(VARCHAR)", rows: [{}, {}, {}, {}, {}, {}, {property: headers, value: "{\"a\":\"b\",\"c\":\"d\"}"}, {property: context_headers, value: "[\"CURRENT_USER\"]"}, {property: max_batch_rows, value: "20"}, {property: compression, value: "NONE"}]}
  - {sql: "SHOW EXTERNAL FUNCTIONS", rows: [{description: c, is_secure: Y}]}
  - {sql: "ALTER FUNCTION f(VARCHAR) UNSET COMMENT, HEADERS", status: Statement executed successfully.}
  - {sql: "ALTER FUNCTION f(VARCHAR) UNSET CONTEXT_HEADERS, MAX_BATCH_ROWS, COMPRESSION", status: Statement executed successfully.}
  - {sql: "ALTER FUNCTION f(VARCHAR) UNSET SECURE", status: Statement executed successfully.}
  - {sql: "DESCRIBE FUNCTION f(VARCHAR)", rows: [{}, {}, {}, {}, {}, {}, {property: headers, value: "null"}, {property: context_headers, value: "null"}, {property: max_batch_rows, value: "not set"}, {property: compression, value: "AUTO"}]}
  - {sql: "ALTER FUNCTION f(VARCHAR) SET API_INTEGRATION = test", error: '999999', text: "is not allowed by integration"}
  - {sql: "ALTER FUNCTION f(VARCHAR) UNSET API_INTEGRATION", error: '000002', text: "UNSET"}
  - {sql: "ALTER FUNCTION f(VARCHAR) SET MAX_BATCH_ROWS = 1, COMPRESSION = GZIP", error: '999999', text: "separate statements"}
  - {sql: "ALTER FUNCTION f(VARCHAR) SET EXTERNAL_ACCESS_INTEGRATIONS = ()", error: '001420', text: "EXTERNAL_ACCESS_INTEGRATIONS"}
  - {sql: "ALTER FUNCTION f(VARCHAR) RENAME TO g", status: Statement executed successfully.}
  - {sql: "SHOW EXTERNAL FUNCTIONS", rows: [{name: G}]}
  - {sql: "DROP FUNCTION g(VARCHAR)", status: G successfully dropped.}

# https://docs.snowflake.com/en/sql-reference/sql/create-external-function
invalid definitions:
  - {sql: GRANT CREATE INTEGRATION ON ACCOUNT TO ROLE R, as: ACCOUNTADMIN}
  - {sql: SELECT 1, as: R}
  - "CREATE DATABASE d"
  - "CREATE API INTEGRATION api API_PROVIDER = aws_api_gateway API_AWS_ROLE_ARN = 'arn:aws:iam::123456789012:role/a' API_ALLOWED_PREFIXES = ('https://api.example.com/prod/') ENABLED = TRUE"
  - {sql: "CREATE EXTERNAL FUNCTION f(x VARCHAR) RETURNS VARIANT  AS 'https://api.example.com/prod/echo'", error: '002029', text: "API_INTEGRATION"}
  - {sql: "CREATE EXTERNAL FUNCTION f(x VARCHAR) RETURNS VARIANT API_INTEGRATION = nope  AS 'https://api.example.com/prod/echo'", error: '002003', text: "Integration 'NOPE'"}
  - {sql: "CREATE EXTERNAL FUNCTION f(x VARCHAR) RETURNS VARIANT API_INTEGRATION = api  AS 'https://api.example.com/test/echo'", error: '999999', text: "is not allowed by integration"}
  - {sql: "CREATE EXTERNAL FUNCTION f(x VARCHAR) RETURNS VARIANT API_INTEGRATION = api  AS 'http://api.example.com/prod/echo'", error: '999999', text: "HTTPS"}
  - {sql: "CREATE EXTERNAL FUNCTION f(x VARCHAR) RETURNS VARIANT API_INTEGRATION = api HEADERS = ('a_b' = 'c') AS 'https://api.example.com/prod/echo'", error: '001422', text: "HEADERS"}
  - {sql: "CREATE EXTERNAL FUNCTION f(x VARCHAR) RETURNS VARIANT API_INTEGRATION = api HEADERS = ('a' = 1) AS 'https://api.example.com/prod/echo'", error: '001008', text: "HEADERS"}
  - {sql: "CREATE EXTERNAL FUNCTION f(x VARCHAR) RETURNS VARIANT API_INTEGRATION = api CONTEXT_HEADERS = (RANDOM) AS 'https://api.example.com/prod/echo'", error: '001422', text: "CONTEXT_HEADERS"}
  - {sql: "CREATE EXTERNAL FUNCTION f(x VARCHAR) RETURNS VARIANT API_INTEGRATION = api MAX_BATCH_ROWS = 0 AS 'https://api.example.com/prod/echo'", error: '001422', text: "MAX_BATCH_ROWS"}
  - {sql: "CREATE EXTERNAL FUNCTION f(x VARCHAR) RETURNS VARIANT API_INTEGRATION = api COMPRESSION = ZSTD AS 'https://api.example.com/prod/echo'", error: '001422', text: "COMPRESSION"}
  - {sql: "CREATE EXTERNAL FUNCTION f(x VARCHAR) RETURNS VARIANT API_INTEGRATION = api LANGUAGE SQL AS 'https://api.example.com/prod/echo'", error: '001420', text: "LANGUAGE"}
  - {sql: "CREATE EXTERNAL FUNCTION f(x VARCHAR) RETURNS VARIANT API_INTEGRATION = api PACKAGES = ('a') AS 'https://api.example.com/prod/echo'", error: '001420', text: "PACKAGES"}
  - {sql: "CREATE EXTERNAL FUNCTION f(x VARCHAR) RETURNS GEOGRAPHY API_INTEGRATION = api  AS 'https://api.example.com/prod/echo'", error: '999999', text: "GEOGRAPHY"}
  - {sql: "CREATE EXTERNAL FUNCTION f(x VARCHAR) RETURNS TABLE (a INT) API_INTEGRATION = api  AS 'https://api.example.com/prod/echo'", error: '000002', text: "RETURNS TABLE"}
  - {sql: "CREATE EXTERNAL FUNCTION f(x INT DEFAULT 1) RETURNS VARIANT API_INTEGRATION = api  AS 'https://api.example.com/prod/echo'", error: '000002', text: "default values"}
  - {sql: "CREATE FUNCTION f(x VARCHAR) RETURNS VARIANT API_INTEGRATION = api  AS 'https://api.example.com/prod/echo'", error: '001420', text: "API_INTEGRATION"}

# https://docs.snowflake.com/en/sql-reference/sql/create-external-function
create or alter:
  - {sql: GRANT CREATE INTEGRATION ON ACCOUNT TO ROLE R, as: ACCOUNTADMIN}
  - {sql: SELECT 1, as: R}
  - "CREATE DATABASE d"
  - "CREATE API INTEGRATION api API_PROVIDER = aws_api_gateway API_AWS_ROLE_ARN = 'arn:aws:iam::123456789012:role/a' API_ALLOWED_PREFIXES = ('https://api.example.com/prod/') ENABLED = TRUE"
  - "CREATE EXTERNAL FUNCTION f(x VARCHAR) RETURNS VARIANT API_INTEGRATION = api  AS 'https://api.example.com/prod/echo'"
  - "CREATE FUNCTION g(x VARCHAR) RETURNS VARIANT AS 'x::VARIANT'"
  - {sql: "CREATE OR ALTER EXTERNAL FUNCTION f(x VARCHAR) RETURNS VARIANT API_INTEGRATION = api MAX_BATCH_ROWS = 5 AS 'https://api.example.com/prod/echo'", status: Statement executed successfully.}
  - {sql: "CREATE OR ALTER EXTERNAL FUNCTION f(x VARCHAR) RETURNS VARIANT API_INTEGRATION = api  AS 'https://api.example.com/prod/other'", error: '000002', text: "another URL"}
  - {sql: "CREATE OR ALTER EXTERNAL FUNCTION g(x VARCHAR) RETURNS VARIANT API_INTEGRATION = api  AS 'https://api.example.com/prod/echo'", error: '000002', text: "CREATE OR ALTER EXTERNAL"}
  - {sql: "CREATE EXTERNAL FUNCTION g(x VARCHAR) RETURNS VARIANT API_INTEGRATION = api  AS 'https://api.example.com/prod/echo'", error: '002002', text: "already exists"}

# https://docs.snowflake.com/en/sql-reference/external-functions-translators
translators:
  - {sql: GRANT CREATE INTEGRATION ON ACCOUNT TO ROLE R, as: ACCOUNTADMIN}
  - {sql: SELECT 1, as: R}
  - "CREATE DATABASE d"
  - "CREATE API INTEGRATION api API_PROVIDER = aws_api_gateway API_AWS_ROLE_ARN = 'arn:aws:iam::123456789012:role/a' API_ALLOWED_PREFIXES = ('https://api.example.com/prod/') ENABLED = TRUE"
  - "CREATE FUNCTION t(event OBJECT) RETURNS OBJECT LANGUAGE JAVASCRIPT AS 'return EVENT'"
  - "CREATE FUNCTION u(event OBJECT) RETURNS OBJECT AS 'event'"
  - {sql: "CREATE EXTERNAL FUNCTION f(x VARCHAR) RETURNS VARIANT API_INTEGRATION = api REQUEST_TRANSLATOR = t AS 'https://api.example.com/prod/echo'", status: Function F successfully created.}
  - {sql: "ALTER FUNCTION f(VARCHAR) SET RESPONSE_TRANSLATOR = d.public.t", status: Statement executed successfully.}
  - {sql: "ALTER FUNCTION f(VARCHAR) UNSET REQUEST_TRANSLATOR, RESPONSE_TRANSLATOR", status: Statement executed successfully.}
  - {sql: "ALTER FUNCTION f(VARCHAR) SET REQUEST_TRANSLATOR = nope", error: '002003', text: "NOPE"}
  - {sql: "ALTER FUNCTION f(VARCHAR) SET REQUEST_TRANSLATOR = u", error: '999999', text: "must be a JavaScript function"}
