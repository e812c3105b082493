"""Privilege grants, role assignments and ownership."""
