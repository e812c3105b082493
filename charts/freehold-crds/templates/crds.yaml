{{- include "freehold.crds" . }}
