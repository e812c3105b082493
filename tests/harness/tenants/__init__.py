"""Tenant namespaces and their Snowflake accounts, for tests with real controllers."""
