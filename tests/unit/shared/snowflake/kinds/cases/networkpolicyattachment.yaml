# What Freehold sends for a NetworkPolicyAttachment.
- case: to the account
  spec: {policyName: NP, targetType: ACCOUNT}
  create: ALTER ACCOUNT SET NETWORK_POLICY = "NP"
  drop: ALTER ACCOUNT UNSET NETWORK_POLICY
- case: to a user
  spec: {policyName: NP, targetType: USER, targetName: BOB}
  create: ALTER USER "BOB" SET NETWORK_POLICY = "NP"
  drop: ALTER USER "BOB" UNSET NETWORK_POLICY
- case: names stay names
  spec: {policyName: 'a" b', targetType: USER, targetName: 'eve@x.com'}
  create: ALTER USER "eve@x.com" SET NETWORK_POLICY = "a"" b"
  drop: ALTER USER "eve@x.com" UNSET NETWORK_POLICY
- case: as declared
  spec: {policyName: NP, targetType: USER, targetName: BOB}
  tracked: [policyName]
  show: {key: NETWORK_POLICY, value: NP, level: USER}
  update: []
- case: quoted or not, it is the same policy
  spec: {policyName: a b, targetType: USER, targetName: BOB}
  tracked: [policyName]
  show: {key: NETWORK_POLICY, value: '"a b"', level: USER}
  update: []
- case: names differ in case
  spec: {policyName: np, targetType: USER, targetName: BOB}
  tracked: [policyName]
  show: {key: NETWORK_POLICY, value: NP, level: USER}
  update: [ALTER USER "BOB" SET NETWORK_POLICY = "np"]
- case: another policy for the account
  spec: {policyName: OTHER, targetType: ACCOUNT}
  tracked: [policyName]
  show: {key: NETWORK_POLICY, value: NP, level: ACCOUNT}
  update: [ALTER ACCOUNT SET NETWORK_POLICY = "OTHER"]
- case: what a user inherits from the account isn't attached to it
  spec: {policyName: NP, targetType: USER, targetName: BOB}
  claim: no ownership proof
  query: SHOW PARAMETERS LIKE 'NETWORK_POLICY' IN USER "BOB"
  rows:
    - {key: NETWORK_POLICY, value: NP, level: ACCOUNT}
  statements: ALTER USER "BOB" SET NETWORK_POLICY = "NP"
- case: a stranger's is left alone
  spec: {policyName: NP, targetType: USER, targetName: BOB}
  claim: no ownership proof
  rows:
    - {key: NETWORK_POLICY, value: THEIRS, level: USER}
  blocked_reason: ResourceAlreadyExists
  statements: []
- case: and replaced where it is adopted
  spec: {policyName: NP, targetType: USER, targetName: BOB, managementPolicies: {adoptionPolicy: adopt}}
  claim: no ownership proof
  rows:
    - {key: NETWORK_POLICY, value: THEIRS, level: USER}
  statements: ALTER USER "BOB" SET NETWORK_POLICY = "NP"
- case: what a stranger has put in the place of ours stays
  spec: {policyName: NP, targetType: USER, targetName: BOB}
  claim: owned
  rows:
    - {key: NETWORK_POLICY, value: THEIRS, level: USER}
  blocked_reason: Replaced
  statements: []
- case: also when the resource goes
  spec: {policyName: NP, targetType: USER, targetName: BOB}
  claim: owned
  deleted: true
  rows:
    - {key: NETWORK_POLICY, value: THEIRS, level: USER}
  statements: []
- case: ours goes with the resource
  spec: {policyName: NP, targetType: USER, targetName: BOB}
  claim: owned
  deleted: true
  rows:
    - {key: NETWORK_POLICY, value: NP, level: USER}
  statements: ALTER USER "BOB" UNSET NETWORK_POLICY
