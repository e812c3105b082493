# Filled in by the webhook. It is created here because the permission to create Secrets cannot be limited to one name.
apiVersion: v1
kind: Secret
metadata:
  name: freehold-webhook-authority
  namespace: freehold
type: Opaque
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: freehold-webhook-authority
  namespace: freehold
rules:
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [freehold-webhook-authority]
    verbs: [get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: freehold-webhook-authority
  namespace: freehold
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: freehold-webhook-authority}
subjects:
  - {kind: ServiceAccount, name: freehold-webhook, namespace: freehold}
---
# The webhook writes the CA bundle to its own configuration.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: freehold-webhook-bundle
rules:
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations]
    resourceNames: [freehold]
    verbs: [get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: freehold-webhook-bundle
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: freehold-webhook-bundle}
subjects:
  - {kind: ServiceAccount, name: freehold-webhook, namespace: freehold}
---
# With other rules in its configuration, the webhook would receive any object, such as Secrets.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: freehold-ca-bundle
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [admissionregistration.k8s.io]
        apiVersions: [v1]
        resources: [validatingwebhookconfigurations]
        operations: [UPDATE]
  matchConditions:
    - name: webhook
      expression: request.userInfo.username == 'system:serviceaccount:freehold:freehold-webhook'
  validations:
    - expression: >-
        object.metadata.?labels == oldObject.metadata.?labels
        && object.metadata.?annotations == oldObject.metadata.?annotations
        && object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences
        && object.metadata.?finalizers == oldObject.metadata.?finalizers
        && size(object.?webhooks.orValue([])) == size(oldObject.?webhooks.orValue([]))
        && object.?webhooks.orValue([]).all(after, oldObject.webhooks.exists(before,
          after.clientConfig.?service == before.clientConfig.?service
          && after.clientConfig.?url == before.clientConfig.?url
          && [dyn(after), dyn(before)].all(each, each.all(field,
            field == 'clientConfig' || dyn(after)[?field] == dyn(before)[?field]))))
      message: the webhook can change only the caBundle of its configuration
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: freehold-ca-bundle
spec:
  policyName: freehold-ca-bundle
  validationActions: [Deny]
