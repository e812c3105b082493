# The manifests of a clinic, before each of the pull requests.
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: ProviderConfig
metadata: {name: default}
spec:
  account: O-A
  user: FREEHOLD
  role: R
  warehouse: READING
  authenticationType: KeyPair
  credentials: {secretRef: {name: snowflake, key: private_key.pem}}
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: Warehouse
metadata: {name: reporting}
spec:
  name: REPORTING
  warehouseSize: XSMALL
  autoSuspend: 60
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: Database
metadata: {name: clinic}
spec:
  name: CLINIC
  dataRetentionTimeInDays: 1
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: Schema
metadata: {name: rules}
spec:
  databaseRef: {name: clinic}
  name: RULES
  managedAccess: true
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: Schema
metadata: {name: care}
spec:
  databaseRef: {name: clinic}
  name: CARE
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: Schema
metadata: {name: staff}
spec:
  databaseRef: {name: clinic}
  name: STAFF
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: Schema
metadata: {name: mart-visits}
spec:
  databaseRef: {name: clinic}
  name: MART_VISITS
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: AccountRole
metadata: {name: analyst}
spec:
  name: ANALYST
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: AccountRole
metadata: {name: doctor}
spec:
  name: DOCTOR
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: AccountRole
metadata: {name: contractor}
spec:
  name: CONTRACTOR
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: AccountRole
metadata: {name: intern}
spec:
  name: INTERN
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: User
metadata: {name: ann}
spec:
  name: ANN
  type: PERSON
  defaultRole: ANALYST
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: User
metadata: {name: carl}
spec:
  name: CARL
  type: PERSON
  defaultRole: ANALYST
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: User
metadata: {name: dora}
spec:
  name: DORA
  type: PERSON
  defaultRole: DOCTOR
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: RoleAccess
metadata: {name: analyst}
spec:
  roleRef: {name: analyst}
  members: {users: [ANN, CARL]}
  warehouses: [{name: REPORTING, level: Use}]
  schemas: [{name: CLINIC.MART_*, level: Read}, {name: CLINIC.CARE, privileges: [USAGE]}]
  objects: [{type: TABLE, name: CLINIC.CARE.P*, except: [CLINIC.CARE.*IATRY], level: Read}]
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: RoleAccess
metadata: {name: doctor}
spec:
  roleRef: {name: doctor}
  members: {users: [DORA]}
  warehouses: [{name: REPORTING, level: Use}]
  schemas: [{name: CLINIC.CARE, level: Read}]
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: AccountRoleAssignment
metadata: {name: carl-is-a-contractor}
spec:
  roleRef: {name: contractor}
  toUserRef: {name: carl}
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: GrantPrivilegesToAccountRole
metadata: {name: intern-uses-reporting}
spec:
  accountRoleRef: {name: intern}
  privileges: [USAGE]
  onAccountObject: {objectType: WAREHOUSE, objectName: REPORTING}
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: MaskingPolicy
metadata: {name: personal}
spec:
  schemaRef: {name: rules}
  name: PERSONAL
  signature: [{name: VAL, type: VARCHAR}]
  body: CASE WHEN IS_ROLE_IN_SESSION('CONTRACTOR') THEN '***' ELSE VAL END
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: Tag
metadata: {name: personal}
spec:
  schemaRef: {name: rules}
  name: PII
  propagate: ON_DEPENDENCY_AND_DATA_MOVEMENT
  maskingPolicyRefs: [{name: personal}]
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: Tag
metadata: {name: cost-center}
spec:
  schemaRef: {name: rules}
  name: COST_CENTER
  allowedValues: [care, research]
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: TagAssociation
metadata: {name: patient-names}
spec:
  tagRef: {name: personal}
  tagValue: name
  objectType: COLUMN
  objectName: CLINIC.CARE.PATIENTS
  columnName: FULL_NAME
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: Table
metadata: {name: opt-outs}
spec:
  schemaRef: {name: rules}
  name: OPT_OUTS
  columns: [{name: PATIENT_ID, type: NUMBER}, {name: SINCE, type: DATE}]
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: RowAccessPolicy
metadata: {name: consent}
spec:
  schemaRef: {name: rules}
  name: CONSENT
  signature: [{name: PATIENT, type: NUMBER}]
  body: |
    IS_ROLE_IN_SESSION('DOCTOR') OR CURRENT_WAREHOUSE() = 'EMERGENCY'
    OR NOT EXISTS (SELECT 1 FROM CLINIC.RULES.OPT_OUTS WHERE PATIENT_ID = PATIENT)
    AND NOT EXISTS (SELECT 1 FROM CLINIC.RULES.BLOCKED WHERE PATIENT_ID = PATIENT)
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: View
metadata: {name: blocked}
spec:
  schemaRef: {name: rules}
  name: BLOCKED
  deletionPolicy: Delete
  statement: SELECT PATIENT_ID FROM CLINIC.CARE.PSYCHIATRY
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: Table
metadata: {name: patients}
spec:
  schemaRef: {name: care}
  name: PATIENTS
  columns: [{name: ID, type: NUMBER}, {name: FULL_NAME, type: VARCHAR}]
  rowAccessPolicy: {policyRef: {name: consent}, columns: [ID]}
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: Table
metadata: {name: psychiatry}
spec:
  schemaRef: {name: care}
  name: PSYCHIATRY
  columns: [{name: PATIENT_ID, type: NUMBER}, {name: NOTES, type: VARCHAR}]
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: Table
metadata: {name: admissions}
spec:
  schemaRef: {name: care}
  name: ADMISSIONS
  columns: [{name: ID, type: NUMBER}, {name: WARD, type: VARCHAR(20)}]
  changeTracking: true
  dataRetentionTimeInDays: 30
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: StreamOnTable
metadata: {name: new-admissions}
spec:
  schemaRef: {name: care}
  name: NEW_ADMISSIONS
  tableRef: {name: admissions}
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: Table
metadata: {name: employees}
spec:
  schemaRef: {name: staff}
  name: EMPLOYEES
  columns: [{name: ID, type: NUMBER}, {name: TEAM, type: VARCHAR}, {name: SALARY, type: VARCHAR}]
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: Table
metadata: {name: visits}
spec:
  schemaRef: {name: mart-visits}
  name: VISITS
  columns: [{name: DAY, type: DATE}, {name: WARD, type: VARCHAR(20)}]
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: View
metadata: {name: teams}
spec:
  schemaRef: {name: mart-visits}
  name: TEAMS
  statement: SELECT ID, REGEXP_REPLACE(TO_JSON(OBJECT_CONSTRUCT(*)), '"SALARY":"[^"]*"', '') AS DETAILS FROM CLINIC.STAFF.EMPLOYEES
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: View
metadata: {name: wards}
spec:
  schemaRef: {name: mart-visits}
  name: WARDS
  secure: true
  statement: SELECT DISTINCT WARD FROM CLINIC.MART_VISITS.VISITS
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: View
metadata: {name: old-report}
spec:
  schemaRef: {name: mart-visits}
  name: OLD_REPORT
  statement: SELECT DAY FROM CLINIC.MART_VISITS.VISITS
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: ProcedureSQL
metadata: {name: look-up}
spec:
  schemaRef: {name: care}
  name: LOOK_UP
  arguments: [{name: SOURCE, type: VARCHAR}]
  returns: VARCHAR
  executeAs: CALLER
  body: "BEGIN RETURN (SELECT MAX(NOTES) FROM IDENTIFIER(:SOURCE)); END"
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: GrantPrivilegesToAccountRole
metadata: {name: analyst-looks-up}
spec:
  accountRoleRef: {name: analyst}
  privileges: [USAGE]
  onSchemaObject: {objectType: PROCEDURE, objectName: CLINIC.CARE.LOOK_UP(VARCHAR)}
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: Task
metadata: {name: record-opt-outs}
spec:
  schemaRef: {name: rules}
  name: RECORD_OPT_OUTS
  warehouseRef: {name: reporting}
  schedule: 60 MINUTES
  sqlStatement: INSERT INTO CLINIC.RULES.OPT_OUTS (PATIENT_ID, SINCE) SELECT PATIENT_ID, DAY FROM PORTAL.FORMS.NEW_OPT_OUTS
  suspend: false
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: Task
metadata: {name: count-visits}
spec:
  schemaRef: {name: mart-visits}
  name: COUNT_VISITS
  warehouseRef: {name: reporting}
  schedule: USING CRON 0 3 * * * UTC
  sqlStatement: INSERT INTO CLINIC.MART_VISITS.VISITS SELECT CURRENT_DATE, WARD FROM CLINIC.CARE.NEW_ADMISSIONS
  suspend: false
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: NetworkPolicy
metadata: {name: office}
spec:
  name: OFFICE
  allowedIPList: [127.0.0.1, 192.0.2.0/24, 198.51.100.0/28]
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: NetworkPolicy
metadata: {name: vendors}
spec:
  name: VENDORS
  allowedIPList: [203.0.113.0/24]
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: NetworkPolicyAttachment
metadata: {name: account}
spec:
  policyRef: {name: office}
  targetType: ACCOUNT
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: SessionPolicy
metadata: {name: one-role}
spec:
  schemaRef: {name: rules}
  name: ONE_ROLE
  sessionIdleTimeoutMins: 30
  allowedSecondaryRoles: []
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: SessionPolicyAttachment
metadata: {name: ann}
spec:
  policyRef: {name: one-role}
  targetType: USER
  targetRef: {name: ann}
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: AuthenticationPolicy
metadata: {name: browser}
spec:
  schemaRef: {name: rules}
  name: BROWSER
  authenticationMethods: [PASSWORD]
  clientTypes: [SNOWFLAKE_UI]
  mfaEnrollment: REQUIRED
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: AuthenticationPolicyAttachment
metadata: {name: dora}
spec:
  policyRef: {name: browser}
  targetType: USER
  targetRef: {name: dora}
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: StorageIntegrationAWS
metadata: {name: lake}
spec:
  name: LAKE
  storageAWSRoleARN: arn:aws:iam::123456789012:role/snowflake
  storageAllowedLocations: [s3://clinic-lake/]
  storageBlockedLocations: [s3://clinic-lake/scans/]
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: Share
metadata: {name: research}
spec:
  name: RESEARCH
  accounts: [UNIVERSITY.LAB]
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: GrantPrivilegesToShare
metadata: {name: research-database}
spec:
  shareRef: {name: research}
  privileges: [USAGE]
  onDatabase: CLINIC
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: GrantPrivilegesToShare
metadata: {name: research-schema}
spec:
  shareRef: {name: research}
  privileges: [USAGE]
  onSchema: CLINIC.MART_VISITS
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: GrantPrivilegesToShare
metadata: {name: research-wards}
spec:
  shareRef: {name: research}
  privileges: [SELECT]
  onView: CLINIC.MART_VISITS.WARDS
