"""Data loading: stages, file formats and pipes."""
