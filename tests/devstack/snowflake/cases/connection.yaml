# seen: terraform-provider-snowflake, pkg/sdk/testint/connections_gen_integration_test.go
a primary in one region:
  - {peer: {edition: BUSINESS_CRITICAL}, edition: BUSINESS_CRITICAL}
  - {as: ACCOUNTADMIN, sql: CREATE CONNECTION c, status: &created Connection C successfully created.}
  - sql: SHOW CONNECTIONS
    columns: [region_group, snowflake_region, created_on, account_name, name, comment, is_primary, primary, failover_allowed_to_accounts,
              connection_url, organization_name, account_locator]
    rows: [{name: C, comment: null, is_primary: 'true', primary: FREEHOLD.DEVSTACK.C, failover_allowed_to_accounts: FREEHOLD.DEVSTACK,
            connection_url: freehold-c.snowflakecomputing.com}]
  - {sql: CREATE CONNECTION IF NOT EXISTS c, status: 'C already exists, statement succeeded.'}
  - {sql: CREATE CONNECTION d COMMENT = 'x', status: Connection D successfully created.}
  - {sql: SHOW CONNECTIONS LIKE 'd', rows: [{comment: x}]}
  - {sql: ALTER CONNECTION d UNSET COMMENT, status: &done Statement executed successfully.}
  - {sql: ALTER CONNECTION c SET COMMENT = 'y', status: *done}
  - {sql: SHOW CONNECTIONS, rows: [{comment: y}, {comment: null}]}
  - {sql: ALTER CONNECTION c ENABLE FAILOVER TO ACCOUNTS freehold.dr, error: '003813', text: in the same region}
  - {sql: ALTER CONNECTION c DISABLE FAILOVER, status: *done}
  - {sql: DROP CONNECTION d, status: D successfully dropped.}
  - {sql: DROP CONNECTION d, error: '002003', text: Connection 'D'}
  - {sql: DROP CONNECTION IF EXISTS d, status: Drop statement executed successfully (D already dropped).}
  - {as: ACCOUNTADMIN, account: DR, sql: CREATE CONNECTION c AS REPLICA OF freehold.devstack.c, error: '999999',
     text: This account is not authorized to create a secondary connection of this primary connection}
  - {sql: SHOW CONNECTIONS, rows: []}

# https://docs.snowflake.com/en/sql-reference/sql/create-connection
names and privileges:
  - &elsewhere {peer: {edition: BUSINESS_CRITICAL}, edition: BUSINESS_CRITICAL, region: AWS_US_WEST_2}
  - {sql: CREATE CONNECTION c, error: '003001', text: account}
  - {as: ACCOUNTADMIN, sql: CREATE CONNECTION c, status: *created}
  - {sql: CREATE CONNECTION c, error: '002002', text: already exists}
  - {sql: CREATE CONNECTION "a b", error: '999999', text: must start with a letter}
  - {sql: CREATE CONNECTION dr, error: '999999', text: in use by an account}
  - {sql: CREATE CONNECTION d AS REPLICA OF freehold.dr.c, error: '999999', text: the name of its primary}
  - {sql: CREATE CONNECTION d AS REPLICA OF freehold.dr.d, error: '002003', text: FREEHOLD.DR.D}
  - {sql: CREATE CONNECTION d AS REPLICA OF dr.d, error: '001003', sqlstate: '42000'}
  - {sql: CREATE CONNECTION d ENABLED = TRUE, error: '001420', text: ENABLED}
  - {sql: ALTER CONNECTION c RENAME TO d, error: '000002', text: renaming}
  - {sql: ALTER CONNECTION c PRIMARY, error: '999999', text: is not a secondary}
  - {sql: ALTER CONNECTION d SET COMMENT = 'x', error: '002003', text: Connection 'D'}
  - {sql: ALTER CONNECTION IF EXISTS d SET COMMENT = 'x', status: *done}
  - {sql: GRANT FAILOVER ON CONNECTION c TO ROLE r, status: *done}
  - {as: R, sql: SHOW CONNECTIONS, rows: [{name: C}]}
  - {sql: ALTER CONNECTION c DISABLE FAILOVER, error: '003001', sqlstate: '42501'}
  - {as: ACCOUNTADMIN, account: DR, sql: CREATE CONNECTION c, error: '999999', text: in use by an account or connection}

# https://docs.snowflake.com/en/user-guide/client-redirect
a secondary and its promotion:
  - *elsewhere
  - {as: ACCOUNTADMIN, sql: CREATE CONNECTION c COMMENT = 'here', status: *created}
  - {sql: ALTER CONNECTION c ENABLE FAILOVER TO ACCOUNTS freehold.dr, status: *done}
  - {as: ACCOUNTADMIN, account: DR, sql: SHOW CONNECTIONS, rows: [{account_name: DEVSTACK}]}
  - {sql: CREATE CONNECTION c AS REPLICA OF freehold.devstack.c COMMENT = 'there', status: *created}
  - sql: SHOW CONNECTIONS
    rows: [{comment: here, is_primary: 'true'}, {comment: there, is_primary: 'false', failover_allowed_to_accounts: 'FREEHOLD.DEVSTACK, FREEHOLD.DR'}]
  - {sql: ALTER CONNECTION c DISABLE FAILOVER, error: '999999', text: not allowed on the secondary}
  - {sql: ALTER CONNECTION c SET COMMENT = 'local', status: *done}
  - {as: ACCOUNTADMIN, sql: DROP CONNECTION c, error: '999999', text: is currently a primary connection in a replication relationship}
  - {sql: ALTER CONNECTION c DISABLE FAILOVER TO ACCOUNTS freehold.dr, status: *done}
  - {as: ACCOUNTADMIN, account: DR, sql: ALTER CONNECTION c PRIMARY, error: '999999', text: is not enabled}
  - {as: ACCOUNTADMIN, sql: ALTER CONNECTION c ENABLE FAILOVER TO ACCOUNTS freehold.dr IGNORE EDITION CHECK, status: *done}
  - {as: ACCOUNTADMIN, account: DR, sql: ALTER CONNECTION c PRIMARY, status: *done}
  - {sql: SHOW CONNECTIONS, rows: [{is_primary: 'false', primary: FREEHOLD.DR.C, comment: here}, {is_primary: 'true', comment: local}]}
  - {as: ACCOUNTADMIN, sql: ALTER CONNECTION c PRIMARY, status: *done}
  - {sql: SHOW CONNECTIONS, rows: [{is_primary: 'true'}, {is_primary: 'false', primary: FREEHOLD.DEVSTACK.C}]}
  - {as: ACCOUNTADMIN, account: DR, sql: DROP CONNECTION c, status: C successfully dropped.}
  - {as: ACCOUNTADMIN, sql: DROP CONNECTION c, status: C successfully dropped.}

# https://docs.snowflake.com/en/user-guide/intro-editions
lower editions have no connections:
  - {as: ACCOUNTADMIN, sql: CREATE CONNECTION c, error: '000002', text: CONNECTION}
