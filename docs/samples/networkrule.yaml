apiVersion: snowflake.freehold.dev/v1alpha1
kind: NetworkRule
metadata:
  name: rates-api
spec:
  schemaRef: {name: sales-raw}
  name: RATES_API
  type: HOST_PORT
  mode: EGRESS
  valueList: [example.com, "example.org:8443"]
  comment: Hosts of the exchange rate service
