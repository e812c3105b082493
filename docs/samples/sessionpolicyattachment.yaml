apiVersion: snowflake.freehold.dev/v1alpha1
kind: SessionPolicyAttachment
metadata:
  name: loader-short-sessions
spec:
  policyRef: {name: short-sessions}
  targetType: USER
  targetRef: {name: loader}
