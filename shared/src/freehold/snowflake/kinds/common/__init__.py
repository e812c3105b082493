"""Fields and statements that several families share."""
