"""Security integrations: single sign-on, provisioning, OAuth and API authentication."""
