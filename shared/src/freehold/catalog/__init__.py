"""All kinds of both domains: registry, identity resolution, CRDs and RBAC."""
