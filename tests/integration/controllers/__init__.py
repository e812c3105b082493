"""Tests of the Snowflake controllers as processes."""
