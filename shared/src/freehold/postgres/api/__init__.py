"""The PostgreSQL kinds, their validation and the merge with a cluster class. Pure."""
