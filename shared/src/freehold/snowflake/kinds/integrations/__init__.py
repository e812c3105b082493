"""Integrations: access to storage, notification services and APIs."""
