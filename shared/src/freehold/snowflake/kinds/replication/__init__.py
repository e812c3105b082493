"""Failover groups and connections, which have a primary in one account and secondaries in others."""
