"""Functions and procedures, with their signatures, handler languages and bodies."""
