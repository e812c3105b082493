# https://docs.snowflake.com/en/sql-reference/sql/create-resource-monitor; seen: snowflakedb/terraform-provider-snowflake pkg/sdk/testint/resource_monitors_integration_test.go
defaults:
  - {as: ACCOUNTADMIN, sql: CREATE RESOURCE MONITOR rm, status: Resource monitor RM successfully created.,
     effect: ["create RESOURCE MONITOR RM {owner: 'ACCOUNTADMIN', FREQUENCY: 'MONTHLY', START_TIMESTAMP: 1800000001000}"]}
  - sql: SHOW RESOURCE MONITORS
    columns: [name, credit_quota, used_credits, remaining_credits, level, frequency, start_time, end_time, notify_at,
              suspend_at, suspend_immediately_at, created_on, owner, comment, notify_users]
    rows: [{name: RM, credit_quota: null, used_credits: '0.00', remaining_credits: null, level: null, frequency: MONTHLY,
            start_time: 2027-01-15 00:00:01.000 -0800, end_time: null, notify_at: null, suspend_at: null,
            suspend_immediately_at: null, created_on: 1800000001000, owner: ACCOUNTADMIN, comment: '', notify_users: null}]

# https://docs.snowflake.com/en/sql-reference/sql/create-resource-monitor
all clauses:
  - {as: ACCOUNTADMIN, sql: ALTER USER u SET EMAIL = 'u@example.com'}
  - sql: >-
      CREATE RESOURCE MONITOR rm WITH CREDIT_QUOTA = 5000 FREQUENCY = WEEKLY START_TIMESTAMP = '2027-02-01 08:30'
      END_TIMESTAMP = '2028-01-01 00:00' NOTIFY_USERS = (u)
      TRIGGERS ON 75 PERCENT DO NOTIFY ON 100 PERCENT DO SUSPEND ON 110 PERCENT DO SUSPEND_IMMEDIATE
    status: Resource monitor RM successfully created.
  - sql: SHOW RESOURCE MONITORS LIKE 'rm'
    rows: [{credit_quota: '5000.00', remaining_credits: '5000.00', frequency: WEEKLY, notify_users: U,
            start_time: 2027-02-01 00:30:00.000 -0800, end_time: 2027-12-31 16:00:00.000 -0800,
            notify_at: 75%, suspend_at: 100%, suspend_immediately_at: 110%}]
  - {sql: CREATE RESOURCE MONITOR b CREDIT_QUOTA = 1, effect: ["create RESOURCE MONITOR B {owner: 'ACCOUNTADMIN', CREDIT_QUOTA: 1, FREQUENCY: 'MONTHLY', START_TIMESTAMP: 1800000004000}"]}
  - {sql: 'CREATE RESOURCE MONITOR "c d" WITH CREDIT_QUOTA = 2 TRIGGERS ON 10 PERCENT DO NOTIFY ON 20 PERCENT DO NOTIFY ON 30 PERCENT DO NOTIFY ON 40 PERCENT DO NOTIFY ON 50 PERCENT DO NOTIFY', status: Resource monitor c d successfully created.}
  - {sql: SHOW RESOURCE MONITORS LIKE 'C_D', rows: [{name: c d, notify_at: '10%,20%,30%,40%,50%'}]}

# https://docs.snowflake.com/en/sql-reference/sql/create-resource-monitor: limits of triggers; seen: snowflakedb/terraform-provider-snowflake pkg/sdk/testint/resource_monitors_integration_test.go
limits of triggers:
  - {as: ACCOUNTADMIN, sql: CREATE RESOURCE MONITOR rm WITH CREDIT_QUOTA = 100 TRIGGERS ON 30 PERCENT DO SUSPEND ON 50 PERCENT DO SUSPEND,
     error: '999999', sqlstate: '99999', message: "SQL compilation error:\nA resource monitor can have at most one suspend trigger."}
  - {sql: CREATE RESOURCE MONITOR rm WITH CREDIT_QUOTA = 100 TRIGGERS ON 30 PERCENT DO SUSPEND_IMMEDIATE ON 50 PERCENT DO SUSPEND_IMMEDIATE,
     error: '999999', sqlstate: '99999', message: "SQL compilation error:\nA resource monitor can have at most one suspend_immediate trigger."}
  - {sql: CREATE RESOURCE MONITOR rm WITH CREDIT_QUOTA = 1 TRIGGERS ON 1 PERCENT DO NOTIFY ON 2 PERCENT DO NOTIFY ON 3 PERCENT DO NOTIFY ON 4 PERCENT DO NOTIFY ON 5 PERCENT DO NOTIFY ON 6 PERCENT DO NOTIFY,
     error: '999999', sqlstate: '99999', text: at most 5 notify triggers}
  - {sql: CREATE RESOURCE MONITOR rm WITH CREDIT_QUOTA = 1 TRIGGERS ON 0 PERCENT DO NOTIFY, error: '999999', sqlstate: '99999', text: ON 0 PERCENT DO NOTIFY}
  - {sql: CREATE RESOURCE MONITOR rm WITH CREDIT_QUOTA = 1 TRIGGERS ON 5 PERCENT DO NOTIFY ON 5 PERCENT DO NOTIFY, error: '999999', sqlstate: '99999', text: ON 5 PERCENT DO NOTIFY}
  - {sql: CREATE RESOURCE MONITOR rm WITH TRIGGERS ON 5 PERCENT DO NOTIFY, error: '999999', sqlstate: '99999', text: triggers alone}
  - {sql: SHOW RESOURCE MONITORS, rows: []}

# https://docs.snowflake.com/en/sql-reference/sql/create-resource-monitor
grammar of create:
  - {as: ACCOUNTADMIN, sql: CREATE RESOURCE MONITOR rm WITH, error: '001003', sqlstate: '42000', text: "unexpected '<EOF>'"}
  - {sql: CREATE RESOURCE MONITOR rm WITH CREDIT_QUOTA = 1 TRIGGERS, error: '001003', sqlstate: '42000', text: "unexpected '<EOF>'"}
  - {sql: CREATE RESOURCE MONITOR rm WITH CREDIT_QUOTA = 1 TRIGGERS ON 75 DO NOTIFY, error: '001003', sqlstate: '42000', text: "unexpected 'DO'"}
  - {sql: CREATE RESOURCE MONITOR rm WITH CREDIT_QUOTA = 1 TRIGGERS ON 75 PERCENT DO STOP, error: '001003', sqlstate: '42000', text: "unexpected 'STOP'"}
  - {sql: CREATE RESOURCE MONITOR rm WITH CREDIT_QUOTA = 1 TRIGGERS ON 75 PERCENT DO NOTIFY CREDIT_QUOTA = 2, error: '001003', sqlstate: '42000', text: "unexpected 'CREDIT_QUOTA'"}
  - {sql: CREATE RESOURCE MONITOR rm WITH CREDIT_QUOTA = 1 CREDIT_QUOTA = 2, error: '999999', text: duplicate property 'CREDIT_QUOTA'}
  - {sql: CREATE RESOURCE MONITOR rm WITH CREDIT_QUOTA = 0, error: '001422', sqlstate: '22023', message: "SQL compilation error:\ninvalid value '0' for property 'CREDIT_QUOTA'"}
  - {sql: CREATE RESOURCE MONITOR rm WITH CREDIT_QUOTA = 'x', error: '001008', sqlstate: '22023', text: 'invalid value [''x''] for parameter ''CREDIT_QUOTA'''}
  - {sql: CREATE RESOURCE MONITOR rm WITH FREQUENCY = HOURLY START_TIMESTAMP = IMMEDIATELY, error: '001422', sqlstate: '22023', text: invalid value 'HOURLY' for property 'FREQUENCY'}
  - {sql: CREATE RESOURCE MONITOR rm COMMENT = 'c', error: '001420', sqlstate: '22023', message: "SQL compilation error:\ninvalid property 'COMMENT' for 'RESOURCE_MONITOR'"}
  - {sql: CREATE RESOURCE MONITOR rm WITH TAG (t = 'v'), error: '000002', sqlstate: '0A000', text: TAG on RESOURCE MONITOR}
  - {sql: CREATE OR ALTER RESOURCE MONITOR rm, error: '000002', sqlstate: '0A000', text: CREATE OR ALTER RESOURCE MONITOR}
  - {sql: CREATE TRANSIENT RESOURCE MONITOR rm, error: '001003', sqlstate: '42000'}
  - {sql: DESCRIBE RESOURCE MONITOR rm, error: '000002', sqlstate: '0A000', text: DESCRIBE RESOURCE MONITOR}

# https://docs.snowflake.com/en/sql-reference/sql/create-resource-monitor; seen: snowflakedb/terraform-provider-snowflake pkg/testacc/resource_resource_monitor_acceptance_test.go
schedules:
  - {as: ACCOUNTADMIN, sql: CREATE RESOURCE MONITOR a WITH FREQUENCY = NEVER START_TIMESTAMP = IMMEDIATELY, effect: ["create RESOURCE MONITOR A {owner: 'ACCOUNTADMIN', FREQUENCY: 'NEVER', START_TIMESTAMP: 1800000001000}"]}
  - {sql: CREATE RESOURCE MONITOR b WITH FREQUENCY = 'yearly' START_TIMESTAMP = 'immediately', effect: ["create RESOURCE MONITOR B {owner: 'ACCOUNTADMIN', FREQUENCY: 'YEARLY', START_TIMESTAMP: 1800000002000}"]}
  - {sql: CREATE RESOURCE MONITOR c WITH FREQUENCY = DAILY START_TIMESTAMP = '2027-01-16', effect: ["create RESOURCE MONITOR C {owner: 'ACCOUNTADMIN', FREQUENCY: 'DAILY', START_TIMESTAMP: 1800086403000}"]}
  - {sql: CREATE RESOURCE MONITOR d WITH FREQUENCY = MONTHLY START_TIMESTAMP = '2027-01-16 08:00:00 +0100', effect: ["create RESOURCE MONITOR D {owner: 'ACCOUNTADMIN', FREQUENCY: 'MONTHLY', START_TIMESTAMP: 1800082800000}"]}
  - {sql: CREATE RESOURCE MONITOR e WITH END_TIMESTAMP = '2027-01-16', effect: ["create RESOURCE MONITOR E {owner: 'ACCOUNTADMIN', FREQUENCY: 'MONTHLY', START_TIMESTAMP: 1800000005000, END_TIMESTAMP: 1800086405000}"]}
  - {sql: CREATE RESOURCE MONITOR f WITH FREQUENCY = DAILY, error: '999999', sqlstate: '99999', text: have to be set together}
  - {sql: CREATE RESOURCE MONITOR f WITH START_TIMESTAMP = IMMEDIATELY, error: '999999', sqlstate: '99999', text: have to be set together}
  - {sql: CREATE RESOURCE MONITOR f WITH FREQUENCY = DAILY START_TIMESTAMP = '2020-01-01 00:00', error: '090263', sqlstate: '42601', message: "SQL compilation error:\nThe specified Start time has already passed."}
  - {sql: ALTER RESOURCE MONITOR a SET FREQUENCY = DAILY START_TIMESTAMP = '2027-01-14 12:00', error: '090263', sqlstate: '42601'}
  - {sql: CREATE RESOURCE MONITOR f WITH END_TIMESTAMP = '2027-01-14', error: '999999', sqlstate: '99999', text: END_TIMESTAMP}
  - {sql: CREATE RESOURCE MONITOR f WITH END_TIMESTAMP = '2027-13-01 00:00', error: '999999', sqlstate: '99999', text: Invalid date/time format string}
  - {sql: CREATE RESOURCE MONITOR f WITH END_TIMESTAMP = 'soon', error: '999999', sqlstate: '99999', text: Invalid date/time format string}
  - {sql: CREATE RESOURCE MONITOR f WITH END_TIMESTAMP = IMMEDIATELY, error: '999999', sqlstate: '99999', text: Invalid date/time format string}
  - {sql: ALTER RESOURCE MONITOR a SET FREQUENCY = WEEKLY START_TIMESTAMP = '2050-01-01 12:34' END_TIMESTAMP = '2051-01-01 12:34', effect: ["alter RESOURCE MONITOR A {FREQUENCY: 'NEVER' -> 'WEEKLY', START_TIMESTAMP: 1800000001000 -> 2524653240000, END_TIMESTAMP: None -> 2556189240000}"]}
  - {sql: ALTER RESOURCE MONITOR a SET END_TIMESTAMP = NULL, effect: ["alter RESOURCE MONITOR A {END_TIMESTAMP: 2556189240000 -> None}"]}
  - ALTER SESSION SET TIMEZONE = 'UTC'
  - {sql: SHOW RESOURCE MONITORS LIKE 'a', rows: [{frequency: WEEKLY, start_time: 2050-01-01 12:34:00.000 +0000, end_time: null}]}

# https://docs.snowflake.com/en/sql-reference/sql/alter-resource-monitor
alter:
  - {as: ACCOUNTADMIN, sql: CREATE RESOURCE MONITOR rm WITH CREDIT_QUOTA = 10 TRIGGERS ON 50 PERCENT DO NOTIFY}
  - {sql: ALTER RESOURCE MONITOR rm SET CREDIT_QUOTA = 2000 TRIGGERS ON 80 PERCENT DO NOTIFY ON 100 PERCENT DO SUSPEND_IMMEDIATE,
     effect: ["alter RESOURCE MONITOR RM {CREDIT_QUOTA: 10 -> 2000, TRIGGERS: [[50, 'NOTIFY']] -> [[80, 'NOTIFY'], [100, 'SUSPEND_IMMEDIATE']]}"]}
  - {sql: ALTER RESOURCE MONITOR rm TRIGGERS ON 90 PERCENT DO SUSPEND, effect: ["alter RESOURCE MONITOR RM {TRIGGERS: [[80, 'NOTIFY'], [100, 'SUSPEND_IMMEDIATE']] -> [[90, 'SUSPEND']]}"]}
  - {sql: ALTER RESOURCE MONITOR rm SET CREDIT_QUOTA = NULL, effect: ["alter RESOURCE MONITOR RM {CREDIT_QUOTA: 2000 -> None}"]}
  - {sql: ALTER RESOURCE MONITOR IF EXISTS rm SET CREDIT_QUOTA = 7, status: Statement executed successfully., effect: ["alter RESOURCE MONITOR RM {CREDIT_QUOTA: None -> 7}"]}
  - {sql: ALTER RESOURCE MONITOR IF EXISTS nope SET CREDIT_QUOTA = 7, status: Statement executed successfully., effect: []}
  - {sql: ALTER RESOURCE MONITOR nope SET CREDIT_QUOTA = 7, error: '002003', sqlstate: '02000', text: Resource monitor 'NOPE' does not exist or not authorized.}
  - {sql: ALTER RESOURCE MONITOR rm SET, error: '001003', sqlstate: '42000', text: "unexpected '<EOF>'"}
  - {sql: ALTER RESOURCE MONITOR rm SET TRIGGERS ON 90 PERCENT DO SUSPEND, error: '001003', sqlstate: '42000', text: "unexpected 'ON'"}
  - {sql: ALTER RESOURCE MONITOR rm UNSET CREDIT_QUOTA, error: '000002', sqlstate: '0A000', text: UNSET}
  - {sql: ALTER RESOURCE MONITOR rm RENAME TO other, error: '000002', sqlstate: '0A000', text: renaming RESOURCE_MONITOR}
  - {sql: ALTER RESOURCE MONITOR rm SET TAG t = 'v', error: '391801', sqlstate: '0A000', text: RESOURCE MONITOR}
  - {sql: COMMENT ON RESOURCE MONITOR rm IS 'c', error: '001420', sqlstate: '22023', text: COMMENT}

# https://docs.snowflake.com/en/sql-reference/sql/create-resource-monitor; seen: snowflakedb/terraform-provider-snowflake pkg/testacc/resource_resource_monitor_acceptance_test.go
notified users:
  - {as: ACCOUNTADMIN, sql: CREATE USER "Jane Smith" EMAIL = 'j@example.com'}
  - CREATE USER jdoe EMAIL = 'd@example.com'
  - CREATE USER mute
  - {sql: 'CREATE RESOURCE MONITOR rm NOTIFY_USERS = (jdoe, "Jane Smith")', status: Resource monitor RM successfully created.}
  - {sql: SHOW RESOURCE MONITORS, rows: [{notify_users: 'JDOE, Jane Smith'}]}
  - {sql: ALTER USER jdoe RENAME TO john, status: Statement executed successfully.}
  - {sql: SHOW RESOURCE MONITORS, rows: [{notify_users: 'JOHN, Jane Smith'}]}
  - {sql: ALTER RESOURCE MONITOR rm SET NOTIFY_USERS = (), status: Statement executed successfully.}
  - {sql: SHOW RESOURCE MONITORS, rows: [{notify_users: null}]}
  - {sql: ALTER RESOURCE MONITOR rm SET NOTIFY_USERS = (non_existing_user), error: '090268', sqlstate: '22023', message: "SQL compilation error:\nUser NON_EXISTING_USER does not exist."}
  - {sql: ALTER RESOURCE MONITOR rm SET NOTIFY_USERS = (mute), error: '999999', sqlstate: '99999', text: not verified}
  - {sql: 'ALTER RESOURCE MONITOR rm SET NOTIFY_USERS = (john, john)', error: '999999', sqlstate: '99999', text: twice}
  - {sql: ALTER RESOURCE MONITOR rm SET NOTIFY_USERS = john, error: '999999', sqlstate: '99999', text: 'invalid type of property ''john'' for ''NOTIFY_USERS'''}
  - CREATE USER a EMAIL = 'a@example.com'
  - CREATE USER b EMAIL = 'b@example.com'
  - CREATE USER c EMAIL = 'c@example.com'
  - CREATE USER d EMAIL = 'd@example.com'
  - {sql: 'ALTER RESOURCE MONITOR rm SET NOTIFY_USERS = (a, b, c, d, john, "Jane Smith")', error: '999999', sqlstate: '99999', text: At most 5 non-administrator users}
  - GRANT ROLE ACCOUNTADMIN TO USER a
  - {sql: 'ALTER RESOURCE MONITOR rm SET NOTIFY_USERS = (a, b, c, d, john, "Jane Smith")', status: Statement executed successfully.}

# https://docs.snowflake.com/en/sql-reference/sql/create-resource-monitor, https://docs.snowflake.com/en/sql-reference/sql/alter-account
monitored warehouses and account:
  - {as: ACCOUNTADMIN, sql: CREATE RESOURCE MONITOR rm WITH CREDIT_QUOTA = 100}
  - CREATE WAREHOUSE w RESOURCE_MONITOR = rm
  - {sql: SHOW RESOURCE MONITORS, rows: [{level: WAREHOUSE}]}
  - {sql: ALTER ACCOUNT SET RESOURCE_MONITOR = rm, status: Statement executed successfully., effect: ["alter ACCOUNT DEVSTACK {RESOURCE_MONITOR: None -> 'RM'}"]}
  - {sql: SHOW RESOURCE MONITORS, rows: [{level: ACCOUNT}]}
  - {sql: ALTER RESOURCE MONITOR rm SET NOTIFY_USERS = (), status: Statement executed successfully.}
  - ALTER USER u SET EMAIL = 'u@example.com'
  - {sql: ALTER RESOURCE MONITOR rm SET NOTIFY_USERS = (u), error: '999999', sqlstate: '99999', text: must be empty at the level of the account}
  - {sql: ALTER ACCOUNT UNSET RESOURCE_MONITOR, effect: ["alter ACCOUNT DEVSTACK {RESOURCE_MONITOR: 'RM' -> None}"]}
  - {sql: ALTER RESOURCE MONITOR rm SET NOTIFY_USERS = (u), status: Statement executed successfully.}
  - {sql: ALTER ACCOUNT SET RESOURCE_MONITOR = rm, error: '999999', sqlstate: '99999', text: must be empty at the level of the account}
  - {sql: ALTER ACCOUNT SET RESOURCE_MONITOR = nope, error: '002003', sqlstate: '02000', text: Resource monitor 'NOPE'}
  - {sql: ALTER ACCOUNT SET RESOURCE_MONITOR = rm TIMEZONE = 'UTC', error: '001003', sqlstate: '42000', text: "unexpected 'TIMEZONE'"}
  - {as: SYSADMIN, sql: ALTER ACCOUNT SET RESOURCE_MONITOR = rm, error: '003001', sqlstate: '42501', text: account}

# https://docs.snowflake.com/en/sql-reference/sql/drop-resource-monitor
dropping or replacing a monitor unassigns its warehouses:
  - {as: ACCOUNTADMIN, sql: CREATE RESOURCE MONITOR rm}
  - CREATE WAREHOUSE w RESOURCE_MONITOR = rm
  - {sql: DROP RESOURCE MONITOR rm, status: RM successfully dropped., effect: ["alter WAREHOUSE W {RESOURCE_MONITOR: 'RM' -> None}", drop RESOURCE MONITOR RM]}
  - {sql: SHOW WAREHOUSES, rows: [{resource_monitor: 'null'}]}
  - {sql: DROP RESOURCE MONITOR rm, error: '002003', sqlstate: '02000', text: Resource monitor 'RM'}
  - {sql: DROP RESOURCE MONITOR IF EXISTS rm, status: Drop statement executed successfully (RM already dropped).}
  - {sql: UNDROP RESOURCE MONITOR rm, error: '001003', sqlstate: '42000'}
  - CREATE RESOURCE MONITOR rm
  - ALTER WAREHOUSE w SET RESOURCE_MONITOR = rm
  - {sql: CREATE RESOURCE MONITOR rm, error: '002002', sqlstate: '42710', text: Object 'RM' already exists.}
  - {sql: CREATE RESOURCE MONITOR IF NOT EXISTS rm CREDIT_QUOTA = 5, status: 'RM already exists, statement succeeded.', effect: []}
  - {sql: CREATE OR REPLACE RESOURCE MONITOR rm CREDIT_QUOTA = 5, status: Resource monitor RM successfully created.}
  - {sql: SHOW WAREHOUSES, rows: [{resource_monitor: 'null'}]}
  - {sql: CREATE OR REPLACE RESOURCE MONITOR IF NOT EXISTS rm, error: '999999', sqlstate: '0A000', text: incompatible}

# https://docs.snowflake.com/en/user-guide/resource-monitors
privileges:
  - {as: SYSADMIN, sql: CREATE RESOURCE MONITOR rm, error: '003001', sqlstate: '42501', text: Insufficient privileges to operate on account}
  - {as: ACCOUNTADMIN, sql: CREATE RESOURCE MONITOR rm}
  - {sql: 'GRANT MONITOR ON RESOURCE MONITOR rm TO ROLE r', status: Statement executed successfully.}
  - {sql: GRANT USAGE ON RESOURCE MONITOR rm TO ROLE r, error: '003008', text: "Invalid object type 'RESOURCE_MONITOR' for privilege 'USAGE'"}
  - {as: SUPPLIER, sql: SHOW RESOURCE MONITORS, rows: []}
  - {sql: ALTER RESOURCE MONITOR rm SET CREDIT_QUOTA = 1, error: '002003', sqlstate: '02000', text: at least one privilege granted on RESOURCE MONITOR RM}
  - {as: R, sql: SHOW RESOURCE MONITORS, rows: [{name: RM}]}
  - {sql: ALTER RESOURCE MONITOR rm SET CREDIT_QUOTA = 1, error: '003001', sqlstate: '42501', text: must have MODIFY granted on RESOURCE MONITOR RM}
  - {as: ACCOUNTADMIN, sql: GRANT MODIFY ON RESOURCE MONITOR rm TO ROLE r}
  - {as: R, sql: ALTER RESOURCE MONITOR rm SET CREDIT_QUOTA = 1 TRIGGERS ON 9 PERCENT DO NOTIFY, status: Statement executed successfully.}
  - {sql: DROP RESOURCE MONITOR rm, error: '003001', sqlstate: '42501', text: must have OWNERSHIP granted}
  - {as: SECURITYADMIN, sql: SHOW RESOURCE MONITORS LIKE 'R%', rows: [{name: RM, credit_quota: '1.00'}]}
  - {sql: SHOW RESOURCE MONITORS STARTS WITH 'R', error: '001003', sqlstate: '42000', text: "unexpected 'STARTS'"}
  - {sql: SHOW RESOURCE MONITORS IN ACCOUNT, error: '001003', sqlstate: '42000', text: "unexpected 'IN'"}

# https://docs.snowflake.com/en/sql-reference/identifiers-syntax
names:
  - {as: ACCOUNTADMIN, sql: 'CREATE RESOURCE MONITOR "r""m ; -- é"', status: 'Resource monitor r"m ; -- é successfully created.'}
  - {sql: 'SHOW RESOURCE MONITORS LIKE ''R"M%''', rows: [{name: 'r"m ; -- é'}]}
  - {sql: 'DROP RESOURCE MONITOR "r""m ; -- é"', status: 'r"m ; -- é successfully dropped.'}
  - {sql: CREATE RESOURCE MONITOR a.b, error: '001003', sqlstate: '42000', text: "unexpected '.'"}
  - {sql: 'CREATE RESOURCE MONITOR ""', error: '001003', sqlstate: '42000'}
