"""Grants: privileges, role assignments and ownership."""
