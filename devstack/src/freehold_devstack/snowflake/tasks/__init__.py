"""Task clauses, schedules, validation and task graphs."""
