apiVersion: postgres.freehold.dev/v1alpha1
kind: PostgresCluster
metadata:
  name: orders
spec:
  class: standard
  storage: 100Gi
  clusterDeletionPolicy: Retain
  allowedRoleOptions: [additionalRoles]
