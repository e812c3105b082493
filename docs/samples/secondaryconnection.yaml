apiVersion: snowflake.freehold.dev/v1alpha1
kind: SecondaryConnection
metadata:
  name: archive
spec:
  useRole: ACCOUNTADMIN
  name: ARCHIVE
  asReplicaOf: ACME.VAULT.ARCHIVE
