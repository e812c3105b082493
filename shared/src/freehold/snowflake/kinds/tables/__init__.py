"""Tables, views and sequences."""
