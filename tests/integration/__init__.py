"""Tests against real servers.

A folder that starts its own servers is a package, so that the servers stop when its tests finish.
"""
