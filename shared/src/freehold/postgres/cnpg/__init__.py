"""Desired CloudNativePG objects and their comparison with existing ones. Pure."""
