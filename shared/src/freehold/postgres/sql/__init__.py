"""PostgreSQL catalog queries and statements. Pure."""
