{{/* The emulator's ProviderConfig, without the caBundle that its pod adds. */}}
{{- define "freehold.emulator.providerConfig" -}}
{{- $name := printf "%s-emulator" (include "freehold.fullname" .) -}}
apiVersion: snowflake.freehold.dev/v1alpha1
kind: ProviderConfig
metadata:
  name: {{ quote .Values.emulator.providerConfig.name }}
  namespace: {{ .Values.emulator.providerConfig.namespace | default .Release.Namespace | quote }}
  # Without the release's labels: Argo CD would prune an object that has them and is not in the manifests.
  labels:
    freehold.dev/emulator: not-for-production
  annotations:
    kubernetes.io/description: Part of the Snowflake emulator. Not for production.
spec:
  account: ACME-DEMO
  host: {{ $name }}.{{ .Release.Namespace }}.svc
  port: 8443
  user: FREEHOLD
  role: FREEHOLD
  authenticationType: KeyPair
  credentials:
    secretRef: {name: {{ $name }}, key: private_key.pem}
{{- end -}}

{{/* The part of a pod spec that the emulator and its uninstall hook share. It ends inside the container. */}}
{{- define "freehold.emulator.pod" -}}
{{- $pod := dict "imagePullSecrets" .Values.image.pullSecrets "securityContext" .Values.account.podSecurityContext }}
{{- include "freehold.nonEmpty" (merge $pod (pick .Values.account "nodeSelector" "tolerations")) | trim }}
containers:
  - name: emulator
    image: {{ include "freehold.image" (dict "root" . "image" "emulator") }}
    imagePullPolicy: {{ .Values.image.pullPolicy }}
    env:
      - name: PROVIDER_CONFIG
        value: {{ include "freehold.emulator.providerConfig" . | fromYaml | toJson | quote }}
    {{- include "freehold.nonEmpty" (dict "resources" .Values.emulator.resources "securityContext" .Values.account.securityContext) | trim | nindent 4 }}
{{- end -}}

{{/* A ServiceAccount with permissions in one namespace. Arguments: metadata, namespace, rules. */}}
{{- define "freehold.emulator.rbac" -}}
{{- $namespaced := merge (dict "namespace" .namespace) .metadata | toJson -}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {{ toJson .metadata }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{ $namespaced }}
rules: {{ toJson .rules }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{ $namespaced }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ .metadata.name }}}
subjects:
  - {kind: ServiceAccount, name: {{ .metadata.name }}, namespace: {{ .metadata.namespace }}}
{{- end -}}
