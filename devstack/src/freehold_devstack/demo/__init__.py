"""Demos that run Freehold on a real cluster step by step, and verify each step."""
