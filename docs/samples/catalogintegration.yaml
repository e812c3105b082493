apiVersion: snowflake.freehold.dev/v1alpha1
kind: CatalogIntegration
metadata:
  name: glue
spec:
  name: GLUE
  catalogSource: GLUE
  glueAWSRoleARN: arn:aws:iam::123456789012:role/snowflake-glue
  glueCatalogID: "123456789012"
  comment: Tables that Spark writes
