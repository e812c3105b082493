"""Statements and exports: the kinds with their own reconcilers, SQLStatement and FieldExport."""
