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
  query: SELECT 'a1' AS ID, 'returns' AS TOPIC, 'Return goods within 30 days' AS BODY
