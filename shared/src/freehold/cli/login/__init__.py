"""Logins for the commands that only read an account and need no cluster."""
