{{- /* The Snowflake emulator. Its pod creates the key, the certificate and the ProviderConfig: see docs/start/demo.md. */}}
{{- if .Values.emulator.enabled }}
{{- $fullname := include "freehold.fullname" . }}
{{- $name := printf "%s-emulator" $fullname }}
{{- $config := include "freehold.emulator.providerConfig" . | fromYaml }}
{{- $namespace := $config.metadata.namespace }}
{{- $scope := dict "root" . "component" "emulator" }}
{{- $selector := include "freehold.selector" $scope | fromYaml }}
{{- $metadata := include "freehold.metadata" (merge (pick $config.metadata "labels" "annotations") $scope) | fromYaml }}

{{- /* An existing namespace is not changed. A created one is kept on uninstall, because users add objects to it. */}}
{{- $existing := lookup "v1" "Namespace" "" $namespace }}
{{- $owner := dig "metadata" "annotations" dict $existing }}
{{- $ours := and (eq (get $owner "meta.helm.sh/release-name") .Release.Name) (eq (get $owner "meta.helm.sh/release-namespace") .Release.Namespace) }}
{{- /* Without a cluster, as in `helm template`, lookup finds nothing even if the namespace exists. */}}
{{- $missing := and (not $existing) (lookup "v1" "Namespace" "" "kube-system") }}
{{- if and (ne $namespace .Release.Namespace) (or $missing $ours) }}
apiVersion: v1
kind: Namespace
metadata:
  name: {{ quote $namespace }}
  labels: {{ toJson $metadata.labels }}
  annotations:
    helm.sh/resource-policy: keep
{{- end }}
---
# Filled in by the emulator. It is created here because the permission to create Secrets cannot be limited to one name.
apiVersion: v1
kind: Secret
metadata: {{ merge (dict "namespace" $namespace) $metadata | toJson }}
type: Opaque
{{- $group := list "snowflake.freehold.dev" }}
{{- $rules := list
  (dict "apiGroups" (list "") "resources" (list "secrets") "resourceNames" (list $name) "verbs" (list "get" "patch"))
  (dict "apiGroups" $group "resources" (list "providerconfigs") "resourceNames" (list $config.metadata.name) "verbs" (list "get" "create" "patch"))
}}
{{ include "freehold.emulator.rbac" (dict "metadata" $metadata "namespace" $namespace "rules" $rules) }}
---
apiVersion: v1
kind: Service
metadata: {{ toJson $metadata }}
spec:
  # The pod is ready only after the account controller has logged in through this Service.
  publishNotReadyAddresses: true
  selector: {{ toJson $selector }}
  ports:
    - {name: https, port: {{ $config.spec.port }}, targetPort: https}
---
apiVersion: apps/v1
kind: Deployment
metadata: {{ toJson $metadata }}
spec:
  # Two pods would be two accounts behind one name.
  replicas: 1
  strategy: {type: Recreate}
  selector:
    matchLabels: {{ toJson $selector }}
  template:
    metadata:
      labels: {{ merge (dict) $selector $config.metadata.labels | toJson }}
    spec:
      serviceAccountName: {{ $name }}
      volumes:
        - {name: account, emptyDir: {}}
      {{- include "freehold.emulator.pod" . | nindent 6 }}
          args: [serve, --ready-port=8080]
          ports:
            - {name: https, containerPort: {{ $config.spec.port }}}
            - {name: ready, containerPort: 8080}
          readinessProbe:
            tcpSocket: {port: ready}
            periodSeconds: 1
          volumeMounts:
            - {name: account, mountPath: /var/lib/emulator}
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{ toJson $metadata }}
spec:
  podSelector:
    matchLabels: {{ toJson $selector }}
  policyTypes: [Ingress, Egress]
  ingress:
    - ports: [{port: 8080}]
    - ports: [{port: {{ $config.spec.port }}}]
      from:
        {{- range list "account" "schema" }}
        - podSelector:
            matchLabels: {{ include "freehold.selector" (dict "root" $ "component" .) | fromYaml | toJson }}
        {{- end }}
  egress:
    - ports:
        {{- range .Values.networkPolicy.apiServerPorts }}
        - {port: {{ . }}, protocol: TCP}
        {{- end }}
{{- end }}

{{- /*
The uninstall hook removes the ProviderConfig while the controllers run; its finalizer would block the deletion of its
namespace afterwards. `helm template` finds no namespace and omits the hook, which `kubectl apply` would run at once.
*/}}
{{- if lookup "v1" "Namespace" "" "kube-system" }}
{{- $hook := dict "helm.sh/hook" "pre-delete" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" }}
{{- $metadata = merge (dict "name" (printf "%s-uninstall" $name) "annotations" $hook) $metadata }}
{{- $rules = list
  (dict "apiGroups" $group "resources" (list "providerconfigs") "resourceNames" (list $config.metadata.name) "verbs" (list "get" "patch"))
  (dict "apiGroups" $group "resources" (list "*") "verbs" (list "list" "delete"))
}}
{{ include "freehold.emulator.rbac" (dict "metadata" $metadata "namespace" $namespace "rules" $rules) }}
---
apiVersion: batch/v1
kind: Job
metadata: {{ merge (dict "annotations" (dict "helm.sh/hook-weight" "1" "helm.sh/hook-output-log-policy" "hook-failed")) $metadata | toJson }}
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 180
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: {{ $metadata.name }}
      {{- include "freehold.emulator.pod" . | nindent 6 }}
          args: [uninstall]
{{- end }}
{{- end }}
