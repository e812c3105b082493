"""The controller runtime: watches, the work queue, workers and sharding."""
