"""The property that `freehold plan` prints the statements that applying sends."""
