# What Freehold sends for a StreamOnTable. References are replaced by stored names beforehand.
- case: added rows of a table in the same schema
  spec: {name: ST, databaseName: DB, schemaName: SC, tableName: T, appendOnly: true, comment: c}
  create: CREATE STREAM "DB"."SC"."ST" ON TABLE "DB"."SC"."T" APPEND_ONLY = TRUE COMMENT = 'c'
  drop: DROP STREAM "DB"."SC"."ST"
- case: from ten minutes ago, with all rows of then
  spec: {name: ST, databaseName: DB, schemaName: SC, tableName: T, at: {offset: -600}, showInitialRows: true}
  create: CREATE STREAM "DB"."SC"."ST" ON TABLE "DB"."SC"."T" AT (OFFSET => -600) SHOW_INITIAL_ROWS = TRUE
- case: the comment is removed
  spec: {name: ST, databaseName: DB, schemaName: SC, tableName: T}
  tracked: [tableName, comment]
  show: {table_name: DB.SC.T, comment: c, mode: DEFAULT, stale: 'false'}
  update: [ALTER STREAM "DB"."SC"."ST" UNSET COMMENT]
- case: another comment
  spec: {name: ST, databaseName: DB, schemaName: SC, tableName: T, comment: it's}
  tracked: [tableName, comment]
  show: {table_name: DB.SC.T, comment: null, mode: DEFAULT}
  update: ["ALTER STREAM \"DB\".\"SC\".\"ST\" SET COMMENT = 'it''s'"]
- case: a table in another database
  spec: {name: ST, databaseName: DB, schemaName: SC, tableName: 't.1', sourceDatabaseName: 'raw', sourceSchemaName: 'in"'}
  create: CREATE STREAM "DB"."SC"."ST" ON TABLE "raw"."in"""."t.1"
- case: a table in another schema of the same database
  spec: {name: ST, databaseName: DB, schemaName: SC, tableName: T, sourceSchemaName: RAW, appendOnly: false}
  create: CREATE STREAM "DB"."SC"."ST" ON TABLE "DB"."RAW"."T" APPEND_ONLY = FALSE
- case: before a moment, whose zone is kept
  spec: {name: ST, databaseName: DB, schemaName: SC, tableName: T, at: {mode: BEFORE, timestamp: '2026-11-30T12:00:00+01:00'}}
  create: CREATE STREAM "DB"."SC"."ST" ON TABLE "DB"."SC"."T" BEFORE (TIMESTAMP => '2026-11-30 12:00:00+01:00'::TIMESTAMP_TZ)
- case: where another stream is
  spec: {name: ST, databaseName: DB, schemaName: SC, tableName: T, at: {stream: 'db.sc."old"'}}
  create: CREATE STREAM "DB"."SC"."ST" ON TABLE "DB"."SC"."T" AT (STREAM => '"DB"."SC"."old"')

# Nothing to do
- case: what acts at creation only is never compared, however often it is looked at
  spec: {name: ST, databaseName: DB, schemaName: SC, tableName: T, at: {offset: -600}, showInitialRows: true, appendOnly: true}
  tracked: [tableName, appendOnly]
  show: {table_name: DB.SC.T, mode: APPEND_ONLY, stale_after: 2026-12-14}
  update: []
- case: the source is printed with and without quotes
  spec: {name: ST, databaseName: DB, schemaName: s c, tableName: t"}
  tracked: [tableName]
  show: {table_name: 'DB."s c"."t"""', mode: DEFAULT}
  update: []
- case: a source that can't be seen tells nothing
  spec: {name: ST, databaseName: DB, schemaName: SC, tableName: T}
  tracked: [tableName]
  show: {table_name: No privilege or table dropped, stale: N/A, mode: DEFAULT}
  update: []
- case: the same source in more words
  old: {name: ST, databaseName: DB, schemaName: SC, tableName: T}
  spec: {name: ST, databaseName: DB, schemaName: SC, tableName: T, sourceDatabaseName: DB, sourceSchemaName: SC, appendOnly: false, showInitialRows: false}
  recreate: []
- case: where it began may be forgotten
  old: {name: ST, databaseName: DB, schemaName: SC, tableName: T, at: {offset: -600}, showInitialRows: true}
  spec: {name: ST, databaseName: DB, schemaName: SC, tableName: T}
  recreate: []

# Another stream
- case: on another table, or of another mode
  spec: {name: ST, databaseName: DB, schemaName: SC, tableName: T, appendOnly: true}
  tracked: [tableName, appendOnly]
  show: {table_name: DB.RAW.T, mode: DEFAULT}
  recreate: [tableName, appendOnly]
- case: another source in the manifest
  old: {name: ST, databaseName: DB, schemaName: SC, tableName: T}
  spec: {name: ST, databaseName: DB, schemaName: SC, tableName: T, sourceSchemaName: RAW}
  recreate: [tableName]
- case: another beginning in the manifest
  old: {name: ST, databaseName: DB, schemaName: SC, tableName: T, at: {offset: 0}}
  spec: {name: ST, databaseName: DB, schemaName: SC, tableName: T, at: {offset: -60}, showInitialRows: true}
  recreate: [at, showInitialRows]

- case: a stream on a table can be adopted
  spec: {name: ST, databaseName: DB, schemaName: SC, tableName: T}
  adopt: {name: ST, source_type: Table}
  adoption_error: null
- case: and no other one
  spec: {name: ST, databaseName: DB, schemaName: SC, tableName: T}
  adopt: {name: ST, source_type: View}
  adoption_error: 'it is a stream on another kind of source: View'
