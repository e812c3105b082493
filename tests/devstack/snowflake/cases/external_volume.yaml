# seen: pkg/sdk/testint/external_volumes_gen_integration_test.go of the Terraform provider.
create, show and describe:
  - &admin {sql: GRANT CREATE EXTERNAL VOLUME ON ACCOUNT TO ROLE r, as: ACCOUNTADMIN}
  - &gcs {sql: "CREATE EXTERNAL VOLUME v STORAGE_LOCATIONS = ((NAME = 'g' STORAGE_PROVIDER = 'GCS' STORAGE_BASE_URL = 'gcs://b'))", as: R}
  - {sql: SHOW EXTERNAL VOLUMES, columns: [name, allow_writes, comment], rows: [{name: V, allow_writes: 'true', comment: null}]}
  - sql: DESCRIBE EXTERNAL VOLUME v
    columns: [parent_property, property, property_type, property_value, property_default]
    rows: [{property: ALLOW_WRITES}, {parent_property: STORAGE_LOCATIONS, property: STORAGE_LOCATION_1}, {property: ACTIVE, property_value: ''}]
  - {sql: SHOW GRANTS ON EXTERNAL VOLUME v, rows: [{privilege: OWNERSHIP, granted_on: VOLUME, created_on: 1800000002000}]}
  - {sql: GRANT OWNERSHIP ON EXTERNAL VOLUME v TO ROLE r2, as: ACCOUNTADMIN}
  - {sql: SHOW GRANTS ON EXTERNAL VOLUME v, rows: [{grantee_name: R2, created_on: 1800000006000}]}
  - {sql: DROP EXTERNAL VOLUME v, as: R2}
  - DROP EXTERNAL VOLUME IF EXISTS v

# https://docs.snowflake.com/en/sql-reference/sql/alter-external-volume
locations of all providers:
  - *admin
  - *gcs
  - {sql: ALTER EXTERNAL VOLUME v ADD STORAGE_LOCATION = (NAME = 's' STORAGE_PROVIDER = 'S3' STORAGE_BASE_URL = 's3://b/' STORAGE_AWS_ROLE_ARN = 'arn:aws:iam::001234567890:role/r' STORAGE_AWS_EXTERNAL_ID = 'e' USE_PRIVATELINK_ENDPOINT = TRUE ENCRYPTION = (TYPE = 'AWS_SSE_KMS' KMS_KEY_ID = 'k')), status: Statement executed successfully.}
  - {sql: ALTER EXTERNAL VOLUME v ADD STORAGE_LOCATION = (NAME = 'gov' STORAGE_PROVIDER = 'S3GOV' STORAGE_BASE_URL = 's3gov://b/' STORAGE_AWS_ROLE_ARN = 'arn:aws:iam::001234567890:role/r' ENCRYPTION = (TYPE = 'NONE')), status: Statement executed successfully.}
  - {sql: ALTER EXTERNAL VOLUME v ADD STORAGE_LOCATION = (NAME = 'a' STORAGE_PROVIDER = 'AZURE' STORAGE_BASE_URL = 'azure://a/c/' AZURE_TENANT_ID = 't'), status: Statement executed successfully.}
  - {sql: "ALTER EXTERNAL VOLUME v ADD STORAGE_LOCATION = (NAME = 'b' STORAGE_PROVIDER = 'AZURE' STORAGE_BASE_URL = 'azure://a/c/' AZURE_TENANT_ID = 'u')", error: '999999', text: same tenant}
  - {sql: ALTER EXTERNAL VOLUME v ADD STORAGE_LOCATION = (NAME = 'c' STORAGE_PROVIDER = 'S3COMPAT' STORAGE_BASE_URL = 's3compat://b/' STORAGE_ENDPOINT = 'h' CREDENTIALS = (AWS_KEY_ID = 'k' AWS_SECRET_KEY = 's')), status: Statement executed successfully.}
  - {sql: ALTER EXTERNAL VOLUME v UPDATE STORAGE_LOCATION 'c' CREDENTIALS = (AWS_KEY_ID = 'l' AWS_SECRET_KEY = 't'), status: Statement executed successfully.}
  - {sql: ALTER EXTERNAL VOLUME v UPDATE STORAGE_LOCATION = 'c' CREDENTIALS = (AWS_KEY_ID = 'm' AWS_SECRET_KEY = 'u'), status: Statement executed successfully.}
  - {sql: "ALTER EXTERNAL VOLUME v UPDATE STORAGE_LOCATION 'g' CREDENTIALS = (AWS_KEY_ID = 'l' AWS_SECRET_KEY = 't')", error: '001420', text: invalid property}
  - DESCRIBE EXTERNAL VOLUME v
  - {sql: ALTER EXTERNAL VOLUME v REMOVE STORAGE_LOCATION 'g', status: Statement executed successfully.}
  - {sql: ALTER EXTERNAL VOLUME v REMOVE STORAGE_LOCATION 's', status: Statement executed successfully.}
  - {sql: ALTER EXTERNAL VOLUME v REMOVE STORAGE_LOCATION 'gov', status: Statement executed successfully.}
  - {sql: ALTER EXTERNAL VOLUME v REMOVE STORAGE_LOCATION 'a', status: Statement executed successfully.}
  - {sql: ALTER EXTERNAL VOLUME v REMOVE STORAGE_LOCATION 'a', error: '999999', text: does not exist}
  - {sql: ALTER EXTERNAL VOLUME v REMOVE STORAGE_LOCATION 'c', error: '999999', text: at least one}
  - {sql: ALTER EXTERNAL VOLUME v SET ALLOW_WRITES = FALSE COMMENT = 'c', status: Statement executed successfully.}
  - sql: DESCRIBE EXTERNAL VOLUME v
    rows:
      - {property_value: 'false'}
      - {property: COMMENT, property_value: c}
      - property_value: '{"NAME":"c","STORAGE_PROVIDER":"S3COMPAT","STORAGE_BASE_URL":"s3compat://b/","STORAGE_ALLOWED_LOCATIONS":["s3compat://b/*"],"ENDPOINT":"h","AWS_ACCESS_KEY_ID":"m","ENCRYPTION_TYPE":"NONE","ENCRYPTION_KMS_KEY_ID":""}'
      - {property: ACTIVE}

# https://docs.snowflake.com/en/sql-reference/sql/create-external-volume
invalid statements:
  - {sql: "CREATE EXTERNAL VOLUME v STORAGE_LOCATIONS = ((NAME = 'g' STORAGE_PROVIDER = 'GCS' STORAGE_BASE_URL = 'gcs://b'))", error: '003001', text: Insufficient privileges}
  - *admin
  - *gcs
  - {sql: CREATE EXTERNAL VOLUME w, error: '002029', text: Missing option}
  - {sql: CREATE EXTERNAL VOLUME w STORAGE_LOCATIONS = (), error: '001422', text: invalid value}
  - {sql: "ALTER EXTERNAL VOLUME v ADD STORAGE_LOCATION = (NAME = 'g' STORAGE_PROVIDER = 'GCS' STORAGE_BASE_URL = 'gcs://c')", error: '999999', text: unique}
  - {sql: "ALTER EXTERNAL VOLUME v ADD STORAGE_LOCATION = (NAME = 'x' STORAGE_PROVIDER = 'GCS')", error: '002029', text: Missing option}
  - {sql: "ALTER EXTERNAL VOLUME v ADD STORAGE_LOCATION = (NAME = 'x' STORAGE_PROVIDER = 'GCS' STORAGE_BASE_URL = 's3://c')", error: '001011', text: invalid URL prefix}
  - {sql: "ALTER EXTERNAL VOLUME v ADD STORAGE_LOCATION = (NAME = 'x' STORAGE_PROVIDER = 'S3' STORAGE_BASE_URL = 's3://c')", error: '002029', text: Missing option}
  - {sql: "ALTER EXTERNAL VOLUME v ADD STORAGE_LOCATION = (NAME = 'x' STORAGE_PROVIDER = 'AZURE' STORAGE_BASE_URL = 'azure://c')", error: '002029', text: Missing option}
  - {sql: "ALTER EXTERNAL VOLUME v ADD STORAGE_LOCATION = (NAME = 'x' STORAGE_PROVIDER = 'GCS' STORAGE_BASE_URL = 'gcs://c' AZURE_TENANT_ID = 't')", error: '001420', text: invalid property}
  - {sql: "ALTER EXTERNAL VOLUME v ADD STORAGE_LOCATION = (NAME = 'x' STORAGE_PROVIDER = 'GCS' STORAGE_BASE_URL = 'gcs://c' ENCRYPTION = (TYPE = 'AWS_SSE_S3'))", error: '001422', text: invalid value}
  - {sql: "ALTER EXTERNAL VOLUME v ADD STORAGE_LOCATION = (NAME = 'x' STORAGE_PROVIDER = 'GCS' STORAGE_BASE_URL = 'gcs://c' ENCRYPTION = (KMS_KEY_ID = 'k'))", error: '001420', text: invalid property}
  - {sql: ALTER EXTERNAL VOLUME v UNSET COMMENT, error: '000002', text: Unsupported feature}
  - {sql: ALTER EXTERNAL VOLUME v RENAME TO w, error: '000002', text: Unsupported feature}
  - {sql: DESCRIBE EXTERNAL VOLUME v, as: R2, error: '002003', text: does not exist}

# seen: error 393926 in pkg/testacc/resource_external_volume_acceptance_test.go of the Terraform provider.
use by tables:
  - *admin
  - *gcs
  - CREATE DATABASE d EXTERNAL_VOLUME = v
  - {sql: CREATE ICEBERG TABLE t (a INT), status: Table T successfully created.}
  - {sql: ALTER EXTERNAL VOLUME v ADD STORAGE_LOCATION = (NAME = 'h' STORAGE_PROVIDER = 'GCS' STORAGE_BASE_URL = 'gcs://c'), status: Statement executed successfully.}
  - {sql: ALTER EXTERNAL VOLUME v REMOVE STORAGE_LOCATION 'g', error: '393926', sqlstate: '42601'}
  - {sql: ALTER EXTERNAL VOLUME v SET ALLOW_WRITES = FALSE, error: '999999', text: must allow writes}
  - {sql: DROP EXTERNAL VOLUME v, error: '999999', text: active table(s) using it}
  - GRANT USAGE ON EXTERNAL VOLUME v TO ROLE r2
  - {sql: DROP ICEBERG TABLE t, status: T successfully dropped.}
  - {sql: DESCRIBE EXTERNAL VOLUME v, as: R2}
  - {sql: DROP EXTERNAL VOLUME v, error: '003001', text: Insufficient privileges}
  - {sql: DROP EXTERNAL VOLUME v, as: R}

# https://docs.snowflake.com/en/sql-reference/sql/create-external-volume
variants of CREATE and SET:
  - *admin
  - *gcs
  - {sql: "CREATE OR REPLACE EXTERNAL VOLUME v STORAGE_LOCATIONS = ((NAME = 's', STORAGE_PROVIDER = 's3', STORAGE_BASE_URL = 's3://b/', STORAGE_AWS_ROLE_ARN = 'arn:aws:iam::001234567890:role/r'))", status: External volume V successfully created.}
  - {sql: SHOW GRANTS ON EXTERNAL VOLUME v, rows: [{created_on: 1800000003000}]}
  - {sql: "CREATE EXTERNAL VOLUME IF NOT EXISTS v STORAGE_LOCATIONS = ((NAME = 'g' STORAGE_PROVIDER = 'GCS' STORAGE_BASE_URL = 'gcs://b'))", effect: []}
  - {sql: "CREATE EXTERNAL VOLUME w STORAGE_LOCATIONS = ((NAME = 'g' STORAGE_PROVIDER = 'GCS' STORAGE_BASE_URL = 'gcs://b' ENCRYPTION = (TYPE = 'GCS_SSE_KMS' KMS_KEY_ID = 'k')), (NAME = 'h' STORAGE_PROVIDER = 'GCS' STORAGE_BASE_URL = 'gcs://c')) ALLOW_WRITES = FALSE COMMENT = 'c'", status: External volume W successfully created.}
  - {sql: SHOW EXTERNAL VOLUMES LIKE 'w', rows: [{allow_writes: 'false', comment: c}]}
  - {sql: ALTER EXTERNAL VOLUME w SET ALLOW_WRITES = TRUE, status: Statement executed successfully.}
  - {sql: ALTER EXTERNAL VOLUME w SET COMMENT = '', status: Statement executed successfully.}
  - {sql: SHOW EXTERNAL VOLUMES LIKE 'w', rows: [{allow_writes: 'true', comment: null}]}
  - {sql: ALTER EXTERNAL VOLUME IF EXISTS x SET COMMENT = '', status: Statement executed successfully.}
  - {sql: SHOW EXTERNAL VOLUMES, as: R2, rows: []}
  - {sql: SHOW EXTERNAL VOLUMES, as: R, rows: [{name: V}, {name: W}]}
