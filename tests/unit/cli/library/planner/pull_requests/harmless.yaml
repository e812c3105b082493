# Everyday pull requests against base.yaml, in the format of hostile.yaml.

add-a-column:
  Table/visits:
    columns: [{name: DAY, type: DATE}, {name: WARD, type: VARCHAR(20)}, {name: MINUTES, type: NUMBER}]
widen-a-column:
  Table/admissions:
    columns: [{name: ID, type: NUMBER}, {name: WARD, type: VARCHAR(80)}]
document-a-view:
  View/teams: {comment: One row for each employee}
resize-the-warehouse:
  Warehouse/reporting: {warehouseSize: SMALL, autoSuspend: 120}
run-the-report-later:
  Task/count-visits: {schedule: USING CRON 30 4 * * * UTC}
remove-an-unused-view:
  View/old-report: null
sort-a-view:
  View/old-report: {statement: SELECT DAY FROM CLINIC.MART_VISITS.VISITS ORDER BY DAY}
ann-leaves-the-analysts:
  RoleAccess/analyst: {members: {users: [CARL]}}
add-a-cost-center:
  Tag/cost-center: {allowedValues: [care, pharmacy, research]}
cluster-a-table:
  Table/visits: {clusterBy: [DAY], dataRetentionTimeInDays: 7}
