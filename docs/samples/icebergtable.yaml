apiVersion: snowflake.freehold.dev/v1alpha1
kind: IcebergTable
metadata:
  name: sales-raw-visits
spec:
  schemaRef: {name: sales-raw}
  name: VISITS
  catalogType: MANAGED
  externalVolumeRef: {name: lakehouse}
  baseLocation: sales/visits
  columns:
    - {name: ID, type: LONG, nullable: false}
    - {name: CUSTOMER, type: STRING}
    - {name: PLACED_AT, type: TIMESTAMP_LTZ}
  comment: Visits to the shop, readable by other engines
