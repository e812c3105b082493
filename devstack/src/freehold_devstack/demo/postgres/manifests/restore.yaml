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
  clusterDeletionPolicy: Delete
  bootstrapFrom:
    objectStorage: {serverName: ARCHIVE}
    recoveryTarget: {type: time, value: "TARGET"}
  allowedAdoptions:
    - namespace: shop
      databases: [catalog, analytics]
      roles: [catalog_admin, catalog_rw, catalog_ro, analytics_admin, analytics_rw, analytics_ro]
