"""Generators of CRDs, chart values, dashboards and reference pages."""
