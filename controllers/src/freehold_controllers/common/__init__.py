"""Reconcile steps that all domains share: status, finalizers and claims."""
