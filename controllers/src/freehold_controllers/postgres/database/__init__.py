"""The PostgresDatabase reconciler."""
