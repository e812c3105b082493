"""The `postgres` controller, which manages clusters and databases through CloudNativePG."""
