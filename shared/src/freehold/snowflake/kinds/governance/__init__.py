"""Governance: masking policies, row access policies and tags."""
