apiVersion: snowflake.freehold.dev/v1alpha1
kind: APIIntegration
metadata:
  name: github
spec:
  name: GITHUB
  apiProvider: git_https_api
  apiAllowedPrefixes: [https://github.com/]
  allowedAuthenticationSecrets: [ALL]
  comment: Access to the repositories on GitHub
