# What Freehold sends for a Schema. A reference to the database is replaced by its stored name beforehand.
- case: database and schema are two quoted parts
  spec: {databaseName: DB, name: S}
  create: CREATE SCHEMA "DB"."S"
- case: everything in its place
  spec: {databaseName: DB, name: S, transient: true, managedAccess: true, dataRetentionTimeInDays: 1, pipeExecutionPaused: false, comment: c}
  create: CREATE TRANSIENT SCHEMA "DB"."S" WITH MANAGED ACCESS DATA_RETENTION_TIME_IN_DAYS = 1 PIPE_EXECUTION_PAUSED = FALSE COMMENT = 'c'
- case: a dot belongs to the name
  spec: {databaseName: a.b, name: '"c"'}
  create: CREATE SCHEMA "a.b"."""c"""
- case: managed access has statements of its own
  spec: {databaseName: DB, name: S, managedAccess: false}
  tracked: [managedAccess, logLevel]
  show: {options: MANAGED ACCESS}
  parameters: {LOG_LEVEL: [INFO, SCHEMA]}
  update: [ALTER SCHEMA "DB"."S" UNSET LOG_LEVEL, ALTER SCHEMA "DB"."S" DISABLE MANAGED ACCESS]
- case: removed managed access is disabled
  spec: {databaseName: DB, name: S}
  tracked: [managedAccess]
  show: {options: 'TRANSIENT, MANAGED ACCESS'}
  update: [ALTER SCHEMA "DB"."S" DISABLE MANAGED ACCESS]
- case: managed access is enabled on a schema whose options are NULL
  spec: {databaseName: DB, name: S, managedAccess: true}
  tracked: [managedAccess]
  show: {options: null}
  update: [ALTER SCHEMA "DB"."S" ENABLE MANAGED ACCESS]
- case: "no collation is pinned against the database's"
  spec: {databaseName: DB, name: S, defaultDDLCollation: ''}
  tracked: [defaultDDLCollation]
  show: {}
  parameters: {DEFAULT_DDL_COLLATION: [en-ci, DATABASE]}
  update: ['ALTER SCHEMA "DB"."S" SET DEFAULT_DDL_COLLATION = ''''']
- case: a schema in a transient database is transient, asked or not
  spec: {databaseName: DB, name: S}
  tracked: []
  show: {options: TRANSIENT}
  update: []
- case: values that only a deep observation reads don't differ in a shallow one
  spec: {databaseName: DB, name: S, logLevel: INFO}
  tracked: [logLevel]
  show: {}
  shallow: true
  update: []
- case: a stranger's is left alone
  spec: {databaseName: DB, name: S}
  claim: no ownership proof
  query: SHOW SCHEMAS LIKE 'S' IN DATABASE "DB"
  rows:
    - {name: S, owner: FREEHOLD, comment: c}
  blocked_reason: ResourceAlreadyExists
  statements: []
- case: one that is adopted is made as declared
  spec: {databaseName: DB, name: S, comment: d, managementPolicies: {adoptionPolicy: adopt}}
  claim: no ownership proof
  rows:
    - {name: S, owner: FREEHOLD, comment: c}
  statements: ALTER SCHEMA "DB"."S" SET COMMENT = 'd'
- case: drift is left where it is only to be detected
  spec: {databaseName: DB, name: S, comment: d, managementPolicies: {driftPolicy: detect-only}}
  claim: owned
  rows:
    - {name: S, owner: FREEHOLD, comment: c}
  statements: []
- case: what has left the spec is reset all the same
  spec: {databaseName: DB, name: S, managementPolicies: {driftPolicy: detect-only}}
  last_applied: {comment: c}
  claim: owned
  rows:
    - {name: S, owner: FREEHOLD, comment: c}
  statements: ALTER SCHEMA "DB"."S" UNSET COMMENT
- case: ours is dropped with its resource
  spec: {databaseName: DB, name: S}
  claim: owned
  deleted: true
  rows:
    - {name: S, owner: FREEHOLD, comment: c}
  statements: DROP SCHEMA "DB"."S"
- case: another one of its name stays
  spec: {databaseName: DB, name: S}
  claim: owned previous instance
  deleted: true
  rows:
    - {name: S, owner: FREEHOLD, comment: c}
  statements: []
