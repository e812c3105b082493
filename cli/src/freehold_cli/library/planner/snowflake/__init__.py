"""The plan of the Snowflake kinds. `planner.py` has the steps, and each other module is one of them or their state."""
