apiVersion: snowflake.freehold.dev/v1alpha1
kind: ComputePool
metadata:
  name: apps
spec:
  name: APPS
  minNodes: 1
  maxNodes: 2
  instanceFamily: CPU_X64_XS
  initiallySuspended: true
  autoSuspendSecs: 600
  comment: For the services of the sales team
