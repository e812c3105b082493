apiVersion: snowflake.freehold.dev/v1alpha1
kind: SecretWithBasicAuthentication
metadata:
  name: git-login
spec:
  schemaRef: {name: sales-raw}
  name: GIT_LOGIN
  username: snowflake-reader
  password: {name: git-login, key: token}
