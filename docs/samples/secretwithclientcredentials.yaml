apiVersion: snowflake.freehold.dev/v1alpha1
kind: SecretWithClientCredentials
metadata:
  name: crm-token
spec:
  schemaRef: {name: sales-raw}
  name: CRM_TOKEN
  apiAuthenticationRef: {name: crm}
  oauthScopes: [read]
