"""Tests of the postgres controller with the real CloudNativePG operator."""
