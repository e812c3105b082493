apiVersion: snowflake.freehold.dev/v1alpha1
kind: SessionPolicy
metadata:
  name: short-sessions
spec:
  schemaRef: {name: sales-raw}
  name: SHORT_SESSIONS
  sessionIdleTimeoutMins: 30
  sessionUIIdleTimeoutMins: 60
  allowedSecondaryRoles: []
