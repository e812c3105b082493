"""Login handling: request parsing, one module per authentication method, and login policies."""
