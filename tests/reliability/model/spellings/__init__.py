"""The same access, written with different kinds, must end in the same account."""
