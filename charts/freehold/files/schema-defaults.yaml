# Generated from release/generate/chart_values.py by `make generate`. Do not edit.
affinity: {}
annotations: {}
autoscaling:
  behavior:
    scaleUp:
      stabilizationWindowSeconds: 120
  enabled: false
  maxReplicas: 6
  minReplicas: 2
  queueAgeSeconds: 30
enabled: true
extraArgs: []
extraEnv: []
extraVolumeMounts: []
extraVolumes: []
labels: {}
nodeSelector: {}
podAnnotations: {}
podDisruptionBudget:
  enabled: true
  maxUnavailable: 1
podLabels: {}
podSecurityContext:
  runAsNonRoot: true
  seccompProfile:
    type: RuntimeDefault
priorityClassName: ''
replicas: null
resources:
  limits:
    memory: 512Mi
  requests:
    cpu: 100m
    memory: 256Mi
securityContext:
  allowPrivilegeEscalation: false
  capabilities:
    drop:
    - ALL
  readOnlyRootFilesystem: true
serviceAccount:
  annotations: {}
tolerations: []
topologySpreadConstraints:
- maxSkew: 1
  topologyKey: kubernetes.io/hostname
  whenUnsatisfiable: ScheduleAnyway
