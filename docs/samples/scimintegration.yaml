apiVersion: snowflake.freehold.dev/v1alpha1
kind: SCIMIntegration
metadata:
  name: provisioning
spec:
  name: PROVISIONING
  scimClient: OKTA
  runAsRole: OKTA_PROVISIONER  # has CREATE USER and CREATE ROLE, and must be granted to Freehold's role
  syncPassword: false
  comment: Creates users and roles from the directory
