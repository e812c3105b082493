"""The PostgresRole reconciler."""
