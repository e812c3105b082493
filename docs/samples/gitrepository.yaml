apiVersion: snowflake.freehold.dev/v1alpha1
kind: GitRepository
metadata:
  name: pipelines
spec:
  schemaRef: {name: sales-raw}
  name: PIPELINES
  origin: https://github.com/example/pipelines.git
  apiIntegrationRef: {name: github}
  gitCredentialsRef: {name: git-login}
  comment: Code of the sales pipelines
