"""The `defaults` of a new file, and the fields that an entry needs in order to differ from its defaults."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from functools import cache
from typing import Any, TypeVar

from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.kinds.common.public_keys import public_key_body
from freehold_cli.library.platform.inverse.facts import Facts, Origin
from freehold_cli.library.platform.inverse.parts import SECTIONS, Object, without_unset
from freehold_cli.library.platform.resources import BUILT_IN_DEFAULTS, KEY_FIELDS

T = TypeVar("T")

_REVOKE_AFTER_A_DAY = {"members": "Revoke", "gracePeriod": "24h"}
_CONVENTIONS = ("useRole", "managedAccess")
"""The fields whose value is a default even if only one entry has it."""
_SHARED: Mapping[str, tuple[str, ...]] = {
    "Database": ("useRole", "dataRetentionTimeInDays"),
    "Schema": ("useRole", "managedAccess", "dataRetentionTimeInDays"),
    "Warehouse": (
        *("useRole", "warehouseSize", "maxClusterCount", "minClusterCount", "scalingPolicy", "autoSuspend"),
        *("autoResume", "enableQueryAcceleration", "queryAccelerationMaxScaleFactor", "generation"),
        *("statementTimeoutInSeconds", "statementQueuedTimeoutInSeconds", "maxConcurrencyLevel"),
    ),
    "AccountRole": ("useRole",),
    "User": ("useRole", "defaultSecondaryRoles", "networkPolicy"),
}
"""The fields that can become defaults. A new entry must not get one such as `transient` or `disabled` unnoticed."""
_ONLY_AT_CREATION = ("initiallySuspended", "dropPublicSchemaOnCreation")


def most_common(values: Iterable[T], preferred: T) -> tuple[T, int]:
    """Return the most common value and its count. `preferred` wins a tie, and then the earlier value."""
    counts = Counter({preferred: 0})
    counts.update(values)
    return counts.most_common(1)[0]


def choose_defaults(objects: Collection[Object], types: Sequence[str], facts: Facts) -> dict[str, dict[str, Any]]:
    """Return the `defaults` of a new file. `types` is the most common value of that field of a role."""
    defaults = {
        section: _common_fields(kind, [found for found in objects if found.kind == kind], facts)
        for kind, section in SECTIONS.items()
    }
    if types:
        defaults["roles"]["types"] = list(types)
    roles = (found for found in objects if found.kind == "AccountRole")
    policies = (tuple(sorted(role.fields.get("undeclared", {}).items())) for role in roles)
    undeclared = _REVOKE_AFTER_A_DAY if facts.origin is Origin.ACCOUNT else dict(most_common(policies, ())[0])
    if undeclared:
        defaults["roles"]["undeclared"] = dict(sorted(undeclared.items(), key=lambda field: field[0] == "gracePeriod"))
    return {section: fields for section, fields in defaults.items() if fields}


def _common_fields(kind: str, objects: Sequence[Object], facts: Facts) -> dict[str, Any]:
    built_in = BUILT_IN_DEFAULTS.get(kind, {})
    wanted = [_wanted_fields(found, built_in, facts) for found in objects]
    common = {}
    # The other fields of a warehouse decide its credits, and `KAFKA_WH: {}` must not get the size of the old ones.
    keys = ("useRole",) if kind == "Warehouse" and facts.origin is Origin.ACCOUNT else _SHARED[kind]
    for key in keys:
        value, count = most_common((fields.get(key) for fields in wanted), built_in.get(key))
        if value != built_in.get(key) and (count > 1 or key in _CONVENTIONS):
            common[key] = value
    return common


def find_differences(found: Object, given: Mapping[str, Any], facts: Facts) -> dict[str, Any]:
    """Return the fields that turn `given` into the spec of an object. A null removes a field.

    Given the defaults of an entry, these are its own fields. Given the rendered spec, there must be none.
    """
    wanted = _wanted_fields(found, given, facts)
    differences = {}
    for key in {**wanted, **given}:
        value, default = wanted.get(key), given.get(key)
        if _canonical(key, value) != _canonical(key, default):
            differences[key] = _overriding(value, default)
    return differences


def _canonical(key: str, value: Any) -> Any:
    return public_key_body(value) if value and key in KEY_FIELDS.values() else without_unset({key: value})


def _overriding(value: Any, default: Any) -> Any:
    """Return what an entry needs in order to get a value. A map is merged with its default."""
    if not (isinstance(value, Mapping) and isinstance(default, Mapping)):
        return value
    keys = (key for key in {**value, **default} if value.get(key) != default.get(key))
    return {key: _overriding(value.get(key), default.get(key)) for key in keys}


def _wanted_fields(found: Object, given: Mapping[str, Any], facts: Facts) -> dict[str, Any]:
    """Return the fields of an object, with those of `given` that change nothing in the account."""
    harmless = {key: given[key] for key in _ONLY_AT_CREATION if key in given}
    if KINDS[found.kind].holds_data and given.get("deletionPolicy") == "Orphan":
        harmless["deletionPolicy"] = "Orphan"
    if facts.is_applied:
        return {**harmless, **found.fields}
    wanted = {**harmless, "paused": given.get("paused"), **found.fields}
    # These say how Freehold treats an object, so a new entry follows its file.
    wanted["managementPolicies"] = {**(given.get("managementPolicies") or {}), **wanted.get("managementPolicies", {})}
    if found.kind == "AccountRole":
        wanted.setdefault("undeclared", _without_losses(given.get("undeclared") or {}, found.parts[0], facts))
    if facts.origin is Origin.ACCOUNT:
        if found.kind == "Schema":
            wanted.setdefault("managedAccess", False)
        needless = (key for key, value in wanted.items() if given.get(key) is None and _is_initial(found, key, value))
        wanted |= dict.fromkeys(list(needless))
    return wanted


def _without_losses(undeclared: Mapping[str, str], role: str, facts: Facts) -> dict[str, str]:
    """Return `undeclared` for an imported role. It must not revoke a grant that the import has not seen or declared."""
    revocable = ("members",) if role in facts.complete_roles else ()
    return {key: "Report" if value == "Revoke" and key not in revocable else value for key, value in undeclared.items()}


def _is_initial(found: Object, key: str, value: Any) -> bool:
    """Return True for the value that Snowflake gives a new object. An entry that a person writes omits it too."""
    if key == "loginName":
        return str(value).upper() == found.parts[0].upper()
    return bool(value == _initial_values(found.kind).get(key))


@cache
def _initial_values(kind: str) -> Mapping[str, Any]:
    """Return the defaults that an import writes, because they decide about cost or login."""
    properties = {field.name: field.property for field in KINDS[kind].fields if field.property.decides}
    return {
        name: declared.effective_value(None) if declared.initial is None else declared.initial
        for name, declared in properties.items()
    }
