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
