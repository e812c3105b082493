{{- $fullname := include "freehold.fullname" . }}
{{- $selfManaged := eq .Values.certificates.mode "selfManaged" }}
{{- $permissions := .Files.Get "files/permissions.yaml" | fromYaml }}
{{- range $component := include "freehold.components" . | fromJsonArray }}
{{- $labels := include "freehold.labels" (dict "root" $ "component" $component) }}
{{- $domains := include "freehold.domains" (dict "root" $ "component" $component) | fromJsonArray }}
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
  {{- range $domains }}
  {{- toYaml (get $permissions .) | nindent 2 }}
  {{- end }}
  {{- if $.Values.metrics.authentication }}
  # Authenticate and authorize metrics requests.
  - apiGroups: [authentication.k8s.io]
    resources: [tokenreviews]
    verbs: [create]
  - apiGroups: [authorization.k8s.io]
    resources: [subjectaccessreviews]
    verbs: [create]
  {{- end }}
  {{- if eq $component "postgres" }}
  # CloudNativePG and the Barman Cloud plugin can be installed or removed at any time.
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    verbs: [list, watch]
  # kopf watches a namespace only after it has seen that the namespace exists. A Released claim records its UID.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get, list, watch]
  {{- else }}
  # Namespace labels determine which ProviderConfigs a namespace can use, and an annotation names its default.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get, list, watch]
  {{- end }}
  {{- if eq $component "webhook" }}
  # The webhook is ready only if its configuration trusts its certificate. In selfManaged mode it writes the CA bundle.
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations]
    resourceNames: [{{ $fullname }}]
    verbs: {{ $selfManaged | ternary "[get, update]" "[get]" }}
  {{- else }}
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create, patch]
  # Detect other releases that watch the same namespaces.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [freehold-{{ join ", freehold-" $domains }}]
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
# Write access is aggregated into the built-in role of the same name only on request. Those who have `edit` for their
# workloads would otherwise act with the Snowflake role of their namespace, and could set the key of an administrator.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $fullname }}-{{ $role }}
  labels:
    {{- if or (eq $role "view") $.Values.aggregateWriteAccess }}
    rbac.authorization.k8s.io/aggregate-to-{{ $role }}: "true"
    {{- end }}
    {{- $labels | nindent 4 }}
rules:
  {{- toYaml (get $permissions $role) | nindent 2 }}
{{- end }}
{{- range $role := list "claims-view" "claims-admin" "sqlstatements-edit" "postgresclusterclasses-edit" }}
---
# Not aggregated, so an administrator must bind these roles. Claims reveal the objects of all namespaces, and deleting
# one removes ownership. SQLStatements have all privileges of a ProviderConfig's role. PostgresClusterClasses determine
# where the clusters of all namespaces run and store backups.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $fullname }}-{{ $role }}
  labels:
    {{- $labels | nindent 4 }}
rules:
  {{- toYaml (get $permissions $role) | nindent 2 }}
{{- end }}
{{- /* Arguments: root, components. */}}
{{- define "freehold.controllerSubjects" }}
{{- $fullname := include "freehold.fullname" .root }}
subjects:
  {{- range $component := .components }}
  - {kind: ServiceAccount, name: {{ $fullname }}-{{ $component }}, namespace: {{ $.root.Release.Namespace }}}
  {{- end }}
{{- end }}
---
# Leases assign shards to replicas and serialize logins per Snowflake user. Unused Leases are deleted.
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
{{- include "freehold.controllerSubjects" (dict "root" . "components" (include "freehold.controllerComponents" . | fromJsonArray)) }}
---
# The status of a Pod proves that a replica has terminated, so that the others need not wait for its Lease to expire.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $fullname }}-pods
  namespace: {{ .Release.Namespace }}
  labels:
    {{- $labels | nindent 4 }}
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $fullname }}-pods
  namespace: {{ .Release.Namespace }}
  labels:
    {{- $labels | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $fullname }}-pods}
{{- include "freehold.controllerSubjects" (dict "root" . "components" (include "freehold.controllerComponents" . | fromJsonArray)) }}
{{- if or .Values.crds.enabled (not .Values.otherReleases) }}
---
# A RoleBinding of this name lets Freehold read the Secrets of a namespace. The chart creates it in
# secretNamespaces. `patch` is used only for finalizers, which protect the Secret and the RoleBinding.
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
{{- with $readers := without (include "freehold.controllerComponents" . | fromJsonArray) "postgres" }}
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
{{- include "freehold.controllerSubjects" (dict "root" $ "components" $readers) }}
{{- end }}
{{- with include "freehold.secretNames" $ | fromJsonArray }}
---
# The release namespace also has the keys of the webhook and its CA, so its Secrets are readable only by name.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $fullname }}-credentials
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- $labels | nindent 4 }}
rules:
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: {{ toJson . }}
    verbs: [get, list, watch{{ if $.Values.protectSecrets }}, patch{{ end }}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $fullname }}-credentials
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- $labels | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $fullname }}-credentials}
{{- include "freehold.controllerSubjects" (dict "root" $ "components" $readers) }}
{{- end }}
{{- end }}
{{- if and .Values.schema.enabled (or .Values.crds.enabled (not .Values.otherReleases)) }}
---
# A RoleBinding of this name lets FieldExports, KeyPairs and ProgrammaticAccessTokens write to a namespace.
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
{{- if .Values.postgres.enabled }}
---
# Aggregated into the role of a Service Binding controller (servicebinding.io), which reads status.binding.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $fullname }}-service-binding
  labels:
    servicebinding.io/controller: "true"
    {{- $labels | nindent 4 }}
rules:
  - apiGroups: [postgres.freehold.dev]
    resources: [postgresdatabases, postgresroles]
    verbs: [get, list, watch]
---
# Child objects of the PostgreSQL kinds: CloudNativePG and Barman Cloud objects, password Secrets and endpoint
# ConfigMaps. Bound in each of postgres.namespaces, or cluster-wide with postgres.allNamespaces.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $fullname }}-postgres-children
  labels:
    {{- $labels | nindent 4 }}
rules:
  {{- get $permissions "postgres-children" | toYaml | nindent 2 }}
  # Request a switchover, as `kubectl cnpg promote` does.
  - apiGroups: [postgresql.cnpg.io]
    resources: [clusters/status]
    verbs: [patch]
  # CloudNativePG records its version on a cluster's Services.
  - apiGroups: [""]
    resources: [services]
    verbs: [get]
  # Report a restore that fails.
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [get]
  # Wait for the deletion of a lost cluster's volumes.
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [list]
  # Delete expired snapshots.
  - apiGroups: [snapshot.storage.k8s.io]
    resources: [volumesnapshots]
    verbs: [list, delete]
  - apiGroups: [""]
    resources: [secrets, configmaps]
    verbs: [get, list, watch, create, patch, delete]
{{- range $namespace := .Values.postgres.allNamespaces | ternary (list "") (include "freehold.postgresNamespaces" . | fromJsonArray) }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $namespace | empty | ternary "ClusterRoleBinding" "RoleBinding" }}
metadata:
  name: {{ $fullname }}-postgres-children
  {{- with $namespace }}
  namespace: {{ quote . }}
  {{- end }}
  labels:
    {{- $labels | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $fullname }}-postgres-children}
{{- include "freehold.controllerSubjects" (dict "root" $ "components" (list "postgres")) }}
{{- end }}
{{- end }}
