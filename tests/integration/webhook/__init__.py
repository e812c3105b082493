"""Tests of the webhook behind a real API server."""
