# https://docs.snowflake.com/en/sql-reference/sql/create-stage
an internal stage:
  - CREATE DATABASE d
  - {sql: CREATE STAGE s, status: Stage area S successfully created.}
  - {sql: DESCRIBE STAGE s, columns: [parent_property, property, property_type, property_value, property_default]}
  - sql: DESCRIBE STAGE s
    rows:
      - {parent_property: STAGE_FILE_FORMAT, property: TYPE, property_type: String, property_value: CSV, property_default: CSV}
      - {parent_property: STAGE_FILE_FORMAT, property: RECORD_DELIMITER, property_type: String, property_value: \n, property_default: \n}
      - {parent_property: STAGE_FILE_FORMAT, property: FIELD_DELIMITER, property_type: String, property_value: ',', property_default: ','}
      - {parent_property: STAGE_FILE_FORMAT, property: FILE_EXTENSION, property_type: String, property_value: '', property_default: ''}
      - {parent_property: STAGE_FILE_FORMAT, property: SKIP_HEADER, property_type: Integer, property_value: '0', property_default: '0'}
      - {parent_property: STAGE_FILE_FORMAT, property: PARSE_HEADER, property_type: Boolean, property_value: 'false', property_default: 'false'}
      - {parent_property: STAGE_FILE_FORMAT, property: DATE_FORMAT, property_type: String, property_value: AUTO, property_default: AUTO}
      - {parent_property: STAGE_FILE_FORMAT, property: TIME_FORMAT, property_type: String, property_value: AUTO, property_default: AUTO}
      - {parent_property: STAGE_FILE_FORMAT, property: TIMESTAMP_FORMAT, property_type: String, property_value: AUTO, property_default: AUTO}
      - {parent_property: STAGE_FILE_FORMAT, property: BINARY_FORMAT, property_type: String, property_value: HEX, property_default: HEX}
      - {parent_property: STAGE_FILE_FORMAT, property: ESCAPE, property_type: String, property_value: NONE, property_default: NONE}
      - {parent_property: STAGE_FILE_FORMAT, property: ESCAPE_UNENCLOSED_FIELD, property_type: String, property_value: \\, property_default: \\}
      - {parent_property: STAGE_FILE_FORMAT, property: TRIM_SPACE, property_type: Boolean, property_value: 'false', property_default: 'false'}
      - {parent_property: STAGE_FILE_FORMAT, property: FIELD_OPTIONALLY_ENCLOSED_BY, property_type: String, property_value: NONE,
      property_default: NONE}
      - {parent_property: STAGE_FILE_FORMAT, property: NULL_IF, property_type: List, property_value: '[\\N]', property_default: '[\\N]'}
      - {parent_property: STAGE_FILE_FORMAT, property: COMPRESSION, property_type: String, property_value: AUTO, property_default: AUTO}
      - {parent_property: STAGE_FILE_FORMAT, property: ERROR_ON_COLUMN_COUNT_MISMATCH, property_type: Boolean, property_value: 'true',
      property_default: 'true'}
      - {parent_property: STAGE_FILE_FORMAT, property: VALIDATE_UTF8, property_type: Boolean, property_value: 'true', property_default: 'true'}
      - {parent_property: STAGE_FILE_FORMAT, property: SKIP_BLANK_LINES, property_type: Boolean, property_value: 'false', property_default: 'false'}
      - {parent_property: STAGE_FILE_FORMAT, property: REPLACE_INVALID_CHARACTERS, property_type: Boolean, property_value: 'false',
      property_default: 'false'}
      - {parent_property: STAGE_FILE_FORMAT, property: EMPTY_FIELD_AS_NULL, property_type: Boolean, property_value: 'true', property_default: 'true'}
      - {parent_property: STAGE_FILE_FORMAT, property: SKIP_BYTE_ORDER_MARK, property_type: Boolean, property_value: 'true', property_default: 'true'}
      - {parent_property: STAGE_FILE_FORMAT, property: ENCODING, property_type: String, property_value: UTF8, property_default: UTF8}
      - {parent_property: STAGE_FILE_FORMAT, property: MULTI_LINE, property_type: Boolean, property_value: 'true', property_default: 'true'}
      - {parent_property: STAGE_COPY_OPTIONS, property: ON_ERROR, property_type: String, property_value: ABORT_STATEMENT,
      property_default: ABORT_STATEMENT}
      - {parent_property: STAGE_COPY_OPTIONS, property: SIZE_LIMIT, property_type: Long, property_value: '', property_default: ''}
      - {parent_property: STAGE_COPY_OPTIONS, property: PURGE, property_type: Boolean, property_value: 'false', property_default: 'false'}
      - {parent_property: STAGE_COPY_OPTIONS, property: RETURN_FAILED_ONLY, property_type: Boolean, property_value: 'false',
      property_default: 'false'}
      - {parent_property: STAGE_COPY_OPTIONS, property: ENFORCE_LENGTH, property_type: Boolean, property_value: 'true', property_default: 'true'}
      - {parent_property: STAGE_COPY_OPTIONS, property: TRUNCATECOLUMNS, property_type: Boolean, property_value: 'false', property_default: 'false'}
      - {parent_property: STAGE_COPY_OPTIONS, property: FORCE, property_type: Boolean, property_value: 'false', property_default: 'false'}
      - {parent_property: STAGE_LOCATION, property: URL, property_type: String, property_value: '', property_default: ''}
      - {parent_property: STAGE_CREDENTIALS, property: AWS_KEY_ID, property_type: String, property_value: '', property_default: ''}
      - {parent_property: DIRECTORY, property: ENABLE, property_type: Boolean, property_value: 'false', property_default: 'false'}
      - {parent_property: DIRECTORY, property: AUTO_REFRESH, property_type: Boolean, property_value: 'false', property_default: 'false'}
  - sql: SHOW STAGES
    columns: [created_on, name, database_name, schema_name, url, has_credentials, has_encryption_key, owner, comment, region,
        type, cloud, notification_channel, storage_integration, endpoint, owner_role_type, directory_enabled]
  - sql: SHOW STAGES
    rows:
      - {name: S, database_name: D, schema_name: PUBLIC, url: '', has_credentials: N, has_encryption_key: N, owner: R, comment: '',
      region: null, type: INTERNAL, cloud: null, storage_integration: null, directory_enabled: N}
  - sql: CREATE STAGE t DIRECTORY = (ENABLE = TRUE AUTO_REFRESH = TRUE) ENCRYPTION = (TYPE = 'SNOWFLAKE_SSE') COMMENT = 'c'
    effect:
      - 'create STAGE D.PUBLIC.T {owner: ''R'', ENCRYPTION: {TYPE: ''SNOWFLAKE_SSE''}, DIRECTORY: {ENABLE: True, AUTO_REFRESH:
      True}, COMMENT: ''c'', LAST_REFRESHED_ON: 1800000007000}'
  - sql: DESC STAGE t
    rows:
      - {parent_property: STAGE_FILE_FORMAT, property: TYPE, property_value: CSV}
      - {parent_property: STAGE_FILE_FORMAT, property: RECORD_DELIMITER, property_value: \n}
      - {parent_property: STAGE_FILE_FORMAT, property: FIELD_DELIMITER, property_value: ','}
      - {parent_property: STAGE_FILE_FORMAT, property: FILE_EXTENSION, property_value: ''}
      - {parent_property: STAGE_FILE_FORMAT, property: SKIP_HEADER, property_value: '0'}
      - {parent_property: STAGE_FILE_FORMAT, property: PARSE_HEADER, property_value: 'false'}
      - {parent_property: STAGE_FILE_FORMAT, property: DATE_FORMAT, property_value: AUTO}
      - {parent_property: STAGE_FILE_FORMAT, property: TIME_FORMAT, property_value: AUTO}
      - {parent_property: STAGE_FILE_FORMAT, property: TIMESTAMP_FORMAT, property_value: AUTO}
      - {parent_property: STAGE_FILE_FORMAT, property: BINARY_FORMAT, property_value: HEX}
      - {parent_property: STAGE_FILE_FORMAT, property: ESCAPE, property_value: NONE}
      - {parent_property: STAGE_FILE_FORMAT, property: ESCAPE_UNENCLOSED_FIELD, property_value: \\}
      - {parent_property: STAGE_FILE_FORMAT, property: TRIM_SPACE, property_value: 'false'}
      - {parent_property: STAGE_FILE_FORMAT, property: FIELD_OPTIONALLY_ENCLOSED_BY, property_value: NONE}
      - {parent_property: STAGE_FILE_FORMAT, property: NULL_IF, property_value: '[\\N]'}
      - {parent_property: STAGE_FILE_FORMAT, property: COMPRESSION, property_value: AUTO}
      - {parent_property: STAGE_FILE_FORMAT, property: ERROR_ON_COLUMN_COUNT_MISMATCH, property_value: 'true'}
      - {parent_property: STAGE_FILE_FORMAT, property: VALIDATE_UTF8, property_value: 'true'}
      - {parent_property: STAGE_FILE_FORMAT, property: SKIP_BLANK_LINES, property_value: 'false'}
      - {parent_property: STAGE_FILE_FORMAT, property: REPLACE_INVALID_CHARACTERS, property_value: 'false'}
      - {parent_property: STAGE_FILE_FORMAT, property: EMPTY_FIELD_AS_NULL, property_value: 'true'}
      - {parent_property: STAGE_FILE_FORMAT, property: SKIP_BYTE_ORDER_MARK, property_value: 'true'}
      - {parent_property: STAGE_FILE_FORMAT, property: ENCODING, property_value: UTF8}
      - {parent_property: STAGE_FILE_FORMAT, property: MULTI_LINE, property_value: 'true'}
      - {parent_property: STAGE_COPY_OPTIONS, property: ON_ERROR, property_value: ABORT_STATEMENT}
      - {parent_property: STAGE_COPY_OPTIONS, property: SIZE_LIMIT, property_value: ''}
      - {parent_property: STAGE_COPY_OPTIONS, property: PURGE, property_value: 'false'}
      - {parent_property: STAGE_COPY_OPTIONS, property: RETURN_FAILED_ONLY, property_value: 'false'}
      - {parent_property: STAGE_COPY_OPTIONS, property: ENFORCE_LENGTH, property_value: 'true'}
      - {parent_property: STAGE_COPY_OPTIONS, property: TRUNCATECOLUMNS, property_value: 'false'}
      - {parent_property: STAGE_COPY_OPTIONS, property: FORCE, property_value: 'false'}
      - {parent_property: STAGE_LOCATION, property: URL, property_value: ''}
      - {parent_property: STAGE_CREDENTIALS, property: AWS_KEY_ID, property_value: ''}
      - {parent_property: DIRECTORY, property: LAST_REFRESHED_ON, property_value: '2027-01-15 08:00:07.000 +0000'}
      - {parent_property: DIRECTORY, property: ENABLE, property_value: 'true'}
      - {parent_property: DIRECTORY, property: AUTO_REFRESH, property_value: 'true'}
  - {sql: ALTER STAGE t SET COMMENT = 'd', effect: ['alter STAGE D.PUBLIC.T {COMMENT: ''c'' -> ''d''}']}
  - sql: ALTER STAGE t SET DIRECTORY = (ENABLE = FALSE)
    effect: ['alter STAGE D.PUBLIC.T {DIRECTORY: {ENABLE: True, AUTO_REFRESH: True} -> {ENABLE: False}}']
  - {sql: COMMENT ON STAGE t IS 'e', effect: ['alter STAGE D.PUBLIC.T {COMMENT: ''d'' -> ''e'', LAST_REFRESHED_ON: 1800000007000 -> None}']}
  - {sql: ALTER STAGE t SET DIRECTORY = TRUE, error: '001008', sqlstate: '22023', text: "invalid value [TRUE] for parameter 'DIRECTORY'"}
  - {sql: ALTER STAGE t UNSET COMMENT, error: '000002', sqlstate: 0A000, text: Unsupported feature 'UNSET'}
  - sql: ALTER STAGE t SET ENCRYPTION = (TYPE = 'SNOWFLAKE_FULL')
    error: '999999'
    sqlstate: '99999'
    text: Cannot set URL, credentials, or encryption key of an internal or temporary stage.
  - sql: ALTER STAGE t SET URL = 's3://b/'
    error: '999999'
    sqlstate: '99999'
    text: Cannot set URL, credentials, or encryption key of an internal or temporary stage.
  - sql: CREATE STAGE u ENCRYPTION = (TYPE = 'AWS_SSE_S3')
    error: '999999'
    sqlstate: '99999'
    text: Cannot set URL, credentials, or encryption key of an internal or temporary stage.
  - sql: CREATE STAGE u ENCRYPTION = (TYPE = 'SNOWFLAKE_SSE' MASTER_KEY = 'k')
    error: '999999'
    sqlstate: '99999'
    text: Cannot set URL, credentials, or encryption key of an internal or temporary stage.
  - sql: CREATE STAGE u CREDENTIALS = (AWS_KEY_ID = 'k' AWS_SECRET_KEY = 's')
    error: '999999'
    sqlstate: '99999'
    text: 'invalid stage (U): location not specified'
  - {sql: CREATE STAGE u DIRECTORY = (AUTO_REFRESH = TRUE), error: '002029', sqlstate: '42601', text: 'Missing option(s): ENABLE'}
  - sql: CREATE STAGE u DIRECTORY = (ENABLE = FALSE AUTO_REFRESH = TRUE)
    error: '999999'
    sqlstate: '99999'
    text: Directory table options require ENABLE = TRUE
  - sql: CREATE STAGE u DIRECTORY = (ENABLE = TRUE REFRESH_ON_CREATE = TRUE)
    error: '999999'
    sqlstate: '99999'
    text: REFRESH_ON_CREATE doesn't fit the directory table of this stage
  - {sql: CREATE STAGE u COPY_OPTIONS = (ON_ERROR = CONTINUE), error: '000002', sqlstate: 0A000, text: Unsupported feature 'COPY_OPTIONS'}
  - {sql: CREATE STAGE u COLOUR = 1, error: '001420', sqlstate: '22023', text: invalid property 'COLOUR' for 'STAGE'}

# https://docs.snowflake.com/en/sql-reference/sql/create-stage#external-stage-parameters-externalstageparams
an external stage with credentials:
  - CREATE DATABASE d
  - sql: CREATE STAGE s URL = 's3://b/p/' CREDENTIALS = (AWS_KEY_ID = 'k' AWS_SECRET_KEY = 's' AWS_TOKEN = 't') ENCRYPTION
        = (TYPE = 'AWS_SSE_KMS' KMS_KEY_ID = 'a')
    status: Stage area S successfully created.
  - sql: SHOW STAGES
    rows:
      - {url: 's3://b/p/', has_credentials: Y, has_encryption_key: Y, region: null, type: EXTERNAL, cloud: AWS, storage_integration: null}
  - sql: DESCRIBE STAGE s
    rows:
      - {parent_property: STAGE_FILE_FORMAT, property: TYPE, property_type: String, property_value: CSV, property_default: CSV}
      - {parent_property: STAGE_FILE_FORMAT, property: RECORD_DELIMITER, property_type: String, property_value: \n, property_default: \n}
      - {parent_property: STAGE_FILE_FORMAT, property: FIELD_DELIMITER, property_type: String, property_value: ',', property_default: ','}
      - {parent_property: STAGE_FILE_FORMAT, property: FILE_EXTENSION, property_type: String, property_value: '', property_default: ''}
      - {parent_property: STAGE_FILE_FORMAT, property: SKIP_HEADER, property_type: Integer, property_value: '0', property_default: '0'}
      - {parent_property: STAGE_FILE_FORMAT, property: PARSE_HEADER, property_type: Boolean, property_value: 'false', property_default: 'false'}
      - {parent_property: STAGE_FILE_FORMAT, property: DATE_FORMAT, property_type: String, property_value: AUTO, property_default: AUTO}
      - {parent_property: STAGE_FILE_FORMAT, property: TIME_FORMAT, property_type: String, property_value: AUTO, property_default: AUTO}
      - {parent_property: STAGE_FILE_FORMAT, property: TIMESTAMP_FORMAT, property_type: String, property_value: AUTO, property_default: AUTO}
      - {parent_property: STAGE_FILE_FORMAT, property: BINARY_FORMAT, property_type: String, property_value: HEX, property_default: HEX}
      - {parent_property: STAGE_FILE_FORMAT, property: ESCAPE, property_type: String, property_value: NONE, property_default: NONE}
      - {parent_property: STAGE_FILE_FORMAT, property: ESCAPE_UNENCLOSED_FIELD, property_type: String, property_value: \\, property_default: \\}
      - {parent_property: STAGE_FILE_FORMAT, property: TRIM_SPACE, property_type: Boolean, property_value: 'false', property_default: 'false'}
      - {parent_property: STAGE_FILE_FORMAT, property: FIELD_OPTIONALLY_ENCLOSED_BY, property_type: String, property_value: NONE,
      property_default: NONE}
      - {parent_property: STAGE_FILE_FORMAT, property: NULL_IF, property_type: List, property_value: '[\\N]', property_default: '[\\N]'}
      - {parent_property: STAGE_FILE_FORMAT, property: COMPRESSION, property_type: String, property_value: AUTO, property_default: AUTO}
      - {parent_property: STAGE_FILE_FORMAT, property: ERROR_ON_COLUMN_COUNT_MISMATCH, property_type: Boolean, property_value: 'true',
      property_default: 'true'}
      - {parent_property: STAGE_FILE_FORMAT, property: VALIDATE_UTF8, property_type: Boolean, property_value: 'true', property_default: 'true'}
      - {parent_property: STAGE_FILE_FORMAT, property: SKIP_BLANK_LINES, property_type: Boolean, property_value: 'false', property_default: 'false'}
      - {parent_property: STAGE_FILE_FORMAT, property: REPLACE_INVALID_CHARACTERS, property_type: Boolean, property_value: 'false',
      property_default: 'false'}
      - {parent_property: STAGE_FILE_FORMAT, property: EMPTY_FIELD_AS_NULL, property_type: Boolean, property_value: 'true', property_default: 'true'}
      - {parent_property: STAGE_FILE_FORMAT, property: SKIP_BYTE_ORDER_MARK, property_type: Boolean, property_value: 'true', property_default: 'true'}
      - {parent_property: STAGE_FILE_FORMAT, property: ENCODING, property_type: String, property_value: UTF8, property_default: UTF8}
      - {parent_property: STAGE_FILE_FORMAT, property: MULTI_LINE, property_type: Boolean, property_value: 'true', property_default: 'true'}
      - {parent_property: STAGE_COPY_OPTIONS, property: ON_ERROR, property_type: String, property_value: ABORT_STATEMENT,
      property_default: ABORT_STATEMENT}
      - {parent_property: STAGE_COPY_OPTIONS, property: SIZE_LIMIT, property_type: Long, property_value: '', property_default: ''}
      - {parent_property: STAGE_COPY_OPTIONS, property: PURGE, property_type: Boolean, property_value: 'false', property_default: 'false'}
      - {parent_property: STAGE_COPY_OPTIONS, property: RETURN_FAILED_ONLY, property_type: Boolean, property_value: 'false',
      property_default: 'false'}
      - {parent_property: STAGE_COPY_OPTIONS, property: ENFORCE_LENGTH, property_type: Boolean, property_value: 'true', property_default: 'true'}
      - {parent_property: STAGE_COPY_OPTIONS, property: TRUNCATECOLUMNS, property_type: Boolean, property_value: 'false', property_default: 'false'}
      - {parent_property: STAGE_COPY_OPTIONS, property: FORCE, property_type: Boolean, property_value: 'false', property_default: 'false'}
      - {parent_property: STAGE_LOCATION, property: URL, property_type: String, property_value: '["s3://b/p/"]', property_default: ''}
      - {parent_property: STAGE_LOCATION, property: AWS_ACCESS_POINT_ARN, property_type: String, property_value: '', property_default: ''}
      - {parent_property: STAGE_CREDENTIALS, property: AWS_KEY_ID, property_type: String, property_value: k, property_default: ''}
      - {parent_property: DIRECTORY, property: ENABLE, property_type: Boolean, property_value: 'false', property_default: 'false'}
      - {parent_property: DIRECTORY, property: AUTO_REFRESH, property_type: Boolean, property_value: 'false', property_default: 'false'}
      - {parent_property: PRIVATELINK, property: USE_PRIVATELINK_ENDPOINT, property_type: Boolean, property_value: 'false', property_default: 'false'}
  - {sql: 'ALTER STAGE s SET URL = ''s3://b/q/''', effect: ['alter STAGE D.PUBLIC.S {URL: ''s3://b/p/'' -> ''s3://b/q/''}']}
  - sql: ALTER STAGE s SET ENCRYPTION = (TYPE = 'NONE')
    effect: ['alter STAGE D.PUBLIC.S {ENCRYPTION: {TYPE: ''AWS_SSE_KMS'', KMS_KEY_ID: ''a''} -> {TYPE: ''NONE''}}']
  - {sql: 'ALTER STAGE s SET AWS_ACCESS_POINT_ARN = ''arn:aws:s3:eu-central-1:001234567890:accesspoint/p''', status: Statement executed successfully.}
  - {sql: 'ALTER STAGE s SET URL = ''gcs://b/''', error: '999999', sqlstate: '99999', text: The storage provider of a stage can't be changed}
  - {sql: ALTER STAGE s SET CREDENTIALS = (AWS_KEY_ID = 'k'), error: '999999', sqlstate: '99999', text: Credentials AWS_KEY_ID are not valid for S3 storage}
  - sql: ALTER STAGE s SET CREDENTIALS = (AZURE_SAS_TOKEN = 't')
    error: '999999'
    sqlstate: '99999'
    text: Credentials AZURE_SAS_TOKEN are not valid for S3 storage
  - sql: ALTER STAGE s SET ENCRYPTION = (TYPE = 'AZURE_CSE' MASTER_KEY = 'k')
    error: '999999'
    sqlstate: '99999'
    text: Encryption AZURE_CSE is not valid for S3 storage
  - sql: ALTER STAGE s SET ENCRYPTION = (TYPE = 'AWS_SSE_S3' KMS_KEY_ID = 'k')
    error: '999999'
    sqlstate: '99999'
    text: Encryption AWS_SSE_S3 takes nothing
  - {sql: 'ALTER STAGE s SET URL = ''http://b/''', error: '001011', sqlstate: '42601', text: 'invalid URL prefix found in: ''http://b/'''}
  - {sql: ALTER STAGE s SET URL = '', error: '001011', sqlstate: '42601', text: 'invalid URL prefix found in: '''''}
  - sql: CREATE STAGE t URL = 's3compat://b/'
    error: '999999'
    sqlstate: '99999'
    text: ENDPOINT is required for S3-compatible storage, and not allowed for other storage
  - sql: CREATE STAGE t URL = 's3://b/' ENDPOINT = 'e.example.com'
    error: '999999'
    sqlstate: '99999'
    text: ENDPOINT is required for S3-compatible storage, and not allowed for other storage
  - sql: CREATE STAGE t URL = 'gcs://b/' CREDENTIALS = (AWS_KEY_ID = 'k' AWS_SECRET_KEY = 's')
    error: '999999'
    sqlstate: '99999'
    text: Credentials AWS_KEY_ID, AWS_SECRET_KEY are not valid for Google Cloud Storage storage
  - sql: CREATE STAGE t URL = 'azure://acct.example.com/c/'
    error: '999999'
    sqlstate: '99999'
    text: invalid location 'azure://acct.example.com/c/'
  - sql: CREATE STAGE c URL = 's3compat://b/' ENDPOINT = 'e.example.com' CREDENTIALS = (AWS_KEY_ID = 'k' AWS_SECRET_KEY = 's')
    status: Stage area C successfully created.
  - {sql: 'CREATE STAGE g URL = ''gcs://b/p'' ENCRYPTION = (TYPE = ''GCS_SSE_KMS'' KMS_KEY_ID = ''k'')', status: Stage area G successfully created.}
  - sql: CREATE STAGE a URL = 'azure://acct.blob.core.windows.net/c/p' CREDENTIALS = (AZURE_SAS_TOKEN = 't') ENCRYPTION =
        (TYPE = 'AZURE_CSE' MASTER_KEY = 'k')
    status: Stage area A successfully created.
  - sql: SHOW STAGES
    rows:
      - {name: A, url: 'azure://acct.blob.core.windows.net/c/p', cloud: AZURE, endpoint: null, type: EXTERNAL}
      - {name: C, url: 's3compat://b/', cloud: AWS, endpoint: e.example.com, type: EXTERNAL}
      - {name: G, url: 'gcs://b/p', cloud: GCP, endpoint: null, type: EXTERNAL}
      - {name: S, url: 's3://b/q/', cloud: AWS, endpoint: null, type: EXTERNAL}

# https://docs.snowflake.com/en/sql-reference/sql/create-stage#external-stage-parameters-externalstageparams
a stage with a storage integration:
  - as: ACCOUNTADMIN
    sql: CREATE STORAGE INTEGRATION i TYPE = 'EXTERNAL_STAGE' STORAGE_PROVIDER = 'S3' STORAGE_AWS_ROLE_ARN = 'arn:aws:iam::001234567890:role/r'
        ENABLED = TRUE STORAGE_ALLOWED_LOCATIONS = ('s3://a/') STORAGE_BLOCKED_LOCATIONS = ('s3://a/no/')
  - CREATE STORAGE INTEGRATION off TYPE = 'EXTERNAL_STAGE' STORAGE_PROVIDER = 'GCS' ENABLED = FALSE STORAGE_ALLOWED_LOCATIONS = ('*')
  - GRANT USAGE ON INTEGRATION off TO ROLE r
  - {as: R, sql: CREATE DATABASE d}
  - sql: CREATE STAGE s URL = 's3://a/b/' STORAGE_INTEGRATION = i
    error: '002003'
    sqlstate: '02000'
    text: Integration 'I' does not exist or not authorized
  - {as: ACCOUNTADMIN, sql: GRANT USAGE ON INTEGRATION i TO ROLE r}
  - as: R
    sql: CREATE STAGE d.public.s URL = 's3://a/b/' STORAGE_INTEGRATION = i
    effect: ['create STAGE D.PUBLIC.S {owner: ''R'', URL: ''s3://a/b/'', STORAGE_INTEGRATION: 33}']
  - {sql: SHOW STAGES IN SCHEMA d.public, rows: [{name: S, storage_integration: I, has_credentials: N}]}
  - sql: ALTER STAGE d.public.s SET URL = 's3://b/'
    error: '003127'
    sqlstate: '42601'
    text: Location s3://b/ is not allowed by integration I. Please use DESC INTEGRATION to check out allowed and blocked locations
  - sql: ALTER STAGE d.public.s SET URL = 's3://a/no/x'
    error: '003127'
    sqlstate: '42601'
    text: Location s3://a/no/x is not allowed by integration I. Please use DESC INTEGRATION to check out allowed and blocked locations
  - sql: CREATE STAGE d.public.t URL = 's3://ab/' STORAGE_INTEGRATION = i
    error: '003127'
    sqlstate: '42601'
    text: Location s3://ab/ is not allowed by integration I. Please use DESC INTEGRATION to check out allowed and blocked locations
  - sql: CREATE STAGE d.public.t URL = 'gcs://a/' STORAGE_INTEGRATION = i
    error: '003127'
    sqlstate: '42601'
    text: Location gcs://a/ is not allowed by integration I. Please use DESC INTEGRATION to check out allowed and blocked locations
  - sql: CREATE STAGE d.public.t URL = 'gcs://a/' STORAGE_INTEGRATION = off
    error: '999999'
    sqlstate: '99999'
    text: Integration 'OFF' is not enabled
  - sql: CREATE STAGE d.public.t STORAGE_INTEGRATION = i
    error: '999999'
    sqlstate: '99999'
    text: 'invalid stage (T): location not specified'
  - sql: CREATE STAGE d.public.t URL = 's3://a/' STORAGE_INTEGRATION = i CREDENTIALS = (AWS_ROLE = 'r')
    error: '999999'
    sqlstate: '99999'
    text: STORAGE_INTEGRATION and CREDENTIALS can't be given together
  - sql: CREATE STAGE d.public.t URL = 's3://a/' STORAGE_INTEGRATION = i USE_PRIVATELINK_ENDPOINT = TRUE
    error: '999999'
    sqlstate: '99999'
    text: Integration based stages are not allowed to be altered to use privatelink endpoint. Please alter the storage integration instead
  - sql: CREATE STAGE d.public.t URL = 's3://a/' STORAGE_INTEGRATION = nope
    error: '002003'
    sqlstate: '02000'
    text: Integration 'NOPE' does not exist or not authorized
  - {sql: ALTER STAGE d.public.s SET DIRECTORY = (ENABLE = TRUE), effect: ['alter STAGE D.PUBLIC.S {DIRECTORY: None -> {ENABLE: True}}']}
  - {sql: ALTER STAGE d.public.s REFRESH, columns: [file, status, description]}
  - later: 60
    sql: ALTER STAGE d.public.s REFRESH SUBPATH = 'x/'
    effect: ['alter STAGE D.PUBLIC.S {LAST_REFRESHED_ON: 1800000019000 -> 1800000079000}']
  - {as: ACCOUNTADMIN, sql: DROP INTEGRATION i, status: I successfully dropped.}
  - as: R
    sql: ALTER STAGE d.public.s REFRESH
    error: '999999'
    sqlstate: '99999'
    text: Integration 'I' associated with the stage 'S' cannot be found
  - {sql: SHOW STAGES IN SCHEMA d.public, rows: [{name: S, storage_integration: I}]}
  - {sql: ALTER STAGE d.public.s SET CREDENTIALS = (AWS_ROLE = 'r'), status: Statement executed successfully.}
  - {sql: SHOW STAGES IN SCHEMA d.public, rows: [{has_credentials: Y, storage_integration: null}]}

# https://docs.snowflake.com/en/sql-reference/sql/create-stage#directory-table-parameters-directorytableparams
directory tables and private connectivity:
  - CREATE DATABASE d
  - sql: CREATE STAGE s URL = 's3://b/' DIRECTORY = (ENABLE = TRUE REFRESH_ON_CREATE = FALSE AWS_SNS_TOPIC = 'arn:aws:sns:us-west-2:001234567890:x')
    status: Stage area S successfully created.
  - sql: DESCRIBE STAGE s
    rows:
      - {parent_property: STAGE_FILE_FORMAT, property: TYPE, property_value: CSV}
      - {parent_property: STAGE_FILE_FORMAT, property: RECORD_DELIMITER, property_value: \n}
      - {parent_property: STAGE_FILE_FORMAT, property: FIELD_DELIMITER, property_value: ','}
      - {parent_property: STAGE_FILE_FORMAT, property: FILE_EXTENSION, property_value: ''}
      - {parent_property: STAGE_FILE_FORMAT, property: SKIP_HEADER, property_value: '0'}
      - {parent_property: STAGE_FILE_FORMAT, property: PARSE_HEADER, property_value: 'false'}
      - {parent_property: STAGE_FILE_FORMAT, property: DATE_FORMAT, property_value: AUTO}
      - {parent_property: STAGE_FILE_FORMAT, property: TIME_FORMAT, property_value: AUTO}
      - {parent_property: STAGE_FILE_FORMAT, property: TIMESTAMP_FORMAT, property_value: AUTO}
      - {parent_property: STAGE_FILE_FORMAT, property: BINARY_FORMAT, property_value: HEX}
      - {parent_property: STAGE_FILE_FORMAT, property: ESCAPE, property_value: NONE}
      - {parent_property: STAGE_FILE_FORMAT, property: ESCAPE_UNENCLOSED_FIELD, property_value: \\}
      - {parent_property: STAGE_FILE_FORMAT, property: TRIM_SPACE, property_value: 'false'}
      - {parent_property: STAGE_FILE_FORMAT, property: FIELD_OPTIONALLY_ENCLOSED_BY, property_value: NONE}
      - {parent_property: STAGE_FILE_FORMAT, property: NULL_IF, property_value: '[\\N]'}
      - {parent_property: STAGE_FILE_FORMAT, property: COMPRESSION, property_value: AUTO}
      - {parent_property: STAGE_FILE_FORMAT, property: ERROR_ON_COLUMN_COUNT_MISMATCH, property_value: 'true'}
      - {parent_property: STAGE_FILE_FORMAT, property: VALIDATE_UTF8, property_value: 'true'}
      - {parent_property: STAGE_FILE_FORMAT, property: SKIP_BLANK_LINES, property_value: 'false'}
      - {parent_property: STAGE_FILE_FORMAT, property: REPLACE_INVALID_CHARACTERS, property_value: 'false'}
      - {parent_property: STAGE_FILE_FORMAT, property: EMPTY_FIELD_AS_NULL, property_value: 'true'}
      - {parent_property: STAGE_FILE_FORMAT, property: SKIP_BYTE_ORDER_MARK, property_value: 'true'}
      - {parent_property: STAGE_FILE_FORMAT, property: ENCODING, property_value: UTF8}
      - {parent_property: STAGE_FILE_FORMAT, property: MULTI_LINE, property_value: 'true'}
      - {parent_property: STAGE_COPY_OPTIONS, property: ON_ERROR, property_value: ABORT_STATEMENT}
      - {parent_property: STAGE_COPY_OPTIONS, property: SIZE_LIMIT, property_value: ''}
      - {parent_property: STAGE_COPY_OPTIONS, property: PURGE, property_value: 'false'}
      - {parent_property: STAGE_COPY_OPTIONS, property: RETURN_FAILED_ONLY, property_value: 'false'}
      - {parent_property: STAGE_COPY_OPTIONS, property: ENFORCE_LENGTH, property_value: 'true'}
      - {parent_property: STAGE_COPY_OPTIONS, property: TRUNCATECOLUMNS, property_value: 'false'}
      - {parent_property: STAGE_COPY_OPTIONS, property: FORCE, property_value: 'false'}
      - {parent_property: STAGE_LOCATION, property: URL, property_value: '["s3://b/"]'}
      - {parent_property: STAGE_LOCATION, property: AWS_ACCESS_POINT_ARN, property_value: ''}
      - {parent_property: STAGE_CREDENTIALS, property: AWS_KEY_ID, property_value: ''}
      - {parent_property: DIRECTORY, property: LAST_REFRESHED_ON, property_value: ''}
      - {parent_property: DIRECTORY, property: ENABLE, property_value: 'true'}
      - {parent_property: DIRECTORY, property: AUTO_REFRESH, property_value: 'false'}
      - {parent_property: DIRECTORY, property: AWS_SNS_TOPIC, property_value: 'arn:aws:sns:us-west-2:001234567890:x'}
      - {parent_property: PRIVATELINK, property: USE_PRIVATELINK_ENDPOINT, property_value: 'false'}
  - sql: ALTER STAGE s SET DIRECTORY = (ENABLE = FALSE)
    effect:
      - 'alter STAGE D.PUBLIC.S {DIRECTORY: {ENABLE: True, AWS_SNS_TOPIC: ''arn:aws:sns:us-west-2:001234567890:x''} -> {ENABLE: False, AWS_SNS_TOPIC: ''arn:aws:sns:us-west-2:001234567890:x''}}'
  - {sql: ALTER STAGE s REFRESH, error: '999999', sqlstate: '99999', text: Stage 'S' has no directory table}
  - sql: ALTER STAGE s SET DIRECTORY = (AUTO_REFRESH = TRUE)
    error: '001420'
    sqlstate: '22023'
    text: invalid property 'AUTO_REFRESH' for 'options'
  - sql: ALTER STAGE s SET COMMENT = 'a' DIRECTORY = (ENABLE = TRUE)
    error: '001420'
    sqlstate: '22023'
    text: invalid property 'DIRECTORY' for 'STAGE'
  - {sql: ALTER STAGE s SET USE_PRIVATELINK_ENDPOINT = TRUE, effect: ['alter STAGE D.PUBLIC.S {USE_PRIVATELINK_ENDPOINT: None -> True}']}
  - sql: CREATE STAGE a URL = 'azure://acct.blob.core.windows.net/c/' USE_PRIVATELINK_ENDPOINT = TRUE
    error: '511300'
    sqlstate: 0A000
    text: Privatelink endpoints are not supported with 'Azure Storage' locations on 'aws' platform
  - sql: CREATE STAGE g URL = 'gcs://b' DIRECTORY = (ENABLE = TRUE NOTIFICATION_INTEGRATION = 'N')
    error: '002003'
    sqlstate: '02000'
    text: Integration 'N' does not exist or not authorized
  - sql: CREATE STAGE g URL = 'gcs://b' DIRECTORY = (ENABLE = TRUE AUTO_REFRESH = TRUE)
    error: '999999'
    sqlstate: '99999'
    text: AUTO_REFRESH requires a NOTIFICATION_INTEGRATION
  - sql: CREATE STAGE g URL = 'gcs://b' DIRECTORY = (ENABLE = TRUE AWS_SNS_TOPIC = 'arn:aws:sns:us-west-2:001234567890:x')
    error: '999999'
    sqlstate: '99999'
    text: AWS_SNS_TOPIC doesn't fit the directory table of this stage
  - sql: CREATE STAGE t URL = 's3://b' DIRECTORY = (ENABLE = TRUE NOTIFICATION_INTEGRATION = 'N')
    error: '999999'
    sqlstate: '99999'
    text: NOTIFICATION_INTEGRATION doesn't fit the directory table of this stage

# https://docs.snowflake.com/en/sql-reference/sql/create-stage#optional-parameters
named and inline file formats:
  - CREATE DATABASE d
  - CREATE FILE FORMAT "f f" TYPE = 'JSON'
  - sql: CREATE STAGE s FILE_FORMAT = (FORMAT_NAME = 'd.public."f f"')
    effect: ['create STAGE D.PUBLIC.S {owner: ''R'', FILE_FORMAT: {FORMAT_NAME: [''D'', ''PUBLIC'', ''f f'']}}']
  - sql: DESCRIBE STAGE s
    rows:
      - {property: FORMAT_NAME, property_value: \"D\".\"PUBLIC\".\"f f\"}
      - {property: ON_ERROR, property_value: ABORT_STATEMENT}
      - {property: SIZE_LIMIT, property_value: ''}
      - {property: PURGE, property_value: 'false'}
      - {property: RETURN_FAILED_ONLY, property_value: 'false'}
      - {property: ENFORCE_LENGTH, property_value: 'true'}
      - {property: TRUNCATECOLUMNS, property_value: 'false'}
      - {property: FORCE, property_value: 'false'}
      - {property: URL, property_value: ''}
      - {property: AWS_KEY_ID, property_value: ''}
      - {property: ENABLE, property_value: 'false'}
      - {property: AUTO_REFRESH, property_value: 'false'}
  - {sql: CREATE STAGE t FILE_FORMAT = (TYPE = 'JSON' STRIP_OUTER_ARRAY = TRUE), status: Stage area T successfully created.}
  - sql: ALTER STAGE t SET FILE_FORMAT = (TYPE = 'AVRO' TRIM_SPACE = TRUE)
    effect:
      - 'alter STAGE D.PUBLIC.T {FILE_FORMAT: {TYPE: ''JSON'', FILE_EXTENSION: None, DATE_FORMAT: ''AUTO'', TIME_FORMAT:
      ''AUTO'', TIMESTAMP_FORMAT: ''AUTO'', BINARY_FORMAT: ''HEX'', TRIM_SPACE: False, NULL_IF: [], COMPRESSION: ''AUTO'',
      ENABLE_OCTAL: False, ALLOW_DUPLICATE: False, STRIP_OUTER_ARRAY: True, STRIP_NULL_VALUES: False, IGNORE_UTF8_ERRORS:
      False, REPLACE_INVALID_CHARACTERS: False, SKIP_BYTE_ORDER_MARK: True, MULTI_LINE: True} -> {TYPE: ''AVRO'', TRIM_SPACE:
      True, NULL_IF: [], COMPRESSION: ''AUTO'', REPLACE_INVALID_CHARACTERS: False}}'
  - sql: DESC STAGE t
    rows:
      - {property: TYPE, property_value: AVRO}
      - {property: TRIM_SPACE, property_value: 'true'}
      - {property: NULL_IF, property_value: '[]'}
      - {property: COMPRESSION, property_value: AUTO}
      - {property: REPLACE_INVALID_CHARACTERS, property_value: 'false'}
      - {property: ON_ERROR, property_value: ABORT_STATEMENT}
      - {property: SIZE_LIMIT, property_value: ''}
      - {property: PURGE, property_value: 'false'}
      - {property: RETURN_FAILED_ONLY, property_value: 'false'}
      - {property: ENFORCE_LENGTH, property_value: 'true'}
      - {property: TRUNCATECOLUMNS, property_value: 'false'}
      - {property: FORCE, property_value: 'false'}
      - {property: URL, property_value: ''}
      - {property: AWS_KEY_ID, property_value: ''}
      - {property: ENABLE, property_value: 'false'}
      - {property: AUTO_REFRESH, property_value: 'false'}
  - sql: CREATE STAGE u FILE_FORMAT = (FORMAT_NAME = 'nope')
    error: '002003'
    sqlstate: '02000'
    text: File format 'D.PUBLIC.NOPE' does not exist or not authorized
  - sql: CREATE STAGE u FILE_FORMAT = (TYPE = 'JSON' SKIP_HEADER = 1)
    error: '001420'
    sqlstate: '22023'
    text: invalid property 'SKIP_HEADER' for 'JSON_FILE_FORMAT'
  - sql: CREATE STAGE u FILE_FORMAT = (TYPE = 'JSON' FORMAT_NAME = 'd.public."f f"')
    error: '999999'
    sqlstate: '99999'
    text: FORMAT_NAME can't be given together with a TYPE and its options
  - {sql: CREATE STAGE u FILE_FORMAT = (TYPE = 'TSV'), error: '001008', sqlstate: '22023', text: 'invalid value [''TSV''] for parameter ''TYPE'''}
  - {sql: CREATE STAGE u FILE_FORMAT = (COLOUR = 1), error: '001420', sqlstate: '22023', text: invalid property 'COLOUR' for 'CSV_FILE_FORMAT'}
  - {sql: DROP FILE FORMAT "f f", status: f f successfully dropped.}
  - sql: DESCRIBE STAGE s
    rows:
      - {property: FORMAT_NAME, property_value: \"D\".\"PUBLIC\".\"f f\"}
      - {property: ON_ERROR, property_value: ABORT_STATEMENT}
      - {property: SIZE_LIMIT, property_value: ''}
      - {property: PURGE, property_value: 'false'}
      - {property: RETURN_FAILED_ONLY, property_value: 'false'}
      - {property: ENFORCE_LENGTH, property_value: 'true'}
      - {property: TRUNCATECOLUMNS, property_value: 'false'}
      - {property: FORCE, property_value: 'false'}
      - {property: URL, property_value: ''}
      - {property: AWS_KEY_ID, property_value: ''}
      - {property: ENABLE, property_value: 'false'}
      - {property: AUTO_REFRESH, property_value: 'false'}

# https://docs.snowflake.com/en/sql-reference/sql/create-or-alter
create or alter, clone, rename and drop:
  - CREATE DATABASE d
  - CREATE STAGE s COMMENT = 'c' DIRECTORY = (ENABLE = TRUE)
  - CREATE STAGE x URL = 's3://b/' COMMENT = 'c'
  - sql: CREATE OR ALTER STAGE s COMMENT = 'd'
    effect:
      - 'alter STAGE D.PUBLIC.S {DIRECTORY: {ENABLE: True} -> None, COMMENT: ''c'' -> ''d'', LAST_REFRESHED_ON: 1800000002000 -> None}'
  - sql: CREATE OR ALTER STAGE s URL = 's3://b/'
    error: '999999'
    sqlstate: '99999'
    text: Cannot set URL, credentials, or encryption key of an internal or temporary stage.
  - sql: CREATE OR ALTER STAGE s ENCRYPTION = (TYPE = 'SNOWFLAKE_SSE')
    error: '999999'
    sqlstate: '99999'
    text: Cannot set URL, credentials, or encryption key of an internal or temporary stage.
  - {sql: 'CREATE OR ALTER STAGE x URL = ''s3://c/''', effect: ['alter STAGE D.PUBLIC.X {URL: ''s3://b/'' -> ''s3://c/'', COMMENT: ''c'' -> ''''}']}
  - {sql: 'CREATE OR ALTER STAGE x URL = ''gcs://b/''', error: '999999', sqlstate: '99999', text: The storage provider of a stage can't be changed}
  - {sql: CREATE OR ALTER STAGE x, error: '999999', sqlstate: '99999', text: 'invalid stage (X): location not specified'}
  - {sql: CREATE STAGE y CLONE s, error: '999999', sqlstate: '99999', text: Stage area 'S' can't be cloned}
  - {sql: CREATE STAGE y CLONE x, effect: ['create STAGE D.PUBLIC.Y {owner: ''R'', URL: ''s3://c/''}']}
  - CREATE SCHEMA c CLONE public
  - {sql: SHOW STAGES IN SCHEMA d.c, rows: [{name: X}, {name: Y}]}
  - {sql: ALTER STAGE d.c.x RENAME TO d.c.z, status: Statement executed successfully.}
  - {sql: ALTER STAGE d.c.z RENAME TO d.public.z, status: Statement executed successfully.}
  - {sql: ALTER STAGE d.public.z RENAME TO d.public.s, error: '002002', sqlstate: '42710', text: Object 'S' already exists}
  - {sql: CREATE STAGE d.public.s, error: '002002', sqlstate: '42710', text: Object 'S' already exists}
  - {sql: CREATE STAGE IF NOT EXISTS d.public.s, status: 'S already exists, statement succeeded.'}
  - {sql: CREATE OR REPLACE STAGE d.public.s, status: Stage area S successfully created.}
  - {sql: CREATE TEMPORARY STAGE d.public.t, status: Stage area T successfully created.}
  - {sql: SHOW STAGES LIKE 'T' IN SCHEMA d.public, rows: [{name: T, type: INTERNAL TEMPORARY}]}
  - {sql: DROP STAGE d.public.t, status: T successfully dropped.}
  - {sql: DROP STAGE d.public.t, error: '002003', sqlstate: '02000', text: Stage 'D.PUBLIC.T' does not exist or not authorized}
  - {sql: DROP STAGE IF EXISTS d.public.t, status: Drop statement executed successfully (T already dropped).}
  - {sql: UNDROP STAGE d.public.t, error: '001003', sqlstate: '42000', text: syntax error line 1 at position 7 unexpected 'STAGE'}
  - {sql: DROP STAGE d.public.s RESTRICT, error: '001003', sqlstate: '42000', text: syntax error line 1 at position 22 unexpected 'RESTRICT'}
  - {sql: CREATE TRANSIENT STAGE d.public.t, error: '001003', sqlstate: '42000', text: syntax error line 1 at position 7 unexpected 'TRANSIENT'}
  - {sql: SHOW STAGES STARTS WITH 'T', error: '001003', sqlstate: '42000', text: syntax error line 1 at position 12 unexpected 'STARTS'}
  - {sql: SHOW STAGES LIMIT 1, error: '001003', sqlstate: '42000', text: syntax error line 1 at position 12 unexpected 'LIMIT'}
  - {sql: SHOW STAGES IN SCHEMA d.nope, error: '002043', sqlstate: '02000', text: 'Object does not exist, or operation cannot be performed'}

# https://docs.snowflake.com/en/sql-reference/sql/create-stage#access-control-requirements
privileges to create, read, write and alter:
  - CREATE DATABASE d
  - CREATE STAGE s DIRECTORY = (ENABLE = TRUE)
  - CREATE STAGE x URL = 's3://b/' DIRECTORY = (ENABLE = TRUE)
  - GRANT USAGE ON DATABASE d TO ROLE r2
  - GRANT USAGE ON SCHEMA d.public TO ROLE r2
  - {as: R2, sql: CREATE STAGE d.public.t, error: '003001', sqlstate: '42501', text: Insufficient privileges to operate on schema 'PUBLIC'}
  - {sql: SHOW STAGES IN DATABASE d, rows: []}
  - as: R
    sql: GRANT USAGE ON STAGE d.public.s TO ROLE r2
    error: '003038'
    sqlstate: '42601'
    text: Cannot grant or revoke USAGE on an internal staging location
  - sql: GRANT READ ON STAGE d.public.x TO ROLE r2
    error: '003038'
    sqlstate: '42601'
    text: Cannot grant or revoke READ on an external staging location
  - sql: GRANT WRITE ON STAGE d.public.s TO ROLE r2
    error: '999999'
    sqlstate: '99999'
    text: READ must be granted on an internal stage before WRITE
  - {sql: GRANT READ ON STAGE d.public.s TO ROLE r2, status: Statement executed successfully.}
  - {sql: GRANT USAGE ON STAGE d.public.x TO ROLE r2, status: Statement executed successfully.}
  - {as: R2, sql: SHOW STAGES IN ACCOUNT, rows: [{name: S}, {name: X}]}
  - {sql: ALTER STAGE d.public.s REFRESH, error: '003001', sqlstate: '42501', text: Insufficient privileges to operate on stage 'S'}
  - {sql: ALTER STAGE d.public.x REFRESH, error: '003001', sqlstate: '42501', text: Insufficient privileges to operate on stage 'X'}
  - {sql: ALTER STAGE d.public.s SET COMMENT = 'c', error: '003001', sqlstate: '42501', text: Insufficient privileges to operate on stage 'S'}
  - {sql: DROP STAGE d.public.s, error: '003001', sqlstate: '42501', text: Insufficient privileges to operate on stage 'S'}
  - {as: R, sql: GRANT WRITE ON STAGE d.public.s TO ROLE r2}
  - {as: R2, sql: ALTER STAGE d.public.s REFRESH, effect: ['alter STAGE D.PUBLIC.S {LAST_REFRESHED_ON: 1800000002000 -> 1800000019000}']}

# https://docs.snowflake.com/en/user-guide/object-tagging/introduction
tags:
  - CREATE DATABASE d
  - CREATE TAG t
  - {sql: CREATE STAGE s TAG (t = 'v'), status: Stage area S successfully created.}
  - {sql: ALTER STAGE s SET TAG t = 'w', effect: ['alter STAGE D.PUBLIC.S {tag D.PUBLIC.T: ''v'' -> ''w''}']}
  - {sql: ALTER STAGE s UNSET TAG t, effect: ['alter STAGE D.PUBLIC.S {tag D.PUBLIC.T: ''w'' -> None}']}
  - {sql: ALTER STAGE s SET TAG nope = 'w', error: '002003', sqlstate: '02000', text: Tag 'D.PUBLIC.NOPE' does not exist or not authorized}

# https://docs.snowflake.com/en/sql-reference/sql/list
list files:
  - CREATE DATABASE d
  - CREATE STAGE s
  - {sql: LIST @s, columns: [name, size, md5, last_modified]}
  - {sql: "LS @d.public.s PATTERN = '.*csv'", rows: []}
  - {sql: LIST @nope, error: '002003', sqlstate: '02000', text: Stage 'D.PUBLIC.NOPE' does not exist or not authorized}
  - {sql: LIST s, error: '001003', sqlstate: '42000', text: syntax error line 1 at position 5 unexpected 's'}
  - GRANT USAGE ON DATABASE d TO ROLE r2
  - GRANT USAGE ON SCHEMA d.public TO ROLE r2
  - {as: R2, sql: LIST @d.public.s, error: '002003', sqlstate: '02000', text: Stage 'D.PUBLIC.S' does not exist or not authorized}
  - {as: R, sql: GRANT READ ON STAGE d.public.s TO ROLE r2}
  - {as: R2, sql: LIST @d.public.s, rows: []}

# https://docs.snowflake.com/en/sql-reference/sql/alter-stage
a new URL disables the directory table:
  - CREATE DATABASE d
  - CREATE STAGE s URL = 's3://b/p/' DIRECTORY = (ENABLE = TRUE)
  - ALTER STAGE s SET COMMENT = 'c'
  - {sql: SHOW STAGES, rows: [{directory_enabled: Y}]}
  - ALTER STAGE s SET URL = 's3://b/q/'
  - {sql: SHOW STAGES, rows: [{directory_enabled: N}]}
  - ALTER STAGE s SET DIRECTORY = (ENABLE = TRUE)
  - {sql: SHOW STAGES, rows: [{directory_enabled: Y}]}
