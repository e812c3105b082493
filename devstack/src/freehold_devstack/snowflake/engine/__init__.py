"""Execution of statements and logins, with the journal, seeds and injected faults."""
