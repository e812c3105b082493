"""`freehold doctor`: read-only health checks of a running installation."""
