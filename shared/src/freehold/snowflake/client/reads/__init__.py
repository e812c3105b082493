"""Reads that several callers share: cached listings, and live reads."""
