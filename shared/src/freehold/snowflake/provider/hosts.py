"""The hosts of Snowflake."""

SNOWFLAKE_HOSTS = (".snowflakecomputing.com", ".snowflakecomputing.cn")
"""Snowflake's domains. They include private connectivity (`<account>.privatelink.snowflakecomputing.com`)."""

DEFAULT_ALLOWED_HOSTS = ",".join(SNOWFLAKE_HOSTS)
"""Default of the option --allowed-hosts."""
