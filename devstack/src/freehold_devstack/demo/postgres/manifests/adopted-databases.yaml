apiVersion: postgres.freehold.dev/v1alpha1
kind: PostgresDatabase
metadata:
  name: app
  namespace: shop
spec:
  clusterRef: {name: orders, namespace: data}
  databases:
    - name: catalog
      adoptionPolicy: adopt
      deletionPolicy: Delete
      readOnlyRole: true
    - name: analytics
      adoptionPolicy: adopt
      deletionPolicy: Delete
      schemas: [reports]
      extensions: [pgcrypto]
      readOnlyRole: true
