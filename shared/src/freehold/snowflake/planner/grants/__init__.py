"""The pure part of the grant engine. `decision.py` has all rules of granting and revoking. Start there.

- Inputs: `rule.py` (the declared access) and `listings.py` (the state of the account; `needed_listings.py` says which).
- Parts of the decision: `selection.py`, `instances.py` (renamed objects), `clones.py`, `absence.py`, `lockouts.py`
  and `temporary.py` (memberships that expire).
- Outputs: `statements.py` (SQL) and `reports.py` (conditions, Events and status).
- `undeclared.py` is about the grants that no rule selects.
"""
