"""Snowflake's SQL dialect: tokens, parser, data types, results and errors."""
