apiVersion: snowflake.freehold.dev/v1alpha1
kind: AuthenticationPolicyAttachment
metadata:
  name: loader-key-pair-only
spec:
  policyRef: {name: key-pair-only}
  targetType: USER
  targetRef: {name: loader}
