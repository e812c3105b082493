"""In-memory replacements for servers."""
