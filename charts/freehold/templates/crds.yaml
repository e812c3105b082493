{{- if .Values.crds.enabled }}
{{- include "freehold.crds" . }}
{{- end }}
