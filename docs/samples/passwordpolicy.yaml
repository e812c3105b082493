apiVersion: snowflake.freehold.dev/v1alpha1
kind: PasswordPolicy
metadata:
  name: long-passwords
spec:
  schemaRef: {name: sales-raw}
  name: LONG_PASSWORDS
  passwordMinLength: 16
  passwordMaxRetries: 3
  passwordHistory: 10
