"""Logs, metrics, tracing and TLS certificate reloading."""
