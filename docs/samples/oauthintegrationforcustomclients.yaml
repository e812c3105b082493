apiVersion: snowflake.freehold.dev/v1alpha1
kind: OAuthIntegrationForCustomClients
metadata:
  name: portal
spec:
  name: PORTAL
  oauthClientType: CONFIDENTIAL
  oauthRedirectURI: https://portal.example.com/oauth/callback
  oauthEnforcePKCE: true
  oauthRefreshTokenValidity: 86400
  preAuthorizedRoleRefs: [{name: analyst}]
  comment: Login of the reporting portal
