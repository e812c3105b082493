"""Tasks, alerts and streams."""
