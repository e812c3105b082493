"""The pure part of the grant engine. `decision.py` has all rules of granting and revoking. Start there."""
