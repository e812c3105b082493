apiVersion: snowflake.freehold.dev/v1alpha1
kind: NetworkPolicy
metadata:
  name: from-the-office
spec:
  name: FROM_THE_OFFICE
  allowedIPList: [192.0.2.0/24, 198.51.100.7]
  blockedIPList: [192.0.2.66]
  comment: People sign in from the office only
