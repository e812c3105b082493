"""Network policies and network rules."""
