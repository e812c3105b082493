# What Freehold sends for a MaskingPolicyApplication.
- case: on a column
  spec: {policyName: DB.S.MP, tableName: DB.S.T, columnName: C}
  create: ALTER TABLE "DB"."S"."T" ALTER COLUMN "C" SET MASKING POLICY "DB"."S"."MP"
  drop: ALTER TABLE "DB"."S"."T" ALTER COLUMN "C" UNSET MASKING POLICY
- case: given further columns
  spec: {policyName: DB.S.MP, tableName: DB.S.T, columnName: C, usingColumns: [C, D]}
  create: ALTER TABLE "DB"."S"."T" ALTER COLUMN "C" SET MASKING POLICY "DB"."S"."MP" USING ("C", "D")
- case: on a column of a view
  spec: {policyName: DB.S.MP, tableName: DB.S.V, objectType: VIEW, columnName: C}
  create: ALTER VIEW "DB"."S"."V" ALTER COLUMN "C" SET MASKING POLICY "DB"."S"."MP"
  drop: ALTER VIEW "DB"."S"."V" ALTER COLUMN "C" UNSET MASKING POLICY
- case: on the value of an external table
  spec: {policyName: DB.S.MP, tableName: DB.S.E, objectType: EXTERNAL TABLE, columnName: VALUE}
  create: ALTER TABLE "DB"."S"."E" ALTER COLUMN "VALUE" SET MASKING POLICY "DB"."S"."MP"
- case: names keep their case
  spec: {policyName: '"my db"."s"."p"', tableName: db.s.t, columnName: 'a"b'}
  create: ALTER TABLE "DB"."S"."T" ALTER COLUMN "a""b" SET MASKING POLICY "my db"."s"."p"
- case: as declared
  spec: {policyName: DB.S.MP, tableName: DB.S.T, columnName: C}
  tracked: [policyName]
  show: {name: C, policy name: DB.S.MP}
  update: []
- case: another spelling is the same policy
  spec: {policyName: db.s.mp, tableName: DB.S.T, columnName: C}
  tracked: [policyName]
  show: {name: C, policy name: '"DB"."S".MP'}
  update: []
- case: another policy takes the place of ours in one statement
  spec: {policyName: DB.S.NEW, tableName: DB.S.T, columnName: C}
  tracked: [policyName]
  show: {name: C, policy name: DB.S.MP}
  update: [ALTER TABLE "DB"."S"."T" ALTER COLUMN "C" SET MASKING POLICY "DB"."S"."NEW" FORCE]
- case: other columns are given to it
  spec: {policyName: DB.S.MP, tableName: DB.S.T, columnName: C, usingColumns: [C, E]}
  tracked: [policyName, usingColumns]
  show: {name: C, policy name: DB.S.MP}
  details: {policies: [{policy_db: DB, policy_schema: S, policy_name: MP, policy_kind: MASKING_POLICY, ref_column_name: C, ref_arg_column_names: '[ "C", "D" ]'}]}
  update: ['ALTER TABLE "DB"."S"."T" ALTER COLUMN "C" SET MASKING POLICY "DB"."S"."MP" USING ("C", "E") FORCE']
- case: the masked column alone is what it is given by itself
  spec: {policyName: DB.S.MP, tableName: DB.S.T, columnName: C, usingColumns: [C]}
  tracked: [policyName, usingColumns]
  show: {name: C, policy name: DB.S.MP}
  details: {policies: [{policy_db: DB, policy_schema: S, policy_name: MP, policy_kind: MASKING_POLICY, ref_column_name: C, ref_arg_column_names: null}]}
  update: []
- case: what a tag brings along doesn't count
  spec: {policyName: DB.S.MP, tableName: DB.S.T, columnName: C, usingColumns: [C, D]}
  tracked: [policyName, usingColumns]
  show: {name: C, policy name: DB.S.MP}
  details: {policies: [{policy_db: DB, policy_schema: S, policy_name: OTHER, policy_kind: MASKING_POLICY, ref_column_name: C, ref_arg_column_names: null, tag_name: PII}, {policy_db: DB, policy_schema: S, policy_name: MP, policy_kind: MASKING_POLICY, ref_column_name: C, ref_arg_column_names: '[ "C", "D" ]'}]}
  update: []
- case: a shallow look tells nothing of the columns
  shallow: true
  spec: {policyName: DB.S.MP, tableName: DB.S.T, columnName: C, usingColumns: [C, D]}
  tracked: [policyName, usingColumns]
  show: {name: C, policy name: DB.S.MP}
  update: []
- case: the policy of another column doesn't count
  spec: {policyName: DB.S.MP, tableName: DB.S.T, columnName: C}
  claim: no ownership proof
  query: DESCRIBE TABLE "DB"."S"."T"
  rows:
    - {name: D, policy name: DB.S.MP}
  statements: ALTER TABLE "DB"."S"."T" ALTER COLUMN "C" SET MASKING POLICY "DB"."S"."MP"
- case: a stranger's is left alone
  spec: {policyName: DB.S.MP, tableName: DB.S.T, columnName: C}
  claim: no ownership proof
  rows:
    - {name: C, policy name: DB.S.THEIRS}
  blocked_reason: ResourceAlreadyExists
  statements: []
- case: and replaced where it is adopted
  spec: {policyName: DB.S.MP, tableName: DB.S.T, columnName: C, managementPolicies: {adoptionPolicy: adopt}}
  claim: no ownership proof
  rows:
    - {name: C, policy name: DB.S.THEIRS}
  statements: ALTER TABLE "DB"."S"."T" ALTER COLUMN "C" SET MASKING POLICY "DB"."S"."MP" FORCE
- case: what a stranger has put in the place of ours stays
  spec: {policyName: DB.S.MP, tableName: DB.S.T, columnName: C}
  claim: owned
  rows:
    - {name: C, policy name: DB.S.THEIRS}
  blocked_reason: Replaced
  statements: []
- case: also when the resource goes
  spec: {policyName: DB.S.MP, tableName: DB.S.T, columnName: C}
  claim: owned
  deleted: true
  rows:
    - {name: C, policy name: DB.S.THEIRS}
  statements: []
- case: ours goes with the resource
  spec: {policyName: DB.S.MP, tableName: DB.S.T, columnName: C}
  claim: owned
  deleted: true
  rows:
    - {name: C, policy name: DB.S.MP}
  statements: ALTER TABLE "DB"."S"."T" ALTER COLUMN "C" UNSET MASKING POLICY
