# What Freehold sends for a Tag.
- case: everything that CREATE knows
  spec: {databaseName: DB, schemaName: S, name: T, allowedValues: [a, b], propagate: ON_DEPENDENCY, onConflict: ALLOWED_VALUES_SEQUENCE, comment: c}
  create: CREATE TAG "DB"."S"."T" ALLOWED_VALUES 'a', 'b' PROPAGATE = ON_DEPENDENCY ON_CONFLICT = ALLOWED_VALUES_SEQUENCE COMMENT = 'c'
  drop: DROP TAG "DB"."S"."T"
- case: any value
  spec: {databaseName: DB, schemaName: S, name: T}
  create: CREATE TAG "DB"."S"."T"
- case: a value for conflicts is a text
  spec: {databaseName: DB, schemaName: S, name: T, propagate: ON_DEPENDENCY_AND_DATA_MOVEMENT, onConflict: "it's"}
  create: CREATE TAG "DB"."S"."T" PROPAGATE = ON_DEPENDENCY_AND_DATA_MOVEMENT ON_CONFLICT = 'it''s'
- case: no propagation is never said
  spec: {databaseName: DB, schemaName: S, name: T, propagate: NONE}
  create: CREATE TAG "DB"."S"."T"
- case: no values at all begin with one that goes at once
  spec: {databaseName: DB, schemaName: S, name: T, noAllowedValues: true}
  create: CREATE TAG "DB"."S"."T" ALLOWED_VALUES 'freehold:none'
- case: masking policies come after the tag
  spec: {databaseName: DB, schemaName: S, name: T, maskingPolicies: [DB.S.P]}
  create: CREATE TAG "DB"."S"."T"
- case: as declared
  spec: {databaseName: DB, schemaName: S, name: T, allowedValues: [a, b], propagate: ON_DEPENDENCY, onConflict: a, comment: c}
  tracked: [allowedValues, propagate, onConflict, comment]
  show: {allowed_values: '["a","b"]', propagate: ON_DEPENDENCY, on_conflict: a, comment: c}
  update: []
- case: a value is added
  spec: {databaseName: DB, schemaName: S, name: T, allowedValues: [a, b]}
  tracked: [allowedValues]
  show: {allowed_values: '["a"]'}
  update: [ALTER TAG "DB"."S"."T" ADD ALLOWED_VALUES 'b']
- case: values come before others go
  spec: {databaseName: DB, schemaName: S, name: T, allowedValues: [b, c]}
  tracked: [allowedValues]
  show: {allowed_values: '["a","b"]'}
  update: [ALTER TAG "DB"."S"."T" ADD ALLOWED_VALUES 'c', ALTER TAG "DB"."S"."T" DROP ALLOWED_VALUES 'a']
- case: the first values of a tag that allowed any
  spec: {databaseName: DB, schemaName: S, name: T, allowedValues: [b, c]}
  tracked: []
  show: {allowed_values: null}
  update: ["ALTER TAG \"DB\".\"S\".\"T\" ADD ALLOWED_VALUES 'b', 'c'"]
- case: the order means nothing
  spec: {databaseName: DB, schemaName: S, name: T, allowedValues: [b, a]}
  tracked: [allowedValues]
  show: {allowed_values: '["a","b"]'}
  update: []
- case: but where it says who wins
  spec: {databaseName: DB, schemaName: S, name: T, allowedValues: [b, a], propagate: ON_DEPENDENCY, onConflict: ALLOWED_VALUES_SEQUENCE}
  tracked: [allowedValues, propagate, onConflict]
  show: {allowed_values: '["a","b"]', propagate: ON_DEPENDENCY, on_conflict: ALLOWED_VALUES_SEQUENCE}
  update: ["ALTER TAG \"DB\".\"S\".\"T\" SET ALLOWED_VALUES 'b', 'a'"]
- case: a last value in such an order is only added
  spec: {databaseName: DB, schemaName: S, name: T, allowedValues: [a, b], propagate: ON_DEPENDENCY, onConflict: ALLOWED_VALUES_SEQUENCE}
  tracked: [allowedValues, propagate, onConflict]
  show: {allowed_values: '["a"]', propagate: ON_DEPENDENCY, on_conflict: ALLOWED_VALUES_SEQUENCE}
  update: [ALTER TAG "DB"."S"."T" ADD ALLOWED_VALUES 'b']
- case: allowedValues leaves the spec
  spec: {databaseName: DB, schemaName: S, name: T}
  tracked: [allowedValues]
  show: {allowed_values: '["a","b"]'}
  update: [ALTER TAG "DB"."S"."T" UNSET ALLOWED_VALUES]
- case: values that nobody declared stay
  spec: {databaseName: DB, schemaName: S, name: T}
  tracked: []
  show: {allowed_values: '["a","b"]', propagate: ON_DEPENDENCY, on_conflict: a, comment: c}
  update: []
- case: no value any more
  spec: {databaseName: DB, schemaName: S, name: T, noAllowedValues: true}
  tracked: [allowedValues]
  show: {allowed_values: '["a","b"]'}
  update: ["ALTER TAG \"DB\".\"S\".\"T\" DROP ALLOWED_VALUES 'a', 'b'"]
- case: from any value to none
  spec: {databaseName: DB, schemaName: S, name: T, noAllowedValues: true}
  tracked: []
  show: {allowed_values: null}
  update: ["ALTER TAG \"DB\".\"S\".\"T\" ADD ALLOWED_VALUES 'freehold:none'", "ALTER TAG \"DB\".\"S\".\"T\" DROP ALLOWED_VALUES 'freehold:none'"]
- case: none is none
  spec: {databaseName: DB, schemaName: S, name: T, noAllowedValues: true}
  tracked: [noAllowedValues]
  show: {allowed_values: '[]'}
  update: []
- case: noAllowedValues leaves the spec
  spec: {databaseName: DB, schemaName: S, name: T}
  tracked: [noAllowedValues]
  show: {allowed_values: '[]'}
  update: [ALTER TAG "DB"."S"."T" UNSET ALLOWED_VALUES]
- case: from none to some
  spec: {databaseName: DB, schemaName: S, name: T, allowedValues: [a]}
  tracked: [noAllowedValues]
  show: {allowed_values: '[]'}
  update: [ALTER TAG "DB"."S"."T" ADD ALLOWED_VALUES 'a']
- case: the rule goes along with the propagation
  spec: {databaseName: DB, schemaName: S, name: T, allowedValues: [a], propagate: ON_DATA_MOVEMENT, onConflict: ALLOWED_VALUES_SEQUENCE}
  tracked: [allowedValues, propagate, onConflict]
  show: {allowed_values: '["a"]', propagate: ON_DEPENDENCY, on_conflict: ALLOWED_VALUES_SEQUENCE}
  update: [ALTER TAG "DB"."S"."T" SET PROPAGATE = ON_DATA_MOVEMENT ON_CONFLICT = ALLOWED_VALUES_SEQUENCE]
- case: both change in one statement
  spec: {databaseName: DB, schemaName: S, name: T, propagate: ON_DATA_MOVEMENT, onConflict: b}
  tracked: [propagate, onConflict]
  show: {allowed_values: null, propagate: ON_DEPENDENCY, on_conflict: a}
  update: [ALTER TAG "DB"."S"."T" SET PROPAGATE = ON_DATA_MOVEMENT ON_CONFLICT = 'b']
- case: the rule leaves the spec
  spec: {databaseName: DB, schemaName: S, name: T, propagate: ON_DEPENDENCY}
  tracked: [propagate, onConflict]
  show: {allowed_values: null, propagate: ON_DEPENDENCY, on_conflict: a}
  update: [ALTER TAG "DB"."S"."T" SET PROPAGATE = ON_DEPENDENCY]
- case: both leave the spec
  spec: {databaseName: DB, schemaName: S, name: T}
  tracked: [propagate, onConflict]
  show: {allowed_values: null, propagate: ON_DEPENDENCY, on_conflict: a}
  update: [ALTER TAG "DB"."S"."T" UNSET PROPAGATE]
- case: no propagation is what was taken away
  spec: {databaseName: DB, schemaName: S, name: T, propagate: NONE}
  tracked: []
  show: {allowed_values: null, propagate: ON_DEPENDENCY, on_conflict: null}
  update: [ALTER TAG "DB"."S"."T" UNSET PROPAGATE]
- case: an edition without propagation has none
  spec: {databaseName: DB, schemaName: S, name: T, propagate: NONE}
  tracked: [propagate]
  show: {allowed_values: null, propagate: null}
  update: []
- case: an account that doesn't tell the rule
  spec: {databaseName: DB, schemaName: S, name: T, propagate: ON_DEPENDENCY, onConflict: a}
  tracked: [propagate, onConflict]
  show: {allowed_values: null, propagate: ON_DEPENDENCY}
  update: []
- case: a comment of its own
  spec: {databaseName: DB, schemaName: S, name: T, propagate: ON_DEPENDENCY, comment: d}
  tracked: [comment]
  show: {allowed_values: null, propagate: NONE, on_conflict: null, comment: c}
  update: [ALTER TAG "DB"."S"."T" SET PROPAGATE = ON_DEPENDENCY, ALTER TAG "DB"."S"."T" SET COMMENT = 'd']
- case: the comment leaves the spec
  spec: {databaseName: DB, schemaName: S, name: T}
  tracked: [comment]
  show: {allowed_values: null, comment: c}
  update: [ALTER TAG "DB"."S"."T" UNSET COMMENT]
- case: masking policies are a set
  spec: {databaseName: DB, schemaName: S, name: T, maskingPolicies: [DB.S.B, 'db.s."a"']}
  tracked: [maskingPolicies]
  show: {allowed_values: null}
  details: {policies: [{policy_db: DB, policy_schema: S, policy_name: a, policy_kind: MASKING_POLICY}, {policy_db: DB, policy_schema: S, policy_name: B, policy_kind: MASKING_POLICY}]}
  update: []
- case: masking policies are set together
  spec: {databaseName: DB, schemaName: S, name: T, maskingPolicies: [DB.S.B, DB.S.A]}
  tracked: []
  show: {allowed_values: null}
  details: {policies: []}
  update: ["ALTER TAG \"DB\".\"S\".\"T\" SET MASKING POLICY \"DB\".\"S\".\"A\", MASKING POLICY \"DB\".\"S\".\"B\""]
- case: another masking policy takes the place of one before anything is bare
  spec: {databaseName: DB, schemaName: S, name: T, maskingPolicies: [DB.S.B]}
  tracked: [maskingPolicies, 'maskingPolicies."DB"."S"."A"']
  show: {allowed_values: null}
  details: {policies: [{policy_db: DB, policy_schema: S, policy_name: A, policy_kind: MASKING_POLICY}]}
  update: [ALTER TAG "DB"."S"."T" SET MASKING POLICY "DB"."S"."B" FORCE]
- case: what is left over goes
  spec: {databaseName: DB, schemaName: S, name: T, maskingPolicies: [DB.S.B]}
  tracked: [maskingPolicies, 'maskingPolicies."DB"."S"."A"']
  show: {allowed_values: null}
  details: {policies: [{policy_db: DB, policy_schema: S, policy_name: A, policy_kind: MASKING_POLICY}, {policy_db: DB, policy_schema: S, policy_name: B, policy_kind: MASKING_POLICY}]}
  update: [ALTER TAG "DB"."S"."T" UNSET MASKING POLICY "DB"."S"."A"]
- case: maskingPolicies leaves the spec
  spec: {databaseName: DB, schemaName: S, name: T}
  tracked: [maskingPolicies, 'maskingPolicies."DB"."S"."A"']
  show: {allowed_values: null}
  details: {policies: [{policy_db: DB, policy_schema: S, policy_name: A, policy_kind: MASKING_POLICY}]}
  update: [ALTER TAG "DB"."S"."T" UNSET MASKING POLICY "DB"."S"."A"]
- case: a shallow look tells nothing of masking policies
  shallow: true
  spec: {databaseName: DB, schemaName: S, name: T, maskingPolicies: [DB.S.B]}
  tracked: [maskingPolicies]
  show: {allowed_values: null}
  update: []
- case: no change of a tag makes another one of it
  old: {databaseName: DB, schemaName: S, name: T, allowedValues: [a], propagate: ON_DEPENDENCY, onConflict: a, maskingPolicies: [DB.S.A]}
  spec: {databaseName: DB, schemaName: S, name: T, noAllowedValues: true, propagate: NONE}
  recreate: []
- case: and back
  old: {databaseName: DB, schemaName: S, name: T, noAllowedValues: true}
  spec: {databaseName: DB, schemaName: S, name: T, allowedValues: [a]}
  recreate: []
- case: a masking policy that others have set is told, and neither replaced nor taken off
  spec: {databaseName: DB, schemaName: S, name: T, maskingPolicies: [DB.S.B]}
  tracked: [maskingPolicies]
  show: {allowed_values: null}
  details: {policies: [{policy_db: DB, policy_schema: S, policy_name: A, policy_kind: MASKING_POLICY}]}
  skipped_diffs: {maskingPolicies: REPORT_ONLY}
  update: [ALTER TAG "DB"."S"."T" SET MASKING POLICY "DB"."S"."B"]
- case: maskingPolicies leaves the spec, and what others have set stays
  spec: {databaseName: DB, schemaName: S, name: T}
  tracked: [maskingPolicies, 'maskingPolicies."DB"."S"."B"']
  show: {allowed_values: null}
  details: {policies: [{policy_db: DB, policy_schema: S, policy_name: A, policy_kind: MASKING_POLICY}, {policy_db: DB, policy_schema: S, policy_name: B, policy_kind: MASKING_POLICY}]}
  update: [ALTER TAG "DB"."S"."T" UNSET MASKING POLICY "DB"."S"."B"]
