# What Freehold sends for a SQLStatement.
- case: it runs where no single row shows its effect
  spec: {execute: GRANT USAGE ON DATABASE DB TO ROLE R, revert: REVOKE USAGE ON DATABASE DB FROM ROLE R, observe: SHOW GRANTS TO ROLE R, observeExpect: [{column: privilege, value: USAGE}, {column: name, value: DB}]}
  rows:
    - {privilege: USAGE, name: OTHER}
    - {privilege: MONITOR, name: DB}
  effect: [{privilege: USAGE, name: DB}]
  sends:
    - GRANT USAGE ON DATABASE DB TO ROLE R
- case: what has run is reverted with its resource
  spec: {execute: GRANT USAGE ON DATABASE DB TO ROLE R, revert: REVOKE USAGE ON DATABASE DB FROM ROLE R, observe: SHOW GRANTS TO ROLE R, observeExpect: [{column: privilege, value: USAGE}, {column: name, value: DB}]}
  effect: [{privilege: USAGE, name: DB}]
  last: {}
  deleted: true
  sends:
    - REVOKE USAGE ON DATABASE DB FROM ROLE R
- case: an effect that was there before is left alone
  spec: {execute: GRANT USAGE ON DATABASE DB TO ROLE R, revert: REVOKE USAGE ON DATABASE DB FROM ROLE R, observe: SHOW GRANTS TO ROLE R, observeExpect: [{column: privilege, value: USAGE}, {column: name, value: DB}]}
  rows:
    - {privilege: USAGE, name: DB}
  stops: ResourceAlreadyExists
  sends: []
- case: and never reverted
  spec: {execute: GRANT USAGE ON DATABASE DB TO ROLE R, revert: REVOKE USAGE ON DATABASE DB FROM ROLE R, observe: SHOW GRANTS TO ROLE R, observeExpect: [{column: privilege, value: USAGE}, {column: name, value: DB}]}
  rows:
    - {privilege: USAGE, name: DB}
  last: {}
  deleted: true
  sends: []
- case: adopted, nothing runs
  spec: {execute: GRANT USAGE ON DATABASE DB TO ROLE R, revert: REVOKE USAGE ON DATABASE DB FROM ROLE R, observe: SHOW GRANTS TO ROLE R, observeExpect: [{column: privilege, value: USAGE}, {column: name, value: DB}], managementPolicies: {adoptionPolicy: adopt}}
  rows:
    - {privilege: USAGE, name: DB}
  sends: []
- case: what doesn't have its effect isn't sent again and again
  spec: {execute: GRANT USAGE ON DATABASE DB TO ROLE R, revert: REVOKE USAGE ON DATABASE DB FROM ROLE R, observe: SHOW GRANTS TO ROLE R, observeExpect: [{column: privilege, value: USAGE}, {column: name, value: DB}]}
  stops: NotConverging
  sends:
    - GRANT USAGE ON DATABASE DB TO ROLE R
- case: several statements, one by one
  spec: {execute: INSERT INTO DB.SC.T SELECT 1; INSERT INTO DB.SC.T SELECT 2}
  sends:
    - INSERT INTO DB.SC.T SELECT 1
    - INSERT INTO DB.SC.T SELECT 2
- case: they run once
  spec: {execute: INSERT INTO DB.SC.T SELECT 1; INSERT INTO DB.SC.T SELECT 2}
  last: {}
  sends: []
- case: semicolons in strings, names, bodies and comments end nothing
  spec: {execute: 'CALL "a;b"('';'', /* ; */ $$;$$); CALL C();'}
  sends:
    - CALL "a;b"(';', /* ; */ $$;$$)
    - CALL C()
- case: another text doesn't run by itself
  spec: {execute: INSERT INTO DB.SC.T SELECT 2}
  last: {execute: INSERT INTO DB.SC.T SELECT 1}
  stops: ImmutableField
  sends: []
- case: on request the old one is reverted, and it runs
  spec: {execute: INSERT INTO DB.SC.T SELECT 2, revert: CALL UNDO()}
  last: {execute: INSERT INTO DB.SC.T SELECT 1}
  forceNew: true
  sends:
    - CALL UNDO()
    - INSERT INTO DB.SC.T SELECT 2
- case: an orphan is not reverted
  spec: {execute: INSERT INTO DB.SC.T SELECT 1, revert: CALL UNDO(), deletionPolicy: Orphan}
  last: {}
  deleted: true
  sends: []
- case: what destroys is refused
  spec: {execute: DROP TABLE DB.SC.OLD, dangerousAllowDestructive: false}
  stops: ValidationFailed
  sends: []
- case: unless that is allowed
  spec: {execute: DROP TABLE DB.SC.OLD, dangerousAllowDestructive: true}
  sends:
    - DROP TABLE DB.SC.OLD
- case: the session is shared, and stays as it is
  spec: {execute: USE ROLE ACCOUNTADMIN; INSERT INTO DB.SC.T SELECT 1}
  stops: ValidationFailed
  sends: []
- case: what observes only reads
  spec: {execute: INSERT INTO DB.SC.T SELECT 1, observe: INSERT INTO DB.SC.T SELECT 2}
  stops: ValidationFailed
  sends: []
