"""The resources of a soak test, grouped into projects: a database with its contents, warehouses and roles."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from random import Random
from typing import Any

from freehold.kinds.kind import Kind
from freehold.kinds.registry import KINDS
from freehold.kube.objects import Key
from tests.chaos.account import Parts, Row

PREFIX = "SOAK"
"""Prefix of all object names in Snowflake."""

NAMESPACES = tuple(f"team-{number}" for number in range(5))
"""Namespaces of the projects. Each has its own ProviderConfig."""

_SCHEMAS, _TABLES, _WAREHOUSES, _ROLES = 2, 4, 9, 5
"""Counts per project. The number of tables is per schema."""

PROJECT = 1 + _SCHEMAS * (1 + _TABLES) + _WAREHOUSES + _ROLES
"""Resources per project."""

_MOST_COLUMNS = 6

_VALUES: Mapping[str, Mapping[str, tuple[Any, ...]]] = {
    "Database": {"dataRetentionTimeInDays": (0, 1)},
    "Schema": {"dataRetentionTimeInDays": (0, 1)},
    "Warehouse": {
        "warehouseSize": ("XSMALL", "SMALL", "MEDIUM"),
        "autoSuspend": (60, 300),
        "initiallySuspended": (True,),
    },
}
"""Possible field values by kind. Every kind also gets a comment."""

_COLUMNS = {
    "comment": "comment",
    "dataRetentionTimeInDays": "retention_time",
    "warehouseSize": "size",
    "autoSuspend": "auto_suspend",
}
"""SHOW column of each spec field."""


@dataclass(eq=False)
class Place:
    """A resource that may be declared, and the expected state of its object.

    Attributes:
        name: Name of the resource. It changes in a transfer.
        parts: Name parts of the object in Snowflake.
        parents: Spec references to the containing database and schema.
        containers: The resources of that database and schema.
        contents: The resources inside this one.
        spec: The declared spec, or None while the resource does not exist.
        created: Number of times that users created the resource.
        removed: Number of times that users deleted the resource.
        external_drops: Number of times that the object was dropped externally.
        missing: True if the object is missing and a user must decide whether to recreate it.
        foreign_row: SHOW row, at creation, of a foreign object with this name.
        last_action_at: Event loop time of the latest action.
    """

    kind: Kind
    namespace: str
    name: str
    parts: Parts
    parents: Mapping[str, Any] = field(default_factory=dict)
    within: tuple[Place, ...] = ()
    inside: list[Place] = field(default_factory=list, repr=False)
    spec: dict[str, Any] | None = None
    made: int = 0
    removed: int = 0
    lost: int = 0
    vanished: bool = False
    theirs: Row | None = None
    touched: float = 0.0

    def __str__(self) -> str:
        return str(self.key)

    @property
    def key(self) -> Key:
        return Key(self.kind.name, self.namespace, self.name)

    @property
    def leaf(self) -> bool:
        """True if the kind cannot contain other objects."""
        return self.kind.name not in ("Database", "Schema")

    @property
    def object(self) -> str:
        """Type and name of the object in SQL."""
        return f"{self.kind.object_type} {self.kind.target(self.parts).name.text}"

    @property
    def parents_from_elsewhere(self) -> Mapping[str, Any]:
        """The parent references as written in another namespace."""
        return {name: {**ref, "namespace": self.namespace} for name, ref in self.parents.items()}

    @property
    def roomy(self) -> bool:
        """True if all containers are declared."""
        return all(each.spec is not None for each in self.within)

    @property
    def sound(self) -> bool:
        """True if the resource is declared and its object is neither missing nor foreign."""
        return self.spec is not None and self.theirs is None and not self.vanished

    def draw(self, random: Random) -> dict[str, Any]:
        """Return a new random spec."""
        drawn: dict[str, Any] = {"name": self.parts[-1], **self.parents, "comment": f"note {random.randrange(10**6)}"}
        drawn |= {name: random.choice(values) for name, values in _VALUES.get(self.kind.name, {}).items()}
        if self.kind.name == "Table":
            had = len((self.spec or {}).get("columns", ())) or 1
            count = min(had + random.randrange(2), _MOST_COLUMNS)
            drawn["columns"] = [{"name": f"C{number}", "type": "NUMBER(38,0)"} for number in range(count)]
        return drawn

    def differing(self, row: Row) -> list[str]:
        """Return a message for each spec field that differs from the SHOW row."""
        declared = self.spec or {}
        return [
            f"{self}: {name} is {row[column]}, not {declared[name]}"
            for name, column in _COLUMNS.items()
            if name in declared and _plain(row[column]) != _plain(declared[name])
        ]


def _plain(value: object) -> str:
    return str(value).upper().replace("-", "")


def population(count: int) -> list[Place]:
    """Return `count` resources, rounded down to whole projects. Containers precede their contents."""
    return [place for number in range(count // PROJECT) for place in _project(number)]


def _project(number: int) -> Iterator[Place]:
    namespace = NAMESPACES[number % len(NAMESPACES)]

    def place(kind: str, *parts: str, within: tuple[Place, ...] = ()) -> Place:
        refs = {f"{each.kind.name.lower()}Ref": {"name": each.name} for each in within}
        name = "-".join(parts).lower().replace("_", "-")
        made = Place(KINDS[kind], namespace, name, parts, refs, within)
        for each in within:
            each.inside.append(made)
        return made

    common = f"{PREFIX}_{number}"
    database = place("Database", common)
    yield database
    for index in range(_SCHEMAS):
        schema = place("Schema", common, f"{PREFIX}_S{index}", within=(database,))
        yield schema
        for each in range(_TABLES):
            yield place("Table", *schema.parts, f"{PREFIX}_T{each}", within=(database, schema))
    for index in range(_WAREHOUSES):
        yield place("Warehouse", f"{common}_W{index}")
    for index in range(_ROLES):
        yield place("AccountRole", f"{common}_R{index}")
