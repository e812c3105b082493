"""A strict Snowflake emulator, written from Snowflake's documentation rather than from the SQL that clients send."""
