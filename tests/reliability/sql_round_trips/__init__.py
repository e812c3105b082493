"""Round trips that start from SQL: create, import, apply to an empty account, and compare."""
