"""Demo of the PostgreSQL kinds, with CloudNativePG and real servers."""
