"""Adversarial input, and the means to show that the work on it is linear."""
