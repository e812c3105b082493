apiVersion: snowflake.freehold.dev/v1alpha1
kind: ExternalFunction
metadata:
  name: risk-score
spec:
  schemaRef: {name: sales-raw}
  name: RISK_SCORE
  args:
    - {name: CUSTOMER, type: VARCHAR}
  returnType: VARIANT
  # An integration for an API gateway that allows the URL. Use apiIntegrationRef if it is a resource.
  apiIntegrationName: SCORING_API
  url: https://scoring.example.com/prod/risk
  contextHeaders: [CURRENT_ROLE]
  maxBatchRows: 500
  comment: Asks the scoring service
