"""Model test: checks invariants under random user actions, external changes, faults and restarts."""
