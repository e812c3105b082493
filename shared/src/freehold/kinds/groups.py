"""Field constructors and codecs for property groups, parameter maps and embedded SQL.

A property group nests properties in parentheses: `DIRECTORY = (ENABLE = TRUE AUTO_REFRESH = FALSE)`.

A parameter map sets the listed parameters on the object and leaves all others unmanaged. An inherited value reads as
None, so a listed parameter is always set on the object itself.

Embedded SQL (a view query, policy body or task statement) is sent as written and compared by its tokens. The comparison
ignores whitespace, comments, unnecessary quotes, keyword case and a trailing semicolon. Strings and quoted identifiers
must match exactly.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from freehold import sql
from freehold.kinds.model import Model
from freehold.kinds.property import Change, FieldReader
from freehold.kinds.spec_fields import SpecField, spec_fields
from freehold.kinds.values import Codec
from freehold.observation import UNKNOWN, Observation, Unknown
from freehold.sql import Sql


class PropertyGroup(Codec):
    """Codec for a parenthesized group of properties.

    Canonical values are mappings keyed by SQL keyword. Only properties that the spec sets are compared. The model's
    fields are declared like those of a spec.
    """

    def __init__(self, model: type[Model]) -> None:
        self._fields = {each.property.sql: each for each in spec_fields(model) if each.property.sql}

    def canonical(self, value: Any) -> Mapping[str, Any]:
        return {field.property.sql: field.property.codec.canonical(part) for field, part in self._set_fields(value)}

    def render(self, value: Any) -> Sql:
        """Render the parenthesized list from a spec value or a canonical value."""
        values = (
            value if isinstance(value, Mapping) else {each.property.sql: part for each, part in self._set_fields(value)}
        )
        assignments = (self._fields[keyword].property.assignment(part) for keyword, part in values.items())
        return sql.sql("({all})", all=sql.join(assignments))

    def read(self, raw: object) -> object:
        return raw

    def matches(self, desired: Mapping[str, Any], observed: Mapping[str, object] | None) -> bool:
        return observed is not None and next(self._diff(desired, observed), None) is None

    def relevant_part(self, desired: Any, observed: Any, /) -> Any:
        return observed and {key: observed[key] for key in desired or observed if key in observed}

    def parts(self, value: Any, /) -> Iterable[tuple[str, Any]]:
        return ((each.name, part) for each, part in self._set_fields(value) if not each.property.create_only)

    def requires_recreate(self, old: Any, new: Any) -> bool:
        """Return True if ALTER cannot change `old` to `new`.

        Args:
            old: Observed or canonical value.
            new: Canonical value, or None for a reset.
        """
        current = self.canonical(old) if isinstance(old, Model) else old or {}
        desired = self.canonical(new) if isinstance(new, Model) else new or {}
        diffs = self._diff(desired, current)
        return any(each.property.change_between(before, after) is Change.RECREATE for each, before, after in diffs)

    def _set_fields(self, value: Model) -> Iterator[tuple[SpecField, Any]]:
        for field in self._fields.values():
            if (part := getattr(value, field.attribute)) is not None:
                yield field, part

    def _diff(self, desired: Mapping[str, Any], observed: Mapping[str, object]) -> Iterator[tuple[SpecField, Any, Any]]:
        """Yield (field, observed value, desired value) for each property that differs."""
        for keyword, value in desired.items():
            field = self._fields[keyword]
            codec = field.property.codec
            current = codec.read(observed[keyword]) if keyword in observed else UNKNOWN
            if field.property.create_only or isinstance(current, Unknown) or codec.matches(value, current):
                continue
            yield field, current, value


def describe_group(detail: str, parent: str = "") -> FieldReader:
    """Return a reader for all properties in a DESCRIBE result, keyed by keyword.

    Args:
        detail: Name of the kind's detail query.
        parent: Required value of the `parent_property` column, if the result has one.
    """

    def read(observation: Observation) -> object:
        rows = (observation.details or {}).get(detail)
        if rows is None:
            return UNKNOWN
        return {str(row["property"]): row["property_value"] for row in rows if row.get("parent_property", "") == parent}

    return read


def describe_group_property(detail: str, name: str, parent: str = "", *, missing: object = UNKNOWN) -> FieldReader:
    """Return a reader for one property of `describe_group`. It returns `missing` if there is no such row."""

    def read(observation: Observation) -> object:
        group = describe_group(detail, parent)(observation)
        return group.get(name, missing) if isinstance(group, dict) else UNKNOWN

    return read
