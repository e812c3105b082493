"""The statements with which people and deployment tools rename, move, swap, clone, drop and restore objects."""

from __future__ import annotations

Parts = tuple[str, ...]

SPARE_SUFFIX = "_X"
"""The end of the second name that others use for an object."""

_CONTAINERS = ("DATABASE_Y", "SCHEMA_Y")
"""The database and the schema that objects are moved to."""

_CREATE_SPARE = "CREATE {type} IF NOT EXISTS {spare}{columns}"
_CLONE = "CREATE OR REPLACE {type} {spare} CLONE {name}{copy_grants}"
_RENAME = "ALTER {type} {name} RENAME TO {spare}"
_SWAP = "ALTER {type} {name} SWAP WITH {spare}"
_CREATE_DATABASE = f"CREATE DATABASE IF NOT EXISTS {_CONTAINERS[0]}"
_CREATE_SCHEMA = f"CREATE SCHEMA IF NOT EXISTS {{database}}.{_CONTAINERS[1]}"

_RENAMES = {
    "renames": (_RENAME,),
    "renames back": ("ALTER {type} {spare} RENAME TO {name}",),
    "renames and creates another": (_RENAME, "CREATE {type} {name}{columns}"),
}
_WITH_TIME_TRAVEL = {
    **_RENAMES,
    "swaps": (_CREATE_SPARE, _SWAP),
    "clones": (_CLONE,),
    "clones and swaps": (_CLONE, _SWAP),
    "drops": ("DROP {type} {name}",),
    "drops the spare": ("DROP {type} {spare}",),
    "undrops": ("UNDROP {type} {name}",),
    "undrops the spare": ("UNDROP {type} {spare}",),
}
_MOVE = "ALTER {type} {name} RENAME TO {elsewhere}"
_MOVE_BACK = "ALTER {type} {elsewhere} RENAME TO {name}"

CHANGES = {
    "database": _WITH_TIME_TRAVEL,
    "schema": {**_WITH_TIME_TRAVEL, "moves": (_CREATE_DATABASE, _MOVE), "moves back": (_MOVE_BACK,)},
    "table": {
        **_WITH_TIME_TRAVEL,
        "moves": (_CREATE_SCHEMA, _MOVE),
        "moves back": (_MOVE_BACK,),
        "moves to another database": (
            _CREATE_DATABASE,
            f"ALTER TABLE {{name}} RENAME TO {_CONTAINERS[0]}.PUBLIC.{{unqualified}}",
        ),
    },
    "role": _RENAMES,
    "user": _RENAMES,
}
"""The statements of each change, by type of object. The spare is a second name in the same container."""

REVERSALS = {"renames": "renames back", "moves": "moves back", "swaps": "swaps", "drops": "undrops"}
"""The change that undoes another one."""


def statements(change: str, type_: str, name: Parts) -> list[str]:
    """Return the statements of a change to the object with this name. Some of them may fail, which is harmless."""
    *container, unqualified = name
    spare = f"{unqualified.partition('_')[0]}{SPARE_SUFFIX}"
    is_table = type_ == "table"
    elsewhere = (name[0], _CONTAINERS[1]) if is_table else _CONTAINERS[:1]
    values = {
        "type": type_.upper(),
        "name": ".".join(name),
        "unqualified": unqualified,
        "database": name[0],
        "spare": ".".join((*container, spare)),
        "elsewhere": ".".join((*elsewhere, unqualified)),
        "columns": " (C VARCHAR)" if is_table else "",
        "copy_grants": " COPY GRANTS" if is_table else "",
    }
    return [each.format(**values) for each in CHANGES[type_][change]]
