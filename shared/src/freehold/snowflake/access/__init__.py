"""The access graph: who has which privilege on which object, through which roles. It is built from listings."""
