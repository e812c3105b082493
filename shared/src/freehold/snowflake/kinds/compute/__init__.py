"""Compute: warehouses and resource monitors."""
