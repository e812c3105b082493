"""Generators of random specs, edits and hostile strings."""
