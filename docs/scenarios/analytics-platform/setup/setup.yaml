# One-time setup by the platform team: the teams' namespaces and their shared ProviderConfig.
apiVersion: v1
kind: Namespace
metadata:
  name: data-platform
---
apiVersion: v1
kind: Namespace
metadata:
  name: data-ingestion
---
apiVersion: v1
kind: Namespace
metadata:
  name: data-transformation
---
apiVersion: v1
kind: Namespace
metadata:
  name: data-analytics
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: ProviderConfig
metadata:
  name: default
  namespace: data-platform
spec:
  account: MYORG-MYACCOUNT
  user: FREEHOLD
  role: FREEHOLD
  warehouse: FREEHOLD
  authenticationType: KeyPair
  credentials:
    secretRef: {name: snowflake, key: private_key.pem}
  allowedNamespaces: [data-ingestion, data-transformation, data-analytics]
  allowedRoles: ["*"]
---
# Lets Freehold's controllers read that Secret.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: freehold-secrets
  namespace: data-platform
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: freehold-secrets}
subjects:
  - {kind: ServiceAccount, name: freehold-account, namespace: freehold-system}
  - {kind: ServiceAccount, name: freehold-schema, namespace: freehold-system}
---
# Lets the controllers write the ConfigMap of the FieldExport in raw.yaml.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: freehold-exports
  namespace: data-ingestion
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: freehold-exports}
subjects:
  - {kind: ServiceAccount, name: freehold-schema, namespace: freehold-system}
