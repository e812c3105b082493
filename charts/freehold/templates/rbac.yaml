{{- $fullname := include "freehold.fullname" . }}
{{- $selfManaged := eq .Values.certificates.mode "selfManaged" }}
{{- $permissions := .Files.Get "files/permissions.yaml" | fromYaml }}
{{- range $component := include "freehold.components" . | fromJsonArray }}
{{- $labels := include "freehold.labels" (dict "root" $ "component" $component) }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "freehold.metadata" (dict "root" $ "component" $component "annotations" (get $.Values $component).serviceAccount.annotations) | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $fullname }}-{{ $component }}
  labels:
    {{- $labels | nindent 4 }}
rules:
  {{- toYaml (get $permissions $component) | nindent 2 }}
  {{- if $.Values.metrics.authentication }}
  # Who asks for metrics, and whether they may.
  - apiGroups: [authentication.k8s.io]
    resources: [tokenreviews]
    verbs: [create]
  - apiGroups: [authorization.k8s.io]
    resources: [subjectaccessreviews]
    verbs: [create]
  {{- end }}
  {{- if eq $component "postgres" }}
  # CloudNativePG and Barman's plugin may be installed later, and be gone again.
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    verbs: [list, watch]
  # kopf watches nothing in one of watchNamespaces before it has seen that it is there.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [list, watch]
  {{- else }}
  # Their labels decide which ProviderConfigs may be used from them.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: {{ eq $component "webhook" | ternary "[get]" "[get, list, watch]" }}
  {{- end }}
  {{- if eq $component "webhook" }}
  # It is ready only when its own configuration trusts the certificate that it serves{{ if $selfManaged }}, and sees to that itself{{ end }}.
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations]
    resourceNames: [{{ $fullname }}]
    verbs: {{ $selfManaged | ternary "[get, update]" "[get]" }}
  {{- else }}
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create, patch]
  # Of other releases, so that no two work in one namespace.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [freehold-{{ $component }}]
    verbs: [list]
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $fullname }}-{{ $component }}
  labels:
    {{- $labels | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $fullname }}-{{ $component }}}
subjects:
  - {kind: ServiceAccount, name: {{ $fullname }}-{{ $component }}, namespace: {{ $.Release.Namespace }}}
{{- end }}
{{- $labels := include "freehold.labels" (dict "root" .) }}
{{- range $role := list "view" "edit" "admin" }}
---
# Whoever has the role of this name in a namespace has these rights there too. Each can also be bound by itself.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $fullname }}-{{ $role }}
  labels:
    rbac.authorization.k8s.io/aggregate-to-{{ $role }}: "true"
    {{- $labels | nindent 4 }}
rules:
  {{- toYaml (get $permissions $role) | nindent 2 }}
{{- end }}
{{- range $role := list "claims-view" "claims-admin" "sqlstatements-edit" "postgresclusterclasses-edit" }}
---
# Claims say what every namespace owns, and who deletes one takes an object from its owner: both are for those alone whom
# an administrator binds to these. Who may declare SQLStatements has all rights of a ProviderConfig's role, and who may
# declare PostgresClusterClasses says where clusters of all namespaces run and keep their backups.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $fullname }}-{{ $role }}
  labels:
    {{- $labels | nindent 4 }}
rules:
  {{- toYaml (get $permissions $role) | nindent 2 }}
{{- end }}
{{- /* Arguments: root, domains. */}}
{{- define "freehold.controllerSubjects" }}
{{- $fullname := include "freehold.fullname" .root }}
subjects:
  {{- range $domain := .domains }}
  - {kind: ServiceAccount, name: {{ $fullname }}-{{ $domain }}, namespace: {{ $.root.Release.Namespace }}}
  {{- end }}
{{- end }}
---
# Leases say which member of a domain works on which shard, and which process logs in as a user of Snowflake. Those
# of lost members, and of log-ins, are deleted once nobody needs them.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $fullname }}-leases
  namespace: {{ .Release.Namespace }}
  labels:
    {{- $labels | nindent 4 }}
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, list, watch, create, update, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $fullname }}-leases
  namespace: {{ .Release.Namespace }}
  labels:
    {{- $labels | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $fullname }}-leases}
{{- include "freehold.controllerSubjects" (dict "root" . "domains" (include "freehold.domains" . | fromJsonArray)) }}
{{- if or .Values.crds.enabled (not .Values.otherReleases) }}
---
# What a namespace grants to have its Secrets read, by a RoleBinding of this name: the chart's in its own and in
# secretNamespaces, elsewhere the owner's. Only finalizers are written, so that neither goes before what needs it.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: freehold-secrets
  labels:
    {{- $labels | nindent 4 }}
rules:
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, list, watch{{ if .Values.protectSecrets }}, patch{{ end }}]
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [rolebindings]
    resourceNames: [freehold-secrets]
    verbs: [get, patch]
{{- end }}
{{- with $readers := without (include "freehold.domains" . | fromJsonArray) "postgres" }}
{{- range include "freehold.secretNamespaces" $ | fromJsonArray }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: freehold-secrets
  namespace: {{ quote . }}
  labels:
    {{- $labels | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: freehold-secrets}
{{- include "freehold.controllerSubjects" (dict "root" $ "domains" $readers) }}
{{- end }}
{{- end }}
{{- if .Values.fieldExports.enabled }}
{{- if or .Values.crds.enabled (not .Values.otherReleases) }}
---
# What a namespace grants to have FieldExports written there, by a RoleBinding of this name: here the release's own,
# elsewhere whoever owns the namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: freehold-exports
  labels:
    {{- $labels | nindent 4 }}
rules:
  - apiGroups: [""]
    resources: [configmaps, secrets]
    verbs: [get, create, patch, delete]
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: freehold-exports
  namespace: {{ .Release.Namespace }}
  labels:
    {{- $labels | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: freehold-exports}
subjects:
  - {kind: ServiceAccount, name: {{ $fullname }}-schema, namespace: {{ .Release.Namespace }}}
{{- end }}
{{- if .Values.postgres.enabled }}
---
# What is made for PostgreSQL's kinds, beside them: objects of CloudNativePG and of Barman's plugin, Secrets with passwords
# and ConfigMaps with endpoints. It holds where the controller works: in watchNamespaces, or everywhere.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $fullname }}-postgres-made
  labels:
    {{- $labels | nindent 4 }}
rules:
  {{- get $permissions "postgres-made" | toYaml | nindent 2 }}
  # A switchover is asked for there, as `kubectl cnpg promote` does.
  - apiGroups: [postgresql.cnpg.io]
    resources: [clusters/status]
    verbs: [patch]
  - apiGroups: [""]
    resources: [secrets, configmaps]
    verbs: [get, list, watch, create, patch, delete]
{{- range $namespace := .Values.watchNamespaces | default (list "") }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $namespace | empty | ternary "ClusterRoleBinding" "RoleBinding" }}
metadata:
  name: {{ $fullname }}-postgres-made
  {{- with $namespace }}
  namespace: {{ quote . }}
  {{- end }}
  labels:
    {{- $labels | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $fullname }}-postgres-made}
{{- include "freehold.controllerSubjects" (dict "root" $ "domains" (list "postgres")) }}
{{- end }}
{{- end }}
