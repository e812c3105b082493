apiVersion: snowflake.freehold.dev/v1alpha1
kind: StorageIntegrationGCS
metadata:
  name: gcs-lake
spec:
  name: GCS_LAKE
  storageAllowedLocations: [gcs://example-lake/]
  storageBlockedLocations: [gcs://example-lake/secret/]
  comment: Access to the data lake on Google Cloud
