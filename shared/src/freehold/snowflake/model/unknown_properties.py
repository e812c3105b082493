"""The properties of an object that no field manages and that its kind does not declare as irrelevant.

They are SHOW columns, DESCRIBE rows and columns, keys of groups, and parameters that are set on the object. Each has a
lowercase name, such as `backfill_from` or `pat_policy.blocked_roles_list`. Only names and hashes leave this module,
because an unknown value may be a secret or change all the time.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace

import orjson

from freehold.base.identity import digest
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.observation import (
    DESCRIBE_QUERY,
    PARSE_ERRORS,
    Observation,
    Row,
    is_blank,
    is_empty,
    property_name,
)
from freehold.snowflake.model.property import Change
from freehold.snowflake.model.spec import SnowflakeSpec
from freehold.snowflake.model.steps import FieldDiff

MAX_NAMES = 64
"""Number of unknown properties that are reported for one object. A token has a hash for each."""

MAX_INITIAL_VALUES = 500
_MAX_VALUES_PER_PROPERTY = 4
"""A property with more initial values differs from object to object, so further ones would match nothing."""


@dataclass(frozen=True, slots=True)
class HarmlessValues:
    """The unknown values that a ProviderConfig accepts.

    Attributes:
        ignored: Its `spec.ignoredProperties`, each as `Kind.name` or `name`.
        initial: Its `status.initialValues`, each as `Kind.name=hash` or `namespace/Kind.name=hash`.
        tenant: `namespace/` for a resource outside the ProviderConfig's namespace. A tenant can influence the values of
            its new objects, so they count only in its namespace.
    """

    ignored: Collection[str] = ()
    initial: Sequence[str] = ()
    tenant: str = ""

    def ignores(self, kind: Kind, name: str) -> bool:
        return name in self.ignored or f"{kind.name}.{name}" in self.ignored

    def count_initial(self, kind: Kind, name: str) -> int:
        """Return the number of initial values that are recorded for a property."""
        prefix = f"{kind.name}.{name}="
        return sum(each.startswith((prefix, self.tenant + prefix)) for each in self.initial)

    def is_initial(self, kind: Kind, name: str, value: object) -> bool:
        """Return True if a new object had the value, in this namespace or in that of the ProviderConfig."""
        entry = _initial_entry(kind, name, value)
        return entry in self.initial or self.tenant + entry in self.initial

    def with_created(self, kind: Kind, spec: SnowflakeSpec, created: Observation) -> HarmlessValues:
        """Add the unknown values of an object that has just been created from the spec, as far as they fit."""
        added = [
            self.tenant + _initial_entry(kind, name, value)
            for name, value in _unknown_values(kind, spec, created, self)
            if self.count_initial(kind, name) < _MAX_VALUES_PER_PROPERTY
        ]
        return replace(self, initial=tuple(dict.fromkeys((*self.initial, *added)))[:MAX_INITIAL_VALUES])


def find_unknown(kind: Kind, spec: SnowflakeSpec, observation: Observation, harmless: HarmlessValues) -> list[str]:
    """Return the sorted names of the unknown properties whose values are not harmless. A binding has none."""
    return sorted({name for name, _ in _unknown_values(kind, spec, observation, harmless)})[:MAX_NAMES]


def find_not_shown(kind: Kind, spec: SnowflakeSpec, observation: Observation, tracked: Collection[str]) -> list[str]:
    """Return the properties that no query shows and that the spec omits, such as the encryption of a stage.

    An adopted object may have them, but most have not. They are therefore not unknown properties.
    """
    names = set()
    for field in kind.fields:
        prop = field.property
        is_stored = prop.managed or field.name in kind.write_only
        is_hidden = prop.sql and prop.create and prop.observe is None and is_stored
        # The value is read last, because that of an observed field may be derived by parsing a large body.
        if is_hidden and field.name not in tracked and field.value(spec) is None:
            names.add(property_name(prop.sql))
    if names:
        names -= {name for name, _ in _cells(kind, observation)}
    return sorted(each for each in names if not kind.knows(each))


def reset_by(diff: FieldDiff, unknown: Iterable[str]) -> tuple[str, ...]:
    """Return the unknown properties that the statement which corrects a diff in place could reset."""
    if diff.change is Change.CREATE_OR_ALTER:
        return tuple(unknown)
    prop = diff.field.property
    # SET may replace the whole group. A field with its own diff function usually changes single keys.
    if diff.change is Change.ALTER and prop.codec.group_keys and (prop.diff is None or diff.replaces):
        return tuple(each for each in unknown if each.startswith(f"{prop.group_name}."))
    return ()


def _initial_entry(kind: Kind, name: str, value: object) -> str:
    return f"{kind.name}.{name}={digest(str(value).lower())[:8]}"


def _unknown_values(
    kind: Kind, spec: SnowflakeSpec, observation: Observation, harmless: HarmlessValues
) -> Iterator[tuple[str, object]]:
    if kind.has_bindings:
        return
    # A field without an observer manages its property only while the spec sets it.
    unobserved = (each for each in kind.fields if each.property.sql and each.property.observe is None)
    declared = {property_name(each.property.sql) for each in unobserved if each.value(spec) is not None}
    for name, value in (*_set_cells(kind, observation, harmless), *_own_parameters(kind, observation)):
        is_harmless = harmless.ignores(kind, name) or harmless.is_initial(kind, name, value)
        if name not in declared and not is_harmless:
            yield name, value


def _own_parameters(kind: Kind, observation: Observation) -> Iterator[tuple[str, object]]:
    for key, each in (observation.parameters or {}).items():
        if not each.is_inherited(kind.parameter_level) and not kind.knows(property_name(key)):
            yield property_name(key), each.value


def _set_cells(kind: Kind, observation: Observation, harmless: HarmlessValues) -> Iterator[tuple[str, object]]:
    """Yield the unknown cells that have neither an empty value nor the default that DESCRIBE states."""
    cells = [(name, value) for name, value in _cells(kind, observation) if not (kind.knows(name) or is_blank(value))]
    if not cells:
        return
    defaults = dict(_cells(kind, _with_defaults(observation)))
    for name, value in cells:
        default = defaults.get(name)
        # False and 0 are settings if a new object has another value.
        is_unset = is_empty(value) and is_blank(default) and not harmless.count_initial(kind, name)
        if not is_unset and str(value).lower() != str(default).lower():
            yield name, value


def _with_defaults(observation: Observation) -> Observation:
    """Return an observation in which each DESCRIBE property has its default."""
    rows = (each for each in (observation.details or {}).get(DESCRIBE_QUERY, ()) if "property" in each)
    defaults = tuple({**each, "property_value": each.get("property_default", each.get("default"))} for each in rows)
    return Observation({}, details={DESCRIBE_QUERY: defaults})


def _cells(kind: Kind, observation: Observation) -> Iterator[tuple[str, object]]:
    """Yield the name and value of everything that SHOW and DESCRIBE return. A name can occur more than once."""
    cells = list(observation.row.items())
    for query in kind.describe_queries:
        cells += (cell for row in query.rows(observation) for cell in _described_cells(row))
    for column in kind.show.json_columns:
        with suppress(*PARSE_ERRORS):
            cells += _in_group(column, orjson.loads(str(observation.row[column])).items())
    for prop in (each.property for each in kind.fields):
        if prop.observe and prop.codec.group_keys:
            # A group that cannot be read is reported as an unobservable field.
            with suppress(*PARSE_ERRORS):
                cells += _in_group(prop.group_name, prop.codec.group_entries(prop.observe(observation)))
    return ((property_name(name), value) for name, value in cells)


def _described_cells(row: Row) -> Iterable[tuple[str, object]]:
    """Return the one cell of a row that describes a property, or all cells of any other row."""
    if "property" not in row and "value" not in row:
        return row.items()
    name = str(row.get("property", row.get("name")))
    if parent := row.get("parent_property"):
        name = f"{parent}.{name}"
    return [(name, row.get("property_value", row.get("value")))]


def _in_group(group: str, entries: Iterable[tuple[str, object]]) -> list[tuple[str, object]]:
    return [(f"{group}.{key}", value) for key, value in entries]
