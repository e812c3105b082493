apiVersion: snowflake.freehold.dev/v1alpha1
kind: SCIMIntegration
metadata:
  name: provisioning
spec:
  name: PROVISIONING
  scimClient: OKTA
  runAsRoleRef: {name: analyst}  # in a real account, a role that only has CREATE USER and CREATE ROLE
  syncPassword: false
  comment: Creates users and roles from the directory
