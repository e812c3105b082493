# Expected statements for Warehouse.
default_deletion_policy: Delete
renamable: true
limited_only_by_allow_lists: true
requires_recreation:
  an interactive warehouse cannot be converted: [warehouseType]

cases:
- case: create with only a name
  spec: {name: WH}
  create: CREATE WAREHOUSE "WH" WAREHOUSE_TYPE = 'STANDARD'
- case: properties follow declaration order
  spec: {name: WH, warehouseSize: LARGE, autoSuspend: 60, initiallySuspended: true}
  create: CREATE WAREHOUSE "WH" WAREHOUSE_TYPE = 'STANDARD' WAREHOUSE_SIZE = 'LARGE' AUTO_SUSPEND = 60 INITIALLY_SUSPENDED = TRUE
- case: create a Snowpark-optimized warehouse with constraint, monitor and timeout
  spec: {name: SP, warehouseType: SNOWPARK-OPTIMIZED, warehouseSize: MEDIUM, resourceConstraint: MEMORY_1X, resourceMonitor: RM, statementTimeoutInSeconds: 60}
  create: CREATE WAREHOUSE "SP" WAREHOUSE_TYPE = 'SNOWPARK-OPTIMIZED' WAREHOUSE_SIZE = 'MEDIUM' RESOURCE_MONITOR = "RM" RESOURCE_CONSTRAINT = 'MEMORY_1X' STATEMENT_TIMEOUT_IN_SECONDS = 60
- case: lowercase x86 is preserved
  spec: {name: SP, warehouseType: SNOWPARK-OPTIMIZED, resourceConstraint: MEMORY_16X_x86}
  create: CREATE WAREHOUSE "SP" WAREHOUSE_TYPE = 'SNOWPARK-OPTIMIZED' RESOURCE_CONSTRAINT = 'MEMORY_16X_x86'
- case: interactive warehouse uses CREATE INTERACTIVE WAREHOUSE
  spec: {name: IW, warehouseType: INTERACTIVE, tables: ['DB.S."t.1"', DB.S.A], fallbackWarehouse: WH}
  create: CREATE INTERACTIVE WAREHOUSE "IW" TABLES ("DB"."S"."A", "DB"."S"."t.1") FALLBACK_WAREHOUSE = "WH"
- case: create an adaptive warehouse
  spec: {name: AW, warehouseType: ADAPTIVE, maxQueryPerformanceLevel: LARGE, queryThroughputMultiplier: 2}
  create: CREATE WAREHOUSE "AW" WAREHOUSE_TYPE = 'ADAPTIVE' MAX_QUERY_PERFORMANCE_LEVEL = 'LARGE' QUERY_THROUGHPUT_MULTIPLIER = 2
- case: name and comment are escaped
  spec: {name: 'a"; DROP DATABASE "X', comment: "it's \\ 'x'; --"}
  create: CREATE WAREHOUSE "a""; DROP DATABASE ""X" WAREHOUSE_TYPE = 'STANDARD' COMMENT = 'it''s \\ ''x''; --'
- case: removed autoSuspend is set to 600 because UNSET means never
  spec: {name: WH, warehouseSize: XLARGE}
  tracked: [warehouseSize, autoSuspend, comment]
  show: {type: STANDARD, size: Large, auto_suspend: 60, comment: c, state: STARTED}
  update: [ALTER WAREHOUSE "WH" SET WAREHOUSE_SIZE = 'XLARGE' AUTO_SUSPEND = 600, ALTER WAREHOUSE "WH" UNSET COMMENT]
- case: size spellings are equal
  spec: {name: WH, warehouseSize: XXLARGE}
  tracked: [warehouseSize]
  show: {size: 2X-Large}
  update: []
- case: removed size is kept
  spec: {name: WH}
  tracked: [warehouseSize]
  show: {size: 2X-Large}
  update: []
- case: changed size is set with maxClusterCount
  spec: {name: WH, warehouseSize: XXLARGE, maxClusterCount: 2}
  tracked: [warehouseSize, maxClusterCount]
  show: {size: Medium, max_cluster_count: 2, state: STARTED}
  update: [ALTER WAREHOUSE "WH" SET WAREHOUSE_SIZE = 'XXLARGE' MAX_CLUSTER_COUNT = 2]
- case: cluster columns missing on Standard Edition mean one cluster
  spec: {name: WH, minClusterCount: 1, maxClusterCount: 1}
  tracked: [minClusterCount, maxClusterCount]
  show: {size: Medium}
  update: []
- case: NULL auto_suspend means never
  spec: {name: WH, autoSuspend: 0}
  tracked: [autoSuspend]
  show: {auto_suspend: null}
  update: []
- case: resource monitor uses a separate statement
  spec: {name: WH, resourceMonitor: rm, comment: new}
  tracked: [resourceMonitor, comment]
  show: {resource_monitor: 'null', comment: old}
  update: [ALTER WAREHOUSE "WH" SET COMMENT = 'new', ALTER WAREHOUSE "WH" SET RESOURCE_MONITOR = "rm"]
- case: removed resource monitor is unset
  spec: {name: WH}
  tracked: [resourceMonitor]
  show: {resource_monitor: RM}
  update: [ALTER WAREHOUSE "WH" UNSET RESOURCE_MONITOR]
- case: type change suspends a running warehouse and also sets size and constraint
  spec: {name: WH, warehouseType: SNOWPARK-OPTIMIZED, warehouseSize: MEDIUM, resourceConstraint: MEMORY_1X}
  tracked: [warehouseType, warehouseSize]
  show: {type: STANDARD, size: Medium, state: STARTED}
  update:
    - ALTER WAREHOUSE "WH" SUSPEND
    - ALTER WAREHOUSE "WH" SET WAREHOUSE_TYPE = 'SNOWPARK-OPTIMIZED' WAREHOUSE_SIZE = 'MEDIUM' RESOURCE_CONSTRAINT = 'MEMORY_1X'
    - ALTER WAREHOUSE "WH" RESUME IF SUSPENDED
- case: suspended warehouse changes type without being resumed
  spec: {name: WH}
  tracked: [warehouseType]
  show: {type: SNOWPARK-OPTIMIZED, size: Medium, state: SUSPENDED}
  update: [ALTER WAREHOUSE "WH" SET WAREHOUSE_TYPE = 'STANDARD']
- case: resource_constraint column is ignored for a standard warehouse
  spec: {name: WH, generation: '2'}
  tracked: [generation]
  show: {type: STANDARD, resource_constraint: STANDARD_GEN_2, generation: '2'}
  update: []
- case: parameters are compared with SHOW PARAMETERS
  spec: {name: WH, maxConcurrencyLevel: 4, statementTimeoutInSeconds: 60}
  tracked: [maxConcurrencyLevel, statementTimeoutInSeconds, statementQueuedTimeoutInSeconds]
  show: {}
  parameters: {MAX_CONCURRENCY_LEVEL: ['8', ''], STATEMENT_TIMEOUT_IN_SECONDS: ['60', WAREHOUSE], STATEMENT_QUEUED_TIMEOUT_IN_SECONDS: ['5', WAREHOUSE]}
  update: [ALTER WAREHOUSE "WH" SET MAX_CONCURRENCY_LEVEL = 4, ALTER WAREHOUSE "WH" UNSET STATEMENT_QUEUED_TIMEOUT_IN_SECONDS]
- case: tables of an interactive warehouse are added and dropped by name
  spec: {name: IW, warehouseType: INTERACTIVE, tables: [DB.S.A, DB.S.B]}
  tracked: [warehouseType, tables]
  show: {type: INTERACTIVE, tables: 'DB.S.B, DB.S.C'}
  update: [ALTER WAREHOUSE "IW" ADD TABLES ("DB"."S"."A"), ALTER WAREHOUSE "IW" DROP TABLES ("DB"."S"."C")]
- case: change to INTERACTIVE requires recreation
  spec: {name: WH, warehouseType: INTERACTIVE}
  tracked: [warehouseType]
  show: {type: STANDARD}
  recreate: [warehouseType]
- case: change from INTERACTIVE requires recreation even if the type is removed
  spec: {name: WH}
  tracked: [warehouseType]
  show: {type: INTERACTIVE}
  recreate: [warehouseType]
- case: adaptive warehouse changes type without SUSPEND
  spec: {name: WH, warehouseType: STANDARD}
  tracked: [warehouseType]
  show: {type: ADAPTIVE, size: null, state: ENABLED}
  update: [ALTER WAREHOUSE "WH" SET WAREHOUSE_TYPE = 'STANDARD']
