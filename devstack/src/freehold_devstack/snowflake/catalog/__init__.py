"""The state of an account, and the types that objects are declared with."""
