# What Freehold sends for a Sequence.
- case: a name is all that is needed
  spec: {databaseName: DB, schemaName: S, name: SQ}
  create: CREATE SEQUENCE "DB"."S"."SQ"
  drop: DROP SEQUENCE "DB"."S"."SQ"
- case: with everything
  spec: {databaseName: DB, schemaName: S, name: SQ, start: 1, increment: 1, ordering: ORDER, comment: c}
  create: CREATE SEQUENCE "DB"."S"."SQ" START = 1 INCREMENT = 1 ORDER COMMENT = 'c'
- case: backwards from below zero
  spec: {databaseName: DB, schemaName: S, name: SQ, start: -5, increment: -9223372036854775808}
  create: CREATE SEQUENCE "DB"."S"."SQ" START = -5 INCREMENT = -9223372036854775808
- case: another increment has a statement of its own
  spec: {databaseName: DB, schemaName: S, name: SQ, increment: 10, comment: d}
  tracked: [increment, comment]
  show: {interval: 1, comment: c}
  update: [ALTER SEQUENCE "DB"."S"."SQ" SET COMMENT = 'd', ALTER SEQUENCE "DB"."S"."SQ" SET INCREMENT = 10]
- case: a removed increment goes back to one
  spec: {databaseName: DB, schemaName: S, name: SQ}
  tracked: [increment]
  show: {interval: 10}
  update: [ALTER SEQUENCE "DB"."S"."SQ" SET INCREMENT = 1]
- case: order can be given up
  spec: {databaseName: DB, schemaName: S, name: SQ, ordering: NOORDER}
  tracked: [ordering]
  show: {ordered: Y}
  update: [ALTER SEQUENCE "DB"."S"."SQ" SET NOORDER]
- case: and not be had back
  spec: {databaseName: DB, schemaName: S, name: SQ, ordering: ORDER}
  tracked: [ordering]
  show: {ordered: N}
  recreate: [ordering]
- case: removed, it stays as it is
  spec: {databaseName: DB, schemaName: S, name: SQ}
  tracked: [ordering]
  show: {ordered: N}
  update: []
- case: a removed comment is emptied, since UNSET is refused
  spec: {databaseName: DB, schemaName: S, name: SQ}
  tracked: [comment]
  show: {comment: c}
  update: [ALTER SEQUENCE "DB"."S"."SQ" SET COMMENT = '']
- case: the next number is nobody's business
  spec: {databaseName: DB, schemaName: S, name: SQ, start: 1, increment: 1}
  tracked: [start, increment]
  show: {next_value: 17, interval: 1}
  update: []
- case: another start is another sequence
  old: {databaseName: DB, schemaName: S, name: SQ, start: 1}
  spec: {databaseName: DB, schemaName: S, name: SQ, start: 2}
  recreate: [start]
- case: hostile names and comment stay one statement
  spec: {databaseName: 'd"', schemaName: 's.t', name: 'x"; DROP SEQUENCE "Y', comment: "it's \\; --"}
  create: CREATE SEQUENCE "d"""."s.t"."x""; DROP SEQUENCE ""Y" COMMENT = 'it''s \\; --'
- case: order is given up along with another comment
  spec: {databaseName: DB, schemaName: S, name: SQ, ordering: NOORDER, comment: d}
  last_applied: {ordering: ORDER, comment: c}
  claim: owned
  rows:
    - {name: SQ, ordered: Y, comment: c}
  statements:
    - ALTER SEQUENCE "DB"."S"."SQ" SET COMMENT = 'd'
    - ALTER SEQUENCE "DB"."S"."SQ" SET NOORDER
- case: one that has vanished isn't made anew, for it would count from the start
  spec: {databaseName: DB, schemaName: S, name: SQ}
  claim: owned
  rows:
    - {name: sq}
  blocked_reason: ExternalObjectMissing
  statements: []
- case: unless the spec says so
  spec: {databaseName: DB, schemaName: S, name: SQ, managementPolicies: {missingPolicy: Recreate}}
  claim: owned
  rows: []
  statements: CREATE SEQUENCE "DB"."S"."SQ"
