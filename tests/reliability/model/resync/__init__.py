"""Model test of the resync by scope."""
