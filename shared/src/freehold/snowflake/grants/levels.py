"""The access levels of RoleAccess.

With `types` set to `BASE_TYPES`, Read, Write and Operate are the sets that Permifrost 0.15 grants.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping

from freehold.snowflake.sql.bindings import INHERITED
from freehold.snowflake.sql.requirements import EDITION_BY_TYPE

_READ_ROWS = ("SELECT",)
_WRITE_ROWS = ("SELECT", "INSERT", "UPDATE", "DELETE", "TRUNCATE", "REFERENCES")
_CREATE_IN_SCHEMA = tuple(
    f"CREATE {each}" for each in ("TABLE", "VIEW", "STAGE", "FILE FORMAT", "SEQUENCE", "FUNCTION", "PIPE")
)
_TYPE_BY_CREATE = {
    f"CREATE {object_type}": object_type
    for object_type in ("DYNAMIC TABLE", "MATERIALIZED VIEW", "STREAM", "TASK", "PROCEDURE")
}
"""The privileges of Write on a schema that `types` leaves out, unless it lists their type."""

BASE_TYPES = ("TABLE", "VIEW")

SUBTYPES: Mapping[str, str] = {
    "MATERIALIZED VIEW": "VIEW",
    "DYNAMIC TABLE": "TABLE",
    "ICEBERG TABLE": "TABLE",
    "EXTERNAL TABLE": "TABLE",
}
"""The types that ON ALL and ON FUTURE treat apart, each with the base type whose SHOW also lists their objects.

Event tables are no part of a level, because they have the logs of code that their readers may not be allowed to see.
"""

LEVELS: Mapping[str, Mapping[str, tuple[str, ...]]] = {
    "WAREHOUSE": {"Use": ("USAGE",), "Operate": ("USAGE", "OPERATE", "MONITOR")},
    "DATABASE": {"Read": ("USAGE",), "Write": ("USAGE", "MONITOR", "CREATE SCHEMA")},
    "SCHEMA": {"Read": ("USAGE",), "Write": ("USAGE", "MONITOR", *_CREATE_IN_SCHEMA, *_TYPE_BY_CREATE)},
    "TABLE": {"Read": _READ_ROWS, "Write": _WRITE_ROWS},
    **{object_type: {"Read": _READ_ROWS, "Write": _READ_ROWS} for object_type in ("VIEW", *SUBTYPES)},
}
"""The privileges on an object itself, by its type and the level."""

SCHEMA_CONTENTS = (*BASE_TYPES, *SUBTYPES)
"""A level on a schema also gives that level on its present and future objects of these types, or of its `types`."""

LISTED_ONLY = ("SEMANTIC VIEW",)
"""The types that a level covers only if `types` lists them. Otherwise an upgrade would have granted access to them."""

LEVEL_TYPES = (*SCHEMA_CONTENTS, *LISTED_ONLY)
"""The values of `types`."""

PARENT_PRIVILEGES = ("USAGE",)
"""A level on a schema also gives these privileges on its database."""


def level_privileges(object_type: str, level: str, types: Collection[str] = ()) -> tuple[str, ...]:
    """Return the privileges of a level on an object itself. `types` are those of a level on a schema, or () for all."""
    left_out = {privilege for privilege, created in _TYPE_BY_CREATE.items() if types and created not in types}
    if set(types).issuperset(LEVEL_TYPES):
        # A writer that gains semantic views must not lose its streams, tasks and procedures.
        left_out.clear()
    added = (f"CREATE {listed}" for listed in LISTED_ONLY if listed in types and level == "Write")
    return (*(privilege for privilege in LEVELS[object_type][level] if privilege not in left_out), *added)


def content_privileges(object_type: str, level: str) -> tuple[str, ...]:
    """Return the privileges that a level on a schema gives on its objects of a type."""
    return _READ_ROWS if object_type in LISTED_ONLY else LEVELS[object_type][level]


def required_type(privilege: str, object_type: str) -> str:
    """Return the type of objects that an account must support for a privilege of a level to be granted.

    Standard Edition rejects a whole GRANT on a schema if CREATE MATERIALIZED VIEW is among its privileges.
    """
    return _TYPE_BY_CREATE.get(privilege.removeprefix(f"{INHERITED} "), object_type)


def normalize_types(types: Collection[str]) -> tuple[str, ...]:
    """Return the `types` of a level in one order and without duplicates, or () if they are the default ones."""
    ordered = tuple(object_type for object_type in LEVEL_TYPES if object_type in types)
    return () if ordered == SCHEMA_CONTENTS else ordered


def summarize_types(types: Collection[str]) -> list[str]:
    """Return the types to name in a summary. Those of a whole level, in any edition, are just tables and views."""
    is_whole_level = all(object_type in types or object_type in EDITION_BY_TYPE for object_type in SCHEMA_CONTENTS)
    return [object_type for object_type in types if not (is_whole_level and object_type in SUBTYPES)]
