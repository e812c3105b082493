"""Hashes of specs and field values, used to distinguish spec changes from drift."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import datetime, timedelta
from hashlib import blake2b

import orjson

from freehold.api.model import Model
from freehold.base.identifiers import qualified
from freehold.base.identity import digest
from freehold.claims.confirmation import Token, short_hash
from freehold.snowflake.model.capabilities import DetailListing
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.observation import UNKNOWN, Observation, Row, is_empty
from freehold.snowflake.model.property import Property, SpecField, tracked_values
from freehold.snowflake.model.spec import SnowflakeSpec

_FIELD_HASH_LENGTH = 8
"""Length of a field hash, in characters. 40 bits are enough to distinguish two values of one field."""


def change_hashes(kind: Kind, spec: SnowflakeSpec, names: Iterable[str]) -> frozenset[str]:
    """Return the hashes by which a token confirms a costly change in place of these fields, or of parts of them.

    `spec` is as the user wrote it. Its references are not resolved, so that the hashes are the same in every account.
    """
    return _value_hashes("alter", kind, spec, names)


def recreation_hashes(kind: Kind, spec: SnowflakeSpec, names: Iterable[str]) -> frozenset[str]:
    """Like `change_hashes`, for a recreation. Without names, its cause is that the object is broken."""
    return _value_hashes("recreate", kind, spec, list(names) or [""])


def all_recreation_hashes(kind: Kind, spec: SnowflakeSpec) -> frozenset[str]:
    """Return the `recreation_hashes` for every cause."""
    return recreation_hashes(kind, spec, ["", *(each.name for each in kind.fields)])


def names_recreation(kind: Kind, spec: SnowflakeSpec, annotations: Mapping[str, str]) -> bool:
    """Return True if the annotations have a token for a recreation with this spec, whatever its time."""
    token = Token.of(annotations)
    return token is not None and not token.hashes.isdisjoint(all_recreation_hashes(kind, spec))


def _value_hashes(operation: str, kind: Kind, spec: SnowflakeSpec, names: Iterable[str]) -> frozenset[str]:
    field_names = {each.attribute: each.name for each in kind.fields}
    values: dict[str, dict[str, object]] = {top_level_name(each): {} for each in names}
    for each in kind.fields:
        # A reference counts as part of the field that it resolves to.
        name = field_names[each.property.resolves_to or each.attribute]
        if name in values and (value := getattr(spec, each.attribute)) is not None:
            values[name][each.name] = value
    return frozenset(short_hash(_hash([operation, kind.name, name, value])) for name, value in values.items())


def unchanged_marker(field: SpecField, observation: Observation) -> str | None:
    """Return a tracked name that records the observed value of a field before the first attempt to set it.

    While the object has that value, the field was never applied and needs no reset. Return None if the value is
    unknown, or if a reset of the field never needs a confirmation.
    """
    prop = field.property
    if not (prop.recreate_when or prop.cost) or (value := prop.read(observation)) is UNKNOWN:
        return None
    return f"before:{field.name}={_hash(prop.format_value(value))[:_FIELD_HASH_LENGTH]}"


def top_level_name(path: str) -> str:
    """Return the field of the spec that a path such as `columns[A].comment` starts with."""
    return re.split(r"[.\[]", path, maxsplit=1)[0]


def field_hashes(kind: Kind, spec: SnowflakeSpec) -> Mapping[str, str]:
    """Return a short hash for each managed field and list item that the spec sets. References must be resolved."""
    return dict.fromkeys(write_only_markers(kind, spec).values(), "created") | {
        name: _hash(part)[:_FIELD_HASH_LENGTH] for name, part in _managed_values(kind, spec)
    }


def field_names(kind: Kind, spec: SnowflakeSpec) -> set[str]:
    """Return the keys of `field_hashes`, without the cost of the hashes."""
    return {*write_only_markers(kind, spec).values(), *(name for name, _ in _managed_values(kind, spec))}


def _managed_values(kind: Kind, spec: SnowflakeSpec) -> Iterator[tuple[str, object]]:
    for each in kind.fields:
        if each.property.managed and (value := each.value(spec)) is not None:
            yield from tracked_values(each, value)


def with_periods(kind: Kind, spec: SnowflakeSpec, values: Mapping[str, str], now: datetime) -> Mapping[str, str]:
    """Return the `field_hashes`, in which a field of `AlterOptions.periods` has a new hash in each of its periods."""
    return dict(values) | {
        name: _hash([values[name], int(now.timestamp() // period.total_seconds())])[:_FIELD_HASH_LENGTH]
        for name, read in kind.alter.periods.items()
        if (period := read(spec))
    }


def until_next_period(kind: Kind, spec: SnowflakeSpec, now: datetime) -> timedelta | None:
    """Return the time until the result of `with_periods` changes, or None if it never does."""
    periods = filter(None, (read(spec) for read in kind.alter.periods.values()))
    return min((each - timedelta(seconds=now.timestamp()) % each for each in periods), default=None)


def write_only_markers(kind: Kind, spec: SnowflakeSpec) -> Mapping[str, str]:
    """Return the tracked name of each write-only field by path, such as `created:start=<short hash>`."""
    values = {
        path: default if (value := read(spec)) is None else value for path, (read, default) in kind.write_only.items()
    }
    return {path: write_only_marker(path, value) for path, value in values.items()}


def write_only_marker(path: str, value: object) -> str:
    """Return the tracked name of one value of a write-only field."""
    return f"created:{path}={_hash(value)[:_FIELD_HASH_LENGTH]}"


def observed_value_hash(kind: Kind, observation: Observation) -> str | None:
    """Return the hash of a binding's observed value, or None if the kind is identified by its creation time."""
    return _hash_values([(each.property, each.property.read(observation)) for each in kind.value_fields])


def desired_value_hash(kind: Kind, spec: SnowflakeSpec) -> str | None:
    """Like `observed_value_hash`, but for the desired value. The spec's references must be resolved."""
    return _hash_values(
        [(each.property, each.property.canonical(getattr(spec, each.attribute))) for each in kind.value_fields]
    )


def definition_hash(kind: Kind, source: SnowflakeSpec | Observation) -> str | None:
    """Return the hash of the declared or observed query or body. None if the kind has none, or it is not known."""
    values = [
        each.property.read(source) if isinstance(source, Observation) else each.property.canonical(each.value(source))
        for each in kind.definition_fields
    ]
    return _hash(values) if values and all(isinstance(each, str) for each in values) else None


def _hash_values(values: Sequence[tuple[Property, object]]) -> str | None:
    serialized = [
        {"unknown": True} if value is UNKNOWN else None if value is None else field.codec.serialize(value)
        for field, value in values
    ]
    # A claim can follow the rename of an object only if its name is not part of the digest.
    named = [field.codec.named_object(value) for field, value in values if value is not None and value is not UNKNOWN]
    names = [f"{object_type} {qualified(parts)}" for object_type, parts in filter(None, named)]
    return " ".join((_hash(serialized), *names)) if values else None


def applied_hash(values: Mapping[str, str]) -> str:
    """Return one hash over the result of `field_hashes`."""
    return _hash(values)


def changed_fields(before: Mapping[str, str], after: Mapping[str, str]) -> frozenset[str]:
    """Return the names that were changed, added or removed between two results of `field_hashes`."""
    return frozenset(name for name in before.keys() | after.keys() if before.get(name) != after.get(name))


def state_hash(value: object) -> str:
    """Return a 128-bit hash of plain values and timestamps. It is only compared within one release."""
    return blake2b(_dump(value), digest_size=16).hexdigest()


def row_hash(kind: Kind, row: Row) -> str:
    """Return the hash of the columns of a SHOW row that a reconcile depends on."""
    ignored = kind.ignored_columns
    # An unknown column may change all the time.
    return state_hash(
        {name: value if kind.knows(name) else is_empty(value) for name, value in row.items() if name not in ignored}
    )


def listing_hash(listing: DetailListing, rows: Iterable[Row]) -> str:
    """Return the hash of one object's rows of a detail query or of its listing, in any order."""
    return state_hash(sorted(_dump((listing.compared or dict)(each)).decode() for each in rows))


def _dump(value: object) -> bytes:
    return orjson.dumps(value, default=str, option=orjson.OPT_SORT_KEYS | orjson.OPT_PASSTHROUGH_DATETIME)


def _hash(value: object) -> str:
    """Hash a JSON value or a model. The result is stored, so it must not depend on Python names or on the release."""
    options = orjson.OPT_SORT_KEYS | orjson.OPT_PASSTHROUGH_DATACLASS
    return digest(orjson.dumps(value, default=_serialize, option=options).decode())


def _serialize(value: object) -> object:
    if isinstance(value, Model):
        # Defaults are omitted so that a new optional field changes no hash. With serialize_as_any, the version of a
        # Secret is included at any depth.
        return value.model_dump(mode="json", by_alias=True, exclude_defaults=True, serialize_as_any=True)
    raise TypeError(f"{type(value).__name__} has no stable serialization")
