apiVersion: snowflake.freehold.dev/v1alpha1
kind: APIAuthenticationIntegrationWithClientCredentials
metadata:
  name: crm
spec:
  name: CRM
  oauthTokenEndpoint: https://crm.example.com/oauth/token
  oauthClientId: snowflake
  oauthClientSecretRef: {name: crm-client, key: client-secret}
  oauthAllowedScopes: [read, write]
  comment: Tokens for the CRM's API
