{{/* The line `metadata:` of a CRD, with the labels and annotations of a release, between two line breaks. */}}
{{- define "freehold-crds.metadata" }}
metadata:
  labels:
    app.kubernetes.io/name: freehold
    app.kubernetes.io/instance: {{ .Release.Name | quote }}
    app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    helm.sh/chart: freehold-crds-{{ .Chart.Version | replace "+" "_" }}
  {{- if .Values.keep }}
  annotations:
    helm.sh/resource-policy: keep
  {{- end }}
{{ end }}
