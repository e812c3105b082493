"""Tests of the events that enqueue resources when no resync happens."""
