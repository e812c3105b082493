"""User properties, validation, SHOW and DESCRIBE output, and access tokens."""
