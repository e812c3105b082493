"""Local development stack for Freehold: real Kubernetes and a strict Snowflake emulator."""
