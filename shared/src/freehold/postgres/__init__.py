"""The three PostgreSQL kinds and their decision logic, built on CloudNativePG. Pure."""
