"""A model of Permifrost and a generator of accounts that it manages. Neither imports the product."""
