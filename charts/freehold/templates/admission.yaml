{{- if .Values.webhook.enabled }}
{{- $fullname := include "freehold.fullname" . }}
{{- $scope := dict "root" . "component" "webhook" }}
{{- $annotations := .Values.webhook.configurationAnnotations | default dict | deepCopy }}
{{- if and (eq .Values.certificates.mode "certManager") (not .Values.certificates.caBundle) }}
{{- /* Injects the Certificate's ca.crt, which does not change when the serving certificate is renewed. */}}
{{- $certificate := empty .Values.certificates.issuerRef.name | ternary "root" "webhook" }}
{{- $_ := set $annotations "cert-manager.io/inject-ca-from" (printf "%s/%s-%s" .Release.Namespace $fullname $certificate) }}
{{- end }}
apiVersion: v1
kind: Service
metadata:
  {{- include "freehold.metadata" $scope | nindent 2 }}
spec:
  selector:
    {{- include "freehold.selector" $scope | nindent 4 }}
  ports:
    - {name: admission, port: 443, targetPort: admission}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: {{ $fullname }}
  labels:
    {{- include "freehold.labels" $scope | nindent 4 }}
  {{- with $annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
webhooks:
  {{- range $name := list "admission" "metadata" }}
  {{- with $ }}
  - name: {{ $name }}.freehold.dev
    admissionReviewVersions: [v1]
    clientConfig:
      service:
        name: {{ $fullname }}-webhook
        namespace: {{ .Release.Namespace }}
        port: 443
        path: /validate
      {{- with .Values.certificates.caBundle }}
      caBundle: {{ b64enc . }}
      {{- end }}
    {{- if or .Values.strictAdmission .Values.watchNamespaces }}
    namespaceSelector:
      matchExpressions:
        {{- with .Values.watchNamespaces }}
        - key: kubernetes.io/metadata.name
          operator: In
          values: {{ toJson . }}
        {{- end }}
        {{- if .Values.strictAdmission }}
        # Exempt the namespaces that are needed to restore Freehold while the webhook is down.
        - key: kubernetes.io/metadata.name
          operator: NotIn
          values: [{{ .Release.Namespace }}, kube-system, kube-public, kube-node-lease]
        {{- end }}
    {{- end }}
    rules:
      {{- range (.Files.Get "files/permissions.yaml" | fromYaml).admission }}
      - operations: [{{ if eq $name "admission" }}CREATE, UPDATE{{ else }}UPDATE, DELETE{{ end }}]
        {{- toYaml . | nindent 8 }}
      {{- end }}
    # Subresources have no rule. These conditions skip the other requests that need no check and no log line.
    matchConditions:
      {{- if eq $name "admission" }}
      - name: spec-is-new
        expression: request.operation == 'CREATE' || object.metadata.generation != oldObject.metadata.generation
      - name: not-terminating
        expression: "!has(object.metadata.deletionTimestamp)"
      {{- else }}
      - name: skipped-by-admission
        expression: >-
          request.operation == 'DELETE' || object.metadata.generation == oldObject.metadata.generation
          || has(object.metadata.deletionTimestamp)
      # An owner reference can make the garbage collector delete the resource.
      - name: affects-the-object
        expression: >-
          request.operation == 'DELETE' || object.metadata.generation != oldObject.metadata.generation
          || object.metadata.?ownerReferences != oldObject.metadata.?ownerReferences
          || object.metadata.?finalizers != oldObject.metadata.?finalizers
          || [object, oldObject].exists(each, each.metadata.?annotations.orValue({}).exists(key,
          key.startsWith('freehold.dev/') && key != 'freehold.dev/revision'
          && object.metadata.?annotations[?key] != oldObject.metadata.?annotations[?key]))
      {{- end }}
      - name: not-our-controllers
        expression: "!(request.userInfo.username in {{ include "freehold.controllers" . }})"
      - name: not-clean-up
        expression: >-
          !(request.userInfo.username in ['system:serviceaccount:kube-system:generic-garbage-collector',
          'system:serviceaccount:kube-system:namespace-controller'])
    matchPolicy: Equivalent
    sideEffects: NoneOnDryRun
    timeoutSeconds: 5
    {{- if eq $name "admission" }}
    # Fail open by default, so that an outage does not block GitOps. The controllers enforce the same claims.
    failurePolicy: {{ .Values.strictAdmission | ternary "Fail" "Ignore" }}
    {{- else }}
    # This webhook warns and logs. A deletion, or an annotation such as abandon-on-delete, must work while it is down.
    failurePolicy: Ignore
    {{- end }}
  {{- end }}
  {{- end }}
{{- end }}
