"""Declarations of the Snowflake kinds, by family. A module with a leading underscore is private to its family."""
