# What Freehold sends for a DatabaseRole.
- case: a name is all that is needed
  spec: {databaseName: DB, name: READER}
  create: CREATE DATABASE ROLE "DB"."READER"
  drop: DROP DATABASE ROLE "DB"."READER"
- case: with a comment
  spec: {databaseName: DB, name: READER, comment: c}
  create: CREATE DATABASE ROLE "DB"."READER" COMMENT = 'c'
- case: hostile name and comment stay one statement
  spec: {databaseName: 'd"."x', name: 'a"; DROP ROLE "X', comment: "it's \\ 'x'; --"}
  create: CREATE DATABASE ROLE "d"".""x"."a""; DROP ROLE ""X" COMMENT = 'it''s \\ ''x''; --'
- case: a changed comment
  spec: {databaseName: DB, name: READER, comment: new}
  tracked: [comment]
  show: {comment: old}
  update: [ALTER DATABASE ROLE "DB"."READER" SET COMMENT = 'new']
- case: a removed comment is unset
  spec: {databaseName: DB, name: READER}
  tracked: [comment]
  show: {comment: c}
  update: [ALTER DATABASE ROLE "DB"."READER" UNSET COMMENT]
- case: who holds the role is no matter of the role
  spec: {databaseName: DB, name: READER, comment: c}
  tracked: [comment]
  show: {comment: c, is_inherited: Y, granted_to_roles: 1, granted_to_database_roles: 2, granted_database_roles: 3}
  update: []
- case: what a role owns keeps it, what it was granted doesn't
  spec: {databaseName: DB, name: READER}
  blocker_queries:
    SHOW GRANTS TO DATABASE ROLE "DB"."READER":
      - {privilege: USAGE, granted_on: SCHEMA, name: DB.S}
      - {privilege: OWNERSHIP, granted_on: FILE_FORMAT, name: DB.S.F}
    SHOW FUTURE GRANTS TO DATABASE ROLE "DB"."READER":
      - {privilege: SELECT, grant_on: TABLE, name: DB.<TABLE>}
      - {privilege: OWNERSHIP, grant_on: VIEW, name: DB.S.<VIEW>}
  drop_blockers: [file format DB.S.F, future OWNERSHIP of DB.S.<VIEW>]
- case: a stranger's is left alone
  spec: {databaseName: DB, name: READER}
  claim: no ownership proof
  query: SHOW DATABASE ROLES LIKE 'READER' IN DATABASE "DB"
  rows:
    - {name: READER, owner: FREEHOLD, comment: c}
  blocked_reason: ResourceAlreadyExists
  statements: []
- case: one that is adopted is made as declared
  spec: {databaseName: DB, name: READER, comment: d, managementPolicies: {adoptionPolicy: adopt}}
  claim: no ownership proof
  rows:
    - {name: READER, owner: FREEHOLD, comment: c}
  statements: ALTER DATABASE ROLE "DB"."READER" SET COMMENT = 'd'
- case: drift is left where it is only to be detected
  spec: {databaseName: DB, name: READER, comment: d, managementPolicies: {driftPolicy: detect-only}}
  claim: owned
  rows:
    - {name: READER, owner: FREEHOLD, comment: c}
  statements: []
- case: what has left the spec is reset all the same
  spec: {databaseName: DB, name: READER, managementPolicies: {driftPolicy: detect-only}}
  last_applied: {comment: c}
  claim: owned
  rows:
    - {name: READER, owner: FREEHOLD, comment: c}
  statements: ALTER DATABASE ROLE "DB"."READER" UNSET COMMENT
- case: ours is dropped with its resource
  spec: {databaseName: DB, name: READER}
  claim: owned
  deleted: true
  rows:
    - {name: READER, owner: FREEHOLD, comment: c}
  statements: DROP DATABASE ROLE "DB"."READER"
- case: another one of its name stays
  spec: {databaseName: DB, name: READER}
  claim: owned previous instance
  deleted: true
  rows:
    - {name: READER, owner: FREEHOLD, comment: c}
  statements: []
