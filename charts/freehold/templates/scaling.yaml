{{- range $component := include "freehold.components" . | fromJsonArray }}
{{- $values := get $.Values $component }}
{{- $scope := dict "root" $ "component" $component }}
{{- if $values.podDisruptionBudget.enabled }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "freehold.metadata" $scope | nindent 2 }}
spec:
  maxUnavailable: {{ $values.podDisruptionBudget.maxUnavailable }}
  # An unready replica must not block a node drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "freehold.selector" $scope | nindent 6 }}
{{- end }}
{{- with and $values.autoscaling.enabled $values.autoscaling }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  {{- include "freehold.metadata" $scope | nindent 2 }}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: {{ include "freehold.fullname" $ }}-{{ $component }}}
  minReplicas: {{ .minReplicas }}
  maxReplicas: {{ .maxReplicas }}
  metrics:
    {{- if eq $component "webhook" }}
    - type: Resource
      resource:
        name: cpu
        target: {type: AverageValue, averageValue: {{ quote .cpu }}}
    {{- else }}
    - type: Pods
      pods:
        metric: {name: freehold_workqueue_oldest_item_age_seconds}
        target: {type: AverageValue, averageValue: {{ quote .queueAgeSeconds }}}
    {{- end }}
  {{- with .behavior }}
  behavior:
    {{- toYaml . | nindent 4 }}
  {{- end }}
{{- end }}
{{- end }}
