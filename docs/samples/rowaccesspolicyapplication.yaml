apiVersion: snowflake.freehold.dev/v1alpha1
kind: RowAccessPolicyApplication
metadata:
  name: regions-are-filtered
spec:
  policyRef: {name: orders-by-region}
  objectType: VIEW
  viewRef: {name: regions}
  columns: [REGION]
