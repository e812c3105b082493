{{- /* `helm test`. Its permissions exist only while it runs. A failed pod is kept for its logs. */}}
{{- $fullname := include "freehold.fullname" . }}
{{- $name := printf "%s-test" $fullname }}
{{- $deployments := list }}
{{- range include "freehold.components" . | fromJsonArray }}
{{- $deployments = append $deployments (printf "%s-%s" $fullname .) }}
{{- end }}
{{- $reads := dict "apiGroups" (list "apps") "resources" (list "deployments") "resourceNames" $deployments "verbs" (list "get") }}
{{- $rules := dict .Release.Namespace (list $reads) }}
{{- /* A namespace that the webhook covers, if any. strictAdmission exempts the release namespace. */}}
{{- $admittedIn := "" }}
{{- if and .Values.webhook.enabled (ne (toString .Values.webhook.replicas) "0") }}
{{- $namespaces := .Values.watchNamespaces | default (list .Release.Namespace "default") }}
{{- $admittedIn = .Values.strictAdmission | ternary (without $namespaces .Release.Namespace) $namespaces | first | default "" }}
{{- end }}
{{- with $admittedIn }}
{{- $applies := dict "apiGroups" (list "snowflake.freehold.dev") "resources" (list "providerconfigs") "resourceNames" (list $name) "verbs" (list "create" "patch") }}
{{- $_ := set $rules . (append (get $rules . | default list) $applies) }}
{{- end }}
{{- $hook := dict "helm.sh/hook" "test" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" }}
{{- $metadata := include "freehold.metadata" (dict "root" . "component" "test" "annotations" $hook) | fromYaml }}
apiVersion: v1
kind: ServiceAccount
metadata: {{ toJson $metadata }}
{{- range $namespace, $each := $rules }}
{{- $there := merge (dict "namespace" $namespace) $metadata | toJson }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{ $there }}
rules: {{ toJson $each }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{ $there }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}, namespace: {{ $.Release.Namespace }}}
{{- end }}
---
apiVersion: v1
kind: Pod
metadata: {{ merge (dict "annotations" (dict "helm.sh/hook-weight" "1")) $metadata | toJson }}
spec:
  restartPolicy: Never
  serviceAccountName: {{ $name }}
  # Use the webhook's scheduling and security settings.
  {{- include "freehold.nonEmpty" (dict "imagePullSecrets" .Values.image.pullSecrets "securityContext" .Values.webhook.podSecurityContext) | trim | nindent 2 }}
  {{- include "freehold.nonEmpty" (pick .Values.webhook "nodeSelector" "tolerations") | trim | nindent 2 }}
  containers:
    - name: test
      image: {{ include "freehold.image" (dict "root" . "image" "controllers") }}
      imagePullPolicy: {{ .Values.image.pullPolicy }}
      command: {{ list "python" "-c" (.Files.Get "files/test.py") | toJson }}
      args: {{ concat (list $name $admittedIn) $deployments | toJson }}
      {{- include "freehold.nonEmpty" (pick .Values.webhook "resources" "securityContext") | trim | nindent 6 }}
