# seen: terraform-provider-snowflake, pkg/sdk/testint/compute_pools_integration_test.go
a new pool starts:
  - {startup_seconds: 60}
  - {sql: CREATE DATABASE d, as: ACCOUNTADMIN}
  - {sql: CREATE COMPUTE POOL p MIN_NODES = 1 MAX_NODES = 2 INSTANCE_FAMILY = CPU_X64_XS, status: Compute pool P successfully created.}
  - {sql: SHOW COMPUTE POOLS LIKE 'p', rows: [{name: P, state: STARTING, min_nodes: 1, max_nodes: 2, instance_family: CPU_X64_XS, num_services: 0, num_jobs: 0, auto_suspend_secs: 3600, auto_resume: 'true', active_nodes: 0, idle_nodes: 0, target_nodes: 1, owner: ACCOUNTADMIN, comment: null, is_exclusive: 'false', application: null}]}
  - {sql: DESCRIBE COMPUTE POOL p, rows: [{error_code: '', status_message: Compute pool is starting for last 0 minutes}]}
  - {sql: SHOW COMPUTE POOLS LIKE 'p', rows: [{state: IDLE, idle_nodes: 1}], later: 60}
  - {sql: ALTER COMPUTE POOL p SUSPEND, status: Statement executed successfully.}
  - {sql: SHOW COMPUTE POOLS LIKE 'p', rows: [{state: SUSPENDED, target_nodes: 0}]}
  - {sql: ALTER COMPUTE POOL p RESUME, status: Statement executed successfully.}
  - {sql: SHOW COMPUTE POOLS LIKE 'p', rows: [{state: STARTING}]}
  - {sql: ALTER COMPUTE POOL p SET MIN_NODES = 4 MAX_NODES = 5 AUTO_RESUME = FALSE AUTO_SUSPEND_SECS = 60 COMMENT = 'c', status: Statement executed successfully.}
  - {sql: SHOW COMPUTE POOLS LIKE 'p', rows: [{target_nodes: 4, max_nodes: 5, auto_resume: 'false', auto_suspend_secs: 60, comment: c}]}
  - {sql: 'ALTER COMPUTE POOL p UNSET AUTO_RESUME, AUTO_SUSPEND_SECS, COMMENT', status: Statement executed successfully.}
  - {sql: SHOW COMPUTE POOLS LIKE 'p', rows: [{auto_resume: 'true', auto_suspend_secs: 3600, comment: null}]}
  - {sql: ALTER COMPUTE POOL p STOP ALL, status: Statement executed successfully.}
  - {sql: CREATE COMPUTE POOL IF NOT EXISTS p MIN_NODES = 1 MAX_NODES = 2 INSTANCE_FAMILY = CPU_X64_XS, status: 'P already exists, statement succeeded.'}
  - {sql: CREATE COMPUTE POOL p MIN_NODES = 1 MAX_NODES = 2 INSTANCE_FAMILY = CPU_X64_XS, error: '002002', sqlstate: '42710', text: already exists}
  - {sql: DROP COMPUTE POOL p, status: P successfully dropped.}
  - {sql: SHOW COMPUTE POOLS LIKE 'p', rows: []}
  - {sql: DROP COMPUTE POOL p, error: '002003', sqlstate: '02000', text: Compute pool 'P'}

# https://docs.snowflake.com/en/sql-reference/sql/alter-compute-pool
only a suspended pool changes its family and placement:
  - {provided: {APPLICATION: [APP]}}
  - {sql: CREATE DATABASE d, as: ACCOUNTADMIN}
  - {sql: 'CREATE COMPUTE POOL p MIN_NODES = 1 MAX_NODES = 2 INSTANCE_FAMILY = CPU_X64_XS INITIALLY_SUSPENDED = TRUE PLACEMENT_GROUP = ''a'' BACKUP_INSTANCE_FAMILIES = (''CPU_X64_S'', ''CPU_X64_L'')', status: Compute pool P successfully created.}
  - {sql: SHOW COMPUTE POOLS LIKE 'p', rows: [{state: SUSPENDED, placement_group: a, backup_instance_families: 'CPU_X64_S,CPU_X64_L'}]}
  - {sql: ALTER COMPUTE POOL p SET INSTANCE_FAMILY = CPU_X64_M, status: Statement executed successfully.}
  - {sql: ALTER COMPUTE POOL p UNSET PLACEMENT_GROUP, status: Statement executed successfully.}
  - {sql: ALTER COMPUTE POOL p RESUME, status: Statement executed successfully.}
  - {sql: SHOW COMPUTE POOLS LIKE 'p', rows: [{state: IDLE, instance_family: CPU_X64_M, placement_group: null}]}
  - {sql: ALTER COMPUTE POOL p SET INSTANCE_FAMILY = CPU_X64_XS, error: '999999', text: must be suspended}
  - {sql: ALTER COMPUTE POOL p SET PLACEMENT_GROUP = 'b', error: '999999', text: must be suspended}
  - {sql: ALTER COMPUTE POOL p SET BACKUP_INSTANCE_FAMILIES = (), error: '001422', sqlstate: '22023', text: BACKUP}
  - {sql: ALTER COMPUTE POOL p SET BACKUP_INSTANCE_FAMILIES = ('CPU_X64_M'), error: '999999', text: must not repeat}
  - {sql: ALTER COMPUTE POOL p UNSET BACKUP_INSTANCE_FAMILIES, status: Statement executed successfully.}
  - {sql: ALTER COMPUTE POOL p SET INITIALLY_SUSPENDED = TRUE, error: '001420', sqlstate: '22023', text: INITIALLY_SUSPENDED}
  - {sql: ALTER COMPUTE POOL p UNSET MIN_NODES, error: '000002', sqlstate: 0A000, text: UNSET}
  - {sql: ALTER COMPUTE POOL p RENAME TO q, error: '000002', sqlstate: 0A000, text: renaming}
  - {sql: CREATE COMPUTE POOL a FOR APPLICATION app MIN_NODES = 1 MAX_NODES = 2 INSTANCE_FAMILY = CPU_X64_XS, status: Compute pool A successfully created.}
  - {sql: SHOW COMPUTE POOLS STARTS WITH 'A' LIMIT 1, rows: [{is_exclusive: 'true', application: APP}]}
  - {sql: CREATE COMPUTE POOL b FOR APPLICATION nope MIN_NODES = 1 MAX_NODES = 2 INSTANCE_FAMILY = CPU_X64_XS, error: '002003', sqlstate: '02000', text: NOPE}

# https://docs.snowflake.com/en/sql-reference/sql/create-compute-pool
invalid pools are rejected:
  - {sql: CREATE COMPUTE POOL p MIN_NODES = 1 MAX_NODES = 2 INSTANCE_FAMILY = CPU_X64_XS, error: '003001', sqlstate: '42501', text: Insufficient privileges}
  - {sql: CREATE DATABASE d, as: ACCOUNTADMIN}
  - {sql: CREATE COMPUTE POOL p MIN_NODES = 1, error: 002029, sqlstate: '42601', text: MAX_NODES}
  - {sql: CREATE COMPUTE POOL p MIN_NODES = 0 MAX_NODES = 1 INSTANCE_FAMILY = CPU_X64_S, error: '001422', sqlstate: '22023', text: MIN_NODES}
  - {sql: CREATE COMPUTE POOL p MIN_NODES = 2 MAX_NODES = 1 INSTANCE_FAMILY = CPU_X64_S, error: '001425', text: combination}
  - {sql: CREATE COMPUTE POOL p MIN_NODES = 1 MAX_NODES = 1 INSTANCE_FAMILY = BIG, error: '001422', sqlstate: '22023', text: INSTANCE_FAMILY}
  - {sql: CREATE COMPUTE POOL "p" MIN_NODES = 1 MAX_NODES = 2 INSTANCE_FAMILY = CPU_X64_XS, error: '999999', text: unquoted}
  - {sql: CREATE OR REPLACE COMPUTE POOL p MIN_NODES = 1 MAX_NODES = 2 INSTANCE_FAMILY = CPU_X64_XS, error: '001003', sqlstate: '42000', text: '''OR'''}
  - {sql: CREATE COMPUTE POOL p MIN_NODES = 1 MAX_NODES = 2 INSTANCE_FAMILY = CPU_X64_XS SIZE = 1, error: '001420', sqlstate: '22023', text: SIZE}

# https://docs.snowflake.com/en/sql-reference/sql/drop-compute-pool
services and privileges:
  - {sql: CREATE DATABASE d, as: ACCOUNTADMIN}
  - CREATE COMPUTE POOL p MIN_NODES = 1 MAX_NODES = 2 INSTANCE_FAMILY = CPU_X64_XS
  - 'CREATE SERVICE s IN COMPUTE POOL p FROM SPECIFICATION $$spec: {containers: [{name: main, image: ''/snowflake/images/snowflake_images/exampleimage:latest''}]}$$'
  - {sql: SHOW COMPUTE POOLS LIKE 'p', rows: [{state: ACTIVE, num_services: 1, active_nodes: 1}]}
  - {sql: SHOW SERVICES IN COMPUTE POOL p, rows: [{name: S}]}
  - {sql: DROP COMPUTE POOL p, error: '999999', text: has services}
  - {sql: ALTER COMPUTE POOL p SUSPEND, status: Statement executed successfully.}
  - {sql: SHOW SERVICES, rows: [{status: SUSPENDED}]}
  - GRANT OPERATE ON COMPUTE POOL p TO ROLE r2
  - {sql: ALTER COMPUTE POOL p RESUME, status: Statement executed successfully., as: R2}
  - {sql: SHOW SERVICES IN COMPUTE POOL p, rows: []}
  - {sql: ALTER COMPUTE POOL p SET MAX_NODES = 3, error: '003001', sqlstate: '42501', text: Insufficient}
  - {sql: DESCRIBE COMPUTE POOL p, error: '003001', sqlstate: '42501', text: Insufficient}
  - {sql: ALTER COMPUTE POOL p STOP ALL, error: '003001', sqlstate: '42501', text: Insufficient}
  - {sql: ALTER COMPUTE POOL p STOP ALL OF TYPE NOTEBOOK, status: Statement executed successfully., as: ACCOUNTADMIN}
  - {sql: SHOW COMPUTE POOLS LIKE 'p', rows: [{num_services: 1}]}
  - {sql: ALTER COMPUTE POOL p STOP ALL, status: Statement executed successfully.}
  - {sql: SHOW SERVICES, rows: []}
  - {sql: DROP COMPUTE POOL p, status: P successfully dropped.}
