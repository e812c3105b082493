# seen: pkg/sdk/testint/catalog_integrations_integration_test.go of the Terraform provider.
object store and Glue:
  - &admin {sql: GRANT CREATE INTEGRATION ON ACCOUNT TO ROLE r, as: ACCOUNTADMIN}
  - &store {sql: CREATE CATALOG INTEGRATION o CATALOG_SOURCE = OBJECT_STORE TABLE_FORMAT = DELTA ENABLED = TRUE, as: R}
  - {sql: SHOW CATALOG INTEGRATIONS, rows: [{name: O, type: CATALOG, category: CATALOG, enabled: 'true'}]}
  - {sql: ALTER CATALOG INTEGRATION o SET ENABLED = FALSE REFRESH_INTERVAL_SECONDS = 120 COMMENT = 'c', status: Statement executed successfully.}
  - sql: DESCRIBE CATALOG INTEGRATION o
    rows: [{property_value: 'false'}, {property_value: OBJECT_STORE}, {property_value: DELTA}, {property_value: '120'}, {property_value: c}]
  - {sql: ALTER CATALOG INTEGRATION o SET COMMENT = '', status: Statement executed successfully.}
  - {sql: CREATE CATALOG INTEGRATION g CATALOG_SOURCE = GLUE TABLE_FORMAT = ICEBERG GLUE_AWS_ROLE_ARN = 'arn:aws:iam::001234567890:role/r' GLUE_CATALOG_ID = '1' ENABLED = TRUE, status: Integration G successfully created.}
  - {sql: CREATE OR REPLACE CATALOG INTEGRATION g CATALOG_SOURCE = GLUE TABLE_FORMAT = ICEBERG GLUE_AWS_ROLE_ARN = 'arn:aws:iam::001234567890:role/r' GLUE_CATALOG_ID = '1' GLUE_REGION = 'us-east-2' CATALOG_NAMESPACE = 'n' ENABLED = TRUE, status: Integration G successfully created.}
  - sql: DESCRIBE CATALOG INTEGRATION g
    rows: [{}, {}, {}, {property_value: '30'}, {property_value: n}, {}, {}, {property_value: us-east-2},
           {property: GLUE_AWS_IAM_USER_ARN}, {property: GLUE_AWS_EXTERNAL_ID}, {}]
  - {sql: "ALTER CATALOG INTEGRATION g SET REST_AUTHENTICATION = (BEARER_TOKEN = 't')", error: '004101', text: Invalid option}
  - {sql: "ALTER CATALOG INTEGRATION g SET GLUE_REGION = 'x'", error: '001420', text: invalid property}
  - {sql: ALTER CATALOG INTEGRATION g UNSET COMMENT, error: '999999', text: Cannot unset}
  - {sql: ALTER CATALOG INTEGRATION g SET REFRESH_INTERVAL_SECONDS = 29, error: '001422', text: invalid value}
  - CREATE DATABASE d CATALOG = g
  - GRANT USAGE ON INTEGRATION g TO ROLE r2
  - {sql: SHOW INTEGRATIONS, rows: [{name: G}, {name: O}]}
  - {sql: DROP CATALOG INTEGRATION o, status: O successfully dropped.}
  - DROP CATALOG INTEGRATION IF EXISTS o
  - {sql: DESCRIBE CATALOG INTEGRATION g, as: R2}
  - {sql: DROP CATALOG INTEGRATION g, error: '003001', text: Insufficient privileges}

# seen: the same file, and the parsers in pkg/sdk/catalog_integrations_ext.go.
REST catalogs:
  - *admin
  - {sql: "CREATE CATALOG INTEGRATION p CATALOG_SOURCE = POLARIS TABLE_FORMAT = ICEBERG REST_CONFIG = (CATALOG_URI = 'https://c' CATALOG_NAME = 'n') REST_AUTHENTICATION = (TYPE = OAUTH OAUTH_CLIENT_ID = 'i' OAUTH_CLIENT_SECRET = 's' OAUTH_ALLOWED_SCOPES = ('a', 'b')) ENABLED = TRUE", as: R}
  - {sql: ALTER CATALOG INTEGRATION p SET REST_AUTHENTICATION = (OAUTH_CLIENT_SECRET = 't'), status: Statement executed successfully.}
  - sql: DESCRIBE CATALOG INTEGRATION p
    rows: [{}, {}, {}, {}, {},
           {property_value: '{CATALOG_URI=https://c, CATALOG_API_TYPE=PUBLIC, CATALOG_NAME=n, ACCESS_DELEGATION_MODE=EXTERNAL_VOLUME_CREDENTIALS}'},
           {property_value: '{TYPE=OAUTH, OAUTH_CLIENT_ID=i, OAUTH_ALLOWED_SCOPES=[a, b], OAUTH_TOKEN_URI=https://c/v1/oauth/tokens}'}, {}]
  - {sql: "ALTER CATALOG INTEGRATION p SET REST_AUTHENTICATION = (BEARER_TOKEN = 't')", error: '004101', text: Invalid option}
  - {sql: "ALTER CATALOG INTEGRATION p SET REST_AUTHENTICATION = (OAUTH_CLIENT_ID = 'j')", error: '004101', text: Invalid option}
  - {sql: "ALTER CATALOG INTEGRATION p SET REST_CONFIG = (CATALOG_URI = 'https://d')", error: '001420', text: invalid property}
  - {sql: CREATE CATALOG INTEGRATION b CATALOG_SOURCE = ICEBERG_REST TABLE_FORMAT = ICEBERG REST_CONFIG = (CATALOG_URI = 'https://c' PREFIX = 'p' ACCESS_DELEGATION_MODE = VENDED_CREDENTIALS) REST_AUTHENTICATION = (TYPE = BEARER BEARER_TOKEN = 's') ENABLED = TRUE, status: Integration B successfully created.}
  - {sql: ALTER CATALOG INTEGRATION b SET REST_AUTHENTICATION = (BEARER_TOKEN = 't'), status: Statement executed successfully.}
  - {sql: DESCRIBE CATALOG INTEGRATION b, rows: [{}, {}, {}, {}, {}, {}, {property_value: '{TYPE=BEARER}'}, {}]}
  - {sql: CREATE CATALOG INTEGRATION s CATALOG_SOURCE = ICEBERG_REST TABLE_FORMAT = ICEBERG REST_CONFIG = (CATALOG_URI = 'https://c' CATALOG_API_TYPE = AWS_GLUE) REST_AUTHENTICATION = (TYPE = SIGV4 SIGV4_IAM_ROLE = 'arn:aws:iam::001234567890:role/r' SIGV4_EXTERNAL_ID = 'e') ENABLED = TRUE, status: Integration S successfully created.}
  - {sql: DESCRIBE CATALOG INTEGRATION s, rows: [{}, {}, {}, {}, {}, {}, {}, {property: API_AWS_IAM_USER_ARN}, {property_value: e}, {}]}
  - CREATE DATABASE d
  - {sql: CREATE ICEBERG TABLE t CATALOG = 'b' CATALOG_TABLE_NAME = 't', status: Table T successfully created.}
  - {sql: DROP CATALOG INTEGRATION b, error: '004145', text: active table(s) using it}
  - {sql: DROP ICEBERG TABLE t, status: T successfully dropped.}
  - DROP INTEGRATION b

# https://docs.snowflake.com/en/sql-reference/sql/create-catalog-integration
invalid statements:
  - {sql: CREATE CATALOG INTEGRATION x CATALOG_SOURCE = OBJECT_STORE TABLE_FORMAT = DELTA ENABLED = TRUE, error: '003001', text: Insufficient privileges}
  - *admin
  - *store
  - {sql: CREATE CATALOG INTEGRATION o CATALOG_SOURCE = OBJECT_STORE TABLE_FORMAT = DELTA ENABLED = TRUE, error: '002002', text: already exists}
  - {sql: CREATE CATALOG INTEGRATION x CATALOG_SOURCE = OBJECT_STORE TABLE_FORMAT = DELTA, error: '002029', text: Missing option}
  - {sql: CREATE CATALOG INTEGRATION x CATALOG_SOURCE = HIVE TABLE_FORMAT = DELTA ENABLED = TRUE, error: '001422', text: invalid value}
  - {sql: CREATE CATALOG INTEGRATION x CATALOG_SOURCE = OBJECT_STORE TABLE_FORMAT = DELTA ENABLED = TRUE CATALOG_NAMESPACE = 'n', error: '001420', text: invalid property}
  - {sql: CREATE CATALOG INTEGRATION x CATALOG_SOURCE = GLUE TABLE_FORMAT = ICEBERG ENABLED = TRUE, error: '002029', text: Missing option}
  - {sql: "CREATE CATALOG INTEGRATION x CATALOG_SOURCE = GLUE TABLE_FORMAT = DELTA GLUE_AWS_ROLE_ARN = 'arn:aws:iam::001234567890:role/r' GLUE_CATALOG_ID = '1' ENABLED = TRUE", error: '001422', text: invalid value}
  - {sql: "CREATE CATALOG INTEGRATION x CATALOG_SOURCE = POLARIS TABLE_FORMAT = ICEBERG REST_CONFIG = (CATALOG_URI = 'https://c') ENABLED = TRUE", error: '002029', text: Missing option}
  - {sql: "CREATE CATALOG INTEGRATION x CATALOG_SOURCE = POLARIS TABLE_FORMAT = ICEBERG REST_CONFIG = (CATALOG_URI = 'https://c' CATALOG_NAME = 'n') REST_AUTHENTICATION = (TYPE = BEARER BEARER_TOKEN = 's') ENABLED = TRUE", error: '001422', text: invalid value}
  - {sql: "CREATE CATALOG INTEGRATION x CATALOG_SOURCE = ICEBERG_REST TABLE_FORMAT = ICEBERG REST_CONFIG = (CATALOG_URI = 'https://c') REST_AUTHENTICATION = (TYPE = OAUTH) ENABLED = TRUE", error: '002029', text: Missing option}
  - {sql: ALTER CATALOG INTEGRATION o RENAME TO p, error: '000002', text: Unsupported feature}
  - {sql: ALTER CATALOG INTEGRATION x SET ENABLED = TRUE, error: '002003', text: does not exist}

# https://docs.snowflake.com/en/sql-reference/sql/alter-catalog-integration
variants of CREATE and SET:
  - *admin
  - *store
  - {sql: CREATE CATALOG INTEGRATION IF NOT EXISTS o CATALOG_SOURCE = OBJECT_STORE TABLE_FORMAT = ICEBERG ENABLED = TRUE, effect: []}
  - {sql: CREATE CATALOG INTEGRATION i CATALOG_SOURCE = OBJECT_STORE TABLE_FORMAT = ICEBERG ENABLED = FALSE REFRESH_INTERVAL_SECONDS = 86400 COMMENT = 'c', status: Integration I successfully created.}
  - {sql: SHOW CATALOG INTEGRATIONS LIKE 'i', rows: [{enabled: 'false', comment: c}]}
  - CREATE DATABASE d
  - {sql: CREATE ICEBERG TABLE t CATALOG = 'i' METADATA_FILE_PATH = 'a', error: '999999', text: not enabled}
  - {sql: ALTER CATALOG INTEGRATION i SET ENABLED = TRUE, status: Statement executed successfully.}
  - {sql: ALTER CATALOG INTEGRATION i SET REFRESH_INTERVAL_SECONDS = 30, status: Statement executed successfully.}
  - {sql: ALTER INTEGRATION i SET COMMENT = 'd', status: Statement executed successfully.}
  - {sql: SHOW CATALOG INTEGRATIONS LIKE 'i', rows: [{enabled: 'true', comment: d}]}
  - {sql: ALTER CATALOG INTEGRATION IF EXISTS x SET ENABLED = TRUE, status: Statement executed successfully.}
  - {sql: SHOW CATALOG INTEGRATIONS, as: R2, rows: []}
  - {sql: SHOW CATALOG INTEGRATIONS, as: R, rows: [{name: I}, {name: O}]}
  - {sql: SHOW GRANTS ON INTEGRATION i, rows: [{privilege: OWNERSHIP, granted_on: INTEGRATION}]}
  - {sql: DROP CATALOG INTEGRATION i, status: I successfully dropped.}
