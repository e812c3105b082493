"""pytest plugins that select, schedule and measure the tests."""
