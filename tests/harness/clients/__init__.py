"""Unchanged Snowflake clients from PyPI, which run against the emulator."""
