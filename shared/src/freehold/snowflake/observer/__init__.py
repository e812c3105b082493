"""Observations, preflight checks and dry runs. Reads Snowflake and never writes. Failures raise SnowflakeError."""
