"""The model of names that return: SCIM, a loader and dbt recreate their objects, and a stranger takes dropped names."""
