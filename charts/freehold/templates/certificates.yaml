{{- $fullname := include "freehold.fullname" . }}
{{- $labels := include "freehold.labels" (dict "root" . "component" "webhook") }}
{{- if eq .Values.certificates.mode "certManager" }}
{{- $tls := .Values.metrics.tls }}
{{- $services := compact (list (and .Values.webhook.enabled "webhook") (and $tls.enabled (not $tls.secretName) "metrics")) }}
{{- $issuer := .Values.certificates.issuerRef }}
{{- if and $services (not $issuer.name) }}
{{- $issuer = dict "group" "cert-manager.io" "kind" "Issuer" "name" (printf "%s-ca" $fullname) }}
# Signs only the root CA.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: {{ $fullname }}-selfsigned
  namespace: {{ .Release.Namespace }}
  labels:
    {{- $labels | nindent 4 }}
spec:
  selfSigned: {}
---
# The root CA that the API server trusts. Its key is kept on renewal, so serving certificates stay trusted.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $fullname }}-root
  namespace: {{ .Release.Namespace }}
  labels:
    {{- $labels | nindent 4 }}
spec:
  isCA: true
  commonName: {{ $fullname }}-root
  secretName: {{ $fullname }}-root
  duration: {{ .Values.certificates.rootDuration }}
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Never}
  issuerRef: {group: cert-manager.io, kind: Issuer, name: {{ $fullname }}-selfsigned}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: {{ $fullname }}-ca
  namespace: {{ .Release.Namespace }}
  labels:
    {{- $labels | nindent 4 }}
spec:
  ca: {secretName: {{ $fullname }}-root}
{{- end }}
{{- range $service := $services }}
---
# The serving certificate.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  {{- include "freehold.metadata" (dict "root" $ "component" $service) | nindent 2 }}
spec:
  secretName: {{ $fullname }}-{{ $service }}
  duration: {{ $.Values.certificates.duration }}
  renewBefore: {{ $.Values.certificates.renewBefore }}
  dnsNames:
    - {{ $fullname }}-{{ $service }}.{{ $.Release.Namespace }}.svc
  usages: [digital signature, server auth]
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Always}
  issuerRef: {{ toJson $issuer }}
{{- end }}
{{- else if and .Values.webhook.enabled (eq .Values.certificates.mode "selfManaged") }}
# Filled in by the webhook. It is created here because the permission to create Secrets cannot be limited to one name.
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "freehold.authority" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- $labels | nindent 4 }}
type: Opaque
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ include "freehold.authority" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- $labels | nindent 4 }}
rules:
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [{{ include "freehold.authority" . }}]
    verbs: [get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ include "freehold.authority" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- $labels | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ include "freehold.authority" . }}}
subjects:
  - {kind: ServiceAccount, name: {{ $fullname }}-webhook, namespace: {{ .Release.Namespace }}}
{{- end }}
