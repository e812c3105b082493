apiVersion: snowflake.freehold.dev/v1alpha1
kind: PasswordPolicyAttachment
metadata:
  name: loader-long-passwords
spec:
  policyRef: {name: long-passwords}
  targetType: USER
  targetRef: {name: loader}
