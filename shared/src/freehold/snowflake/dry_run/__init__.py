"""A Snowflake client that records write statements, and shows their effects in all later reads."""
