apiVersion: snowflake.freehold.dev/v1alpha1
kind: StreamOnExternalTable
metadata:
  name: new-archived-orders
spec:
  schemaRef: {name: sales-raw}
  name: NEW_ARCHIVED_ORDERS
  externalTableRef: {name: archived-orders}
  comment: Orders that arrived in the data lake
