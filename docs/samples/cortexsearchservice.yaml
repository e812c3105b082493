apiVersion: snowflake.freehold.dev/v1alpha1
kind: CortexSearchService
metadata:
  name: help-search
spec:
  schemaRef: {name: sales-raw}
  name: HELP_SEARCH
  "on": BODY
  attributes: [TOPIC]
  warehouseRef: {name: loading}
  targetLag: 1 hour
  initialize: ON_SCHEDULE
  query: |
    SELECT ID::VARCHAR AS ID, LINES:topic::VARCHAR AS TOPIC, LINES:question::VARCHAR AS BODY
    FROM SALES.RAW.ORDERS
