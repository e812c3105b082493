"""Helpers that several chart tests share."""
