"""A model test of `freehold apply` for two people and a pipeline."""
