"""Installation of programs from conda-forge and builds from Go sources."""
