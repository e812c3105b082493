{{- $fullname := include "freehold.fullname" . }}
{{- $labels := include "freehold.labels" (dict "root" .) }}
{{- define "freehold.controllerFlowSubjects" }}
{{- $fullname := include "freehold.fullname" . }}
{{- range $component := include "freehold.controllerComponents" . | fromJsonArray }}
- kind: ServiceAccount
  serviceAccount: {name: {{ $fullname }}-{{ $component }}, namespace: {{ $.Release.Namespace }}}
{{- end }}
{{- end }}
{{- if .Values.flowControl.enabled }}
# A separate priority level, so that the webhook's requests do not queue behind the requests that it is admitting.
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata:
  name: {{ $fullname }}-claims
  labels:
    {{- $labels | nindent 4 }}
spec:
  type: Limited
  limited:
    nominalConcurrencyShares: 20
    lendablePercent: 50
    limitResponse:
      type: Queue
      queuing: {queues: 16, handSize: 4, queueLengthLimit: 50}
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata:
  name: {{ $fullname }}-claims
  labels:
    {{- $labels | nindent 4 }}
spec:
  priorityLevelConfiguration: {name: {{ $fullname }}-claims}
  matchingPrecedence: 500
  distinguisherMethod: {type: ByUser}
  rules:
    - subjects:
        - kind: ServiceAccount
          serviceAccount: {name: {{ $fullname }}-webhook, namespace: {{ .Release.Namespace }}}
      resourceRules:
        - {apiGroups: ["*"], resources: ["*"], verbs: ["*"], namespaces: ["*"], clusterScope: true}
    - subjects:
        {{- include "freehold.controllerFlowSubjects" . | nindent 8 }}
      resourceRules:
        - {apiGroups: [freehold.dev], resources: [claims], verbs: ["*"], clusterScope: true}
---
# Lease requests have priority, because a replica stops if it cannot renew its Lease in time.
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata:
  name: {{ $fullname }}-leases
  labels:
    {{- $labels | nindent 4 }}
spec:
  priorityLevelConfiguration: {name: leader-election}
  matchingPrecedence: 500
  distinguisherMethod: {type: ByUser}
  rules:
    - subjects:
        {{- include "freehold.controllerFlowSubjects" . | nindent 8 }}
      resourceRules:
        - apiGroups: [coordination.k8s.io]
          resources: [leases]
          verbs: ["*"]
          namespaces: [{{ .Release.Namespace }}]
          # The Leases of other releases are listed across all namespaces.
          clusterScope: true
{{- end }}
