apiVersion: postgres.freehold.dev/v1alpha1
kind: PostgresRole
metadata:
  name: kim
  namespace: shop
spec:
  clusterRef: {name: orders, namespace: data}
  name: kim
  databases:
    - {name: catalog, level: Write}
    - {name: analytics, level: Read}
