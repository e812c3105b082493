apiVersion: snowflake.freehold.dev/v1alpha1
kind: StreamOnView
metadata:
  name: new-regions
spec:
  schemaRef: {name: sales-raw}
  name: NEW_REGIONS
  viewRef: {name: regions}
  appendOnly: true
  comment: Regions of new orders
