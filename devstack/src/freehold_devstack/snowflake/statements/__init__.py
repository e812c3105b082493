"""Statements that are derived from the declaration of an object type."""
