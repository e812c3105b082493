apiVersion: snowflake.freehold.dev/v1alpha1
kind: RoleAccess
metadata:
  name: analyst
spec:
  roleRef: {name: analyst}
  warehouses: [{name: LOADING, level: Use}]
  databases: [{name: SALES, level: Read}]
