"""Errors, processes, ports, the cache and prerequisite checks."""
