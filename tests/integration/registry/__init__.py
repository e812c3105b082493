"""Tests of the registry with several control planes and one account."""
