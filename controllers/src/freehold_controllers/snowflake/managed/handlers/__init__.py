"""The steps of a reconcile that differ between kinds. `interface.py` declares them, and `grants/` has one more."""
