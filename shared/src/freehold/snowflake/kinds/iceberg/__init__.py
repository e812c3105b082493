"""Apache Iceberg tables, with their storage and their catalogs."""
