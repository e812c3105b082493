"""Format a statement's catalog changes as strings that tests can compare."""

from collections.abc import Iterable, Mapping

from freehold_devstack.snowflake.catalog.store import Catalog, CatalogObject, Grant, GrantKey, RecordChange
from freehold_devstack.snowflake.sql.parser import format_name
from freehold_devstack.snowflake.sql.redaction import REDACTED, SECRET_PROPERTIES
from freehold_devstack.snowflake.sql.values import Value

_Attributes = Mapping[str, Value]


def net_changes(changes: Iterable[RecordChange]) -> tuple[RecordChange, ...]:
    """Collapse changes to one per record, ordered as objects, revocations, grants. Omit unchanged records."""
    merged: dict[int | GrantKey, RecordChange] = {}
    for change in changes:
        record = change.after or change.before
        key = record.key if isinstance(record, Grant) else 0 if record is None else record.id
        before = merged[key].before if key in merged else change.before
        merged[key] = RecordChange(before, change.after)
    return tuple(sorted((change for change in merged.values() if change.before != change.after), key=_sort_rank))


def _sort_rank(change: RecordChange) -> int:
    return 2 if isinstance(change.after, Grant) else 1 if change.after is None else 0


def format_effects(changes: Iterable[RecordChange], catalog: Catalog) -> list[str]:
    """Return one line per change, such as `create ROLE R {COMMENT: 'c'}` or `alter ROLE R {COMMENT: 'c' -> 'd'}`.

    Containers appear under their current names. A changed secret is listed with its value redacted.
    """
    return [line for change in changes if (line := _format_change(change, catalog))]


def _format_change(change: RecordChange, catalog: Catalog) -> str:
    match change.before, change.after:
        case _, Grant() as grant:
            return f"grant {_format_grant(grant, catalog, 'TO')}"
        case Grant() as grant, None:
            return f"revoke {_format_grant(grant, catalog, 'FROM')}"
        case None, CatalogObject() as after:
            attributes = {name: value for name, value in _attributes(after, catalog).items() if _is_set(value)}
            details = _in_braces(_format_attribute(name, attributes[name]) for name in attributes)
            return f"create {_format_object(after, catalog)}{details}"
        case CatalogObject() as before, CatalogObject() as after:
            return _format_update(before, after, catalog)
        case _:
            return ""


def _format_update(before: CatalogObject, after: CatalogObject, catalog: Catalog) -> str:
    name = _format_object(before, catalog)
    if (before.dropped_on is None) != (after.dropped_on is None):
        return f"{'undrop' if after.dropped_on is None else 'drop'} {name}"
    old, new = _attributes(before, catalog) | _location(before), _attributes(after, catalog) | _location(after)
    changed = [attribute for attribute in {**old, **new} if old.get(attribute) != new.get(attribute)]
    return f"alter {name}{_in_braces(_format_diff(attribute, old, new) for attribute in changed)}" if changed else ""


def _attributes(obj: CatalogObject, catalog: Catalog) -> dict[str, Value]:
    owner = {} if obj.owner is None else {"owner": catalog[obj.owner].name}
    tags = {f"tag {format_name(catalog.path(catalog[int(tag)]))}": value for tag, value in obj.tags.items()}
    return {**owner, **obj.properties, **obj.parameters, **tags}


def _location(obj: CatalogObject) -> dict[str, Value]:
    return {"name": obj.name, "parent": obj.parent}


def _is_set(value: Value) -> bool:
    return value is not None and value not in ("", (), [], {})


def _in_braces(parts: Iterable[str]) -> str:
    inside = ", ".join(parts)
    return f" {{{inside}}}" if inside else ""


def _format_attribute(name: str, value: Value) -> str:
    return f"{name}: {REDACTED if name in SECRET_PROPERTIES else _format_value(value)}"


def _format_diff(name: str, old: _Attributes, new: _Attributes) -> str:
    if name in SECRET_PROPERTIES:
        return f"{name}: {REDACTED}"
    return f"{name}: {_format_value(old.get(name))} -> {_format_value(new.get(name))}"


def _format_value(value: Value) -> str:
    if isinstance(value, Mapping):
        return "{" + ", ".join(_format_attribute(name, each) for name, each in value.items()) + "}"
    if isinstance(value, list | tuple):
        return "[" + ", ".join(map(_format_value, value)) + "]"
    return repr(value)


def _format_object(obj: CatalogObject, catalog: Catalog) -> str:
    container = None if obj.parent is None else catalog[obj.parent]
    qualifiers = () if container is None or container.parent is None else catalog.path(container)
    signature = "" if obj.overload is None else f"({obj.overload})"
    return f"{obj.kind} {format_name((*qualifiers, obj.name))}{signature}"


def _format_grant(grant: Grant, catalog: Catalog, preposition: str) -> str:
    securable = _format_object(catalog[grant.on], catalog)
    on = securable if grant.future is None else f"FUTURE {grant.future} IN {securable}"
    option = " WITH GRANT OPTION" if grant.grant_option else ""
    by = "" if grant.by is None else f" BY {format_name((catalog[grant.by].name,))}"
    until = "" if grant.expires_on is None else f" UNTIL {grant.expires_on}"
    return f"{grant.privilege} ON {on} {preposition} {_format_object(catalog[grant.to], catalog)}{option}{until}{by}"
