apiVersion: snowflake.freehold.dev/v1alpha1
kind: ExternalVolume
metadata:
  name: lakehouse
spec:
  name: LAKEHOUSE
  storageLocations:
    - name: frankfurt
      storageProvider: S3
      storageBaseURL: s3://example-lakehouse/
      storageAWSRoleARN: arn:aws:iam::123456789012:role/snowflake-iceberg
  comment: Files of the Iceberg tables
