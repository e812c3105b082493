"""The shell of the grant engine. The rules are in `freehold.snowflake.planner.grants.decision`."""
