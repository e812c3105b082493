"""Crash test: kill a real controller at each request and check that its successor reaches the same final state."""
