# What Freehold sends for a DatabaseRoleAssignment.
- case: to an account role
  spec: {databaseRole: DB.READER, toRole: ANALYST}
  create: GRANT DATABASE ROLE "DB"."READER" TO ROLE "ANALYST"
  drop: REVOKE DATABASE ROLE "DB"."READER" FROM ROLE "ANALYST"
- case: to a role of the same database
  spec: {databaseRole: '"my db".READER', toDatabaseRole: '"my db"."w"', withGrantOption: true}
  create: GRANT DATABASE ROLE "my db"."READER" TO DATABASE ROLE "my db"."w" WITH GRANT OPTION
  drop: REVOKE DATABASE ROLE "my db"."READER" FROM DATABASE ROLE "my db"."w"
- case: to a share
  spec: {databaseRole: DB.READER, toShare: S}
  create: GRANT DATABASE ROLE "DB"."READER" TO SHARE "S"
  drop: REVOKE DATABASE ROLE "DB"."READER" FROM SHARE "S"
- case: the option is taken back, and nothing else
  spec: {databaseRole: DB.READER, toRole: ANALYST, withGrantOption: false}
  tracked: [withGrantOption]
  show: {grant_option: 'true'}
  update: [REVOKE GRANT OPTION FOR DATABASE ROLE "DB"."READER" FROM ROLE "ANALYST"]
- case: to a role of the same database, without the option
  spec: {databaseRole: DB.READER, toDatabaseRole: DB.WRITER}
  create: GRANT DATABASE ROLE "DB"."READER" TO DATABASE ROLE "DB"."WRITER"
- case: what is granted takes nothing more
  spec: {databaseRole: DB.READER, toRole: ANALYST}
  claim: owned
  query: SHOW GRANTS TO ROLE "ANALYST"
  rows:
    - {privilege: USAGE, granted_on: DATABASE_ROLE, name: DB.READER}
  statements: []
- case: a role of another database is another role
  spec: {databaseRole: DB.READER, toRole: ANALYST}
  claim: owned
  rows:
    - {privilege: USAGE, granted_on: DATABASE_ROLE, name: DB2.READER}
  statements: GRANT DATABASE ROLE "DB"."READER" TO ROLE "ANALYST"
- case: to own a role isn't to have it
  spec: {databaseRole: DB.READER, toRole: ANALYST}
  claim: owned
  rows:
    - {privilege: OWNERSHIP, granted_on: DATABASE_ROLE, name: DB.READER}
  statements: GRANT DATABASE ROLE "DB"."READER" TO ROLE "ANALYST"
- case: a schema of the role's name isn't the role
  spec: {databaseRole: DB.READER, toRole: ANALYST}
  claim: owned
  rows:
    - {privilege: USAGE, granted_on: SCHEMA, name: DB.READER}
  statements: GRANT DATABASE ROLE "DB"."READER" TO ROLE "ANALYST"
- case: what somebody granted before is left alone
  spec: {databaseRole: DB.READER, toRole: ANALYST}
  claim: no ownership proof
  rows:
    - {privilege: USAGE, granted_on: DATABASE_ROLE, name: DB.READER}
  blocked_reason: ResourceAlreadyExists
  statements: []
- case: a GRANT whose answer was lost isn't sent again
  spec: {databaseRole: DB.READER, toRole: ANALYST}
  claim: create outcome unknown
  rows:
    - {privilege: USAGE, granted_on: DATABASE_ROLE, name: DB.READER}
  statements: []
- case: a revoke by hand is only told where drift is not to be corrected
  spec: {databaseRole: DB.READER, toRole: ANALYST, managementPolicies: {driftPolicy: detect-only}}
  claim: owned
  rows: []
  blocked_reason: ExternalObjectMissing
  statements: []
- case: ours is revoked with its resource
  spec: {databaseRole: DB.READER, toRole: ANALYST}
  claim: owned
  deleted: true
  rows:
    - {privilege: USAGE, granted_on: DATABASE_ROLE, name: DB.READER}
  statements: REVOKE DATABASE ROLE "DB"."READER" FROM ROLE "ANALYST"
- case: what somebody has revoked and granted anew stays
  spec: {databaseRole: DB.READER, toRole: ANALYST}
  claim: owned previous instance
  deleted: true
  rows:
    - {privilege: USAGE, granted_on: DATABASE_ROLE, name: DB.READER}
  statements: []
