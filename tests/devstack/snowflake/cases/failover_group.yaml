# seen: terraform-provider-snowflake, pkg/sdk/testint/failover_groups_integration_test.go
a primary and its members:
  - &edition {peer: {edition: BUSINESS_CRITICAL}, edition: BUSINESS_CRITICAL}
  - &database {as: ACCOUNTADMIN, sql: CREATE DATABASE d}
  - CREATE SHARE "s.1"
  - sql: CREATE FAILOVER GROUP g OBJECT_TYPES = SHARES, DATABASES ALLOWED_DATABASES = d ALLOWED_SHARES = "s.1" ALLOWED_ACCOUNTS = freehold.dr REPLICATION_SCHEDULE = '10 MINUTE'
    status: &created Failover group G successfully created.
  - sql: SHOW FAILOVER GROUPS
    columns: [region_group, snowflake_region, created_on, account_name, name, type, comment, is_primary, primary, object_types,
              allowed_integration_types, allowed_accounts, organization_name, account_locator, replication_schedule, secondary_state,
              next_scheduled_refresh, owner, is_listing_auto_fulfillment_group, is_optimized_refresh_enabled]
    rows: [{name: G, is_primary: 'true', primary: FREEHOLD.DEVSTACK.G, object_types: 'DATABASES, SHARES', allowed_integration_types: '',
            allowed_accounts: 'FREEHOLD.DEVSTACK, FREEHOLD.DR', replication_schedule: 10 MINUTE, secondary_state: null}]
  - {sql: SHOW DATABASES IN FAILOVER GROUP g, rows: [{name: D}]}
  - {sql: SHOW SHARES IN FAILOVER GROUP g, rows: [{name: s.1, owner_account: FREEHOLD.DEVSTACK}]}
  - {sql: ALTER FAILOVER GROUP g REMOVE d FROM ALLOWED_DATABASES, status: &done Statement executed successfully.}
  - {sql: SHOW DATABASES IN FAILOVER GROUP g, rows: []}
  - {sql: ALTER FAILOVER GROUP g ADD d TO ALLOWED_DATABASES, status: *done}
  - {sql: CREATE FAILOVER GROUP h OBJECT_TYPES = DATABASES ALLOWED_ACCOUNTS = freehold.dr, status: Failover group H successfully created.}
  - {sql: ALTER FAILOVER GROUP h ADD d TO ALLOWED_DATABASES, error: '999999', text: already in the group G}
  - {sql: ALTER FAILOVER GROUP g MOVE DATABASES d TO FAILOVER GROUP h, status: *done}
  - {sql: SHOW DATABASES IN FAILOVER GROUP h, rows: [{name: D}]}
  - ALTER DATABASE d RENAME TO e
  - {sql: SHOW DATABASES IN FAILOVER GROUP h, rows: [{name: E}]}
  - {sql: DROP FAILOVER GROUP h, status: H successfully dropped.}
  - sql: ALTER FAILOVER GROUP g SET OBJECT_TYPES = INTEGRATIONS ALLOWED_INTEGRATION_TYPES = API INTEGRATIONS REPLICATION_SCHEDULE = '20 MINUTE'
    error: '001003'
    text: unexpected 'REPLICATION_SCHEDULE'
  - sql: ALTER FAILOVER GROUP g SET OBJECT_TYPES = INTEGRATIONS, ACCOUNT PARAMETERS ALLOWED_INTEGRATION_TYPES = API INTEGRATIONS, EXTERNAL ACCESS INTEGRATIONS
    status: *done
  - {sql: SHOW SHARES IN FAILOVER GROUP g, rows: []}
  - {sql: ALTER FAILOVER GROUP g UNSET REPLICATION_SCHEDULE, status: *done}
  - {sql: ALTER FAILOVER GROUP g REMOVE freehold.dr FROM ALLOWED_ACCOUNTS, status: *done}
  - {sql: ALTER FAILOVER GROUP g REMOVE freehold.devstack FROM ALLOWED_ACCOUNTS, error: '003909', sqlstate: '55000'}
  - {sql: ALTER FAILOVER GROUP g RENAME TO f, status: *done}
  - sql: SHOW FAILOVER GROUPS
    rows: [{name: F, object_types: 'PARAMETERS, INTEGRATIONS', allowed_integration_types: 'API, EXTERNAL_ACCESS',
            allowed_accounts: FREEHOLD.DEVSTACK, replication_schedule: null}]

# https://docs.snowflake.com/en/sql-reference/sql/create-failover-group
required and dependent properties:
  - *edition
  - *database
  - {sql: CREATE FAILOVER GROUP g ALLOWED_ACCOUNTS = freehold.dr, error: '002029', text: OBJECT_TYPES}
  - {sql: CREATE FAILOVER GROUP g OBJECT_TYPES = ROLES, error: '002029', text: ALLOWED_ACCOUNTS}
  - {sql: CREATE FAILOVER GROUP g OBJECT_TYPES = TABLES ALLOWED_ACCOUNTS = freehold.dr, error: '001003', text: TABLES}
  - {sql: CREATE FAILOVER GROUP g OBJECT_TYPES = ROLES ALLOWED_ACCOUNTS = dr, error: '001003', sqlstate: '42000'}
  - {sql: CREATE FAILOVER GROUP g OBJECT_TYPES = ROLES ALLOWED_DATABASES = d ALLOWED_ACCOUNTS = freehold.dr, error: '999999', text: requires DATABASES}
  - {sql: CREATE FAILOVER GROUP g OBJECT_TYPES = DATABASES ALLOWED_DATABASES = nope ALLOWED_ACCOUNTS = freehold.dr, error: '002003', text: NOPE}
  - {sql: CREATE FAILOVER GROUP g OBJECT_TYPES = INTEGRATIONS ALLOWED_ACCOUNTS = freehold.dr, error: '999999', text: ALLOWED_INTEGRATION_TYPES}
  - {sql: CREATE FAILOVER GROUP g OBJECT_TYPES = INTEGRATIONS ALLOWED_INTEGRATION_TYPES = SECURITY INTEGRATIONS ALLOWED_ACCOUNTS = freehold.dr, error: '999999', text: requires ROLES}
  - {sql: CREATE FAILOVER GROUP g OBJECT_TYPES = ROLES ALLOWED_ACCOUNTS = freehold.dr REPLICATION_SCHEDULE = '2 HOURS', error: '001422', text: REPLICATION_SCHEDULE}
  - {sql: CREATE FAILOVER GROUP g OBJECT_TYPES = ROLES ALLOWED_ACCOUNTS = freehold.dr COMMENT = 'c', error: '001420', text: COMMENT}
  - {sql: CREATE FAILOVER GROUP g OBJECT_TYPES = ROLES ALLOWED_ACCOUNTS = freehold.dr ERROR_INTEGRATION = nope, error: '002003', text: NOPE}
  - {sql: CREATE FAILOVER GROUP g OBJECT_TYPES = ROLES ALLOWED_ACCOUNTS = freehold.dr IGNORE EDITION CHECK OPTIMIZED_REFRESH = TRUE, status: *created}
  - {sql: ALTER FAILOVER GROUP g SET COMMENT = 'c', status: *done}
  - {sql: "ALTER FAILOVER GROUP g SET REPLICATION_SCHEDULE = 'USING CRON 0 0 10-20 * TUE,THU UTC'", status: *done}
  - {sql: SHOW FAILOVER GROUPS, rows: [{comment: c, is_optimized_refresh_enabled: 'true'}]}
  - {sql: ALTER FAILOVER GROUP g REFRESH, error: '999999', text: is not a secondary}
  - {sql: ALTER FAILOVER GROUP g PRIMARY, error: '999999', text: is not a secondary}
  - {sql: GRANT MODIFY ON FAILOVER GROUP g TO ROLE r, status: *done}
  - {as: R, sql: SHOW FAILOVER GROUPS, rows: []}
  - {sql: ALTER FAILOVER GROUP g UNSET COMMENT, status: *done}
  - {sql: DROP FAILOVER GROUP g, error: '003001', sqlstate: '42501'}
  - {sql: CREATE FAILOVER GROUP h OBJECT_TYPES = USERS ALLOWED_ACCOUNTS = freehold.dr, error: '003001', text: account}

# https://docs.snowflake.com/en/user-guide/account-replication-failover-failback
a secondary and its promotion:
  - *edition
  - *database
  - CREATE FAILOVER GROUP g OBJECT_TYPES = DATABASES ALLOWED_DATABASES = d ALLOWED_ACCOUNTS = freehold.devstack
  - {as: ACCOUNTADMIN, account: DR, sql: CREATE FAILOVER GROUP g AS REPLICA OF freehold.devstack.g, error: '999999', text: not authorized to create a secondary}
  - {as: ACCOUNTADMIN, sql: ALTER FAILOVER GROUP g ADD freehold.dr TO ALLOWED_ACCOUNTS IGNORE EDITION CHECK, status: *done}
  - {as: ACCOUNTADMIN, account: DR, sql: CREATE FAILOVER GROUP g AS REPLICA OF freehold.devstack.nope, error: '002003', text: NOPE}
  - {sql: CREATE FAILOVER GROUP g AS REPLICA OF freehold.devstack.g OBJECT_TYPES = ROLES, error: '001420', text: OBJECT_TYPES}
  - {sql: CREATE FAILOVER GROUP g AS REPLICA OF freehold.devstack.g, status: *created}
  - {sql: SHOW FAILOVER GROUPS, rows: [{account_name: DEVSTACK, is_primary: 'true'}, {account_locator: FH00002, secondary_state: STARTED}]}
  - {sql: ALTER FAILOVER GROUP g REFRESH, status: *done}
  - {sql: ALTER FAILOVER GROUP g SUSPEND IMMEDIATE, status: *done}
  - {sql: SHOW FAILOVER GROUPS IN ACCOUNT fh00002, rows: [{secondary_state: SUSPENDED}]}
  - {sql: ALTER FAILOVER GROUP g RESUME, status: *done}
  - {sql: ALTER FAILOVER GROUP g SET OBJECT_TYPES = ROLES, error: '999999', text: not allowed on the secondary}
  - {sql: ALTER FAILOVER GROUP g RENAME TO h, error: '999999', text: not allowed on the secondary}
  - {sql: ALTER FAILOVER GROUP g PRIMARY, status: *done}
  - sql: SHOW FAILOVER GROUPS
    rows: [{is_primary: 'false', primary: FREEHOLD.DR.G, secondary_state: SUSPENDED}, {is_primary: 'true', object_types: DATABASES}]
  - {sql: DROP FAILOVER GROUP g, error: '999999', text: cannot be dropped}
  - {as: ACCOUNTADMIN, sql: ALTER FAILOVER GROUP g REMOVE d FROM ALLOWED_DATABASES, error: '999999', text: not allowed on the secondary}
  - {sql: DROP FAILOVER GROUP g, status: G successfully dropped.}

# https://docs.snowflake.com/en/user-guide/intro-editions
lower editions have no failover groups:
  - {as: ACCOUNTADMIN, sql: CREATE FAILOVER GROUP g OBJECT_TYPES = ROLES ALLOWED_ACCOUNTS = freehold.dr, error: '000002', text: FAILOVER GROUP}
