# What Freehold sends for a GrantOwnership.
- case: a database
  spec: {objectType: DATABASE, objectName: DB, accountRole: R}
  create: GRANT OWNERSHIP ON DATABASE "DB" TO ROLE "R"
- case: a table, with the privileges on it
  spec: {objectType: TABLE, objectName: DB.S.T, accountRole: R, currentGrantsBehavior: COPY}
  create: GRANT OWNERSHIP ON TABLE "DB"."S"."T" TO ROLE "R" COPY CURRENT GRANTS
- case: a view, without them
  spec: {objectType: VIEW, objectName: DB.S.V, accountRole: r, currentGrantsBehavior: REVOKE}
  create: GRANT OWNERSHIP ON VIEW "DB"."S"."V" TO ROLE "r" REVOKE CURRENT GRANTS
- case: tables to come in a database
  spec: {future: {objectTypePlural: TABLES, inDatabase: DB}, accountRole: R}
  create: GRANT OWNERSHIP ON FUTURE TABLES IN DATABASE "DB" TO ROLE "R"
  show: {privilege: OWNERSHIP, grant_on: TABLE, grant_to: ROLE, grantee_name: R}
  drop: REVOKE OWNERSHIP ON FUTURE TABLES IN DATABASE "DB" FROM ROLE "R"
- case: tables to come in a schema, for a database role, which SHOW prints without its database
  spec: {future: {objectTypePlural: TABLES, inSchema: DB.s}, databaseRole: db.r}
  create: GRANT OWNERSHIP ON FUTURE TABLES IN SCHEMA "DB"."S" TO DATABASE ROLE "DB"."R"
  show: {privilege: OWNERSHIP, grant_on: TABLE, grant_to: DATABASE_ROLE, grantee_name: R}
  drop: REVOKE OWNERSHIP ON FUTURE TABLES IN SCHEMA "DB"."S" FROM DATABASE ROLE "DB"."R"
- case: schemas to come
  spec: {future: {objectTypePlural: SCHEMAS, inDatabase: DB}, accountRole: R}
  create: GRANT OWNERSHIP ON FUTURE SCHEMAS IN DATABASE "DB" TO ROLE "R"
  show: {privilege: OWNERSHIP, grant_on: SCHEMA, grant_to: ROLE, grantee_name: R}
  drop: REVOKE OWNERSHIP ON FUTURE SCHEMAS IN DATABASE "DB" FROM ROLE "R"
- case: a schema, for a database role
  spec: {objectType: SCHEMA, objectName: DB.S, databaseRole: DB.R}
  create: GRANT OWNERSHIP ON SCHEMA "DB"."S" TO DATABASE ROLE "DB"."R"
- case: a function, by its argument types
  spec: {objectType: FUNCTION, objectName: 'DB.S.F(int, text)', accountRole: R}
  create: GRANT OWNERSHIP ON FUNCTION "DB"."S"."F"(NUMBER, VARCHAR) TO ROLE "R"
- case: a role
  spec: {objectType: ROLE, objectName: '"r 1"', accountRole: R}
  create: GRANT OWNERSHIP ON ROLE "r 1" TO ROLE "R"
- case: hybrid and Iceberg tables are tables to GRANT
  spec: {objectType: HYBRID TABLE, objectName: DB.S.T, accountRole: R}
  create: GRANT OWNERSHIP ON TABLE "DB"."S"."T" TO ROLE "R"
- case: materialized views are views to GRANT
  spec: {objectType: MATERIALIZED VIEW, objectName: DB.S.V, accountRole: R}
  create: GRANT OWNERSHIP ON VIEW "DB"."S"."V" TO ROLE "R"
- case: the owner is as declared
  spec: {objectType: DATABASE, objectName: DB, accountRole: r}
  show: {privilege: OWNERSHIP, granted_to: ROLE, grantee_name: '"r"'}
  tracked: []
  update: []
- case: another role owns it
  spec: {objectType: DATABASE, objectName: DB, accountRole: R}
  show: {privilege: OWNERSHIP, granted_to: ROLE, grantee_name: FREEHOLD}
  tracked: []
  update: [GRANT OWNERSHIP ON DATABASE "DB" TO ROLE "R"]
- case: a database role of the same name is another owner
  spec: {objectType: SCHEMA, objectName: DB.S, accountRole: R, currentGrantsBehavior: COPY}
  show: {privilege: OWNERSHIP, granted_to: DATABASE_ROLE, grantee_name: R}
  tracked: [accountRole]
  update: [GRANT OWNERSHIP ON SCHEMA "DB"."S" TO ROLE "R" COPY CURRENT GRANTS]
- case: from an account role to a database role, in one statement
  spec: {objectType: SCHEMA, objectName: DB.S, databaseRole: DB.R}
  show: {privilege: OWNERSHIP, granted_to: ROLE, grantee_name: OLD}
  tracked: [accountRole]
  update: [GRANT OWNERSHIP ON SCHEMA "DB"."S" TO DATABASE ROLE "DB"."R"]
- case: a database role that is printed with its database
  spec: {objectType: SCHEMA, objectName: DB.S, databaseRole: DB.R}
  show: {privilege: OWNERSHIP, granted_to: DATABASE_ROLE, grantee_name: DB.R}
  tracked: [databaseRole]
  update: []
- case: what becomes of privileges is of the next transfer alone
  spec: {objectType: DATABASE, objectName: DB, accountRole: R, currentGrantsBehavior: COPY}
  show: {privilege: OWNERSHIP, granted_to: ROLE, grantee_name: R}
  tracked: [accountRole]
  update: []
- case: hostile names stay names
  spec: {objectType: TABLE, objectName: 'DB.S."t"" TO ROLE x"', accountRole: 'r"; --'}
  create: GRANT OWNERSHIP ON TABLE "DB"."S"."t"" TO ROLE x" TO ROLE "r""; --"
- case: all tables of a schema
  spec: {all: {objectTypePlural: TABLES, inSchema: DB.S}, accountRole: R, currentGrantsBehavior: COPY}
  query: SHOW TABLES IN SCHEMA "DB"."S"
  objects:
    - {name: T}
  create: GRANT OWNERSHIP ON TABLE "DB"."S"."T" TO ROLE "R" COPY CURRENT GRANTS
- case: what our own role owns is given away
  spec: {objectType: DATABASE, objectName: DB, accountRole: R}
  claim: no ownership proof
  rows:
    - {privilege: OWNERSHIP, granted_to: ROLE, grantee_name: FREEHOLD}
  statements: GRANT OWNERSHIP ON DATABASE "DB" TO ROLE "R"
- case: what another role owns isn't taken from it
  spec: {objectType: DATABASE, objectName: DB, accountRole: R}
  claim: no ownership proof
  rows:
    - {privilege: OWNERSHIP, granted_to: ROLE, grantee_name: SYSADMIN}
  blocked_reason: ResourceAlreadyExists
  statements: []
- case: the owner stays when the resource goes
  spec: {objectType: DATABASE, objectName: DB, accountRole: R}
  claim: owned
  deleted: true
  rows:
    - {privilege: OWNERSHIP, granted_to: ROLE, grantee_name: R}
  statements: []
