"""Tables and views: relations, their constraints, and sequences."""
