{{- if .Values.enabled }}
{{- /* Metadata is inserted as text: parsing and printing every CRD would take most of the time of a rendering. */}}
{{- $metadata := include "freehold-crds.metadata" . }}
{{- range .Subcharts.definitions.Files.Glob "files/*.yaml" }}
---
{{ toString . | replace "\nmetadata:\n  labels:\n" "\nmetadata:\n" | replace "\nmetadata:\n" $metadata }}
{{- end }}
{{- end }}
