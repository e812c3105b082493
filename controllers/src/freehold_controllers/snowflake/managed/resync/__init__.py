"""Resync by scope. A settled resource is compared with the hash of its inputs instead of being reconciled."""
