"""The generic reconciler of declared Snowflake kinds. Start with `reconciler`."""
