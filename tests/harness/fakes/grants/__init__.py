"""Emulated accounts for the tests of grants."""
