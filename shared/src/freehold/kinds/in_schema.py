"""Base models for the specs of Snowflake kinds."""

from __future__ import annotations

from freehold.kinds.common import Name, Reference, SnowflakeSpec
from freehold.kinds.fields import immutable, object_name, ref
from freehold.kinds.resource import Rule, exactly_one


class InSchemaSpec(SnowflakeSpec):
    """Base spec of a schema object."""

    database_name: Name | None = immutable()
    """The database's stored name. A single part: dots and quotes belong to the name."""
    database_ref: Reference | None = ref("Database", resolves_to="database_name", parent=True)
    """The Database that holds the object, in place of its name."""
    schema_name: Name | None = immutable()
    """The schema's stored name."""
    schema_ref: Reference | None = ref("Schema", resolves_to="schema_name", parent=True)
    """The Schema that holds the object, in place of its name."""
    name: Name = object_name()
    """The object's name as it is stored: case kept, never folded."""


IN_SCHEMA_RULES: tuple[Rule, ...] = (exactly_one("databaseRef", "databaseName"), exactly_one("schemaRef", "schemaName"))
"""CEL rules for `InSchemaSpec`."""
