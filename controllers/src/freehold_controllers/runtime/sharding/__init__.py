"""Distribution of shards among the replicas of a controller."""
