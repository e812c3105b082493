apiVersion: snowflake.freehold.dev/v1alpha1
kind: ExternalTable
metadata:
  name: archived-orders
spec:
  schemaRef: {name: sales-raw}
  name: ARCHIVED_ORDERS
  stageRef: {name: lake}
  stagePath: archive/
  fileFormat: TYPE = PARQUET
  columns:
    - {name: ID, type: NUMBER, as: "VALUE:id::NUMBER"}
    - {name: CUSTOMER, type: VARCHAR, as: "VALUE:customer::VARCHAR"}
  autoRefresh: false
  comment: Orders in the data lake
