# Expected statements for SQLStatement.
- case: execute runs if no single row matches all expectations
  spec: {execute: GRANT USAGE ON DATABASE DB TO ROLE R, revert: REVOKE USAGE ON DATABASE DB FROM ROLE R, observe: SHOW GRANTS TO ROLE R, observeExpect: [{column: privilege, value: USAGE}, {column: name, value: DB}]}
  rows:
    - {privilege: USAGE, name: OTHER}
    - {privilege: MONITOR, name: DB}
  effect: [{privilege: USAGE, name: DB}]
  sends:
    - GRANT USAGE ON DATABASE DB TO ROLE R
- case: executed statements are reverted on deletion
  spec: {execute: GRANT USAGE ON DATABASE DB TO ROLE R, revert: REVOKE USAGE ON DATABASE DB FROM ROLE R, observe: SHOW GRANTS TO ROLE R, observeExpect: [{column: privilege, value: USAGE}, {column: name, value: DB}]}
  effect: [{privilege: USAGE, name: DB}]
  last: {}
  deleted: true
  sends:
    - REVOKE USAGE ON DATABASE DB FROM ROLE R
- case: execute does not run if the effect already exists
  spec: {execute: GRANT USAGE ON DATABASE DB TO ROLE R, revert: REVOKE USAGE ON DATABASE DB FROM ROLE R, observe: SHOW GRANTS TO ROLE R, observeExpect: [{column: privilege, value: USAGE}, {column: name, value: DB}]}
  rows:
    - {privilege: USAGE, name: DB}
  stops: ResourceAlreadyExists
  sends: []
- case: preexisting effect is not reverted
  spec: {execute: GRANT USAGE ON DATABASE DB TO ROLE R, revert: REVOKE USAGE ON DATABASE DB FROM ROLE R, observe: SHOW GRANTS TO ROLE R, observeExpect: [{column: privilege, value: USAGE}, {column: name, value: DB}]}
  rows:
    - {privilege: USAGE, name: DB}
  last: {}
  deleted: true
  sends: []
- case: adoption runs no statement
  spec: {execute: GRANT USAGE ON DATABASE DB TO ROLE R, revert: REVOKE USAGE ON DATABASE DB FROM ROLE R, observe: SHOW GRANTS TO ROLE R, observeExpect: [{column: privilege, value: USAGE}, {column: name, value: DB}], managementPolicies: {adoptionPolicy: adopt}}
  rows:
    - {privilege: USAGE, name: DB}
  sends: []
- case: execute is not repeated if it has no effect
  spec: {execute: GRANT USAGE ON DATABASE DB TO ROLE R, revert: REVOKE USAGE ON DATABASE DB FROM ROLE R, observe: SHOW GRANTS TO ROLE R, observeExpect: [{column: privilege, value: USAGE}, {column: name, value: DB}]}
  stops: NotConverging
  sends:
    - GRANT USAGE ON DATABASE DB TO ROLE R
- case: multiple statements run one at a time
  spec: {execute: INSERT INTO DB.SC.T SELECT 1; INSERT INTO DB.SC.T SELECT 2}
  sends:
    - INSERT INTO DB.SC.T SELECT 1
    - INSERT INTO DB.SC.T SELECT 2
- case: statements run only once
  spec: {execute: INSERT INTO DB.SC.T SELECT 1; INSERT INTO DB.SC.T SELECT 2}
  last: {}
  sends: []
- case: semicolons in strings, names, bodies and comments do not end a statement
  spec: {execute: 'CALL "a;b"('';'', /* ; */ $$;$$); CALL C();'}
  sends:
    - CALL "a;b"(';', /* ; */ $$;$$)
    - CALL C()
- case: changed execute does not run without confirmation
  spec: {execute: INSERT INTO DB.SC.T SELECT 2}
  last: {execute: INSERT INTO DB.SC.T SELECT 1}
  stops: ImmutableField
  sends: []
- case: a confirmation runs revert and then the new execute
  spec: {execute: INSERT INTO DB.SC.T SELECT 2, revert: CALL UNDO()}
  last: {execute: INSERT INTO DB.SC.T SELECT 1}
  confirmed: true
  sends:
    - CALL UNDO()
    - INSERT INTO DB.SC.T SELECT 2
- case: Orphan policy skips revert
  spec: {execute: INSERT INTO DB.SC.T SELECT 1, revert: CALL UNDO(), deletionPolicy: Orphan}
  last: {}
  deleted: true
  sends: []
- case: destructive statement is rejected
  spec: {execute: DROP TABLE DB.SC.OLD, dangerousAllowDestructive: false}
  stops: ValidationFailed
  sends: []
- case: destructive statement runs if allowed
  spec: {execute: DROP TABLE DB.SC.OLD, dangerousAllowDestructive: true}
  sends:
    - DROP TABLE DB.SC.OLD
- case: statement that changes the shared session is rejected
  spec: {execute: USE ROLE ACCOUNTADMIN; INSERT INTO DB.SC.T SELECT 1}
  stops: ValidationFailed
  sends: []
- case: observe must be read-only
  spec: {execute: INSERT INTO DB.SC.T SELECT 1, observe: INSERT INTO DB.SC.T SELECT 2}
  stops: ValidationFailed
  sends: []
