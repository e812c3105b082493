# What Freehold sends for an AccountRole.
- case: a name is all that is needed
  spec: {name: ANALYST}
  create: CREATE ROLE "ANALYST"
- case: with a comment
  spec: {name: ANALYST, comment: c}
  create: CREATE ROLE "ANALYST" COMMENT = 'c'
- case: hostile name and comment stay one statement
  spec: {name: 'a"; DROP ROLE "X', comment: "it's \\ 'x'; --"}
  create: CREATE ROLE "a""; DROP ROLE ""X" COMMENT = 'it''s \\ ''x''; --'
- case: a changed comment
  spec: {name: ANALYST, comment: new}
  tracked: [comment]
  show: {comment: old}
  update: [ALTER ROLE "ANALYST" SET COMMENT = 'new']
- case: a removed comment is unset
  spec: {name: ANALYST}
  tracked: [comment]
  show: {comment: c}
  update: [ALTER ROLE "ANALYST" UNSET COMMENT]
- case: an empty comment, NULL and none are the same
  spec: {name: ANALYST, comment: ''}
  tracked: [comment]
  show: {comment: null}
  update: []
- case: who holds the role is no matter of the role
  spec: {name: ANALYST, comment: c}
  tracked: [comment]
  show: {comment: c, is_inherited: Y, assigned_to_users: 3, granted_to_roles: 1, granted_roles: 2}
  update: []
- case: an ordinary role can be adopted
  spec: {name: ANALYST}
  adopt: {name: ANALYST, is_current: N, is_inherited: Y}
  adoption_error: null
- case: the role that Freehold works with isn't adopted
  spec: {name: FREEHOLD}
  adopt: {name: FREEHOLD, is_current: Y}
  adoption_error: it is the role that Freehold works with
- case: what a role owns keeps it, what it was granted doesn't
  spec: {name: ANALYST}
  blocker_queries:
    SHOW GRANTS TO ROLE "ANALYST":
      - {privilege: USAGE, granted_on: WAREHOUSE, name: WH}
      - {privilege: OWNERSHIP, granted_on: DATABASE, name: '"my db"'}
      - {privilege: OWNERSHIP, granted_on: FILE_FORMAT, name: DB.S.F}
    SHOW FUTURE GRANTS TO ROLE "ANALYST":
      - {privilege: SELECT, grant_on: TABLE, name: DB.<TABLE>}
      - {privilege: OWNERSHIP, grant_on: VIEW, name: DB.S.<VIEW>}
  drop_blockers: ['database "my db"', file format DB.S.F, future OWNERSHIP of DB.S.<VIEW>]
- case: a stranger's is left alone
  spec: {name: ANALYST}
  claim: no ownership proof
  query: SHOW ROLES LIKE 'ANALYST'
  rows:
    - {name: ANALYST, owner: FREEHOLD, comment: c}
  blocked_reason: ResourceAlreadyExists
  statements: []
- case: one that is adopted is made as declared
  spec: {name: ANALYST, comment: d, managementPolicies: {adoptionPolicy: adopt}}
  claim: no ownership proof
  rows:
    - {name: ANALYST, owner: FREEHOLD, comment: c}
  statements: ALTER ROLE "ANALYST" SET COMMENT = 'd'
- case: drift is left where it is only to be detected
  spec: {name: ANALYST, comment: d, managementPolicies: {driftPolicy: detect-only}}
  claim: owned
  rows:
    - {name: ANALYST, owner: FREEHOLD, comment: c}
  statements: []
- case: what has left the spec is reset all the same
  spec: {name: ANALYST, managementPolicies: {driftPolicy: detect-only}}
  last_applied: {comment: c}
  claim: owned
  rows:
    - {name: ANALYST, owner: FREEHOLD, comment: c}
  statements: ALTER ROLE "ANALYST" UNSET COMMENT
- case: ours is dropped with its resource
  spec: {name: ANALYST}
  claim: owned
  deleted: true
  rows:
    - {name: ANALYST, owner: FREEHOLD, comment: c}
  statements: DROP ROLE "ANALYST"
- case: another one of its name stays
  spec: {name: ANALYST}
  claim: owned previous instance
  deleted: true
  rows:
    - {name: ANALYST, owner: FREEHOLD, comment: c}
  statements: []
