"""Warehouses and resource monitors."""
