apiVersion: postgres.freehold.dev/v1alpha1
kind: PostgresRole
metadata:
  name: kim
spec:
  clusterRef: {name: orders}
  name: kim
  databases:
    - {name: kvstore, level: Read}
