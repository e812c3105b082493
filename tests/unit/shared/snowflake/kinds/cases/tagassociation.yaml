# What Freehold sends for a TagAssociation.
- case: on a warehouse
  spec: {tagName: DB.S.T, tagValue: v, objectType: WAREHOUSE, objectName: WH}
  create: ALTER WAREHOUSE "WH" SET TAG "DB"."S"."T" = 'v'
  drop: ALTER WAREHOUSE "WH" UNSET TAG "DB"."S"."T"
- case: on a column
  spec: {tagName: DB.S.T, tagValue: v, objectType: COLUMN, objectName: DB.S.TBL, columnName: C}
  create: ALTER TABLE "DB"."S"."TBL" MODIFY COLUMN "C" SET TAG "DB"."S"."T" = 'v'
  drop: ALTER TABLE "DB"."S"."TBL" MODIFY COLUMN "C" UNSET TAG "DB"."S"."T"
- case: on a view
  spec: {tagName: DB.S.T, tagValue: v, objectType: VIEW, objectName: DB.S.V}
  create: ALTER VIEW "DB"."S"."V" SET TAG "DB"."S"."T" = 'v'
  drop: ALTER VIEW "DB"."S"."V" UNSET TAG "DB"."S"."T"
- case: on a database
  spec: {tagName: DB.S.T, tagValue: v, objectType: DATABASE, objectName: '"my db"'}
  create: ALTER DATABASE "my db" SET TAG "DB"."S"."T" = 'v'
- case: on a schema
  spec: {tagName: DB.S.T, tagValue: v, objectType: SCHEMA, objectName: db.x}
  create: ALTER SCHEMA "DB"."X" SET TAG "DB"."S"."T" = 'v'
- case: on a role
  spec: {tagName: DB.S.T, tagValue: v, objectType: ROLE, objectName: R}
  create: ALTER ROLE "R" SET TAG "DB"."S"."T" = 'v'
- case: on a database role
  spec: {tagName: DB.S.T, tagValue: v, objectType: DATABASE ROLE, objectName: DB.R}
  create: ALTER DATABASE ROLE "DB"."R" SET TAG "DB"."S"."T" = 'v'
- case: on a user
  spec: {tagName: DB.S.T, tagValue: v, objectType: USER, objectName: '"eve@x.com"'}
  create: ALTER USER "eve@x.com" SET TAG "DB"."S"."T" = 'v'
- case: on a stage
  spec: {tagName: DB.S.T, tagValue: v, objectType: STAGE, objectName: DB.S.STG}
  create: ALTER STAGE "DB"."S"."STG" SET TAG "DB"."S"."T" = 'v'
- case: on a task
  spec: {tagName: DB.S.T, tagValue: v, objectType: TASK, objectName: DB.S.NIGHTLY}
  create: ALTER TASK "DB"."S"."NIGHTLY" SET TAG "DB"."S"."T" = 'v'
- case: on one of several functions of a name
  spec: {tagName: DB.S.T, tagValue: v, objectType: FUNCTION, objectName: 'DB.S.F(number, string)'}
  create: ALTER FUNCTION "DB"."S"."F"(NUMBER, VARCHAR) SET TAG "DB"."S"."T" = 'v'
- case: a hostile value stays a text
  spec: {tagName: '"d"."s"."t"', tagValue: "x', \"DB\".\"S\".\"U\" = 'y", objectType: WAREHOUSE, objectName: WH}
  create: ALTER WAREHOUSE "WH" SET TAG "d"."s"."t" = 'x'', "DB"."S"."U" = ''y'
- case: as declared
  spec: {tagName: DB.S.T, tagValue: v, objectType: WAREHOUSE, objectName: WH}
  tracked: [tagValue]
  show: {tag_database: DB, tag_schema: S, tag_name: T, tag_value: v, apply_method: MANUAL, level: WAREHOUSE}
  update: []
- case: another value takes its place
  spec: {tagName: DB.S.T, tagValue: w, objectType: WAREHOUSE, objectName: WH}
  tracked: [tagValue]
  show: {tag_database: DB, tag_schema: S, tag_name: T, tag_value: v, apply_method: MANUAL, level: WAREHOUSE}
  update: [ALTER WAREHOUSE "WH" SET TAG "DB"."S"."T" = 'w']
- case: the case of values counts
  spec: {tagName: DB.S.T, tagValue: V, objectType: COLUMN, objectName: DB.S.TBL, columnName: C}
  tracked: [tagValue]
  show: {tag_database: DB, tag_schema: S, tag_name: T, tag_value: v, apply_method: MANUAL, level: COLUMN}
  update: [ALTER TABLE "DB"."S"."TBL" MODIFY COLUMN "C" SET TAG "DB"."S"."T" = 'V']
- case: the account is the session's own, whatever it is called
  spec: {tagName: DB.S.T, tagValue: v, objectType: ACCOUNT, objectName: MYACC}
  create: ALTER ACCOUNT SET TAG "DB"."S"."T" = 'v'
  drop: ALTER ACCOUNT UNSET TAG "DB"."S"."T"
- case: another's value on the account stays
  spec: {tagName: DB.S.T, tagValue: v, objectType: ACCOUNT}
  claim: no ownership proof
  query: SELECT * FROM TABLE("DB".INFORMATION_SCHEMA.TAG_REFERENCES(CURRENT_ACCOUNT(), 'ACCOUNT'))
  rows: [{tag_database: DB, tag_schema: S, tag_name: T, tag_value: w, apply_method: MANUAL, level: ACCOUNT}]
  blocked_reason: ResourceAlreadyExists
  statements: []
