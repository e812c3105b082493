"""Databases, schemas and shares."""
