"""The Snowflake domain. Only `client` and `observer` do I/O."""
