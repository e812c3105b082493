"""The check that the plan of a commit equals its apply."""
