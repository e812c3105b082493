"""`freehold plan`: preview the changes that applying manifests would make."""
