"""The invariants of the state machine for commits, and its final checks."""
