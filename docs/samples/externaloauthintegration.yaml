apiVersion: snowflake.freehold.dev/v1alpha1
kind: ExternalOAuthIntegration
metadata:
  name: company-oauth
spec:
  name: COMPANY_OAUTH
  externalOAuthType: CUSTOM
  issuer: https://login.example.com/
  jwsKeysURL: [https://login.example.com/keys]
  tokenUserMappingClaim: [sub]
  audienceList: [snowflake]
  allowedRoleRefs: [{name: analyst}]
  comment: Access tokens for internal applications
