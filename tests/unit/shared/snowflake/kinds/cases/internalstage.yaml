# What Freehold sends for an InternalStage.
- case: encryption, directory table and comment
  spec: {name: S, databaseName: DB, schemaName: SC, encryption: {type: SNOWFLAKE_SSE}, directory: {enable: true}, comment: c}
  create: CREATE STAGE "DB"."SC"."S" ENCRYPTION = (TYPE = 'SNOWFLAKE_SSE') DIRECTORY = (ENABLE = TRUE) COMMENT = 'c'
  drop: DROP STAGE "DB"."SC"."S"
- case: a file format by its name
  spec: {name: S, databaseName: DB, schemaName: SC, fileFormat: {formatName: '"DB"."SC"."FF"'}}
  create: CREATE STAGE "DB"."SC"."S" FILE_FORMAT = (FORMAT_NAME = "DB"."SC"."FF")
- case: with everything
  spec: {name: S, databaseName: DB, schemaName: SC, encryption: {type: SNOWFLAKE_FULL}, directory: {enable: true, refreshOnCreate: false, autoRefresh: true}, fileFormat: {options: {type: CSV, fieldDelimiter: "\t", skipHeader: 1, nullIf: ['\N', '']}}, comment: c}
  create: CREATE STAGE "DB"."SC"."S" ENCRYPTION = (TYPE = 'SNOWFLAKE_FULL') DIRECTORY = (ENABLE = TRUE REFRESH_ON_CREATE = FALSE AUTO_REFRESH = TRUE) FILE_FORMAT = (TYPE = CSV FIELD_DELIMITER = '\t' SKIP_HEADER = 1 NULL_IF = ('\\N', '')) COMMENT = 'c'
- case: a name is all that is needed
  spec: {name: S, databaseName: DB, schemaName: SC}
  create: CREATE STAGE "DB"."SC"."S"
- case: the directory table has a statement of its own
  spec: {name: S, databaseName: DB, schemaName: SC, directory: {enable: true}}
  tracked: [directory, directory.enable]
  show: {type: INTERNAL, directory_enabled: N}
  details: {describe: [{parent_property: DIRECTORY, property: ENABLE, property_value: 'false'}, {parent_property: DIRECTORY, property: AUTO_REFRESH, property_value: 'false'}]}
  update: ['ALTER STAGE "DB"."SC"."S" SET DIRECTORY = (ENABLE = TRUE)']
- case: a shallow look tells of it, too
  shallow: true
  spec: {name: S, databaseName: DB, schemaName: SC, directory: {enable: true, autoRefresh: true}, fileFormat: {options: {type: JSON}}}
  tracked: [directory, fileFormat]
  show: {type: INTERNAL, directory_enabled: N}
  update: ['ALTER STAGE "DB"."SC"."S" SET DIRECTORY = (ENABLE = TRUE)']
- case: removed, it is given up
  spec: {name: S, databaseName: DB, schemaName: SC}
  tracked: [directory, directory.enable]
  show: {type: INTERNAL, directory_enabled: Y}
  update: ['ALTER STAGE "DB"."SC"."S" SET DIRECTORY = (ENABLE = FALSE)']
- case: removed comment and file format go back, without UNSET
  spec: {name: S, databaseName: DB, schemaName: SC}
  tracked: [fileFormat, fileFormat.options.type, comment]
  show: {type: INTERNAL, comment: c}
  details: {describe: [{parent_property: STAGE_FILE_FORMAT, property: TYPE, property_value: JSON}]}
  update: ["ALTER STAGE \"DB\".\"SC\".\"S\" SET FILE_FORMAT = (TYPE = CSV) COMMENT = ''"]
- case: of the options only those that are set are compared
  spec: {name: S, databaseName: DB, schemaName: SC, fileFormat: {options: {type: CSV, fieldDelimiter: "\t", nullIf: ['\N', "a, b"], fieldOptionallyEnclosedBy: '"', timestampFormat: 'YYYY"T"'}}}
  tracked: [fileFormat, fileFormat.options.type, fileFormat.options.fieldDelimiter]
  show: {type: INTERNAL}
  details:
    describe:
      - {parent_property: STAGE_FILE_FORMAT, property: TYPE, property_value: CSV}
      - {parent_property: STAGE_FILE_FORMAT, property: FIELD_DELIMITER, property_value: '\t'}
      - {parent_property: STAGE_FILE_FORMAT, property: NULL_IF, property_value: '[\\N, a, b]'}
      - {parent_property: STAGE_FILE_FORMAT, property: FIELD_OPTIONALLY_ENCLOSED_BY, property_value: '\"'}
      - {parent_property: STAGE_FILE_FORMAT, property: TIMESTAMP_FORMAT, property_value: 'YYYY\"T\"'}
      - {parent_property: STAGE_FILE_FORMAT, property: SKIP_HEADER, property_value: '3'}
      - {parent_property: STAGE_COPY_OPTIONS, property: ON_ERROR, property_value: ABORT_STATEMENT}
  update: []
- case: an empty list and one empty text are printed alike
  spec: {name: S, databaseName: DB, schemaName: SC, fileFormat: {options: {type: JSON, nullIf: ['']}}}
  tracked: [fileFormat]
  show: {type: INTERNAL}
  details: {describe: [{parent_property: STAGE_FILE_FORMAT, property: TYPE, property_value: JSON}, {parent_property: STAGE_FILE_FORMAT, property: NULL_IF, property_value: '[]'}]}
  update: []
- case: another option is sent with all of them
  spec: {name: S, databaseName: DB, schemaName: SC, fileFormat: {options: {type: CSV, skipHeader: 1, trimSpace: true}}}
  tracked: [fileFormat]
  show: {type: INTERNAL}
  details: {describe: [{parent_property: STAGE_FILE_FORMAT, property: TYPE, property_value: CSV}, {parent_property: STAGE_FILE_FORMAT, property: SKIP_HEADER, property_value: '0'}, {parent_property: STAGE_FILE_FORMAT, property: TRIM_SPACE, property_value: 'true'}]}
  update: ['ALTER STAGE "DB"."SC"."S" SET FILE_FORMAT = (TYPE = CSV SKIP_HEADER = 1 TRIM_SPACE = TRUE)']
- case: an option that left the spec goes back, as those do that aren't said
  spec: {name: S, databaseName: DB, schemaName: SC, fileFormat: {options: {type: CSV, skipHeader: 1}}}
  tracked: [fileFormat, fileFormat.options.type, fileFormat.options.skipHeader, fileFormat.options.trimSpace]
  show: {type: INTERNAL}
  details: {describe: [{parent_property: STAGE_FILE_FORMAT, property: TYPE, property_value: CSV}, {parent_property: STAGE_FILE_FORMAT, property: SKIP_HEADER, property_value: '1'}, {parent_property: STAGE_FILE_FORMAT, property: TRIM_SPACE, property_value: 'true'}]}
  update: ['ALTER STAGE "DB"."SC"."S" SET FILE_FORMAT = (TYPE = CSV SKIP_HEADER = 1)']
- case: a file format by the name that DESCRIBE prints with its quotes escaped
  spec: {name: S, databaseName: DB, schemaName: SC, fileFormat: {formatName: 'DB.SC."f f"'}}
  tracked: [fileFormat]
  show: {type: INTERNAL}
  details: {describe: [{parent_property: STAGE_FILE_FORMAT, property: FORMAT_NAME, property_value: '\"DB\".\"SC\".\"f f\"'}]}
  update: []
- case: from options in line to a name
  spec: {name: S, databaseName: DB, schemaName: SC, fileFormat: {formatName: DB.SC.FF}}
  tracked: [fileFormat, fileFormat.options.type]
  show: {type: INTERNAL}
  details: {describe: [{parent_property: STAGE_FILE_FORMAT, property: TYPE, property_value: CSV}]}
  update: ['ALTER STAGE "DB"."SC"."S" SET FILE_FORMAT = (FORMAT_NAME = "DB"."SC"."FF")']
- case: and from a name to options
  spec: {name: S, databaseName: DB, schemaName: SC, fileFormat: {options: {type: CSV}}}
  tracked: [fileFormat]
  show: {type: INTERNAL}
  details: {describe: [{parent_property: STAGE_FILE_FORMAT, property: FORMAT_NAME, property_value: '\"DB\".\"SC\".\"FF\"'}]}
  update: ['ALTER STAGE "DB"."SC"."S" SET FILE_FORMAT = (TYPE = CSV)']
- case: encryption as SHOW spells it
  spec: {name: S, databaseName: DB, schemaName: SC, encryption: {type: SNOWFLAKE_SSE}}
  tracked: [encryption]
  show: {type: INTERNAL NO CSE}
  update: []
- case: another encryption would be another stage, without the files
  spec: {name: S, databaseName: DB, schemaName: SC, encryption: {type: SNOWFLAKE_SSE}}
  tracked: [encryption]
  show: {type: INTERNAL}
  recreate: [encryption]
- case: which admission tells from the manifests
  old: {name: S, databaseName: DB, schemaName: SC, encryption: {type: SNOWFLAKE_SSE}}
  spec: {name: S, databaseName: DB, schemaName: SC, encryption: {type: SNOWFLAKE_FULL}}
  recreate: [encryption]
- case: an encryption that isn't said any more stays
  old: {name: S, databaseName: DB, schemaName: SC, encryption: {type: SNOWFLAKE_SSE}}
  spec: {name: S, databaseName: DB, schemaName: SC}
  recreate: []
- case: no ALTER turns the refresh of the directory table on or off
  spec: {name: S, databaseName: DB, schemaName: SC, directory: {enable: true, autoRefresh: true}}
  tracked: [directory]
  show: {type: INTERNAL, directory_enabled: Y}
  details: {describe: [{parent_property: DIRECTORY, property: ENABLE, property_value: 'true'}, {parent_property: DIRECTORY, property: AUTO_REFRESH, property_value: 'false'}]}
  recreate: [directory]
- case: but it goes back to its default
  spec: {name: S, databaseName: DB, schemaName: SC, directory: {enable: true}}
  tracked: [directory, directory.enable, directory.autoRefresh]
  show: {type: INTERNAL, directory_enabled: Y}
  details: {describe: [{parent_property: DIRECTORY, property: ENABLE, property_value: 'true'}, {parent_property: DIRECTORY, property: AUTO_REFRESH, property_value: 'true'}]}
  update: ['ALTER STAGE "DB"."SC"."S" SET DIRECTORY = (ENABLE = TRUE)']
- case: when it was refreshed is nobody's business, nor is how it was at creation
  spec: {name: S, databaseName: DB, schemaName: SC, directory: {enable: true, refreshOnCreate: false}, comment: ''}
  tracked: [directory, comment]
  show: {type: INTERNAL, directory_enabled: Y, comment: null}
  details: {describe: [{parent_property: DIRECTORY, property: LAST_REFRESHED_ON, property_value: '2026-01-01 00:00:00 Z'}, {parent_property: DIRECTORY, property: ENABLE, property_value: 'true'}]}
  update: []
- case: an internal stage can be adopted
  spec: {name: S, databaseName: DB, schemaName: SC}
  adopt: {type: INTERNAL NO CSE}
  adoption_error: null
- case: another kind of stage can't
  spec: {name: S, databaseName: DB, schemaName: SC}
  adopt: {type: EXTERNAL}
  adoption_error: "it is a stage of type EXTERNAL: use another name, or declare an ExternalStage"
- case: nor can a temporary one
  spec: {name: S, databaseName: DB, schemaName: SC}
  adopt: {type: INTERNAL TEMPORARY}
  adoption_error: "it is a stage of type INTERNAL TEMPORARY: use another name, or declare an ExternalStage"
- case: its files keep it from being dropped
  spec: {name: S, databaseName: DB, schemaName: SC}
  blocker_queries:
    LIST @"DB"."SC"."S": [{name: s/a.csv, size: 3}, {name: s/b/c.csv, size: 0}]
  drop_blockers: [s/a.csv, s/b/c.csv]
- case: hostile names stay one statement
  spec: {databaseName: 'd"', schemaName: 's.t', name: 'x"; DROP SCHEMA "Y', fileFormat: {options: {type: CSV, fieldDelimiter: "')"}}}
  create: CREATE STAGE "d"""."s.t"."x""; DROP SCHEMA ""Y" FILE_FORMAT = (TYPE = CSV FIELD_DELIMITER = ''')')
