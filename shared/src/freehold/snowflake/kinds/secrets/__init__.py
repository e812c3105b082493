"""Secrets, and the kinds that use them to reach external services."""
