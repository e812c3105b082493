"""Tests of `freehold import` with the real driver."""
