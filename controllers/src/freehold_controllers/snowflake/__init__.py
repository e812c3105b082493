"""The account and schema controllers."""
