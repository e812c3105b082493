"""Property tests for all kinds, with random specs derived from the kind declarations."""
