"""Databases and sharing: databases, schemas, shares and replication."""
