"""Warehouses, resource monitors and apps."""
