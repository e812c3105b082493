# What Freehold sends for an AccountRoleAssignment.
- case: to a role
  spec: {roleName: ANALYST, toRole: SYSADMIN}
  create: GRANT ROLE "ANALYST" TO ROLE "SYSADMIN"
  drop: REVOKE ROLE "ANALYST" FROM ROLE "SYSADMIN"
- case: to a user
  spec: {roleName: ANALYST, toUser: alice@x.com}
  create: GRANT ROLE "ANALYST" TO USER "alice@x.com"
  drop: REVOKE ROLE "ANALYST" FROM USER "alice@x.com"
- case: a role that may pass it on
  spec: {roleName: ANALYST, toRole: LEAD, withGrantOption: true}
  create: GRANT ROLE "ANALYST" TO ROLE "LEAD" WITH GRANT OPTION
  drop: REVOKE ROLE "ANALYST" FROM ROLE "LEAD"
- case: names that hold the words of the statement stay names
  spec: {roleName: 'A" TO ROLE "B', toRole: 'x TO USER y'}
  create: GRANT ROLE "A"" TO ROLE ""B" TO ROLE "x TO USER y"
  drop: REVOKE ROLE "A"" TO ROLE ""B" FROM ROLE "x TO USER y"
- case: the option is added
  spec: {roleName: ANALYST, toRole: LEAD, withGrantOption: true}
  tracked: []
  show: {privilege: USAGE, granted_on: ROLE, name: ANALYST, grant_option: 'false'}
  update: [GRANT ROLE "ANALYST" TO ROLE "LEAD" WITH GRANT OPTION]
- case: the option is taken back, and nothing else
  spec: {roleName: ANALYST, toRole: LEAD, withGrantOption: false}
  tracked: [withGrantOption]
  show: {privilege: USAGE, granted_on: ROLE, name: ANALYST, grant_option: 'true'}
  update: [REVOKE GRANT OPTION FOR ROLE "ANALYST" FROM ROLE "LEAD"]
- case: the option leaves the spec
  spec: {roleName: ANALYST, toRole: LEAD}
  tracked: [withGrantOption]
  show: {privilege: USAGE, granted_on: ROLE, name: ANALYST, grant_option: 'true'}
  update: [REVOKE GRANT OPTION FOR ROLE "ANALYST" FROM ROLE "LEAD"]
- case: an option that the spec doesn't speak of is left alone
  spec: {roleName: ANALYST, toRole: LEAD}
  tracked: []
  show: {privilege: USAGE, granted_on: ROLE, name: ANALYST, grant_option: 'true'}
  update: []
- case: what is granted takes nothing more
  spec: {roleName: ANALYST, toUser: JANE}
  claim: owned
  query: SHOW GRANTS OF ROLE "ANALYST"
  rows:
    - {granted_to: USER, grantee_name: JANE}
  statements: []
- case: a role of the user's name isn't the user
  spec: {roleName: ANALYST, toUser: JANE}
  claim: owned
  rows:
    - {granted_to: ROLE, grantee_name: JANE}
  statements: GRANT ROLE "ANALYST" TO USER "JANE"
- case: what somebody granted before is left alone
  spec: {roleName: ANALYST, toUser: JANE}
  claim: no ownership proof
  rows:
    - {granted_to: USER, grantee_name: JANE}
  blocked_reason: ResourceAlreadyExists
  statements: []
- case: a GRANT whose answer was lost isn't sent again
  spec: {roleName: ANALYST, toUser: JANE}
  claim: create outcome unknown
  rows:
    - {granted_to: USER, grantee_name: JANE}
  statements: []
- case: a revoke by hand is only told where drift is not to be corrected
  spec: {roleName: ANALYST, toUser: JANE, managementPolicies: {driftPolicy: detect-only}}
  claim: owned
  rows: []
  blocked_reason: ExternalObjectMissing
  statements: []
- case: ours is revoked with its resource
  spec: {roleName: ANALYST, toUser: JANE}
  claim: owned
  deleted: true
  rows:
    - {granted_to: USER, grantee_name: JANE}
  statements: REVOKE ROLE "ANALYST" FROM USER "JANE"
- case: what somebody has revoked and granted anew stays
  spec: {roleName: ANALYST, toUser: JANE}
  claim: owned previous instance
  deleted: true
  rows:
    - {granted_to: USER, grantee_name: JANE}
  statements: []
