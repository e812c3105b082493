"""The PostgresCluster reconciler."""
