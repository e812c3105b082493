"""Values and helpers that the unit and integration tests of the chart share."""
