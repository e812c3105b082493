"""Freehold beside Permifrost and SnowDDL. `__main__.py` describes the comparison."""
