"""The reconciler on dependencies that write nothing, for ReadOnly mode and for `freehold plan`."""
