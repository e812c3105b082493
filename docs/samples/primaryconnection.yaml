apiVersion: snowflake.freehold.dev/v1alpha1
kind: PrimaryConnection
metadata:
  name: production
spec:
  useRole: ACCOUNTADMIN
  name: PRODUCTION
  enableFailoverToAccounts: [ACME.VAULT]
  comment: URL for all production clients
