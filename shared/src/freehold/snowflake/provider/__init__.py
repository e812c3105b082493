"""The ProviderConfig API and the login policy. Pure."""
