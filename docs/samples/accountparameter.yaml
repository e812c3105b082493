apiVersion: snowflake.freehold.dev/v1alpha1
kind: AccountParameter
metadata:
  name: prevent-unload-to-inline-url
spec:
  useRole: ACCOUNTADMIN
  key: PREVENT_UNLOAD_TO_INLINE_URL
  value: "true"
