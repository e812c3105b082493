"""Inputs and outputs of `freehold import`."""
