"""The controllers. A process runs one or more domains, and all Snowflake kinds share one reconciler."""
