# Expected statements for Table. References are already resolved.
default_deletion_policy: Orphan
renamable: true
movable: true
clonable: true
requires_recreation:
  neither ALTER nor CREATE OR ALTER changes it: [transient, columns.collate]
  ALTER COLUMN cannot add or change a default: [columns.default, columns.sequence, columns.identity]
  a column that stores data cannot become virtual: [columns.expression]

cases:
- case: columns, clustering key, retention and comment
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: ID, type: 'NUMBER(38,0)', nullable: false}, {name: NAME, type: VARCHAR(100), comment: full name}], clusterBy: [ID], dataRetentionTimeInDays: 1, comment: c}
  create: CREATE TABLE "DB"."SC"."T" ("ID" NUMBER(38,0) NOT NULL, "NAME" VARCHAR(100) COMMENT 'full name') CLUSTER BY (ID) DATA_RETENTION_TIME_IN_DAYS = 1 COMMENT = 'c'
- case: column is added
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: ID, type: NUMBER}, {name: AGE, type: 'NUMBER(3,0)'}]}
  tracked: [columns, 'columns[ID]']
  show: {}
  details: {columns: [{name: ID, type: 'NUMBER(38,0)', 'null?': Y}]}
  update: ['ALTER TABLE "DB"."SC"."T" ADD COLUMN "AGE" NUMBER(3,0)']
- case: column is widened and its comment is removed
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: NAME, type: VARCHAR(200)}]}
  tracked: [columns, 'columns[NAME]', 'columns[NAME].comment']
  show: {}
  details: {columns: [{name: NAME, type: VARCHAR(100), 'null?': Y, comment: full name}]}
  update: ['ALTER TABLE "DB"."SC"."T" ALTER COLUMN "NAME" SET DATA TYPE VARCHAR(200), COLUMN "NAME" UNSET COMMENT']
- case: retention and comment are removed
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: ID, type: NUMBER}]}
  tracked: [columns, 'columns[ID]', dataRetentionTimeInDays, comment]
  show: {comment: c}
  parameters: {DATA_RETENTION_TIME_IN_DAYS: ['1', TABLE]}
  details: {columns: [{name: ID, type: 'NUMBER(38,0)', 'null?': Y}]}
  update: ['ALTER TABLE "DB"."SC"."T" UNSET DATA_RETENTION_TIME_IN_DAYS, COMMENT']

# Creation
- case: names are always quoted
  spec: {databaseName: a.b, schemaName: s c, name: 'T"', columns: [{name: select, type: INT}, {name: 'é"', type: STRING}]}
  create: CREATE TABLE "a.b"."s c"."T""" ("select" NUMBER(38,0), "é""" VARCHAR)
- case: column attributes are in the required order
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: VARCHAR(10), nullable: false, collate: en-ci, default: '''x''', comment: it's}, {name: B, type: INT, identity: {start: 10, increment: -2, order: false}}, {name: C, type: FLOAT, expression: A + 1}, {name: D, type: 'NUMBER(38,0)', sequence: DB.SC.SEQ}]}
  create: CREATE TABLE "DB"."SC"."T" ("A" VARCHAR(10) NOT NULL COLLATE 'en-ci' DEFAULT 'x' COMMENT 'it''s', "B" NUMBER(38,0) IDENTITY START 10 INCREMENT -2 NOORDER, "C" FLOAT AS (A + 1), "D" NUMBER(38,0) DEFAULT "DB"."SC"."SEQ".NEXTVAL)
- case: constraints follow the columns, except for foreign keys
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: ID, type: INT}, {name: P, type: INT}, {name: N, type: INT}], constraints: [{name: PK, type: PrimaryKey, columns: [ID]}, {name: U, type: Unique, columns: [P, ID]}, {name: FK, type: ForeignKey, columns: [P], foreignKey: {table: DB."sc".OTHER, columns: [ID]}}, {name: POSITIVE, type: Check, check: N > 0}]}
  create: CREATE TABLE "DB"."SC"."T" ("ID" NUMBER(38,0), "P" NUMBER(38,0), "N" NUMBER(38,0), CONSTRAINT "PK" PRIMARY KEY ("ID"), CONSTRAINT "U" UNIQUE ("P", "ID"), CONSTRAINT "POSITIVE" CHECK (N > 0))
- case: transient table with all CREATE properties
  spec: {databaseName: DB, schemaName: SC, name: T, transient: true, columns: [{name: A, type: DATE}], enableSchemaEvolution: true, dataRetentionTimeInDays: 0, maxDataExtensionTimeInDays: 7, changeTracking: true, defaultDDLCollation: de-ci, comment: ''}
  create: CREATE TRANSIENT TABLE "DB"."SC"."T" ("A" DATE) ENABLE_SCHEMA_EVOLUTION = TRUE DATA_RETENTION_TIME_IN_DAYS = 0 MAX_DATA_EXTENSION_TIME_IN_DAYS = 7 CHANGE_TRACKING = TRUE DEFAULT_DDL_COLLATION = 'de-ci' COMMENT = ''
- case: policies are attached at creation
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: INT, maskingPolicy: {policy: G.P.M}}, {name: B, type: INT, maskingPolicy: {policy: 'G.P."m2"', using: [B, C]}}, {name: C, type: INT, projectionPolicy: {policy: G.P.PP}}], rowAccessPolicy: {policy: G.P.R, columns: [C]}, aggregationPolicy: {policy: G.P.A, entityKey: [A]}, joinPolicy: {policy: G.P.J}, storageLifecyclePolicy: {policy: G.P.L, columns: [C]}}
  create: CREATE TABLE "DB"."SC"."T" ("A" NUMBER(38,0) MASKING POLICY "G"."P"."M", "B" NUMBER(38,0) MASKING POLICY "G"."P"."m2" USING ("B", "C"), "C" NUMBER(38,0) PROJECTION POLICY "G"."P"."PP") ROW ACCESS POLICY "G"."P"."R" ON ("C") AGGREGATION POLICY "G"."P"."A" ENTITY KEY ("A") JOIN POLICY "G"."P"."J" STORAGE LIFECYCLE POLICY "G"."P"."L" ON ("C")
- case: no length is added to string or binary types, even nested ones
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: text}, {name: B, type: varbinary}, {name: C, type: char}, {name: D, type: 'ARRAY(VARCHAR NOT NULL)'}, {name: E, type: 'vector(float, 3)'}]}
  create: CREATE TABLE "DB"."SC"."T" ("A" VARCHAR, "B" BINARY, "C" VARCHAR(1), "D" ARRAY(VARCHAR NOT NULL), "E" VECTOR(FLOAT, 3))

# No changes
- case: equivalent spellings of types, defaults, keys and collations are not drift
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: INT, default: '1'}, {name: B, type: STRING, collate: EN-CI}, {name: C, type: datetime, default: current_timestamp}, {name: D, type: double precision}, {name: E, type: 'dec(10)', sequence: DEV."S".SEQ}, {name: F, type: binary}, {name: G, type: INT, identity: {}}, {name: H, type: INT, expression: '"A"+1'}], clusterBy: ['"A"', 'to_date( C )'], changeTracking: true, enableSchemaEvolution: false, defaultDDLCollation: EN-ci}
  tracked: [columns, clusterBy, changeTracking, enableSchemaEvolution, defaultDDLCollation]
  show: {cluster_by: 'LINEAR(A, TO_DATE(C))', change_tracking: 'ON', enable_schema_evolution: 'N', kind: TABLE, rows: 10}
  parameters: {DEFAULT_DDL_COLLATION: [en-ci, TABLE]}
  details:
    columns:
      - {name: A, type: 'NUMBER(38,0)', 'null?': Y, default: '1'}
      - {name: B, type: 'VARCHAR(134217728) COLLATE ''en-ci''', 'null?': Y}
      - {name: C, type: TIMESTAMP_NTZ(9), 'null?': Y, default: CURRENT_TIMESTAMP()}
      - {name: D, type: FLOAT, 'null?': Y}
      - {name: E, type: 'NUMBER(10,0)', 'null?': Y, default: DEV.S.SEQ.NEXTVAL}
      - {name: F, type: BINARY(8388608), 'null?': Y}
      - {name: G, type: 'NUMBER(38,0)', 'null?': Y, default: IDENTITY START 1 INCREMENT 1 NOORDER}
      - {name: H, type: 'NUMBER(38,0)', 'null?': Y, expression: A + 1, kind: VIRTUAL}
  update: []
- case: omitted fields are not managed
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: VARCHAR(5)}]}
  tracked: [columns, 'columns[A]']
  show: {cluster_by: LINEAR(A), change_tracking: 'ON', comment: theirs, kind: TRANSIENT}
  details: {columns: [{name: A, type: VARCHAR(5) COLLATE 'de', 'null?': N, default: '''x''', comment: theirs, 'policy name': G.P.M}]}
  update: []
- case: primary key columns are NOT NULL regardless of the spec
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: INT, nullable: true}]}
  tracked: [columns]
  show: {}
  details: {columns: [{name: A, type: 'NUMBER(38,0)', 'null?': N, 'primary key': Y}]}
  update: []
- case: shallow observation ignores columns
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: INT}], constraints: [{name: PK, type: PrimaryKey, columns: [A]}], searchOptimization: []}
  tracked: [columns, constraints, searchOptimization]
  show: {}
  shallow: true
  update: []
- case: column order is not drift
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: B, type: DATE}, {name: A, type: DATE}]}
  tracked: [columns]
  show: {}
  details: {columns: [{name: A, type: DATE, 'null?': Y}, {name: B, type: DATE, 'null?': Y}]}
  update: []
- case: schema evolution allows added columns and dropped NOT NULL
  spec: {databaseName: DB, schemaName: SC, name: T, enableSchemaEvolution: true, columns: [{name: A, type: DATE, nullable: false}]}
  tracked: [columns, 'columns[A]', 'columns[A].nullable', 'columns[OLD]']
  show: {enable_schema_evolution: 'Y'}
  details: {columns: [{name: A, type: DATE, 'null?': Y}, {name: LOADED, type: DATE, 'null?': Y}, {name: OLD, type: DATE, 'null?': Y}]}
  update: []
  skipped_diffs: {'columns[A].nullable': REPORT_ONLY}

# Column changes
- case: columns change in one statement, then SET NOT NULL, then new columns
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: 'NUMBER(20,2)', comment: new}, {name: N, type: VARCHAR(1), nullable: false, default: '''x'''}, {name: M, type: DATE}, {name: B, type: VARBINARY(20), nullable: false}, {name: C, type: DATE, nullable: true}]}
  tracked: [columns]
  show: {}
  details: {columns: [{name: A, type: 'NUMBER(10,2)', 'null?': Y}, {name: B, type: BINARY(10), 'null?': Y}, {name: C, type: DATE, 'null?': N}]}
  update:
    - ALTER TABLE "DB"."SC"."T" ALTER COLUMN "A" SET DATA TYPE NUMBER(20,2), COLUMN "B" SET DATA TYPE BINARY(20), COLUMN "A" COMMENT 'new', COLUMN "C" DROP NOT NULL
    - ALTER TABLE "DB"."SC"."T" ALTER COLUMN "B" SET NOT NULL
    - ALTER TABLE "DB"."SC"."T" ADD COLUMN "N" VARCHAR(1) NOT NULL DEFAULT 'x', "M" DATE
- case: column is renamed before its other changes
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: B, type: VARCHAR(9), previousName: A, comment: new}]}
  tracked: [columns, 'columns[A]', 'columns[A].comment']
  show: {}
  details: {columns: [{name: A, type: VARCHAR(5), 'null?': Y, comment: old}]}
  update: ['ALTER TABLE "DB"."SC"."T" RENAME COLUMN "A" TO "B"', 'ALTER TABLE "DB"."SC"."T" ALTER COLUMN "B" SET DATA TYPE VARCHAR(9), COLUMN "B" COMMENT ''new''']
- case: previousName has no effect after the rename
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: B, type: VARCHAR(5), previousName: A}]}
  tracked: [columns, 'columns[B]']
  show: {}
  details: {columns: [{name: B, type: VARCHAR(5), 'null?': Y}, {name: A, type: VARCHAR(5), 'null?': Y}]}
  update: []
  skipped_diffs: {'columns[A]': REPORT_ONLY}
- case: new name without previousName is not a rename
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: B, type: VARCHAR(5)}]}
  tracked: [columns, 'columns[A]']
  show: {}
  details: {columns: [{name: A, type: VARCHAR(5), 'null?': Y}]}
  update: ['ALTER TABLE "DB"."SC"."T" ADD COLUMN "B" VARCHAR(5)']
  skipped_diffs: {'columns[A]': DESTRUCTIVE}
- case: removed column is dropped last and only if listed in droppedColumns
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: DATE}], clusterBy: [A], droppedColumns: [B, GONE, A]}
  tracked: [columns, clusterBy, 'columns[B]', 'columns[C]']
  show: {cluster_by: LINEAR(B)}
  details: {columns: [{name: A, type: DATE, 'null?': Y}, {name: B, type: DATE, 'null?': Y}, {name: C, type: DATE, 'null?': Y}]}
  update: ['ALTER TABLE "DB"."SC"."T" CLUSTER BY (A)', 'ALTER TABLE "DB"."SC"."T" DROP COLUMN "B"']
  skipped_diffs: {'columns[C]': DESTRUCTIVE}
- case: externally added column is only reported
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: DATE}]}
  tracked: [columns, 'columns[A]']
  show: {}
  details: {columns: [{name: A, type: DATE, 'null?': Y}, {name: THEIRS, type: DATE, 'null?': Y}]}
  update: []
  skipped_diffs: {'columns[THEIRS]': REPORT_ONLY}
- case: changing a type is destructive, except for the precision of a number
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: VARCHAR(5)}, {name: B, type: 'NUMBER(5,0)'}, {name: C, type: 'NUMBER(12,2)'}, {name: D, type: TIMESTAMP_LTZ}, {name: E, type: TIME(9)}, {name: F, type: VARIANT}]}
  tracked: [columns]
  show: {}
  details: {columns: [{name: A, type: VARCHAR(9), 'null?': Y}, {name: B, type: 'NUMBER(9,0)', 'null?': Y}, {name: C, type: 'NUMBER(10,0)', 'null?': Y}, {name: D, type: TIMESTAMP_NTZ(9), 'null?': Y}, {name: E, type: TIME(3), 'null?': Y}, {name: F, type: OBJECT, 'null?': Y}]}
  update: ['ALTER TABLE "DB"."SC"."T" ALTER COLUMN "B" SET DATA TYPE NUMBER(5,0)']
  skipped_diffs: {'columns[A].type': DESTRUCTIVE, 'columns[C].type': DESTRUCTIVE, 'columns[D].type': DESTRUCTIVE, 'columns[E].type': DESTRUCTIVE, 'columns[F].type': DESTRUCTIVE}
- case: unknown type is only reported
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: VARIANT}]}
  tracked: [columns]
  show: {}
  details: {columns: [{name: A, type: 'SHINY(3)', 'null?': Y}]}
  update: []
  skipped_diffs: {'columns[A].type': REPORT_ONLY}
- case: different defaults require recreation, and possibly rewritten defaults are reported
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: INT, default: '1'}, {name: B, type: VARCHAR, default: '''x'''}, {name: C, type: DATE, default: CURRENT_DATE()}, {name: D, type: INT, default: '3'}, {name: E, type: 'NUMBER(4,2)', default: '1.0'}]}
  tracked: [columns]
  show: {}
  details: {columns: [{name: A, type: 'NUMBER(38,0)', 'null?': Y, default: '2'}, {name: B, type: VARCHAR(16777216), 'null?': Y, default: null}, {name: C, type: DATE, 'null?': Y, default: 'CAST(CURRENT_TIMESTAMP() AS DATE)'}, {name: D, type: 'NUMBER(38,0)', 'null?': Y, default: 'CAST(3 AS NUMBER(38,0))'}, {name: E, type: 'NUMBER(4,2)', 'null?': Y, default: '1.00'}]}
  update: []
  skipped_diffs: {'columns[A].default': RECREATE, 'columns[B].default': RECREATE, 'columns[C].default': REPORT_ONLY}
- case: default sequence is replaced
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: INT, sequence: DB.SC.NEW}]}
  tracked: [columns]
  show: {}
  details: {columns: [{name: A, type: 'NUMBER(38,0)', 'null?': Y, default: DB.SC.OLD.NEXTVAL}]}
  update: ['ALTER TABLE "DB"."SC"."T" ALTER COLUMN "A" SET DEFAULT "DB"."SC"."NEW".NEXTVAL']
- case: changing collation, identity or a virtual column requires recreation
  spec: {databaseName: DB, schemaName: SC, name: T, transient: true, columns: [{name: A, type: VARCHAR, collate: de}, {name: B, type: INT, identity: {start: 5}}, {name: C, type: INT, expression: B + 1}, {name: D, type: INT, identity: {order: true}}]}
  tracked: [columns]
  show: {kind: TABLE}
  details: {columns: [{name: A, type: VARCHAR(16777216) COLLATE 'en', 'null?': Y}, {name: B, type: 'NUMBER(38,0)', 'null?': Y, default: IDENTITY START 1 INCREMENT 1}, {name: C, expression: null, type: 'NUMBER(38,0)', 'null?': Y}, {name: D, type: 'NUMBER(38,0)', 'null?': Y, default: IDENTITY START 1 INCREMENT 1 NOORDER}]}
  update: []
  skipped_diffs: {transient: RECREATE, 'columns[B].identity': RECREATE, 'columns[D].identity': RECREATE, 'columns[C].expression': RECREATE, 'columns[A].collate': RECREATE}
- case: removed comment and NOT NULL are reset
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: DATE}]}
  tracked: [columns, 'columns[A]', 'columns[A].comment', 'columns[A].nullable']
  show: {}
  details: {columns: [{name: A, type: DATE, 'null?': N, comment: old}]}
  update: ['ALTER TABLE "DB"."SC"."T" ALTER COLUMN "A" UNSET COMMENT, COLUMN "A" DROP NOT NULL']

# Policies
- case: masking policies are set, atomically replaced and unset by separate statements
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: INT, maskingPolicy: {policy: G.P.M}}, {name: B, type: INT, maskingPolicy: {policy: G.P.M, using: [B, A]}}, {name: C, type: INT}, {name: D, type: INT}]}
  tracked: [columns, 'columns[A].maskingPolicy', 'columns[B].maskingPolicy["G"."P"."M"]', 'columns[C].maskingPolicy', 'columns[C].maskingPolicy["G"."P"."X"]']
  show: {}
  details:
    columns: [{name: A, type: 'NUMBER(38,0)', 'null?': Y}, {name: B, type: 'NUMBER(38,0)', 'null?': Y}, {name: C, type: 'NUMBER(38,0)', 'null?': Y}, {name: D, type: 'NUMBER(38,0)', 'null?': Y}]
    policies:
      - {policy_db: G, policy_schema: P, policy_name: M, policy_kind: MASKING_POLICY, ref_column_name: B, ref_arg_column_names: '[ "B", "C" ]', tag_name: null}
      - {policy_db: G, policy_schema: P, policy_name: X, policy_kind: MASKING_POLICY, ref_column_name: C, ref_arg_column_names: null, tag_name: null}
      - {policy_db: G, policy_schema: P, policy_name: X, policy_kind: MASKING_POLICY, ref_column_name: D, ref_arg_column_names: null, tag_name: null}
  update:
    - ALTER TABLE "DB"."SC"."T" ALTER COLUMN "A" SET MASKING POLICY "G"."P"."M"
    - ALTER TABLE "DB"."SC"."T" ALTER COLUMN "B" SET MASKING POLICY "G"."P"."M" USING ("B", "A") FORCE
    - ALTER TABLE "DB"."SC"."T" ALTER COLUMN "C" UNSET MASKING POLICY
- case: foreign policy is not replaced or unset
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: INT, maskingPolicy: {policy: G.P.M}}, {name: B, type: INT}], rowAccessPolicy: {policy: G.P.R, columns: [A]}}
  tracked: [columns, 'columns[A].maskingPolicy', 'columns[A].maskingPolicy["G"."P"."M"]', 'columns[B].maskingPolicy', 'columns[B].maskingPolicy["G"."P"."M"]', rowAccessPolicy, 'rowAccessPolicy["G"."P"."R"]', 'rowAccessPolicy["G"."P"."R"(A)]', aggregationPolicy, 'aggregationPolicy["G"."P"."A"]']
  show: {}
  details:
    columns: [{name: A, type: 'NUMBER(38,0)', 'null?': Y}, {name: B, type: 'NUMBER(38,0)', 'null?': Y}]
    policies:
      - {policy_db: G, policy_schema: P, policy_name: THEIRS, policy_kind: MASKING_POLICY, ref_column_name: A, ref_arg_column_names: null}
      - {policy_db: G, policy_schema: P, policy_name: THEIRS, policy_kind: MASKING_POLICY, ref_column_name: B, ref_arg_column_names: null}
      - {policy_db: G, policy_schema: P, policy_name: THEIRS, policy_kind: ROW_ACCESS_POLICY, ref_column_name: null, ref_arg_column_names: '[ "A" ]'}
      - {policy_db: G, policy_schema: P, policy_name: THEIRS, policy_kind: AGGREGATION_POLICY, ref_column_name: null}
  skipped_diffs: {'columns[A].maskingPolicy': REPORT_ONLY, rowAccessPolicy: REPORT_ONLY}
  update: []
- case: masking policy inherited from a tag is ignored
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: INT, maskingPolicy: {policy: G.P.M}}]}
  tracked: [columns]
  show: {}
  details:
    columns: [{name: A, type: 'NUMBER(38,0)', 'null?': Y}]
    policies: [{policy_db: G, policy_schema: P, policy_name: M, policy_kind: MASKING_POLICY, ref_column_name: A, ref_arg_column_names: null, tag_name: PII}]
  update: ['ALTER TABLE "DB"."SC"."T" ALTER COLUMN "A" SET MASKING POLICY "G"."P"."M"']
- case: row access policy is replaced atomically
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: INT}], rowAccessPolicy: {policy: G.P.NEW, columns: [A]}}
  tracked: [columns, rowAccessPolicy, 'rowAccessPolicy["G"."P"."OLD"]', 'rowAccessPolicy["G"."P"."OLD"(A)]']
  show: {}
  details:
    columns: [{name: A, type: 'NUMBER(38,0)', 'null?': Y}]
    policies: [{policy_db: G, policy_schema: P, policy_name: OLD, policy_kind: ROW_ACCESS_POLICY, ref_column_name: null, ref_arg_column_names: '[ "A" ]', tag_name: null}]
  update: ['ALTER TABLE "DB"."SC"."T" DROP ROW ACCESS POLICY "G"."P"."OLD", ADD ROW ACCESS POLICY "G"."P"."NEW" ON ("A")']
- case: removed table policies are detached
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: INT}]}
  tracked: [columns, rowAccessPolicy, 'rowAccessPolicy["G"."P"."R"]', 'rowAccessPolicy["G"."P"."R"(A)]', aggregationPolicy, 'aggregationPolicy["G"."P"."A"]', joinPolicy, 'joinPolicy["G"."P"."J"]', storageLifecyclePolicy, 'storageLifecyclePolicy["G"."P"."L"]']
  show: {}
  details:
    columns: [{name: A, type: 'NUMBER(38,0)', 'null?': Y}]
    policies:
      - {policy_db: G, policy_schema: P, policy_name: R, policy_kind: ROW_ACCESS_POLICY, ref_column_name: null, ref_arg_column_names: '[ "A" ]'}
      - {policy_db: G, policy_schema: P, policy_name: A, policy_kind: AGGREGATION_POLICY, ref_column_name: null}
      - {policy_db: G, policy_schema: P, policy_name: J, policy_kind: JOIN_POLICY, ref_column_name: null}
      - {policy_db: G, policy_schema: P, policy_name: L, policy_kind: STORAGE_LIFECYCLE_POLICY, ref_column_name: null}
  update:
    - ALTER TABLE "DB"."SC"."T" DROP ROW ACCESS POLICY "G"."P"."R"
    - ALTER TABLE "DB"."SC"."T" UNSET AGGREGATION POLICY
    - ALTER TABLE "DB"."SC"."T" UNSET JOIN POLICY
    - ALTER TABLE "DB"."SC"."T" DROP STORAGE LIFECYCLE POLICY
- case: policies are replaced with FORCE or with DROP and ADD
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: INT}], aggregationPolicy: {policy: G.P.A2, entityKey: [A]}, joinPolicy: {policy: G.P.J}, storageLifecyclePolicy: {policy: G.P.L2, columns: [A]}}
  tracked: [columns, 'aggregationPolicy["G"."P"."A"]', 'storageLifecyclePolicy["G"."P"."L"]']
  show: {}
  details:
    columns: [{name: A, type: 'NUMBER(38,0)', 'null?': Y}]
    policies:
      - {policy_db: G, policy_schema: P, policy_name: A, policy_kind: AGGREGATION_POLICY, ref_column_name: null}
      - {policy_db: G, policy_schema: P, policy_name: L, policy_kind: STORAGE_LIFECYCLE_POLICY, ref_column_name: null}
  update:
    - ALTER TABLE "DB"."SC"."T" SET AGGREGATION POLICY "G"."P"."A2" ENTITY KEY ("A") FORCE
    - ALTER TABLE "DB"."SC"."T" SET JOIN POLICY "G"."P"."J"
    - ALTER TABLE "DB"."SC"."T" DROP STORAGE LIFECYCLE POLICY
    - ALTER TABLE "DB"."SC"."T" ADD STORAGE LIFECYCLE POLICY "G"."P"."L2" ON ("A")

# Table properties
- case: clustering key, change tracking, schema evolution and retention
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: INT}], clusterBy: ['MOD(A, 3)', A], changeTracking: false, enableSchemaEvolution: true, maxDataExtensionTimeInDays: 3}
  tracked: [columns]
  show: {cluster_by: '', change_tracking: 'ON', enable_schema_evolution: 'N'}
  parameters: {MAX_DATA_EXTENSION_TIME_IN_DAYS: ['14', '']}
  details: {columns: [{name: A, type: 'NUMBER(38,0)', 'null?': Y}]}
  update: ['ALTER TABLE "DB"."SC"."T" SET ENABLE_SCHEMA_EVOLUTION = TRUE, MAX_DATA_EXTENSION_TIME_IN_DAYS = 3, CHANGE_TRACKING = FALSE', 'ALTER TABLE "DB"."SC"."T" CLUSTER BY (MOD(A, 3), A)']
- case: removed clustering key and change tracking are reset
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: INT}]}
  tracked: [columns, clusterBy, changeTracking]
  show: {cluster_by: LINEAR(A), change_tracking: 'ON'}
  details: {columns: [{name: A, type: 'NUMBER(38,0)', 'null?': Y}]}
  update: ['ALTER TABLE "DB"."SC"."T" UNSET CHANGE_TRACKING', 'ALTER TABLE "DB"."SC"."T" DROP CLUSTERING KEY']
- case: search optimization per column
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: INT}, {name: B, type: VARCHAR}], searchOptimization: [equality("A"), SUBSTRING(B)]}
  tracked: [columns, searchOptimization]
  show: {search_optimization: 'ON'}
  details: {columns: [{name: A, type: 'NUMBER(38,0)', 'null?': Y}, {name: B, type: VARCHAR(16777216), 'null?': Y}], search_optimization: [{method: EQUALITY, target: A}, {method: GEO, target: G}]}
  update: ['ALTER TABLE "DB"."SC"."T" DROP SEARCH OPTIMIZATION ON GEO(G)', 'ALTER TABLE "DB"."SC"."T" ADD SEARCH OPTIMIZATION ON SUBSTRING(B)']
- case: search optimization for the whole table
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: INT}], searchOptimization: []}
  tracked: [columns]
  show: {search_optimization: 'OFF'}
  details: {columns: [{name: A, type: 'NUMBER(38,0)', 'null?': Y}], search_optimization: []}
  update: ['ALTER TABLE "DB"."SC"."T" ADD SEARCH OPTIMIZATION']
- case: whole-table search optimization is observed as a list of columns
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: INT}], searchOptimization: []}
  tracked: [columns]
  show: {search_optimization: 'ON'}
  details: {columns: [{name: A, type: 'NUMBER(38,0)', 'null?': Y}], search_optimization: [{method: EQUALITY, target: A}]}
  update: []
- case: removed search optimization is dropped
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: INT}]}
  tracked: [columns, searchOptimization]
  show: {search_optimization: 'ON'}
  details: {columns: [{name: A, type: 'NUMBER(38,0)', 'null?': Y}], search_optimization: [{method: EQUALITY, target: A}]}
  update: ['ALTER TABLE "DB"."SC"."T" DROP SEARCH OPTIMIZATION']

# Constraints
- case: keys are read from SHOW and undeclared keys are ignored
  spec: &keyed {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: INT}, {name: B, type: INT}], constraints: [{name: PK, type: PrimaryKey, columns: [B, A]}, {name: FK, type: ForeignKey, columns: [A], foreignKey: {table: DB.SC.O, columns: [X]}}, {name: C, type: Check, check: A > 0}]}
  tracked: [columns, constraints]
  show: {}
  details: &keys
    columns: [{name: A, type: 'NUMBER(38,0)', 'null?': N, 'primary key': Y}, {name: B, type: 'NUMBER(38,0)', 'null?': N, 'primary key': Y}]
    primary_keys: [{constraint_name: PK, column_name: A, key_sequence: 2}, {constraint_name: PK, column_name: B, key_sequence: 1}]
    unique_keys: [{constraint_name: SYS_CONSTRAINT_1, column_name: A, key_sequence: 1}]
    imported_keys: [{fk_name: FK, pk_database_name: DB, pk_schema_name: SC, pk_table_name: O, pk_column_name: X, fk_column_name: A, key_sequence: 1}]
  update: []
- case: keys are changed in place
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: INT}, {name: B, type: INT}], constraints: [{name: PK, type: PrimaryKey, columns: [A]}, {name: U, type: Unique, columns: [A]}]}
  tracked: [columns, constraints, 'constraints.PrimaryKey ("B", "A")', 'constraints.ForeignKey ("A") to "DB"."SC"."O" ("X")']
  show: {}
  details: *keys
  update:
    - ALTER TABLE "DB"."SC"."T" DROP CONSTRAINT "FK" RESTRICT
    - ALTER TABLE "DB"."SC"."T" DROP CONSTRAINT "PK" RESTRICT
    - ALTER TABLE "DB"."SC"."T" ADD CONSTRAINT "PK" PRIMARY KEY ("A")
    - ALTER TABLE "DB"."SC"."T" RENAME CONSTRAINT "SYS_CONSTRAINT_1" TO "U"
- case: key matches before and after its column is renamed
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A2, type: INT, previousName: A}, {name: B, type: INT}], constraints: [{name: PK, type: PrimaryKey, columns: [B, A2]}]}
  tracked: [columns, constraints]
  show: {}
  details: *keys
  update: ['ALTER TABLE "DB"."SC"."T" RENAME COLUMN "A" TO "A2"']

# Spec changes
- case: identity, collation, default and table type require recreation, but expressions and constraints do not
  spec: {databaseName: DB, schemaName: SC, name: T, transient: true, columns: [{name: A, type: INT, identity: {start: 2}}, {name: B, type: VARCHAR, collate: de}, {name: C, type: INT, expression: A + 2}, {name: D, type: DATE, default: CURRENT_DATE() + 1}], constraints: [{name: PK, type: PrimaryKey, columns: [B]}, {name: N, type: Check, check: A > 1}]}
  old: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: INT, identity: {}}, {name: B, type: VARCHAR, collate: en}, {name: C, type: INT, expression: A + 1}, {name: D, type: DATE, default: CURRENT_DATE()}], constraints: [{name: PK, type: PrimaryKey, columns: [A]}, {name: U, type: Unique, columns: [A]}]}
  recreate: [transient, 'columns[D].default', 'columns[A].identity', 'columns[B].collate']
- case: adding, widening, renaming, respelling or dropping columns does not require recreation
  spec: {databaseName: DB, schemaName: SC, name: T, transient: false, columns: [{name: A2, type: bigint, previousName: A}, {name: B, type: VARCHAR(9), nullable: false, comment: c}, {name: N, type: DATE}], constraints: [{name: PK, type: PrimaryKey, columns: [A2]}], droppedColumns: [C]}
  old: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: INT}, {name: B, type: VARCHAR(5)}, {name: C, type: DATE}], constraints: [{name: PK, type: PrimaryKey, columns: [A]}]}
  recreate: []

# Adoption and deletion
- case: standard table can be adopted
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: INT}]}
  adopt: {name: T, kind: TABLE, is_external: 'N', is_event: 'N', is_hybrid: 'N', is_iceberg: 'N', is_dynamic: 'N'}
  adoption_error: null
- case: dynamic table cannot be adopted
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: INT}]}
  adopt: {name: T, kind: TABLE, is_dynamic: 'Y'}
  adoption_error: it is a dynamic table
- case: external table cannot be adopted
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: INT}]}
  adopt: {name: T, kind: TABLE, is_external: 'Y', is_iceberg: 'Y'}
  adoption_error: it is an external table
- case: foreign keys of other tables block the drop
  spec: {databaseName: DB, schemaName: SC, name: T, columns: [{name: A, type: INT}]}
  blocker_queries:
    SHOW EXPORTED KEYS IN TABLE "DB"."SC"."T":
      - {fk_name: OWN, pk_database_name: DB, pk_schema_name: SC, pk_table_name: T, fk_database_name: DB, fk_schema_name: SC, fk_table_name: T}
      - {fk_name: FK, pk_database_name: DB, pk_schema_name: SC, pk_table_name: T, fk_database_name: DB, fk_schema_name: SC, fk_table_name: LINES}
  drop_blockers: [foreign key FK of table LINES]
