{{/* A CRD's `metadata:` key with the release's annotations and labels. Starts and ends with a newline.
The labels come last, so that the CRD's own labels can follow. */}}
{{- define "freehold-crds.metadata" }}
metadata:
  {{- if .Values.keep }}
  annotations:
    helm.sh/resource-policy: keep
  {{- end }}
  labels:
    app.kubernetes.io/name: freehold
    app.kubernetes.io/instance: {{ .Release.Name | quote }}
    app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    helm.sh/chart: freehold-crds-{{ .Chart.Version | replace "+" "_" }}
{{ end }}
