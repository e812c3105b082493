{{- $fullname := include "freehold.fullname" . }}
{{- $labels := include "freehold.labels" (dict "root" .) }}
# Whether anything is created, altered or dropped comes from claims, so no right of a user reaches them.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $fullname }}-claims
  labels:
    {{- $labels | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - {apiGroups: [freehold.dev], apiVersions: ["*"], resources: [claims], operations: [CREATE, UPDATE, DELETE]}
  variables:
    - name: controller
      expression: request.userInfo.username in {{ include "freehold.controllers" . }}
    - name: webhook
      expression: request.userInfo.username in {{ include "freehold.users" (dict "root" . "components" (list "webhook")) }}
    # Velero follows each creation with a patch of managedFields, and fails the restore if that is denied.
    - name: restorer
      expression: >-
        request.userInfo.username in {{ .Values.claimRestorers | default list | toJson }}
        && (request.operation != 'UPDATE' || (object.spec == oldObject.spec
          && ['labels', 'annotations', 'finalizers', 'ownerReferences'].all(
            field, dyn(object.metadata)[?field] == dyn(oldObject.metadata)[?field])))
    # Kubernetes' own controllers end deletions in the foreground, and store anew what was stored in an older form.
    - name: housekeeping
      expression: >-
        request.operation == 'UPDATE' && request.userInfo.username.startsWith('system:serviceaccount:kube-system:')
        && object.spec == oldObject.spec
    - name: newHolder
      expression: >-
        request.operation == 'CREATE'
        || object.spec.holder.group != oldObject.spec.holder.group
        || object.spec.holder.kind != oldObject.spec.holder.kind
        || object.spec.holder.namespace != oldObject.spec.holder.namespace
        || object.spec.holder.name != oldObject.spec.holder.name
    - name: claim
      expression: "request.operation == 'DELETE' ? oldObject : object"
    - name: blank
      expression: >-
        !has(variables.claim.spec.ownership) && !has(variables.claim.spec.createAttempt) && !has(variables.claim.spec.intent)
        && !has(variables.claim.spec.progress)
    - name: kept
      expression: >-
        object.spec.?evidence == oldObject.spec.?evidence
        && object.spec.?mark == oldObject.spec.?mark
        && object.spec.?intent == oldObject.spec.?intent
        && object.spec.?progress == oldObject.spec.?progress
        && object.spec.?listing == oldObject.spec.?listing
  validations:
    - expression: >-
        variables.controller || variables.webhook || request.operation == 'DELETE'
        || variables.restorer || variables.housekeeping
      message: claims are written by Freehold alone; who wants an object that is claimed asks its owner, who may delete the resource that holds it
      reason: Forbidden
    - expression: >-
        !variables.webhook || request.operation == 'DELETE'
        || (variables.newHolder ? variables.blank : variables.kept)
      message: the webhook never writes evidence, mark, intent or progress; it clears them together with a change of holder, and only then
      reason: Forbidden
    # The generation counts changes: a claim that was cleared, or has changed hands, is not as it was created.
    - expression: >-
        !variables.webhook || request.operation != 'DELETE'
        || (variables.blank && oldObject.metadata.generation == 1)
      message: the webhook only gives back a claim as it was created, never one that has, or had, evidence, mark, intent or progress
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $fullname }}-claims
  labels:
    {{- $labels | nindent 4 }}
spec:
  policyName: {{ $fullname }}-claims
  validationActions: [Deny]
---
# Identities are computed from the account that a log-in has proved, so nobody may claim names in one by saying so.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $fullname }}-accounts
  labels:
    {{- $labels | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [snowflake.freehold.dev]
        apiVersions: ["*"]
        resources: [providerconfigs/status]
        operations: [UPDATE]
  validations:
    - expression: >-
        request.userInfo.username in {{ include "freehold.users" (dict "root" . "components" (list "account")) }}
        || object.?status.?account == oldObject.?status.?account
      message: status.account is what a log-in has proved; Freehold's account controller alone writes it
      reason: Forbidden
    - expression: >-
        !(request.userInfo.username in {{ include "freehold.controllers" . }})
        || request.userInfo.username in {{ include "freehold.users" (dict "root" . "components" (list "account")) }}
        || (object.?status.orValue({}).all(field, field == 'recentDrops'
              || object.status[?field] == oldObject.?status[?field])
            && oldObject.?status.orValue({}).all(field, field == 'recentDrops' || field in object.?status.orValue({})))
      message: of a ProviderConfig's status the other controllers write recentDrops alone
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $fullname }}-accounts
  labels:
    {{- $labels | nindent 4 }}
spec:
  policyName: {{ $fullname }}-accounts
  validationActions: [Deny]
---
# A Lease of such a name tells the controllers that another release is at work, and they wait for it to end. Whoever may
# edit a namespace may write Leases there, so it takes a right that tenants lack, and every release has.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $fullname }}-leases
  labels:
    {{- $labels | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: [{{ .Release.Namespace | quote }}]}
    resourceRules:
      - apiGroups: [coordination.k8s.io]
        apiVersions: ["*"]
        resources: [leases]
        resourceNames: [freehold-account, freehold-schema, freehold-postgres]
        operations: [CREATE, UPDATE]
  validations:
    - expression: authorizer.group('freehold.dev').resource('claims').check('update').allowed()
      message: a Lease of this name would stop Freehold's controllers in the whole cluster; give yours another name
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $fullname }}-leases
  labels:
    {{- $labels | nindent 4 }}
spec:
  policyName: {{ $fullname }}-leases
  validationActions: [Deny]
