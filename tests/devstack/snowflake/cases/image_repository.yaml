# seen: terraform-provider-snowflake, pkg/sdk/testint/image_repositories_integration_test.go
a repository has a URL and a comment that cannot be unset:
  - CREATE DATABASE d
  - {sql: CREATE IMAGE REPOSITORY r, status: Image repository R successfully created.}
  - {sql: SHOW IMAGE REPOSITORIES, rows: [{name: R, database_name: D, schema_name: PUBLIC, repository_url: freehold-devstack.registry.snowflakecomputing.com/d/public/r, owner: R, owner_role_type: ROLE, comment: '', encryption: SNOWFLAKE_FULL, privatelink_repository_url: ''}]}
  - {sql: ALTER IMAGE REPOSITORY r SET COMMENT = 'c', status: Statement executed successfully.}
  - {sql: SHOW IMAGE REPOSITORIES, rows: [{comment: c}]}
  - {sql: ALTER IMAGE REPOSITORY r UNSET COMMENT, error: '000002', sqlstate: 0A000, text: UNSET}
  - {sql: ALTER IMAGE REPOSITORY r SET COMMENT = '', status: Statement executed successfully.}
  - {sql: SHOW IMAGE REPOSITORIES, rows: [{comment: ''}]}
  - {sql: CREATE IMAGE REPOSITORY s ENCRYPTION = (TYPE = 'SNOWFLAKE_SSE') COMMENT = 'c', status: Image repository S successfully created.}
  - {sql: SHOW IMAGE REPOSITORIES LIKE 's', rows: [{encryption: SNOWFLAKE_SSE, comment: c}]}
  - {sql: CREATE IMAGE REPOSITORY "r", error: '999999', text: must be unquoted identifiers}
  - CREATE SCHEMA "s"
  - {sql: CREATE IMAGE REPOSITORY r, error: '999999', text: must be unquoted identifiers}
  - CREATE SCHEMA other
  - {sql: CREATE IMAGE REPOSITORY r, status: Image repository R successfully created.}
  - {sql: SHOW IMAGE REPOSITORIES LIKE 'r' IN SCHEMA d.other, rows: [{schema_name: OTHER}]}
  - {sql: SHOW IMAGE REPOSITORIES LIKE 's' IN DATABASE d, rows: [{name: S}]}
  - {sql: SHOW IMAGE REPOSITORIES LIKE 's' IN ACCOUNT, rows: [{name: S}]}
  - {sql: SHOW IMAGE REPOSITORIES IN SCHEMA d.nope, error: '002003', sqlstate: '02000', text: NOPE}

# https://docs.snowflake.com/en/sql-reference/sql/create-image-repository
creation and removal:
  - CREATE DATABASE d
  - {sql: CREATE IMAGE REPOSITORY IF NOT EXISTS r, status: Image repository R successfully created.}
  - {sql: CREATE IMAGE REPOSITORY IF NOT EXISTS r, status: 'R already exists, statement succeeded.'}
  - {sql: CREATE IMAGE REPOSITORY r, error: '002002', sqlstate: '42710', text: already exists}
  - {sql: CREATE OR REPLACE IMAGE REPOSITORY r COMMENT = 'new', status: Image repository R successfully created.}
  - {sql: SHOW IMAGE REPOSITORIES, rows: [{comment: new}]}
  - {sql: CREATE IMAGE REPOSITORY s ENCRYPTION = (TYPE = 'NONE'), error: '001422', sqlstate: '22023', text: TYPE}
  - {sql: CREATE IMAGE REPOSITORY s ENCRYPTION = 'SNOWFLAKE_SSE', error: 001008, sqlstate: '22023', text: ENCRYPTION}
  - {sql: CREATE IMAGE REPOSITORY s ENCRYPTION = (), error: 002029, sqlstate: '42601', text: TYPE}
  - {sql: CREATE IMAGE REPOSITORY s URL = 'u', error: '001420', sqlstate: '22023', text: URL}
  - {sql: ALTER IMAGE REPOSITORY r SET ENCRYPTION = (TYPE = 'SNOWFLAKE_SSE'), error: '001420', sqlstate: '22023', text: ENCRYPTION}
  - {sql: ALTER IMAGE REPOSITORY r RENAME TO s, error: '000002', sqlstate: 0A000, text: renaming}
  - {sql: DESCRIBE IMAGE REPOSITORY r, error: '000002', sqlstate: 0A000, text: DESCRIBE}
  - {sql: CREATE OR ALTER IMAGE REPOSITORY r, error: '000002', sqlstate: 0A000, text: CREATE OR ALTER}
  - {sql: SHOW IMAGE REPOSITORIES LIMIT 1, error: '001003', sqlstate: '42000', text: LIMIT}
  - CREATE TAG t
  - {sql: ALTER IMAGE REPOSITORY r SET TAG t = 'v', status: Statement executed successfully.}
  - {sql: ALTER IMAGE REPOSITORY r UNSET TAG t, status: Statement executed successfully.}
  - {sql: ALTER IMAGE REPOSITORY IF EXISTS nope SET COMMENT = 'c', status: Statement executed successfully.}
  - {sql: DROP IMAGE REPOSITORY r, status: R successfully dropped.}
  - {sql: SHOW IMAGE REPOSITORIES, rows: []}
  - {sql: DROP IMAGE REPOSITORY r, error: '002003', sqlstate: '02000', text: D.PUBLIC.R}
  - {sql: DROP IMAGE REPOSITORY IF EXISTS r, status: Drop statement executed successfully (R already dropped).}
  - {sql: CREATE IMAGE REPOSITORY r, status: Image repository R successfully created.}
  - {sql: SHOW IMAGE REPOSITORIES, rows: [{comment: ''}]}
  - {sql: UNDROP IMAGE REPOSITORY r, error: '001003', sqlstate: '42000', text: IMAGE}

# https://docs.snowflake.com/en/sql-reference/sql/show-images-in-image-repository
listing images requires READ:
  - {images: ['/d/public/r/app:1']}
  - CREATE DATABASE d
  - {sql: CREATE IMAGE REPOSITORY r, status: Image repository R successfully created.}
  - {sql: CREATE IMAGE REPOSITORY empty, status: Image repository EMPTY successfully created.}
  - {sql: SHOW IMAGES IN IMAGE REPOSITORY r, rows: [{image_name: app, tags: '1', image_path: 'd/public/r/app:1'}]}
  - {sql: SHOW IMAGES IN IMAGE REPOSITORY empty, rows: []}
  - GRANT USAGE ON DATABASE d TO ROLE r2
  - GRANT USAGE ON SCHEMA d.public TO ROLE r2
  - {sql: GRANT WRITE ON IMAGE REPOSITORY empty TO ROLE r2, status: Statement executed successfully.}
  - {sql: GRANT READ ON IMAGE REPOSITORY r TO ROLE r2, status: Statement executed successfully.}
  - {sql: SHOW IMAGES IN IMAGE REPOSITORY d.public.r, rows: [{image_name: app}], as: R2}
  - {sql: SHOW IMAGES IN IMAGE REPOSITORY d.public.empty, error: '003001', sqlstate: '42501', text: Insufficient}
  - {sql: SHOW IMAGES IN IMAGE REPOSITORY d.public.nope, error: '002003', sqlstate: '02000', text: NOPE}
  - {sql: CREATE IMAGE REPOSITORY d.public.mine, error: '003001', sqlstate: '42501', text: Insufficient}
  - {sql: DROP IMAGE REPOSITORY d.public.r, error: '003001', sqlstate: '42501', text: Insufficient}
