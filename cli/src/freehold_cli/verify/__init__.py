"""`freehold verify`: runs the reconciler against a Snowflake account, without a cluster. No controller imports it."""
