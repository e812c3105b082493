"""The answers to a reviewer's questions: who gains access, and what loses data or protection, or costs more."""
