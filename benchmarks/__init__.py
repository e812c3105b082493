"""Benchmarks. Run one with `python -m benchmarks.NAME`; the last line of its output is JSON.

They report counts and ratios, never only wall-clock times.
"""
