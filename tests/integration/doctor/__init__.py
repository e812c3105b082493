"""Tests of `freehold doctor` on a Helm release."""
