"""The pure part of the grant engine. `decision.py` has all rules of granting and revoking. Start there.

- Inputs: `rule.py` (the declared access) and `listings.py` (the state of the account; `needed_listings.py` says which).
- Parts of the decision: `selection.py`, `instances.py` (renamed objects), `clones.py`, `absence.py`, `lockouts.py`,
  `temporary.py` (memberships that expire), `except_names.py` (exact names in `except` that match nothing) and
  `futures.py` (future grants on a schema and on its database).
- Outputs: `statements.py` (SQL) and `reports.py` (conditions, Events and status).
- `undeclared.py` is about the grants that no rule selects.
"""
