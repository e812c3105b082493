apiVersion: snowflake.freehold.dev/v1alpha1
kind: Notebook
metadata:
  name: orders-analysis
spec:
  schemaRef: {name: sales-raw}
  name: ORDERS_ANALYSIS
  from:
    stageRef: {name: uploads}
    path: notebooks
  mainFile: orders.ipynb
  queryWarehouseRef: {name: loading}
  idleAutoShutdownTimeSeconds: 900
