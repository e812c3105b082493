apiVersion: snowflake.freehold.dev/v1alpha1
kind: ExternalAccessIntegration
metadata:
  name: rates-api
spec:
  name: RATES_API
  allowedNetworkRuleRefs: [{name: rates-api}]
  allowedAuthenticationSecretRefs: [{kind: SecretWithGenericString, name: rates-api-key}]
  comment: Lets functions call the exchange rate service
