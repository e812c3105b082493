apiVersion: snowflake.freehold.dev/v1alpha1
kind: FailoverGroup
metadata:
  name: sales
spec:
  name: SALES
  objectTypes: [DATABASES]
  allowedDatabaseRefs: [{name: sales}]
  allowedAccounts: [ACME.VAULT]
  replicationSchedule: 10 MINUTE
