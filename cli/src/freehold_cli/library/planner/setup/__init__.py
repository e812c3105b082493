"""The setup of the dry run of a plan: resources, ProviderConfigs, logins, Secrets and the other dependencies."""
