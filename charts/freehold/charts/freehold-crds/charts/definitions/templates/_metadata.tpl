{{/* A CRD's `metadata:` key with the release's labels and annotations. Starts and ends with a newline. */}}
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
