"""Tests that follow several guides on one installation."""
