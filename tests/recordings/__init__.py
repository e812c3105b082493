"""Recordings of `freehold verify`, and their replay."""
