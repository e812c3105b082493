"""Stage properties, validation, directory tables and DESCRIBE output."""
