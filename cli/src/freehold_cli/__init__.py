"""The `freehold` command. It formats results and has no rules of its own."""
