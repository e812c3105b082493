apiVersion: snowflake.freehold.dev/v1alpha1
kind: StorageIntegrationAzure
metadata:
  name: azure-lake
spec:
  name: AZURE_LAKE
  azureTenantID: a123b4c5-1234-123a-a12b-1a23b45678c9
  storageAllowedLocations: [azure://example.blob.core.windows.net/lake/]
  storageBlockedLocations: [azure://example.blob.core.windows.net/lake/secret/]
  comment: Access to the data lake on Azure
