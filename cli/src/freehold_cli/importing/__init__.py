"""`freehold import` and its subcommands."""
