"""Compare a spec with an observation, decide what to do and build the statements. Pure."""
