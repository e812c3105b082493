"""Helpers shared by test suites. `fakes` has in-memory substitutes, and `processes` has real servers."""
