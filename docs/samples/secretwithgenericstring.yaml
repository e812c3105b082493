apiVersion: snowflake.freehold.dev/v1alpha1
kind: SecretWithGenericString
metadata:
  name: rates-api-key
spec:
  schemaRef: {name: sales-raw}
  name: RATES_API_KEY
  secretString: {name: rates-api, key: api-key}
  comment: API key of the exchange rate service
