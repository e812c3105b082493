"""Local Kubernetes control planes and clusters, their images and add-ons."""
