"""The Kubernetes client and the CRDs on a real API server."""
