"""Account security: network rules, policies for logins and sessions, and account parameters."""
