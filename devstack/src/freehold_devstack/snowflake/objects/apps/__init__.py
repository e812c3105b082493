"""Apps, containers and search services."""
