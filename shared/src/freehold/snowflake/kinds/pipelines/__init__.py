"""Pipelines: tasks, alerts and streams."""
