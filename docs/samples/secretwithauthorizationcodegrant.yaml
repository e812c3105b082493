apiVersion: snowflake.freehold.dev/v1alpha1
kind: SecretWithAuthorizationCodeGrant
metadata:
  name: calendar-token
spec:
  schemaRef: {name: sales-raw}
  name: CALENDAR_TOKEN
  apiAuthenticationRef: {name: calendar}
  oauthRefreshToken: {name: calendar-token, key: refresh-token}
  oauthRefreshTokenExpiryTime: "2099-01-31 12:00"
