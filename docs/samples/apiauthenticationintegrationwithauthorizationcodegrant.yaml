apiVersion: snowflake.freehold.dev/v1alpha1
kind: APIAuthenticationIntegrationWithAuthorizationCodeGrant
metadata:
  name: calendar
spec:
  name: CALENDAR
  oauthAuthorizationEndpoint: https://calendar.example.com/oauth/authorize
  oauthTokenEndpoint: https://calendar.example.com/oauth/token
  oauthClientId: snowflake
  oauthClientSecretRef: {name: calendar-client, key: client-secret}
  comment: Tokens for the calendar's API
