# What Freehold sends for a SharedDatabase.
- case: from a share
  spec: {name: SHARED, fromShare: ORG.ACC1.S}
  create: CREATE DATABASE "SHARED" FROM SHARE "ORG"."ACC1"."S"
  drop: DROP DATABASE "SHARED"
- case: with parameters, which only its creation takes
  spec: {name: SHARED, fromShare: ORG.ACC1.S, logLevel: INFO, comment: c}
  create: CREATE DATABASE "SHARED" FROM SHARE "ORG"."ACC1"."S" LOG_LEVEL = 'INFO' COMMENT = 'c'
  drop: DROP DATABASE "SHARED"
- case: every parameter
  spec:
    name: shared
    fromShare: org.acc1."my share"
    externalVolume: v
    catalog: SNOWFLAKE
    replaceInvalidCharacters: true
    defaultDDLCollation: ''
    defaultNotebookComputePoolCPU: CPU
    defaultNotebookComputePoolGPU: GPU
    storageSerializationPolicy: COMPATIBLE
    logLevel: 'OFF'
    logEventLevel: WARN
    traceLevel: PROPAGATE
    suspendTaskAfterNumFailures: 0
    taskAutoRetryAttempts: 30
    userTaskManagedInitialWarehouseSize: XSMALL
    userTaskTimeoutMs: 604800000
    userTaskMinimumTriggerIntervalInSeconds: 10
    quotedIdentifiersIgnoreCase: false
    enableConsoleOutput: true
  create: >-
    CREATE DATABASE "shared" FROM SHARE "ORG"."ACC1"."my share" EXTERNAL_VOLUME = "v" CATALOG = "SNOWFLAKE"
    REPLACE_INVALID_CHARACTERS = TRUE DEFAULT_DDL_COLLATION = '' DEFAULT_NOTEBOOK_COMPUTE_POOL_CPU = '"CPU"'
    DEFAULT_NOTEBOOK_COMPUTE_POOL_GPU = '"GPU"' STORAGE_SERIALIZATION_POLICY = COMPATIBLE LOG_LEVEL = 'OFF'
    LOG_EVENT_LEVEL = 'WARN' TRACE_LEVEL = 'PROPAGATE' SUSPEND_TASK_AFTER_NUM_FAILURES = 0 TASK_AUTO_RETRY_ATTEMPTS = 30
    USER_TASK_MANAGED_INITIAL_WAREHOUSE_SIZE = XSMALL USER_TASK_TIMEOUT_MS = 604800000
    USER_TASK_MINIMUM_TRIGGER_INTERVAL_IN_SECONDS = 10 QUOTED_IDENTIFIERS_IGNORE_CASE = FALSE
    ENABLE_CONSOLE_OUTPUT = TRUE
- case: the comment changes
  spec: {name: SHARED, fromShare: ORG.ACC1.S, comment: d}
  show: {name: SHARED, origin: ORG.ACC1.S, comment: c}
  tracked: [comment, fromShare]
  update: ['ALTER DATABASE "SHARED" SET COMMENT = ''d''']
- case: the comment goes
  spec: {name: SHARED, fromShare: ORG.ACC1.S}
  show: {name: SHARED, origin: ORG.ACC1.S, comment: c}
  tracked: [comment, fromShare]
  update: ['ALTER DATABASE "SHARED" UNSET COMMENT']
- case: NULL is no comment
  spec: {name: SHARED, fromShare: ORG.ACC1.S, comment: ''}
  show: {name: SHARED, origin: ORG.ACC1.S, comment: null}
  tracked: [comment, fromShare]
  update: []
- case: the share in another spelling
  spec: {name: SHARED, fromShare: org.acc1."S"}
  show: {name: SHARED, origin: '"ORG"."ACC1"."S"', comment: ''}
  tracked: [fromShare]
  update: []
- case: the account by its locator, which Snowflake prints as its name
  spec: {name: SHARED, fromShare: AB12345.S}
  show: {name: SHARED, origin: ORG.ACC1.S, comment: ''}
  tracked: [fromShare]
  update: []
- case: right after its creation, Snowflake doesn't tell the share
  spec: {name: SHARED, fromShare: ORG.ACC1.S}
  show: {name: SHARED, origin: '', comment: ''}
  tracked: [fromShare]
  update: []
- case: the share is withdrawn
  spec: {name: SHARED, fromShare: ORG.ACC1.S}
  show: {name: SHARED, origin: '<revoked>', comment: ''}
  tracked: [fromShare]
  update: []
- case: another share takes another database
  spec: {name: SHARED, fromShare: ORG.ACC1.T}
  show: {name: SHARED, origin: ORG.ACC1.S, comment: ''}
  tracked: [fromShare]
  recreate: [fromShare]
- case: a parameter that was changed from outside
  spec: {name: SHARED, fromShare: ORG.ACC1.S, logLevel: INFO}
  show: {name: SHARED, origin: ORG.ACC1.S, comment: ''}
  parameters: {LOG_LEVEL: [WARN, DATABASE]}
  tracked: [fromShare, logLevel]
  recreate: [logLevel]
- case: a parameter that leaves the manifest stays
  spec: {name: SHARED, fromShare: ORG.ACC1.S}
  show: {name: SHARED, origin: ORG.ACC1.S, comment: ''}
  parameters: {LOG_LEVEL: [INFO, DATABASE]}
  tracked: [fromShare, logLevel]
  update: []
- case: a shallow look reads no parameters
  spec: {name: SHARED, fromShare: ORG.ACC1.S, logLevel: INFO}
  show: {name: SHARED, origin: ORG.ACC1.S, comment: ''}
  shallow: true
  tracked: [fromShare, logLevel]
  update: []
- case: another share or parameter in the manifest
  spec: {name: SHARED, fromShare: ORG.ACC1.T, traceLevel: 'OFF'}
  old: {name: SHARED, fromShare: ORG.ACC1.S, traceLevel: ALWAYS, comment: c}
  recreate: [traceLevel, fromShare]
- case: another spelling in the manifest is the same share
  spec: {name: SHARED, fromShare: ORG.ACC1.S}
  old: {name: SHARED, fromShare: org.acc1.s}
  recreate: []
- case: a database from a share can be adopted
  spec: {name: SHARED, fromShare: ORG.ACC1.S}
  adopt: {name: SHARED, kind: IMPORTED DATABASE, origin: ORG.ACC1.S}
  adoption_error: null
- case: an ordinary database can't
  spec: {name: SHARED, fromShare: ORG.ACC1.S}
  adopt: {name: SHARED, kind: STANDARD, origin: ''}
  adoption_error: it isn't made from a share
- case: hostile names stay names
  spec: {name: 'd" FROM SHARE "x', fromShare: 'O.A."s"" COMMENT"'}
  create: CREATE DATABASE "d"" FROM SHARE ""x" FROM SHARE "O"."A"."s"" COMMENT"
  drop: DROP DATABASE "d"" FROM SHARE ""x"
- case: from a listing
  spec: {name: L, fromListing: GZTSZ290BVA2}
  create: CREATE DATABASE "L" FROM LISTING 'GZTSZ290BVA2'
- case: an application isn't adopted, though it has an origin
  spec: {name: SHARED, fromListing: GZ1}
  adopt: {name: SHARED, kind: APPLICATION, origin: ORG.ACC1.S}
  adoption_error: it isn't made from a share
