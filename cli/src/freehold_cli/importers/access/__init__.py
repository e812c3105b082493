"""The grants of an account: reading them, finding their resources, and writing them as manifests."""
