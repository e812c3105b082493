"""`freehold access`."""
