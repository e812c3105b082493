"""Secrets and external access: secrets, and the kinds that use them to reach external services."""
