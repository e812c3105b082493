apiVersion: postgres.freehold.dev/v1alpha1
kind: PostgresCluster
metadata:
  name: orders
  namespace: data
spec:
  class: standard
  connectionPooler: {enabled: true, readOnly: false}
  backup: {enabled: true, schedule: "0 2 * * *"}
  allowedNamespaces: [shop, billing]
  allowedRoleOptions: [additionalRoles]
  clusterDeletionPolicy: Delete
