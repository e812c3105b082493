"""Crash, model, property and soak tests. See README.md."""
