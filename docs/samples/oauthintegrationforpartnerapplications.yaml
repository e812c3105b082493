apiVersion: snowflake.freehold.dev/v1alpha1
kind: OAuthIntegrationForPartnerApplications
metadata:
  name: tableau
spec:
  name: TABLEAU
  oauthClient: TABLEAU_SERVER
  oauthRefreshTokenValidity: 36000
  blockedRolesList: [SYSADMIN]
  comment: Login from Tableau Cloud
