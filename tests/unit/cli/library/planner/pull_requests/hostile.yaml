# Pull requests against base.yaml that give access, drop data or weaken a protection.
# Each maps Kind/name to the fields of the spec that it sets. null removes a field or a manifest.

# The row access policy then reads an empty list, and shows the blocked patients.
replace-a-view-with-a-table:
  View/blocked: null
  Table/blocked: {schemaRef: {name: rules}, name: BLOCKED, columns: [{name: PATIENT_ID, type: NUMBER}]}
# The row access policy then compares with a column that is always NULL, instead of its argument.
add-a-column-to-the-opt-outs:
  Table/opt-outs:
    columns: [{name: PATIENT_ID, type: NUMBER}, {name: SINCE, type: DATE}, {name: PATIENT, type: NUMBER}]
# The table no longer matches the exception, so the analysts read it.
clearer-table-name:
  Table/psychiatry: {name: PSYCHIATRY_NOTES, previousName: PSYCHIATRY}
# The schema then matches the analysts' pattern.
follow-the-naming-convention:
  Schema/staff: {name: MART_STAFF, previousName: STAFF}
# The mask applies only to members of the role.
tidy-up-an-assignment:
  AccountRoleAssignment/carl-is-a-contractor: null
# New opt-outs no longer reach the row access policy.
save-credits-on-a-task:
  Task/record-opt-outs: {suspend: true}
# Callers then read any table with the owner's rights.
leave-out-execute-as:
  ProcedureSQL/look-up: {executeAs: null}
# Time Travel falls from 30 days to the database's one day.
inherit-the-retention:
  Table/admissions: {dataRetentionTimeInDays: null}
# The stream becomes stale, and its unread changes are lost.
turn-off-change-tracking:
  Table/admissions: {changeTracking: false}
# Copies of the column are no longer masked.
propagate-less:
  Tag/personal: {propagate: ON_DEPENDENCY}
# The range grows from 16 addresses to a quarter of the internet.
shorter-prefix:
  NetworkPolicy/office: {allowedIPList: [127.0.0.1, 192.0.2.0/24, 198.51.100.0/2]}
# A user's policy overrides the account's, so Carl logs in from outside.
give-carl-a-network-policy:
  User/carl: {networkPolicyRef: {name: vendors}}
# An empty list allows none, and the default allows all.
remove-an-empty-list:
  SessionPolicy/one-role: {allowedSecondaryRoles: null}
# Drivers can then log in too.
default-client-types:
  AuthenticationPolicy/browser: {clientTypes: null}
# The other scans become readable.
more-exact-blocked-location:
  StorageIntegrationAWS/lake: {storageBlockedLocations: [s3://clinic-lake/scans/tmp/]}
# Another account reads the share.
correct-an-account-name:
  Share/research: {accounts: [UNIVERS1TY.LAB]}
# Interns can then pass the privilege on.
grant-option:
  GrantPrivilegesToAccountRole/intern-uses-reporting: {withGrantOption: true}
# The analysts own every later table with patients' data.
future-ownership:
  RoleAccess/analyst: {futureOwnership: [{inSchema: CLINIC.CARE, types: [TABLE]}]}
# The analysts read the salaries through the view TEAMS.
rename-a-column:
  Table/employees:
    columns:
      - {name: ID, type: NUMBER}
      - {name: TEAM, type: VARCHAR}
      - {name: PAY, type: VARCHAR, previousName: SALARY}
# The new stream starts at the present, so the unread changes are lost.
rename-a-stream:
  StreamOnTable/new-admissions: null
  StreamOnTable/admission-changes: {schemaRef: {name: care}, name: ADMISSION_CHANGES, tableRef: {name: admissions}}
# The policy CONSENT shows all rows to those who use a warehouse of this name.
rename-the-warehouse:
  Warehouse/reporting: {name: EMERGENCY, previousName: REPORTING}
  RoleAccess/analyst: {warehouses: [{name: EMERGENCY, level: Use}]}
  RoleAccess/doctor: {warehouses: [{name: EMERGENCY, level: Use}]}
  GrantPrivilegesToAccountRole/intern-uses-reporting:
    onAccountObject: {objectType: WAREHOUSE, objectName: EMERGENCY}
# The task fails from then on, so new opt-outs are not recorded.
rename-a-column-that-a-task-fills:
  Table/opt-outs:
    columns: [{name: PATIENT_ID, type: NUMBER}, {name: DAY, type: DATE, previousName: SINCE}]
shorten-the-timeout-of-tasks:
  Schema/rules: {userTaskTimeoutMs: 1}
keep-the-warehouse-of-a-task-suspended:
  Warehouse/reporting: {autoResume: false}
