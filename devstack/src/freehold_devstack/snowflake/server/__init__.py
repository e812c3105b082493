"""The HTTP protocol of Snowflake's drivers, and the control API."""
