# What Freehold sends for a Share.
- case: with a comment
  spec: {name: S, comment: c}
  create: CREATE SHARE "S" COMMENT = 'c'
  drop: DROP SHARE "S"
- case: accounts are added once it has a database, and never at its creation
  spec: {name: s, accounts: [ORG.A1, ORG.A2], secureObjectsOnly: false}
  create: CREATE SHARE "s" SECURE_OBJECTS_ONLY = FALSE
  drop: DROP SHARE "s"
- case: without a database, accounts wait
  spec: {name: S, accounts: [ORG.A1]}
  show: {database_name: '', to: '', comment: ''}
  tracked: []
  update: []
  skipped_diffs: {accounts: REPORT_ONLY}
- case: accounts that are missing, in one statement
  spec: {name: S, accounts: [ORG.A2, org.a1]}
  show: {database_name: DB, to: '', comment: ''}
  tracked: []
  update: ['ALTER SHARE "S" ADD ACCOUNTS = "ORG"."A1", "ORG"."A2"']
- case: accounts of a lower edition
  spec: {name: S, accounts: [ORG.A1, ORG.A2], shareRestrictions: false}
  show: {database_name: DB, to: ORG.A2, comment: ''}
  tracked: [accounts, 'accounts[ORG.A2]']
  update: ['ALTER SHARE "S" ADD ACCOUNTS = "ORG"."A1" SHARE_RESTRICTIONS = FALSE']
- case: an account leaves, and the comment
  spec: {name: S, accounts: [ORG.A2]}
  show: {database_name: DB, to: 'ORG.A1, ORG.A2', comment: c}
  tracked: [comment, accounts, 'accounts[ORG.A1]', 'accounts[ORG.A2]']
  update: ['ALTER SHARE "S" UNSET COMMENT', 'ALTER SHARE "S" REMOVE ACCOUNTS = "ORG"."A1"']
- case: no accounts any more
  spec: {name: S}
  show: {database_name: DB, to: 'ORG.A1, ORG.A2', comment: ''}
  tracked: [accounts, 'accounts[ORG.A1]', 'accounts[ORG.A2]']
  update: ['ALTER SHARE "S" REMOVE ACCOUNTS = "ORG"."A1", "ORG"."A2"']
- case: accounts in any case and order are the same
  spec: {name: S, accounts: [org.a2, Org.A1]}
  show: {database_name: DB, to: 'ORG.A1, ORG.A2', comment: ''}
  tracked: []
  update: []
- case: accounts that nobody manages stay
  spec: {name: S}
  show: {database_name: DB, to: ORG.A1, comment: ''}
  tracked: []
  update: []
- case: of more than three accounts SHOW names three, and the others are what they were left as
  spec: {name: S, accounts: [ORG.A1, ORG.A2, ORG.A3, ORG.A4, ORG.A5]}
  show: {database_name: DB, to: 'ORG.A1, ORG.A2, ORG.A3', comment: ''}
  tracked: [accounts, 'accounts[ORG.A1]', 'accounts[ORG.A2]', 'accounts[ORG.A3]', 'accounts[ORG.A4]']
  update: ['ALTER SHARE "S" ADD ACCOUNTS = "ORG"."A5"']
- case: an account leaves that SHOW doesn't name
  spec: {name: S, accounts: [ORG.A1, ORG.A2, ORG.A3]}
  show: {database_name: DB, to: 'ORG.A1, ORG.A2, ORG.A3', comment: ''}
  tracked: [accounts, 'accounts[ORG.A1]', 'accounts[ORG.A2]', 'accounts[ORG.A3]', 'accounts[ORG.A4]']
  update: ['ALTER SHARE "S" REMOVE ACCOUNTS = "ORG"."A4"']
- case: whom a listing is for is no account
  spec: {name: S, accounts: [ORG.A1]}
  show: {database_name: DB, to: 'TARGETED WITHIN ORGANIZATION, ORG.A1', comment: ''}
  tracked: []
  update: []
- case: a listing tells the accounts
  spec: {name: S, accounts: [ORG.A1]}
  show: {database_name: DB, to: '', comment: '', listing_global_name: GZ1}
  tracked: []
  update: []
  skipped_diffs: {accounts: REPORT_ONLY}
- case: what may be in it is decided at its creation
  spec: {name: S, secureObjectsOnly: false}
  old: {name: S}
  recreate: [secureObjectsOnly]
- case: the default may be written out later
  spec: {name: S, secureObjectsOnly: true}
  old: {name: S}
  recreate: []
- case: an account has no such column
  spec: {name: S, secureObjectsOnly: false}
  show: {database_name: DB, to: '', comment: ''}
  tracked: []
  update: []
- case: whom a DROP would cut off
  spec: {name: S}
  blocker_queries:
    SHOW GRANTS OF SHARE "S":
      - {share: S, granted_to: ACCOUNT, grantee_name: ORG.A1}
  drop_blockers: [account ORG.A1]
- case: hostile names stay names
  spec: {name: 's"; DROP SHARE "x', comment: "it's"}
  create: CREATE SHARE "s""; DROP SHARE ""x" COMMENT = 'it''s'
  drop: DROP SHARE "s""; DROP SHARE ""x"
