"""Features shared by tables and views, and the parts of a table definition."""
