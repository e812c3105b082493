"""Soak test: thousands of resources in a cluster under user actions, external changes, faults and disruptions.

All resources must converge to their specs, under the same invariants as in the crash test.
"""
