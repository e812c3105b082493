"""Tests of the PostgreSQL kinds against real servers."""
