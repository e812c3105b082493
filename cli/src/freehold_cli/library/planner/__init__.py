"""The planner behind `plan` and `apply`. `build.py` reads the files, and `session.py` has the steps of a plan."""
