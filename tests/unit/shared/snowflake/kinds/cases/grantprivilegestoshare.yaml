# What Freehold sends for a GrantPrivilegesToShare.
- case: a database
  spec: {privileges: [USAGE], onDatabase: DB, share: S}
  create: GRANT USAGE ON DATABASE "DB" TO SHARE "S"
  drop: REVOKE USAGE ON DATABASE "DB" FROM SHARE "S"
- case: a schema
  spec: {privileges: [USAGE], onSchema: db.s, share: s}
  create: GRANT USAGE ON SCHEMA "DB"."S" TO SHARE "s"
  drop: REVOKE USAGE ON SCHEMA "DB"."S" FROM SHARE "s"
- case: a table, each privilege by itself
  spec: {privileges: [SELECT, EVOLVE SCHEMA], onTable: 'DB.S."my table"', share: S}
  create:
    - GRANT SELECT ON TABLE "DB"."S"."my table" TO SHARE "S"
    - GRANT EVOLVE SCHEMA ON TABLE "DB"."S"."my table" TO SHARE "S"
  drop:
    - REVOKE SELECT ON TABLE "DB"."S"."my table" FROM SHARE "S"
    - REVOKE EVOLVE SCHEMA ON TABLE "DB"."S"."my table" FROM SHARE "S"
- case: a view
  spec: {privileges: [SELECT], onView: DB.S.V, share: S}
  create: GRANT SELECT ON VIEW "DB"."S"."V" TO SHARE "S"
  drop: REVOKE SELECT ON VIEW "DB"."S"."V" FROM SHARE "S"
- case: a tag
  spec: {privileges: [READ], onTag: DB.S.T, share: S}
  create: GRANT READ ON TAG "DB"."S"."T" TO SHARE "S"
  drop: REVOKE READ ON TAG "DB"."S"."T" FROM SHARE "S"
- case: a function, by its argument types
  spec: {privileges: [USAGE], onFunction: 'DB.S.F(int, text)', share: S}
  create: GRANT USAGE ON FUNCTION "DB"."S"."F"(NUMBER, VARCHAR) TO SHARE "S"
  drop: REVOKE USAGE ON FUNCTION "DB"."S"."F"(NUMBER, VARCHAR) FROM SHARE "S"
- case: a function without arguments
  spec: {privileges: [USAGE], onFunction: DB.S.F(), share: S}
  create: GRANT USAGE ON FUNCTION "DB"."S"."F"() TO SHARE "S"
  drop: REVOKE USAGE ON FUNCTION "DB"."S"."F"() FROM SHARE "S"
- case: nothing of it can be altered
  spec: {privileges: [SELECT], onView: DB.S.V, share: S}
  show: {grant_option: 'false'}
  tracked: [privileges]
  update: []
- case: hostile names stay names
  spec: {privileges: [SELECT], onTable: 'DB.S."t"" TO SHARE x"', share: 's"; --'}
  create: GRANT SELECT ON TABLE "DB"."S"."t"" TO SHARE x" TO SHARE "s""; --"
  drop: REVOKE SELECT ON TABLE "DB"."S"."t"" TO SHARE x" FROM SHARE "s""; --"
- case: all tables of a schema
  spec: {privileges: [SELECT], onAllTablesInSchema: DB.S, share: S}
  query: SHOW TABLES IN SCHEMA "DB"."S"
  objects:
    - {name: A}
    - {name: B}
  create:
    - GRANT SELECT ON TABLE "DB"."S"."A" TO SHARE "S"
    - GRANT SELECT ON TABLE "DB"."S"."B" TO SHARE "S"
- case: what is granted takes nothing more
  spec: {privileges: [SELECT], onTable: DB.S.T, share: S}
  claim: owned
  query: SHOW GRANTS TO SHARE "S"
  rows:
    - {privilege: SELECT, granted_on: ICEBERG_TABLE, name: DB.S.T, granted_to: SHARE, grantee_name: ACME.S}
  statements: []
- case: another table in the share doesn't count
  spec: {privileges: [SELECT], onTable: DB.S.T, share: S}
  claim: owned
  rows:
    - {privilege: SELECT, granted_on: ICEBERG_TABLE, name: DB.S.U, granted_to: SHARE, grantee_name: ACME.S}
  statements: GRANT SELECT ON TABLE "DB"."S"."T" TO SHARE "S"
- case: what somebody granted before is left alone
  spec: {privileges: [SELECT], onTable: DB.S.T, share: S}
  claim: no ownership proof
  rows:
    - {privilege: SELECT, granted_on: ICEBERG_TABLE, name: DB.S.T, granted_to: SHARE, grantee_name: ACME.S}
  blocked_reason: ResourceAlreadyExists
  statements: []
- case: a GRANT whose answer was lost isn't sent again
  spec: {privileges: [SELECT], onTable: DB.S.T, share: S}
  claim: create outcome unknown
  rows:
    - {privilege: SELECT, granted_on: ICEBERG_TABLE, name: DB.S.T, granted_to: SHARE, grantee_name: ACME.S}
  statements: []
- case: a revoke by hand is only told where drift is not to be corrected
  spec: {privileges: [SELECT], onTable: DB.S.T, share: S, managementPolicies: {driftPolicy: detect-only}}
  claim: owned
  rows: []
  blocked_reason: ExternalObjectMissing
  statements: []
- case: ours is revoked with its resource
  spec: {privileges: [SELECT], onTable: DB.S.T, share: S}
  claim: owned
  deleted: true
  rows:
    - {privilege: SELECT, granted_on: ICEBERG_TABLE, name: DB.S.T, granted_to: SHARE, grantee_name: ACME.S}
  statements: REVOKE SELECT ON TABLE "DB"."S"."T" FROM SHARE "S"
- case: what somebody has revoked and granted anew stays
  spec: {privileges: [SELECT], onTable: DB.S.T, share: S}
  claim: owned previous instance
  deleted: true
  rows:
    - {privilege: SELECT, granted_on: ICEBERG_TABLE, name: DB.S.T, granted_to: SHARE, grantee_name: ACME.S}
  statements: []
