apiVersion: snowflake.freehold.dev/v1alpha1
kind: APIAuthenticationIntegrationWithJWTBearer
metadata:
  name: billing
spec:
  name: BILLING
  oauthAssertionIssuer: snowflake@example.com
  oauthTokenEndpoint: https://billing.example.com/oauth/token
  oauthClientId: snowflake
  oauthClientSecretRef: {name: billing-client, key: private-key.pem}
  comment: Tokens for the billing API
