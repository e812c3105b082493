"""Observations, listings and preflight checks. Only `registry` writes to Snowflake. Failures raise SnowflakeError."""
