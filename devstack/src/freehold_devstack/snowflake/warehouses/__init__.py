"""Warehouse types, validation, states and attached tables."""
