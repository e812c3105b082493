"""Reconcilers of ProviderConfig, SQLStatement and FieldExport."""
