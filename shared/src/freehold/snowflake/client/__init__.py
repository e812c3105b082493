"""Access to Snowflake: driver, sessions, circuit breaker, rate limiter and shared reads."""
