"""Validation and defaulting of warehouse properties."""

from collections.abc import Mapping
from dataclasses import replace

from freehold_devstack.snowflake.catalog.context import Context
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.objects.compute._warehouse_states import state_of, with_state
from freehold_devstack.snowflake.objects.compute._warehouse_tables import check_tables
from freehold_devstack.snowflake.objects.compute._warehouse_types import (
    ACCELERATION,
    ADAPTIVE,
    AUTO_ACCELERATION_SCALE_FACTOR,
    CONSTRAINT_SIZES,
    DEFAULT_PERFORMANCE_LEVEL,
    DEFAULT_THROUGHPUT_MULTIPLIER,
    GENERATIONS,
    INTERACTIVE,
    INTERACTIVE_DEFAULTS,
    INTERACTIVE_MAX_CLUSTERS,
    INTERACTIVE_MAX_TIMEOUT_SECONDS,
    INTERACTIVE_MIN_AUTO_SUSPEND_SECONDS,
    MAX_CLUSTERS,
    PERFORMANCE_LEVEL,
    SNOWPARK,
    STANDARD,
    STANDARD_DEFAULTS,
    TABLES,
    THROUGHPUT_MULTIPLIER,
    TIMEOUT,
    UNSUPPORTED_SETTINGS,
    UNSUPPORTED_VALUES,
)
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.values import SIZE_ORDER, Scalar, Value


def normalize_warehouse(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    """Apply the defaults of the warehouse's type and reject invalid combinations."""
    properties = dict(draft.properties)
    kind = str(properties["WAREHOUSE_TYPE"])
    old = context.catalog.get(draft.id)
    if old is not None:
        _check_conversion(old, kind)
        properties["STATE"] = state_of(context, old)
    if kind == ADAPTIVE and not context.has_feature(ADAPTIVE):
        raise errors.unsupported("ADAPTIVE WAREHOUSE")
    if "WAIT_FOR_COMPLETION" in given and "WAREHOUSE_SIZE" not in given:
        raise errors.unnumbered("WAIT_FOR_COMPLETION can only be given together with WAREHOUSE_SIZE.")
    if str(properties["RESOURCE_CONSTRAINT"]) in GENERATIONS:
        raise errors.generation_as_constraint(str(properties["RESOURCE_CONSTRAINT"]))
    for name in sorted(given & UNSUPPORTED_SETTINGS[kind]):
        raise errors.invalid_combination(("WAREHOUSE_TYPE", kind), (name, {**properties, **draft.parameters}.get(name)))
    check_tables(context, properties.get(TABLES, ()), "CREATE")
    properties = _apply_defaults(context, kind, properties, old, given)
    _check_combinations(kind, properties)
    return replace(draft, properties=with_state(context, properties), parameters=_cap_timeout(kind, draft.parameters))


def _check_conversion(old: CatalogObject, kind: str) -> None:
    """Reject unsupported changes of the warehouse type."""
    pair = {str(old.properties["WAREHOUSE_TYPE"]), kind}
    too_large = old.properties["WAREHOUSE_SIZE"] in SIZE_ORDER[-2:] and pair == {STANDARD, ADAPTIVE}
    if len(pair) > 1 and (INTERACTIVE in pair or pair == {SNOWPARK, ADAPTIVE} or too_large):
        raise errors.invalid_property_value(kind, "WAREHOUSE_TYPE")


def _apply_defaults(
    context: Context, kind: str, properties: dict[str, Value], old: CatalogObject | None, given: frozenset[str]
) -> dict[str, Value]:
    """Return the properties with the type's defaults filled in."""
    before = dict(properties)
    properties |= {
        name: None if kind == ADAPTIVE else UNSUPPORTED_VALUES[name]
        for name in UNSUPPORTED_SETTINGS[kind] & UNSUPPORTED_VALUES.keys()
    }
    if kind == ADAPTIVE:
        return properties | _adaptive_properties(properties, before if old is not None else {})
    if old is not None and old.properties["WAREHOUSE_TYPE"] == ADAPTIVE:
        properties |= {name: value for name, value in STANDARD_DEFAULTS.items() if name not in given}
    if kind == INTERACTIVE:
        if old is None:
            properties |= {name: value for name, value in INTERACTIVE_DEFAULTS.items() if name not in given}
        auto_suspend = properties["AUTO_SUSPEND"] or None  # 0 and NULL both mean never
        # Lower values are silently raised to the minimum.
        properties["AUTO_SUSPEND"] = (
            max(auto_suspend, INTERACTIVE_MIN_AUTO_SUSPEND_SECONDS) if isinstance(auto_suspend, int) else None
        )
    if kind == SNOWPARK and properties["RESOURCE_CONSTRAINT"] is None:
        properties["RESOURCE_CONSTRAINT"] = "MEMORY_16X"
    if properties["WAREHOUSE_SIZE"] is None:
        properties["WAREHOUSE_SIZE"] = "Medium" if kind == SNOWPARK else "X-Small"
    if kind == STANDARD and properties["GENERATION"] is None:
        properties["GENERATION"] = "1"
    if old is None and kind == STANDARD and context.has_feature(ACCELERATION):
        properties |= _acceleration_defaults(properties, given)
    return properties


def _adaptive_properties(properties: Mapping[str, Value], before: Mapping[str, Value]) -> dict[str, Value]:
    """Return an adaptive warehouse's level and multiplier, by default derived from its earlier size and clusters."""
    size, clusters = before.get("WAREHOUSE_SIZE"), before.get("MAX_CLUSTER_COUNT")
    level = properties[PERFORMANCE_LEVEL] or size or DEFAULT_PERFORMANCE_LEVEL
    derived = (
        max(clusters, DEFAULT_THROUGHPUT_MULTIPLIER) if isinstance(clusters, int) else DEFAULT_THROUGHPUT_MULTIPLIER
    )
    multiplier = derived if properties[THROUGHPUT_MULTIPLIER] is None else properties[THROUGHPUT_MULTIPLIER]
    if multiplier == 1:
        raise errors.invalid_property_value("1", THROUGHPUT_MULTIPLIER)
    return {PERFORMANCE_LEVEL: level, THROUGHPUT_MULTIPLIER: multiplier}


def _acceleration_defaults(properties: Mapping[str, Value], given: frozenset[str]) -> dict[str, Value]:
    """Enable query acceleration by default for new multi-cluster or generation 2 warehouses, as Snowflake does."""
    eligible = properties["MAX_CLUSTER_COUNT"] != 1 or properties["GENERATION"] == "2"
    if not eligible or "ENABLE_QUERY_ACCELERATION" in given:
        return {}
    factor = "QUERY_ACCELERATION_MAX_SCALE_FACTOR"
    return {
        "ENABLE_QUERY_ACCELERATION": True,
        factor: properties[factor] if factor in given else AUTO_ACCELERATION_SCALE_FACTOR,
    }


def _cap_timeout(kind: str, parameters: Mapping[str, Scalar]) -> Mapping[str, Scalar]:
    """Return the parameters with the statement timeout capped for an interactive warehouse."""
    limit = parameters.get(TIMEOUT)
    if kind != INTERACTIVE or not isinstance(limit, int):
        return parameters
    return {**parameters, TIMEOUT: min(limit or INTERACTIVE_MAX_TIMEOUT_SECONDS, INTERACTIVE_MAX_TIMEOUT_SECONDS)}


def _check_combinations(kind: str, properties: Mapping[str, Value]) -> None:
    size, constraint = properties["WAREHOUSE_SIZE"], properties["RESOURCE_CONSTRAINT"]
    low, high = properties["MIN_CLUSTER_COUNT"], properties["MAX_CLUSTER_COUNT"]
    if isinstance(low, int) and isinstance(high, int):
        if low > high:
            raise errors.invalid_combination(("MAX_CLUSTER_COUNT", high), ("MIN_CLUSTER_COUNT", low))
        if high > (INTERACTIVE_MAX_CLUSTERS if kind == INTERACTIVE else MAX_CLUSTERS[str(size)]):
            raise errors.invalid_combination(("MAX_CLUSTER_COUNT", high), ("WAREHOUSE_SIZE", size))
    if size in SIZE_ORDER[-2:] and (properties["GENERATION"] == "2" or kind == INTERACTIVE):
        limiting = "WAREHOUSE_TYPE" if kind == INTERACTIVE else "GENERATION"
        raise errors.invalid_combination((limiting, properties[limiting]), ("WAREHOUSE_SIZE", size))
    if kind == SNOWPARK and size is not None:
        smallest, largest = (SIZE_ORDER.index(bound) for bound in CONSTRAINT_SIZES[str(constraint)])
        if not smallest <= SIZE_ORDER.index(str(size)) <= largest:
            raise errors.invalid_combination(("RESOURCE_CONSTRAINT", constraint), ("WAREHOUSE_SIZE", size))
