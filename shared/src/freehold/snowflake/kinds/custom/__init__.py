"""Kinds with their own reconcilers: SQLStatement and FieldExport."""
