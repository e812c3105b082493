"""Secrets, and the objects that use them to reach external services."""
