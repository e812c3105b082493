# https://docs.snowflake.com/en/sql-reference/sql/create-warehouse
defaults:
  - {sql: CREATE WAREHOUSE w, status: Warehouse W successfully created.}
  - sql: SHOW WAREHOUSES
    rows: [{name: W, state: STARTED, type: STANDARD, size: X-Small, min_cluster_count: 1, max_cluster_count: 1,
            auto_suspend: 600, auto_resume: 'true', owner: R, comment: '', enable_query_acceleration: 'true',
            query_acceleration_max_scale_factor: 8, resource_monitor: 'null', scaling_policy: STANDARD, is_current: Y,
            resource_constraint: STANDARD_GEN_2, generation: '2', created_on: 1800000001000, owner_role_type: ROLE}]
  - {sql: SELECT CURRENT_WAREHOUSE(), rows: [{CURRENT_WAREHOUSE(): W}]}

# https://docs.snowflake.com/en/sql-reference/sql/create-warehouse
all properties in create:
  - sql: >-
      CREATE WAREHOUSE w WAREHOUSE_TYPE = 'STANDARD' WAREHOUSE_SIZE = 'X2LARGE' MAX_CLUSTER_COUNT = 3
      MIN_CLUSTER_COUNT = 2 SCALING_POLICY = 'ECONOMY' AUTO_SUSPEND = NULL AUTO_RESUME = FALSE INITIALLY_SUSPENDED = TRUE
      COMMENT = 'c' ENABLE_QUERY_ACCELERATION = TRUE QUERY_ACCELERATION_MAX_SCALE_FACTOR = 0 GENERATION = '2'
      MAX_CONCURRENCY_LEVEL = 4 STATEMENT_QUEUED_TIMEOUT_IN_SECONDS = 5 STATEMENT_TIMEOUT_IN_SECONDS = 60
  - sql: SHOW WAREHOUSES
    rows: [{state: SUSPENDED, size: 2X-Large, min_cluster_count: 2, max_cluster_count: 3, scaling_policy: ECONOMY,
            auto_suspend: null, auto_resume: 'false', comment: c, enable_query_acceleration: 'true', generation: '2',
            query_acceleration_max_scale_factor: 0, resource_constraint: STANDARD_GEN_2, started_clusters: 0}]
  - sql: SHOW PARAMETERS IN WAREHOUSE w
    rows:
      - {key: FALLBACK_WAREHOUSE, value: '', level: ''}
      - {key: MAX_CONCURRENCY_LEVEL, value: '4', default: '8', level: WAREHOUSE}
      - {key: STATEMENT_QUEUED_TIMEOUT_IN_SECONDS, value: '5', default: '0', level: WAREHOUSE}
      - {key: STATEMENT_TIMEOUT_IN_SECONDS, value: '60', default: '172800', level: WAREHOUSE}

# https://docs.snowflake.com/en/sql-reference/sql/create-warehouse
synonyms of sizes:
  - CREATE WAREHOUSE w WAREHOUSE_SIZE = XSMALL
  - {sql: SHOW WAREHOUSES, rows: [{size: X-Small}]}
  - ALTER WAREHOUSE w SET WAREHOUSE_SIZE = 'x-large'
  - {sql: SHOW WAREHOUSES, rows: [{size: X-Large}]}
  - ALTER WAREHOUSE w SET WAREHOUSE_SIZE = XXLARGE
  - {sql: SHOW WAREHOUSES, rows: [{size: 2X-Large}]}
  - ALTER WAREHOUSE w SET WAREHOUSE_SIZE = '4X-LARGE'
  - {sql: SHOW WAREHOUSES, rows: [{size: 4X-Large}]}
  - {sql: ALTER WAREHOUSE w SET WAREHOUSE_SIZE = '2XLARGE', error: '001422', sqlstate: '22023', text: invalid value '2XLARGE' for property 'WAREHOUSE_SIZE'}
  - {sql: ALTER WAREHOUSE w SET WAREHOUSE_SIZE = HUGE, error: '001422', sqlstate: '22023'}
  - {sql: ALTER WAREHOUSE w SET WAREHOUSE_SIZE = 'X5LARGE' GENERATION = '2', error: '001425', sqlstate: '22023'}

# https://docs.snowflake.com/en/sql-reference/sql/create-warehouse
maximum cluster count of each size:
  - CREATE WAREHOUSE w MAX_CLUSTER_COUNT = 300 GENERATION = '1'
  - {sql: ALTER WAREHOUSE w SET MAX_CLUSTER_COUNT = 301, error: '001422', sqlstate: '22023'}
  - ALTER WAREHOUSE w SET WAREHOUSE_SIZE = MEDIUM
  - {sql: ALTER WAREHOUSE w SET WAREHOUSE_SIZE = LARGE, error: '001425', text: "'MAX_CLUSTER_COUNT'='300' and 'WAREHOUSE_SIZE'='Large'"}
  - ALTER WAREHOUSE w SET WAREHOUSE_SIZE = LARGE MAX_CLUSTER_COUNT = 160
  - {sql: ALTER WAREHOUSE w SET MAX_CLUSTER_COUNT = 161, error: '001425', sqlstate: '22023'}
  - {sql: ALTER WAREHOUSE w SET WAREHOUSE_SIZE = XLARGE MAX_CLUSTER_COUNT = 81, error: '001425', sqlstate: '22023'}
  - ALTER WAREHOUSE w SET WAREHOUSE_SIZE = XLARGE MAX_CLUSTER_COUNT = 80
  - {sql: ALTER WAREHOUSE w SET WAREHOUSE_SIZE = XXLARGE MAX_CLUSTER_COUNT = 41, error: '001425', sqlstate: '22023'}
  - ALTER WAREHOUSE w SET WAREHOUSE_SIZE = XXLARGE MAX_CLUSTER_COUNT = 40
  - {sql: ALTER WAREHOUSE w SET WAREHOUSE_SIZE = XXXLARGE MAX_CLUSTER_COUNT = 21, error: '001425', sqlstate: '22023'}
  - ALTER WAREHOUSE w SET WAREHOUSE_SIZE = XXXLARGE MAX_CLUSTER_COUNT = 20
  - {sql: ALTER WAREHOUSE w SET WAREHOUSE_SIZE = X4LARGE MAX_CLUSTER_COUNT = 11, error: '001425', sqlstate: '22023'}
  - ALTER WAREHOUSE w SET WAREHOUSE_SIZE = X6LARGE MAX_CLUSTER_COUNT = 10
  - {sql: CREATE WAREHOUSE v WAREHOUSE_SIZE = X5LARGE MAX_CLUSTER_COUNT = 11, error: '001425', sqlstate: '22023'}

# https://docs.snowflake.com/en/sql-reference/sql/alter-warehouse
a resize can wait for completion:
  - {sql: CREATE WAREHOUSE w WAREHOUSE_SIZE = SMALL WAIT_FOR_COMPLETION = TRUE, error: '001420', sqlstate: '22023'}
  - CREATE WAREHOUSE w
  - ALTER WAREHOUSE w SET WAREHOUSE_SIZE = SMALL WAIT_FOR_COMPLETION = TRUE
  - {sql: SHOW WAREHOUSES, rows: [{size: Small}]}
  - {sql: ALTER WAREHOUSE w SET WAIT_FOR_COMPLETION = TRUE, error: '999999', text: together with WAREHOUSE_SIZE}
  - {sql: ALTER WAREHOUSE w SET COMMENT = 'c' WAIT_FOR_COMPLETION = FALSE, error: '999999', sqlstate: '99999'}
  - {sql: ALTER WAREHOUSE w SET WAREHOUSE_SIZE = MEDIUM WAIT_FOR_COMPLETION = 1, error: '001008', sqlstate: '22023', text: 'invalid value [1] for parameter ''WAIT_FOR_COMPLETION'''}
  - {sql: ALTER WAREHOUSE w UNSET WAIT_FOR_COMPLETION, error: '000002', sqlstate: 0A000}

# https://docs.snowflake.com/en/sql-reference/sql/create-warehouse
values out of range or of the wrong type:
  - {sql: CREATE WAREHOUSE w AUTO_SUSPEND = -1, error: '001422', sqlstate: '22023'}
  - {sql: CREATE WAREHOUSE w AUTO_SUSPEND = '60', error: '001008', sqlstate: '22023', text: 'invalid value [''60''] for parameter ''AUTO_SUSPEND'''}
  - {sql: CREATE WAREHOUSE w AUTO_RESUME = 'yes', error: '001008', sqlstate: '22023', text: 'invalid value [''yes''] for parameter ''AUTO_RESUME'''}
  - {sql: CREATE WAREHOUSE w MAX_CLUSTER_COUNT = 0, error: '001422', sqlstate: '22023'}
  - {sql: CREATE WAREHOUSE w MIN_CLUSTER_COUNT = 2, error: '001425', text: "'MAX_CLUSTER_COUNT'='1' and 'MIN_CLUSTER_COUNT'='2'"}
  - {sql: CREATE WAREHOUSE w SCALING_POLICY = FAST, error: '001422', sqlstate: '22023'}
  - {sql: CREATE WAREHOUSE w QUERY_ACCELERATION_MAX_SCALE_FACTOR = 101, error: '001422', sqlstate: '22023'}
  - {sql: CREATE WAREHOUSE w STATEMENT_TIMEOUT_IN_SECONDS = 604801, error: '001008', sqlstate: '22023'}
  - {sql: CREATE WAREHOUSE w MAX_CONCURRENCY_LEVEL = 0, error: '001008', sqlstate: '22023'}
  - {sql: CREATE WAREHOUSE w GENERATION = '3', error: '001422', sqlstate: '22023'}
  - {sql: CREATE WAREHOUSE w WAREHOUSE_TYPE = 'FAST', error: '001422', sqlstate: '22023'}
  - {sql: SHOW WAREHOUSES, rows: []}

# https://docs.snowflake.com/en/sql-reference/sql/create-warehouse
invalid syntax is rejected:
  - {sql: CREATE TRANSIENT WAREHOUSE w, error: '001003', sqlstate: '42000'}
  - {sql: CREATE WAREHOUSE w COLOUR = 1, error: '001420', text: for 'WAREHOUSE'}
  - {sql: CREATE WAREHOUSE w DATA_RETENTION_TIME_IN_DAYS = 1, error: '001420', sqlstate: '22023'}
  - {sql: 'CREATE WAREHOUSE w COMMENT = ''a'',', error: '001003', sqlstate: '42000'}
  - {sql: DROP WAREHOUSE w CASCADE, error: '001003', sqlstate: '42000'}
  - {sql: UNDROP WAREHOUSE w, error: '001003', sqlstate: '42000'}
  - {sql: SHOW WAREHOUSES STARTS WITH 'W', error: '001003', sqlstate: '42000'}
  - {sql: SHOW WAREHOUSES HISTORY, error: '001003', sqlstate: '42000'}
  - {sql: SHOW TERSE WAREHOUSES, error: '001003', text: unexpected 'TERSE'}
  - {sql: SHOW WAREHOUSES IN SCHEMA, error: '001003', sqlstate: '42000'}

# https://docs.snowflake.com/en/sql-reference/sql/alter-warehouse
set and unset:
  - CREATE WAREHOUSE w WAREHOUSE_SIZE = LARGE AUTO_SUSPEND = 60 COMMENT = 'c' MAX_CLUSTER_COUNT = 2
  - ALTER WAREHOUSE w SET WAREHOUSE_SIZE = 'XLARGE' AUTO_SUSPEND = 300, COMMENT = 'd'
  - {sql: SHOW WAREHOUSES, rows: [{size: X-Large, auto_suspend: 300, comment: d, updated_on: 1800000002000, created_on: 1800000001000}]}
  - ALTER WAREHOUSE w UNSET AUTO_SUSPEND, COMMENT, MAX_CLUSTER_COUNT
  - {sql: SHOW WAREHOUSES, rows: [{auto_suspend: null, comment: '', max_cluster_count: 1}]}
  - {sql: ALTER WAREHOUSE w UNSET WAREHOUSE_SIZE, error: '000002', text: "Unsupported feature 'UNSET'"}
  - {sql: ALTER WAREHOUSE w SET INITIALLY_SUSPENDED = TRUE, error: '001420', sqlstate: '22023'}
  - {sql: ALTER WAREHOUSE w UNSET INITIALLY_SUSPENDED, error: '001420', sqlstate: '22023'}
  - {sql: ALTER WAREHOUSE IF EXISTS nope SET INITIALLY_SUSPENDED = TRUE, error: '001420', sqlstate: '22023'}
  - {sql: ALTER WAREHOUSE w UNSET AUTO_SUSPEND COMMENT, error: '001003', sqlstate: '42000'}
  - ALTER WAREHOUSE w SET STATEMENT_TIMEOUT_IN_SECONDS = 5
  - ALTER WAREHOUSE w UNSET STATEMENT_TIMEOUT_IN_SECONDS
  - {sql: SHOW PARAMETERS LIKE 'STATEMENT_TIMEOUT%' IN WAREHOUSE w, rows: [{value: '172800', level: ''}]}

# https://docs.snowflake.com/en/sql-reference/sql/alter-warehouse
suspend and resume:
  - CREATE WAREHOUSE w
  - {sql: ALTER WAREHOUSE w RESUME, error: '090063', sqlstate: '22000'}
  - ALTER WAREHOUSE w RESUME IF SUSPENDED
  - ALTER WAREHOUSE w SUSPEND
  - {sql: SHOW WAREHOUSES, rows: [{state: SUSPENDED, suspended: '1', actives: ''}]}
  - {sql: ALTER WAREHOUSE w SUSPEND, error: '090064', sqlstate: '22000'}
  - ALTER WAREHOUSE w RESUME
  - {sql: SHOW WAREHOUSES, rows: [{state: STARTED, resumed_on: 1800000007000}]}
  - {sql: ALTER WAREHOUSE w ABORT ALL QUERIES, status: Statement executed successfully., effect: []}
  - {sql: ALTER WAREHOUSE w UNSET DCM PROJECT, error: '000002', sqlstate: 0A000, text: DCM PROJECT}
  - {sql: ALTER WAREHOUSE w STOP, error: '001003', sqlstate: '42000'}

# https://docs.snowflake.com/en/sql-reference/sql/alter-warehouse
operations that each privilege allows:
  - CREATE WAREHOUSE w
  - GRANT OPERATE ON WAREHOUSE w TO ROLE r2
  - {as: R2, sql: ALTER WAREHOUSE w SUSPEND}
  - {sql: ALTER WAREHOUSE w SET COMMENT = 'c', error: '003001', text: "warehouse 'W'. Your primary role R2 must have MODIFY"}
  - {sql: USE WAREHOUSE w, error: '003001', sqlstate: '42501'}
  - {sql: DESCRIBE WAREHOUSE w, rows: [{name: W, kind: WAREHOUSE}]}
  - {as: R, sql: 'GRANT MODIFY, USAGE ON WAREHOUSE w TO ROLE r2'}
  - {as: R2, sql: ALTER WAREHOUSE w SET COMMENT = 'c'}
  - USE WAREHOUSE w
  - {sql: ALTER WAREHOUSE w RENAME TO v, error: '003001', sqlstate: '42501'}
  - {sql: DROP WAREHOUSE w, error: '003001', sqlstate: '42501'}
  - {as: R, sql: ALTER WAREHOUSE w RENAME TO v}
  - DROP WAREHOUSE v

# https://docs.snowflake.com/en/sql-reference/sql/alter-warehouse
assigning a resource monitor requires ACCOUNTADMIN:
  - CREATE WAREHOUSE w
  - {sql: ALTER WAREHOUSE w SET RESOURCE_MONITOR = "rm", error: '003001', sqlstate: '42501'}
  - {sql: ALTER WAREHOUSE w UNSET RESOURCE_MONITOR, error: '003001', sqlstate: '42501'}
  - {as: ACCOUNTADMIN, sql: ALTER WAREHOUSE w SET RESOURCE_MONITOR = "rm", error: '002003', text: Resource monitor '"rm"'}
  - ALTER WAREHOUSE w UNSET RESOURCE_MONITOR

# https://docs.snowflake.com/en/sql-reference/sql/create-warehouse
snowpark-optimized:
  - CREATE WAREHOUSE w WAREHOUSE_TYPE = 'SNOWPARK-OPTIMIZED'
  - {sql: SHOW WAREHOUSES, rows: [{type: SNOWPARK-OPTIMIZED, size: Medium, resource_constraint: MEMORY_16X, generation: null}]}
  - ALTER WAREHOUSE w SET RESOURCE_CONSTRAINT = 'MEMORY_1X' WAREHOUSE_SIZE = 'XSMALL'
  - {sql: ALTER WAREHOUSE w SET RESOURCE_CONSTRAINT = 'MEMORY_16X', error: '001425', sqlstate: '22023'}
  - {sql: ALTER WAREHOUSE w SET GENERATION = '2', error: '001425', sqlstate: '22023'}
  - {sql: ALTER WAREHOUSE w SET ENABLE_QUERY_ACCELERATION = TRUE, error: '001425', sqlstate: '22023'}
  - ALTER WAREHOUSE w SET WAREHOUSE_TYPE = 'STANDARD'
  - {sql: SHOW WAREHOUSES, rows: [{type: STANDARD, generation: '2', resource_constraint: STANDARD_GEN_2}]}
  - {sql: CREATE WAREHOUSE v RESOURCE_CONSTRAINT = 'MEMORY_1X', error: '001425', sqlstate: '22023'}
  - ALTER WAREHOUSE w UNSET WAREHOUSE_TYPE

# https://docs.snowflake.com/en/sql-reference/sql/create-warehouse
adaptive and interactive:
  - CREATE WAREHOUSE a WAREHOUSE_TYPE = 'ADAPTIVE' MAX_QUERY_PERFORMANCE_LEVEL = 'LARGE' QUERY_THROUGHPUT_MULTIPLIER = 2
  - {sql: SHOW WAREHOUSES LIKE 'a', rows: [{type: ADAPTIVE, size: null, max_query_performance_level: Large, query_throughput_multiplier: 2}]}
  - {sql: CREATE WAREHOUSE b WAREHOUSE_TYPE = 'ADAPTIVE' WAREHOUSE_SIZE = SMALL, error: '001425', sqlstate: '22023'}
  - {sql: CREATE WAREHOUSE b MAX_QUERY_PERFORMANCE_LEVEL = 'LARGE', error: '001425', sqlstate: '22023'}
  - CREATE INTERACTIVE WAREHOUSE i AUTO_SUSPEND = 86400
  - {sql: SHOW WAREHOUSES LIKE 'i', rows: [{type: INTERACTIVE, size: X-Small, scaling_policy: null}]}
  - CREATE INTERACTIVE WAREHOUSE never AUTO_SUSPEND = 0
  - {sql: SHOW WAREHOUSES LIKE 'never', rows: [{auto_suspend: null}]}
  - {sql: CREATE INTERACTIVE WAREHOUSE k AUTO_SUSPEND = 3599, error: '001422', sqlstate: '22023'}
  - CREATE INTERACTIVE WAREHOUSE k
  - {sql: SHOW WAREHOUSES LIKE 'k', rows: [{auto_suspend: 3600}]}
  - {sql: ALTER WAREHOUSE i SET WAREHOUSE_TYPE = 'STANDARD', error: '001422', sqlstate: '22023'}
  - {sql: CREATE OR ALTER WAREHOUSE i COMMENT = 'c', error: '001422', sqlstate: '22023'}
  - {sql: CREATE INTERACTIVE WAREHOUSE j WAREHOUSE_TYPE = 'STANDARD', error: '999999', text: duplicate property}
  - {sql: CREATE INTERACTIVE WAREHOUSE j FALLBACK_WAREHOUSE = nope, error: '002003', text: Warehouse 'NOPE'}
  - CREATE WAREHOUSE f
  - ALTER WAREHOUSE i SET FALLBACK_WAREHOUSE = f
  - {sql: SHOW PARAMETERS LIKE 'FALLBACK%' IN WAREHOUSE i, rows: [{value: F, level: WAREHOUSE}]}
  - {sql: ALTER WAREHOUSE f SET FALLBACK_WAREHOUSE = i, error: '001425', sqlstate: '22023'}
  - {sql: ALTER WAREHOUSE i ADD TABLES (d.s.t), error: '002003', text: Database 'D'}
  - {sql: CREATE INTERACTIVE WAREHOUSE j TABLES (d.s.t), error: '002003', text: Database 'D'}

# https://docs.snowflake.com/en/sql-reference/sql/create-warehouse
an adaptive warehouse is enabled and disabled:
  - CREATE WAREHOUSE a WAREHOUSE_TYPE = 'ADAPTIVE'
  - CREATE OR ALTER WAREHOUSE a WAREHOUSE_TYPE = 'ADAPTIVE' COMMENT = 'c'
  - {sql: SHOW WAREHOUSES, rows: [{comment: c, max_cluster_count: null, scaling_policy: null}]}
  - {sql: SHOW WAREHOUSES, rows: [{state: ENABLED}]}
  - ALTER WAREHOUSE a DISABLE
  - {sql: SHOW WAREHOUSES, rows: [{state: DISABLED}]}
  - ALTER WAREHOUSE a SET COMMENT = 'c'
  - {sql: SHOW WAREHOUSES, rows: [{state: DISABLED}]}
  - GRANT MODIFY ON WAREHOUSE a TO ROLE r2
  - {as: R2, sql: ALTER WAREHOUSE a ENABLE, error: '003001', text: OPERATE}
  - {as: R, sql: GRANT OPERATE ON WAREHOUSE a TO ROLE r2}
  - {as: R2, sql: ALTER WAREHOUSE a ENABLE}
  - {sql: SHOW WAREHOUSES, rows: [{state: ENABLED}]}
  - {as: R, sql: ALTER WAREHOUSE a SET WAREHOUSE_TYPE = STANDARD}
  - {sql: SHOW WAREHOUSES, rows: [{state: STARTED}]}
  - {sql: ALTER WAREHOUSE a DISABLE, error: '999999', text: adaptive warehouses only}
  - ALTER WAREHOUSE a SUSPEND
  - ALTER WAREHOUSE a SET WAREHOUSE_TYPE = ADAPTIVE
  - {sql: SHOW WAREHOUSES, rows: [{state: ENABLED}]}

# https://docs.snowflake.com/en/sql-reference/sql/alter-warehouse
privileges for changing the tables of an interactive warehouse:
  - CREATE INTERACTIVE WAREHOUSE i
  - {sql: SHOW WAREHOUSES, rows: [{auto_suspend: 3600, auto_resume: 'false', max_cluster_count: 1}]}
  - {sql: ALTER WAREHOUSE i SET MAX_CLUSTER_COUNT = 11, error: '001425', sqlstate: '22023'}
  - GRANT OPERATE ON WAREHOUSE i TO ROLE r2
  - {as: R2, sql: ALTER WAREHOUSE i ADD TABLES (t), error: '003001', text: must have MANAGE ATTACHED TABLES}
  - {as: R, sql: GRANT MODIFY ON WAREHOUSE i TO ROLE r2}
  - {as: R2, sql: ALTER WAREHOUSE i ADD TABLES (d.s.t), error: '002003', sqlstate: '02000'}
  - {as: R, sql: GRANT MANAGE ATTACHED TABLES ON WAREHOUSE i TO ROLE supplier}
  - {as: SUPPLIER, sql: ALTER WAREHOUSE i DROP TABLES (d.s.t), error: '002003', sqlstate: '02000'}
  - {sql: ALTER WAREHOUSE i SET COMMENT = 'c', error: '003001', text: must have MODIFY}
  - {as: ACCOUNTADMIN, sql: REVOKE MANAGE ATTACHED TABLES ON WAREHOUSE i FROM ROLE supplier}
  - GRANT MANAGE WAREHOUSES ON ACCOUNT TO ROLE supplier
  - {as: SUPPLIER, sql: ALTER WAREHOUSE i ADD TABLES (d.s.t), error: '002003', sqlstate: '02000'}
  - {as: R, sql: CREATE WAREHOUSE w}
  - {sql: ALTER WAREHOUSE w ADD TABLES (t), error: '999999', text: interactive warehouses only}

# https://docs.snowflake.com/en/sql-reference/sql/create-or-alter
create or alter keeps the running state and resets the rest:
  - CREATE WAREHOUSE w AUTO_SUSPEND = 60 COMMENT = 'c' INITIALLY_SUSPENDED = TRUE
  - CREATE OR ALTER WAREHOUSE w WAREHOUSE_SIZE = SMALL
  - {sql: SHOW WAREHOUSES, rows: [{auto_suspend: 600, comment: '', size: Small, state: SUSPENDED, created_on: 1800000001000}]}

# https://docs.snowflake.com/en/sql-reference/sql/create-warehouse
Standard edition lacks columns and features:
  - {edition: STANDARD}
  - CREATE WAREHOUSE w
  - {sql: CREATE WAREHOUSE v MAX_CLUSTER_COUNT = 2, error: '001423', text: "feature 'MULTI_CLUSTER_WAREHOUSES' not enabled"}
  - {sql: ALTER WAREHOUSE w SET ENABLE_QUERY_ACCELERATION = TRUE, error: '001423', sqlstate: '22023'}
  - ALTER WAREHOUSE w SET ENABLE_QUERY_ACCELERATION = FALSE
  - sql: SHOW WAREHOUSES
    columns: [name, state, type, size, running, queued, is_default, is_current, auto_suspend, auto_resume, available,
              provisioning, quiescing, other, created_on, resumed_on, updated_on, owner, comment,
              enable_query_acceleration, query_acceleration_max_scale_factor, resource_monitor, actives, pendings, failed,
              suspended, uuid, owner_role_type, resource_constraint, generation, query_throughput_multiplier,
              max_query_performance_level, tables]

# https://docs.snowflake.com/en/sql-reference/sql/show-warehouses
visibility:
  - CREATE WAREHOUSE w
  - {as: SUPPLIER, sql: SHOW WAREHOUSES, rows: []}
  - {sql: CREATE WAREHOUSE w, error: '003001', sqlstate: '42501'}
  - {sql: USE WAREHOUSE w, error: '002043', sqlstate: '02000'}
  - {as: ACCOUNTADMIN, sql: 'GRANT MANAGE WAREHOUSES, CREATE WAREHOUSE ON ACCOUNT TO ROLE supplier'}
  - {as: SUPPLIER, sql: SHOW WAREHOUSES, rows: [{name: W}]}
  - {sql: CREATE WAREHOUSE w, error: '002002', sqlstate: '42710'}
  - ALTER WAREHOUSE w SUSPEND
  - ALTER WAREHOUSE w SET COMMENT = 'managed'
  - {sql: DROP WAREHOUSE w, error: '003001', sqlstate: '42501'}

# https://docs.snowflake.com/en/user-guide/warehouses-overview#label-auto-suspend-and-auto-resume
an idle warehouse suspends itself:
  - CREATE WAREHOUSE w AUTO_SUSPEND = 60
  - CREATE WAREHOUSE never AUTO_SUSPEND = 0
  - {later: 59, sql: SHOW WAREHOUSES, rows: [{name: NEVER, state: STARTED}, {name: W, state: STARTED}]}
  - {later: 10, sql: SHOW WAREHOUSES LIKE 'W', rows: [{name: W, state: SUSPENDED, started_clusters: 0, running: 0, queued: 0}]}
  - {sql: ALTER WAREHOUSE w SUSPEND, error: '090064', sqlstate: '22000', text: Invalid state. Warehouse 'W' cannot be suspended}
  - {sql: ALTER WAREHOUSE w RESUME, status: Statement executed successfully.}
  - {later: 30, sql: SHOW WAREHOUSES LIKE 'W', rows: [{state: STARTED, resumed_on: 1800000073000}]}
  - {later: 90, sql: SHOW WAREHOUSES LIKE 'W', rows: [{state: SUSPENDED}]}
  - {later: 86400, sql: SHOW WAREHOUSES LIKE 'NEVER', rows: [{state: STARTED}]}
  - {sql: ALTER WAREHOUSE w RESUME IF SUSPENDED, status: Statement executed successfully.}
  - {sql: SHOW WAREHOUSES, rows: [{name: NEVER, state: STARTED}, {name: W, state: STARTED}]}

# https://docs.snowflake.com/en/sql-reference/sql/create-adaptive-warehouse
adaptive warehouses by name:
  - {sql: CREATE ADAPTIVE WAREHOUSE a, status: Warehouse A successfully created.}
  - sql: SHOW WAREHOUSES
    rows:
      - {type: ADAPTIVE, state: ENABLED, size: null, max_query_performance_level: X-Large, query_throughput_multiplier: 2,
      auto_suspend: null, auto_resume: null, resource_constraint: null, generation: null}
  - sql: CREATE ADAPTIVE WAREHOUSE b WITH MAX_QUERY_PERFORMANCE_LEVEL = 'LARGE' QUERY_THROUGHPUT_MULTIPLIER = 4 COMMENT = 'c'
    status: Warehouse B successfully created.
  - sql: ALTER WAREHOUSE b SET MAX_QUERY_PERFORMANCE_LEVEL = 'XXLARGE' QUERY_THROUGHPUT_MULTIPLIER = 0
    effect:
      - 'alter WAREHOUSE B {MAX_QUERY_PERFORMANCE_LEVEL: ''Large'' -> ''2X-Large'', QUERY_THROUGHPUT_MULTIPLIER: 4 -> 0,
      UPDATED_ON: 1800000003000 -> 1800000004000}'
  - sql: CREATE OR ALTER WAREHOUSE b WAREHOUSE_TYPE = 'ADAPTIVE' COMMENT = 'd'
    effect:
      - 'alter WAREHOUSE B {COMMENT: ''c'' -> ''d'', MAX_QUERY_PERFORMANCE_LEVEL: ''2X-Large'' -> ''X-Large'', QUERY_THROUGHPUT_MULTIPLIER:
      0 -> 2, UPDATED_ON: 1800000004000 -> 1800000005000}'
  - sql: CREATE ADAPTIVE WAREHOUSE c QUERY_THROUGHPUT_MULTIPLIER = 1
    error: '001422'
    sqlstate: '22023'
    text: invalid value '1' for property 'QUERY_THROUGHPUT_MULTIPLIER'
  - sql: CREATE ADAPTIVE WAREHOUSE c WAREHOUSE_SIZE = 'SMALL'
    error: '001425'
    sqlstate: '22023'
    text: invalid property combination 'WAREHOUSE_TYPE'='ADAPTIVE' and 'WAREHOUSE_SIZE'='Small'
  - sql: CREATE ADAPTIVE WAREHOUSE c AUTO_SUSPEND = 60
    error: '001425'
    sqlstate: '22023'
    text: invalid property combination 'WAREHOUSE_TYPE'='ADAPTIVE' and 'AUTO_SUSPEND'='60'
  - sql: CREATE ADAPTIVE WAREHOUSE c MAX_QUERY_PERFORMANCE_LEVEL = 'HUGE'
    error: '001422'
    sqlstate: '22023'
    text: invalid value 'HUGE' for property 'MAX_QUERY_PERFORMANCE_LEVEL'
  - sql: CREATE ADAPTIVE INTERACTIVE WAREHOUSE c
    error: '001003'
    sqlstate: '42000'
    text: syntax error line 1 at position 16 unexpected 'INTERACTIVE'
  - sql: ALTER WAREHOUSE a SUSPEND
    error: '999999'
    sqlstate: '99999'
    text: Adaptive warehouses are enabled and disabled instead of resumed and suspended
  - sql: ALTER WAREHOUSE a RESUME IF SUSPENDED
    error: '999999'
    sqlstate: '99999'
    text: Adaptive warehouses are enabled and disabled instead of resumed and suspended
  - sql: ALTER WAREHOUSE a SET AUTO_SUSPEND = 60
    error: '001425'
    sqlstate: '22023'
    text: invalid property combination 'WAREHOUSE_TYPE'='ADAPTIVE' and 'AUTO_SUSPEND'='60'
  - CREATE WAREHOUSE s WAREHOUSE_TYPE = 'SNOWPARK-OPTIMIZED'
  - sql: ALTER WAREHOUSE s SET WAREHOUSE_TYPE = 'ADAPTIVE'
    error: '001422'
    sqlstate: '22023'
    text: invalid value 'ADAPTIVE' for property 'WAREHOUSE_TYPE'
  - sql: ALTER WAREHOUSE a SET WAREHOUSE_TYPE = 'SNOWPARK-OPTIMIZED'
    error: '001422'
    sqlstate: '22023'
    text: invalid value 'SNOWPARK-OPTIMIZED' for property 'WAREHOUSE_TYPE'
  - CREATE WAREHOUSE x WAREHOUSE_SIZE = 'X5LARGE'
  - sql: ALTER WAREHOUSE x SET WAREHOUSE_TYPE = 'ADAPTIVE'
    error: '001422'
    sqlstate: '22023'
    text: invalid value 'ADAPTIVE' for property 'WAREHOUSE_TYPE'
  - CREATE WAREHOUSE m WAREHOUSE_SIZE = 'MEDIUM' MAX_CLUSTER_COUNT = 3
  - {sql: ALTER WAREHOUSE m SET WAREHOUSE_TYPE = 'ADAPTIVE', status: Statement executed successfully.}
  - {sql: SHOW WAREHOUSES LIKE 'M', rows: [{type: ADAPTIVE, max_query_performance_level: Medium, query_throughput_multiplier: 3}]}

# https://docs.snowflake.com/en/user-guide/interactive
interactive warehouses by name:
  - {sql: CREATE INTERACTIVE WAREHOUSE i WAREHOUSE_SIZE = 'SMALL' AUTO_SUSPEND = 90000, status: Warehouse I successfully created.}
  - {sql: SHOW WAREHOUSES LIKE 'I', rows: [{type: INTERACTIVE, state: STARTED, size: Small, auto_suspend: 90000, scaling_policy: null}]}
  - sql: ALTER WAREHOUSE i SET AUTO_SUSPEND = 3600
    effect: ['alter WAREHOUSE I {AUTO_SUSPEND: 90000 -> 3600, UPDATED_ON: 1800000001000 -> 1800000003000}']
  - sql: ALTER WAREHOUSE i SET STATEMENT_TIMEOUT_IN_SECONDS = 3
    effect: ['alter WAREHOUSE I {UPDATED_ON: 1800000003000 -> 1800000004000, STATEMENT_TIMEOUT_IN_SECONDS: None -> 3}']
  - sql: ALTER WAREHOUSE i SET STATEMENT_TIMEOUT_IN_SECONDS = 60
    effect: ['alter WAREHOUSE I {UPDATED_ON: 1800000004000 -> 1800000005000, STATEMENT_TIMEOUT_IN_SECONDS: 3 -> 5}']
  - sql: ALTER WAREHOUSE i SET WAREHOUSE_SIZE = 'X4LARGE'
    effect: ['alter WAREHOUSE I {WAREHOUSE_SIZE: ''Small'' -> ''4X-Large'', UPDATED_ON: 1800000005000 -> 1800000006000}']
  - sql: ALTER WAREHOUSE i SET WAREHOUSE_SIZE = 'X5LARGE'
    error: '001425'
    sqlstate: '22023'
    text: invalid property combination 'WAREHOUSE_TYPE'='INTERACTIVE' and 'WAREHOUSE_SIZE'='5X-Large'
  - sql: ALTER WAREHOUSE i SET WAREHOUSE_TYPE = 'ADAPTIVE'
    error: '001422'
    sqlstate: '22023'
    text: invalid value 'ADAPTIVE' for property 'WAREHOUSE_TYPE'
  - sql: ALTER WAREHOUSE i SET SCALING_POLICY = 'ECONOMY'
    error: '001425'
    sqlstate: '22023'
    text: invalid property combination 'WAREHOUSE_TYPE'='INTERACTIVE' and 'SCALING_POLICY'='ECONOMY'
  - sql: ALTER WAREHOUSE i SET ENABLE_QUERY_ACCELERATION = TRUE
    error: '001425'
    sqlstate: '22023'
    text: invalid property combination 'WAREHOUSE_TYPE'='INTERACTIVE' and 'ENABLE_QUERY_ACCELERATION'='TRUE'
  - CREATE DATABASE d
  - CREATE TABLE d.public.t (c NUMBER(38,0))
  - {sql: ALTER WAREHOUSE i ADD TABLES (d.public.t), error: '999999', sqlstate: '99999', text: Table 'D.PUBLIC.T' is not an interactive table}
  - sql: CREATE INTERACTIVE WAREHOUSE j TABLES (d.public.t)
    error: '999999'
    sqlstate: '99999'
    text: Table 'D.PUBLIC.T' is not an interactive table
  - {sql: CREATE INTERACTIVE WAREHOUSE j TABLES (), error: '001003', sqlstate: '42000', text: syntax error line 1 at position 39 unexpected ')'}

# https://docs.snowflake.com/release-notes/bcr-bundles/2026_03/bcr-2250
default generation and query acceleration:
  - CREATE WAREHOUSE w GENERATION = '1' ENABLE_QUERY_ACCELERATION = FALSE
  - ALTER WAREHOUSE w SET MAX_CLUSTER_COUNT = 2
  - {sql: SHOW WAREHOUSES, rows: [{generation: '1', enable_query_acceleration: 'false'}]}
  - ALTER WAREHOUSE w UNSET GENERATION, ENABLE_QUERY_ACCELERATION
  - {sql: SHOW WAREHOUSES, rows: [{generation: '2', enable_query_acceleration: 'true'}]}
  - CREATE WAREHOUSE x WAREHOUSE_SIZE = X5LARGE
  - {sql: SHOW WAREHOUSES LIKE 'x', rows: [{generation: '1'}]}

# https://docs.snowflake.com/en/user-guide/warehouses-gen2
generations:
  - {sql: CREATE WAREHOUSE w GENERATION = '2', status: Warehouse W successfully created.}
  - sql: SHOW WAREHOUSES
    rows:
      - {generation: '2', resource_constraint: STANDARD_GEN_2, enable_query_acceleration: 'true', query_acceleration_max_scale_factor: 8}
  - sql: ALTER WAREHOUSE w SET GENERATION = '1'
    effect: ['alter WAREHOUSE W {GENERATION: ''2'' -> ''1'', UPDATED_ON: 1800000001000 -> 1800000003000}']
  - sql: ALTER WAREHOUSE w SET RESOURCE_CONSTRAINT = 'MEMORY_16X' WAREHOUSE_TYPE = 'SNOWPARK-OPTIMIZED' WAREHOUSE_SIZE = 'MEDIUM'
    effect:
      - 'alter WAREHOUSE W {WAREHOUSE_TYPE: ''STANDARD'' -> ''SNOWPARK-OPTIMIZED'', WAREHOUSE_SIZE: ''X-Small'' -> ''Medium'',
      ENABLE_QUERY_ACCELERATION: True -> False, RESOURCE_CONSTRAINT: None -> ''MEMORY_16X'', GENERATION: ''1'' -> None,
      UPDATED_ON: 1800000003000 -> 1800000004000}'
  - {sql: CREATE WAREHOUSE v GENERATION = 2, error: '001008', sqlstate: '22023', text: 'invalid value [2] for parameter ''GENERATION'''}
  - sql: CREATE WAREHOUSE v RESOURCE_CONSTRAINT = 'STANDARD_GEN_2'
    error: '000682'
    sqlstate: '99999'
    text: cannot set resource constraint to 'STANDARD_GEN_2'. use the generation property instead
  - sql: CREATE WAREHOUSE v GENERATION = '2' WAREHOUSE_SIZE = 'X6LARGE'
    error: '001425'
    sqlstate: '22023'
    text: invalid property combination 'GENERATION'='2' and 'WAREHOUSE_SIZE'='6X-Large'
  - sql: CREATE WAREHOUSE v RESOURCE_CONSTRAINT = 'MEMORY_2X'
    error: '001422'
    sqlstate: '22023'
    text: invalid value 'MEMORY_2X' for property 'RESOURCE_CONSTRAINT'

# https://docs.snowflake.com/en/user-guide/intro-editions
Standard edition has no adaptive warehouses:
  - {edition: STANDARD}
  - {sql: CREATE ADAPTIVE WAREHOUSE a, error: '000002', sqlstate: 0A000, text: Unsupported feature 'ADAPTIVE WAREHOUSE'}
  - {sql: CREATE WAREHOUSE a WAREHOUSE_TYPE = 'ADAPTIVE', error: '000002', sqlstate: 0A000, text: Unsupported feature 'ADAPTIVE WAREHOUSE'}
  - CREATE WAREHOUSE w
  - {sql: ALTER WAREHOUSE w SET WAREHOUSE_TYPE = 'ADAPTIVE', error: '000002', sqlstate: 0A000, text: Unsupported feature 'ADAPTIVE WAREHOUSE'}
  - sql: ALTER WAREHOUSE w SET SCALING_POLICY = 'ECONOMY'
    error: '001423'
    sqlstate: '22023'
    text: invalid property 'SCALING_POLICY'; feature 'MULTI_CLUSTER_WAREHOUSES' not enabled

# https://docs.snowflake.com/en/sql-reference/sql/alter-warehouse
effects and messages of alter:
  - CREATE WAREHOUSE w AUTO_SUSPEND = 60
  - sql: ALTER WAREHOUSE w SET AUTO_RESUME = FALSE MIN_CLUSTER_COUNT = 2 MAX_CLUSTER_COUNT = 4 SCALING_POLICY = 'ECONOMY'
    effect:
      - 'alter WAREHOUSE W {MAX_CLUSTER_COUNT: 1 -> 4, MIN_CLUSTER_COUNT: 1 -> 2, SCALING_POLICY: ''STANDARD'' -> ''ECONOMY'',
      AUTO_RESUME: True -> False, UPDATED_ON: 1800000001000 -> 1800000002000}'
  - sql: ALTER WAREHOUSE w SET MAX_CONCURRENCY_LEVEL = 4 STATEMENT_QUEUED_TIMEOUT_IN_SECONDS = 30
    effect:
      - 'alter WAREHOUSE W {UPDATED_ON: 1800000002000 -> 1800000003000, MAX_CONCURRENCY_LEVEL: None -> 4, STATEMENT_QUEUED_TIMEOUT_IN_SECONDS:
      None -> 30}'
  - {sql: ALTER WAREHOUSE w SUSPEND, effect: ['alter WAREHOUSE W {STATE: ''STARTED'' -> ''SUSPENDED'', UPDATED_ON: 1800000003000 -> 1800000004000}']}
  - later: 5
    sql: ALTER WAREHOUSE w RESUME
    effect:
      - 'alter WAREHOUSE W {STATE: ''SUSPENDED'' -> ''STARTED'', RESUMED_ON: 1800000001000 -> 1800000009000, UPDATED_ON:
      1800000004000 -> 1800000009000}'
  - sql: ALTER WAREHOUSE w UNSET AUTO_RESUME, MAX_CONCURRENCY_LEVEL
    effect:
      - 'alter WAREHOUSE W {AUTO_RESUME: False -> True, UPDATED_ON: 1800000009000 -> 1800000010000, MAX_CONCURRENCY_LEVEL: 4 -> None}'
  - {sql: COMMENT ON WAREHOUSE w IS 'c', effect: ['alter WAREHOUSE W {COMMENT: '''' -> ''c'', UPDATED_ON: 1800000010000 -> 1800000011000}']}
  - CREATE WAREHOUSE v
  - {sql: ALTER WAREHOUSE w RENAME TO v, error: '002002', sqlstate: '42710', text: Object 'V' already exists}
  - {sql: ALTER WAREHOUSE w RENAME TO u, effect: ['alter WAREHOUSE W {name: ''W'' -> ''U''}']}
  - {sql: ALTER WAREHOUSE w SUSPEND, error: '002003', sqlstate: '02000', text: Warehouse 'W' does not exist or not authorized}
  - {sql: ALTER WAREHOUSE IF EXISTS w SUSPEND, status: Statement executed successfully.}
  - {sql: CREATE WAREHOUSE IF NOT EXISTS u, status: 'U already exists, statement succeeded.'}
  - {sql: CREATE OR REPLACE WAREHOUSE u, status: Warehouse U successfully created.}
  - {sql: DROP WAREHOUSE u, status: U successfully dropped.}
  - {sql: DROP WAREHOUSE IF EXISTS u, status: Drop statement executed successfully (U already dropped).}
  - {sql: DROP WAREHOUSE u, error: '002003', sqlstate: '02000', text: Warehouse 'U' does not exist or not authorized}

# https://docs.snowflake.com/en/sql-reference/sql/create-warehouse
query acceleration can be disabled explicitly for Snowpark:
  - CREATE WAREHOUSE w WAREHOUSE_TYPE = 'SNOWPARK-OPTIMIZED' ENABLE_QUERY_ACCELERATION = FALSE
  - ALTER WAREHOUSE w SET ENABLE_QUERY_ACCELERATION = FALSE
  - {sql: SHOW WAREHOUSES, rows: [{enable_query_acceleration: 'false'}]}

# seen: the setup script of Snowflake's quickstart "Zero to Snowflake"
commas between properties:
  - CREATE WAREHOUSE w WAREHOUSE_SIZE = SMALL, AUTO_SUSPEND = 60 AUTO_RESUME = FALSE, STATEMENT_TIMEOUT_IN_SECONDS = 5
  - {sql: SHOW WAREHOUSES, rows: [{size: Small, auto_suspend: 60, auto_resume: 'false'}]}

# seen: the migration guide of the Terraform provider 2.23, and the changelog of Snowplane 0.1.1
an account whose default type is ADAPTIVE:
  - {default_warehouse_type: ADAPTIVE}
  - CREATE WAREHOUSE a WAREHOUSE_SIZE = SMALL AUTO_SUSPEND = 60 INITIALLY_SUSPENDED = TRUE
  - CREATE WAREHOUSE s WAREHOUSE_TYPE = STANDARD WAREHOUSE_SIZE = SMALL AUTO_SUSPEND = 60
  - ALTER WAREHOUSE s SET COMMENT = 'c'
  - sql: SHOW WAREHOUSES
    rows: [{type: ADAPTIVE, size: null, auto_suspend: null}, {type: STANDARD, size: Small, auto_suspend: 60}]
  - ALTER WAREHOUSE s UNSET WAREHOUSE_TYPE
  - {sql: SHOW WAREHOUSES LIKE 'S', rows: [{type: ADAPTIVE}]}
