"""Optional parts of the cluster tier for stateful workloads."""
