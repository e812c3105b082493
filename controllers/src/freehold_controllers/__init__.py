"""The controllers. Each domain runs in its own process, and all Snowflake kinds share one reconciler."""
