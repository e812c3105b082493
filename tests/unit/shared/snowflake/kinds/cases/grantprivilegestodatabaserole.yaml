# What Freehold sends for a GrantPrivilegesToDatabaseRole.
- case: on the role's database
  spec: {privileges: [CREATE SCHEMA, USAGE], onDatabase: DB, databaseRole: DB.R, withGrantOption: true}
  create:
    - GRANT CREATE SCHEMA ON DATABASE "DB" TO DATABASE ROLE "DB"."R" WITH GRANT OPTION
    - GRANT USAGE ON DATABASE "DB" TO DATABASE ROLE "DB"."R" WITH GRANT OPTION
  drop:
    - REVOKE CREATE SCHEMA ON DATABASE "DB" FROM DATABASE ROLE "DB"."R"
    - REVOKE USAGE ON DATABASE "DB" FROM DATABASE ROLE "DB"."R"
- case: on a schema
  spec: {privileges: [USAGE], onSchema: {schemaName: DB.S}, databaseRole: DB.R}
  create: GRANT USAGE ON SCHEMA "DB"."S" TO DATABASE ROLE "DB"."R"
  drop: REVOKE USAGE ON SCHEMA "DB"."S" FROM DATABASE ROLE "DB"."R"
- case: on tables to come
  spec: {privileges: [SELECT], onSchemaObject: {future: {objectTypePlural: TABLES, inDatabase: DB}}, databaseRole: DB.R}
  create: GRANT SELECT ON FUTURE TABLES IN DATABASE "DB" TO DATABASE ROLE "DB"."R"
  drop: REVOKE SELECT ON FUTURE TABLES IN DATABASE "DB" FROM DATABASE ROLE "DB"."R"
- case: on a table
  spec: {privileges: [SELECT], onSchemaObject: {objectType: TABLE, objectName: DB.S.T}, databaseRole: DB.R}
  create: GRANT SELECT ON TABLE "DB"."S"."T" TO DATABASE ROLE "DB"."R"
  drop: REVOKE SELECT ON TABLE "DB"."S"."T" FROM DATABASE ROLE "DB"."R"
- case: the option is added
  spec: {privileges: [USAGE], onDatabase: DB, databaseRole: DB.R, withGrantOption: true}
  tracked: []
  show: {grant_option: 'false'}
  update: [GRANT USAGE ON DATABASE "DB" TO DATABASE ROLE "DB"."R" WITH GRANT OPTION]
- case: all privileges, each by itself
  spec: {allPrivileges: true, onSchemaObject: {objectType: TASK, objectName: DB.S.T}, databaseRole: DB.R, withGrantOption: true}
  create:
    - GRANT APPLYBUDGET ON TASK "DB"."S"."T" TO DATABASE ROLE "DB"."R" WITH GRANT OPTION
    - GRANT MONITOR ON TASK "DB"."S"."T" TO DATABASE ROLE "DB"."R" WITH GRANT OPTION
    - GRANT OPERATE ON TASK "DB"."S"."T" TO DATABASE ROLE "DB"."R" WITH GRANT OPTION
  drop:
    - REVOKE APPLYBUDGET ON TASK "DB"."S"."T" FROM DATABASE ROLE "DB"."R"
    - REVOKE MONITOR ON TASK "DB"."S"."T" FROM DATABASE ROLE "DB"."R"
    - REVOKE OPERATE ON TASK "DB"."S"."T" FROM DATABASE ROLE "DB"."R"
- case: all privileges on sequences to come
  spec: {allPrivileges: true, onSchemaObject: {future: {objectTypePlural: SEQUENCES, inSchema: DB.S}}, databaseRole: DB.R}
  create: GRANT USAGE ON FUTURE SEQUENCES IN SCHEMA "DB"."S" TO DATABASE ROLE "DB"."R"
  drop: REVOKE USAGE ON FUTURE SEQUENCES IN SCHEMA "DB"."S" FROM DATABASE ROLE "DB"."R"
- case: on the database, without the option
  spec: {databaseRole: DB.R, privileges: [CREATE SCHEMA], onDatabase: DB}
  create: GRANT CREATE SCHEMA ON DATABASE "DB" TO DATABASE ROLE "DB"."R"
- case: on schemas to come
  spec: {databaseRole: DB.R, privileges: [USAGE], onSchema: {futureSchemasInDatabase: DB}}
  create: GRANT USAGE ON FUTURE SCHEMAS IN DATABASE "DB" TO DATABASE ROLE "DB"."R"
- case: on all schemas
  spec: {databaseRole: DB.R, privileges: [USAGE], onSchema: {allSchemasInDatabase: DB}}
  query: SHOW SCHEMAS IN DATABASE "DB"
  objects:
    - {name: INFORMATION_SCHEMA}
    - {name: S}
  create: GRANT USAGE ON SCHEMA "DB"."S" TO DATABASE ROLE "DB"."R"
- case: what is granted takes nothing more
  spec: {databaseRole: DB.R, privileges: [SELECT], onSchemaObject: {objectType: VIEW, objectName: DB.S.V}}
  claim: owned
  query: SHOW GRANTS ON VIEW "DB"."S"."V"
  rows:
    - {privilege: SELECT, granted_to: DATABASE_ROLE, grantee_name: R}
  statements: []
- case: an account role of the same name is another grantee
  spec: {databaseRole: DB.R, privileges: [SELECT], onSchemaObject: {objectType: VIEW, objectName: DB.S.V}}
  claim: owned
  rows:
    - {privilege: SELECT, granted_to: ROLE, grantee_name: R}
  statements: GRANT SELECT ON VIEW "DB"."S"."V" TO DATABASE ROLE "DB"."R"
- case: what somebody granted before is left alone
  spec: {databaseRole: DB.R, privileges: [SELECT], onSchemaObject: {objectType: VIEW, objectName: DB.S.V}}
  claim: no ownership proof
  rows:
    - {privilege: SELECT, granted_to: DATABASE_ROLE, grantee_name: R}
  blocked_reason: ResourceAlreadyExists
  statements: []
- case: a GRANT whose answer was lost isn't sent again
  spec: {databaseRole: DB.R, privileges: [SELECT], onSchemaObject: {objectType: VIEW, objectName: DB.S.V}}
  claim: create outcome unknown
  rows:
    - {privilege: SELECT, granted_to: DATABASE_ROLE, grantee_name: R}
  statements: []
- case: a revoke by hand is only told where drift is not to be corrected
  spec: {databaseRole: DB.R, privileges: [SELECT], onSchemaObject: {objectType: VIEW, objectName: DB.S.V}, managementPolicies: {driftPolicy: detect-only}}
  claim: owned
  rows: []
  blocked_reason: ExternalObjectMissing
  statements: []
- case: ours is revoked with its resource
  spec: {databaseRole: DB.R, privileges: [SELECT], onSchemaObject: {objectType: VIEW, objectName: DB.S.V}}
  claim: owned
  deleted: true
  rows:
    - {privilege: SELECT, granted_to: DATABASE_ROLE, grantee_name: R}
  statements: REVOKE SELECT ON VIEW "DB"."S"."V" FROM DATABASE ROLE "DB"."R"
- case: what somebody has revoked and granted anew stays
  spec: {databaseRole: DB.R, privileges: [SELECT], onSchemaObject: {objectType: VIEW, objectName: DB.S.V}}
  claim: owned previous instance
  deleted: true
  rows:
    - {privilege: SELECT, granted_to: DATABASE_ROLE, grantee_name: R}
  statements: []
- case: a class may be printed by its short name
  spec: {databaseRole: DB.R, privileges: [CREATE SNOWFLAKE.ML.FORECAST], onSchema: {schemaName: DB.S}}
  claim: owned
  rows: [{privilege: CREATE FORECAST, granted_to: DATABASE_ROLE, grantee_name: R}]
  statements: []
- case: a class may be printed by its full name
  spec: {databaseRole: DB.R, privileges: [CREATE SNOWFLAKE.ML.FORECAST], onSchema: {schemaName: DB.S}}
  claim: owned
  rows: [{privilege: CREATE SNOWFLAKE.ML.FORECAST, granted_to: DATABASE_ROLE, grantee_name: R}]
  statements: []
- case: the privilege of another class isn't revoked
  spec: {databaseRole: DB.R, privileges: [CREATE SNOWFLAKE.ML.FORECAST], onSchema: {schemaName: DB.S}}
  claim: owned
  rows: [{privilege: CREATE ANOMALY_DETECTION, granted_to: DATABASE_ROLE, grantee_name: R}]
  deleted: true
  statements: []
