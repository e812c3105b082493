"""Identifiers, identities, the SQL builder and small utilities. No network access."""
