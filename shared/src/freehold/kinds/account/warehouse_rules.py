from __future__ import annotations

from collections.abc import Iterator, Mapping

from freehold.kinds.resource import Rule, at_most_one, not_greater_than, only_when
from freehold.kinds.sizes import ORDER, spellings

ADAPTIVE = "ADAPTIVE"
INTERACTIVE = "INTERACTIVE"
SNOWPARK = "SNOWPARK-OPTIMIZED"

MAX_CLUSTERS = 300
_MAX_CLUSTERS_BY_SIZE: Mapping[str, int] = {
    "LARGE": 160,
    "XLARGE": 80,
    "XXLARGE": 40,
    "XXXLARGE": 20,
    "X4LARGE": 10,
    "X5LARGE": 10,
    "X6LARGE": 10,
}
"""Maximum cluster count of the sizes that allow fewer than `MAX_CLUSTERS`."""

DEFAULT_CONSTRAINT = "MEMORY_16X"
MIN_SIZE_BY_CONSTRAINT: Mapping[str, str] = {
    "MEMORY_1X": "XSMALL",
    "MEMORY_1X_x86": "XSMALL",
    "MEMORY_16X": "MEDIUM",
    "MEMORY_16X_x86": "MEDIUM",
    "MEMORY_64X": "LARGE",
    "MEMORY_64X_x86": "LARGE",
}
"""Smallest size that each resource constraint supports."""
_MAX_SIZE_BY_CONSTRAINT: Mapping[str, str] = {
    **dict.fromkeys(MIN_SIZE_BY_CONSTRAINT, "X4LARGE"),
    "MEMORY_16X": "X6LARGE",
}

_INTERACTIVE_MAX_CLUSTERS = 10
_INTERACTIVE_MAX_TIMEOUT_SECONDS = 5
_DAY_SECONDS = 86_400
_LARGEST_SIZES = ("X5LARGE", "X6LARGE")

_NOT_ADAPTIVE = (
    "warehouseSize",
    "maxClusterCount",
    "minClusterCount",
    "scalingPolicy",
    "autoSuspend",
    "autoResume",
    "initiallySuspended",
    "enableQueryAcceleration",
    "queryAccelerationMaxScaleFactor",
    "resourceConstraint",
    "generation",
    "maxConcurrencyLevel",
)
_ADAPTIVE_ONLY = ("maxQueryPerformanceLevel", "queryThroughputMultiplier")
INAPPLICABLE_FIELDS: Mapping[str, tuple[str, ...]] = {
    "STANDARD": (*_ADAPTIVE_ONLY, "resourceConstraint"),
    SNOWPARK: (*_ADAPTIVE_ONLY, "generation", "enableQueryAcceleration"),
    ADAPTIVE: _NOT_ADAPTIVE,
}
"""Fields that no longer apply once a warehouse changes to each type."""


def _type_is(*types: str) -> str:
    return " || ".join(f"(has(self.warehouseType) && self.warehouseType == '{each}')" for each in types)


def _forbidden_for_type(type_: str, *fields: str) -> Rule:
    return only_when(fields, f"!({_type_is(type_)})", f"warehouseType {type_} takes none of {', '.join(fields)}")


def _interactive_rule(field: str, condition: str, message: str) -> Rule:
    return Rule(f"!({_type_is(INTERACTIVE)}) || !has(self.{field}) || {condition}", message, field)


def _size_rules() -> Iterator[Rule]:
    size_unset_or = "!has(self.warehouseSize) || "
    for size, limit in _MAX_CLUSTERS_BY_SIZE.items():
        yield Rule(
            f"!has(self.maxClusterCount) || self.maxClusterCount <= {limit} || "
            f"{size_unset_or}!(self.warehouseSize in {spellings(size)})",
            f"a warehouse of size {size} has at most {limit} clusters",
            "maxClusterCount",
        )
    for constraint, smallest in MIN_SIZE_BY_CONSTRAINT.items():
        largest = _MAX_SIZE_BY_CONSTRAINT[constraint]
        sizes = ORDER[ORDER.index(smallest) : ORDER.index(largest) + 1]
        yield Rule(
            f"!has(self.resourceConstraint) || self.resourceConstraint != '{constraint}' || "
            f"{size_unset_or}self.warehouseSize in {spellings(*sizes)}",
            f"resourceConstraint {constraint} is for sizes from {smallest} to {largest}",
            "warehouseSize",
        )
    yield Rule(
        f"{size_unset_or}!(self.warehouseSize in {spellings(*_LARGEST_SIZES)}) || "
        f"!(has(self.generation) && self.generation == '2') && !({_type_is(INTERACTIVE)})",
        f"{' and '.join(_LARGEST_SIZES)} go neither with generation 2 nor with warehouseType {INTERACTIVE}",
        "warehouseSize",
    )


RULES = (
    not_greater_than("minClusterCount", "maxClusterCount"),
    Rule(
        "!has(self.minClusterCount) || self.minClusterCount == 1 || has(self.maxClusterCount)",
        "minClusterCount above 1 needs maxClusterCount, which is 1 by itself",
        "minClusterCount",
    ),
    at_most_one("generation", "resourceConstraint"),
    at_most_one("resourceMonitor", "resourceMonitorRef"),
    at_most_one("fallbackWarehouse", "fallbackWarehouseRef"),
    only_when(
        ("generation",),
        f"!has(self.warehouseType) || {_type_is('STANDARD')}",
        "generation needs warehouseType STANDARD",
    ),
    only_when(("resourceConstraint",), _type_is(SNOWPARK), f"resourceConstraint needs warehouseType {SNOWPARK}"),
    only_when(
        _ADAPTIVE_ONLY,
        _type_is(ADAPTIVE),
        "maxQueryPerformanceLevel and queryThroughputMultiplier need warehouseType ADAPTIVE",
    ),
    only_when(
        ("tables", "fallbackWarehouse", "fallbackWarehouseRef"),
        _type_is(INTERACTIVE),
        "tables and fallbackWarehouse need warehouseType INTERACTIVE",
    ),
    _forbidden_for_type(ADAPTIVE, *_NOT_ADAPTIVE),
    _forbidden_for_type(
        INTERACTIVE,
        "scalingPolicy",
        "enableQueryAcceleration",
        "queryAccelerationMaxScaleFactor",
        "resourceConstraint",
        "generation",
    ),
    _forbidden_for_type(SNOWPARK, "enableQueryAcceleration"),
    *_size_rules(),
    Rule(
        "!has(self.queryThroughputMultiplier) || self.queryThroughputMultiplier != 1",
        "queryThroughputMultiplier is 2 or more, or 0 for no limit",
        "queryThroughputMultiplier",
    ),
    # Snowflake silently adjusts out-of-range values of the next two fields.
    _interactive_rule(
        "autoSuspend",
        f"self.autoSuspend == 0 || self.autoSuspend >= {_DAY_SECONDS}",
        f"an interactive warehouse stops after {_DAY_SECONDS} idle seconds at the soonest: set autoSuspend to that, or to 0",
    ),
    _interactive_rule(
        "statementTimeoutInSeconds",
        f"(self.statementTimeoutInSeconds >= 1 && self.statementTimeoutInSeconds <= {_INTERACTIVE_MAX_TIMEOUT_SECONDS})",
        f"statements run for at most {_INTERACTIVE_MAX_TIMEOUT_SECONDS} seconds in an interactive warehouse: set that, or less",
    ),
    _interactive_rule(
        "maxClusterCount",
        f"self.maxClusterCount <= {_INTERACTIVE_MAX_CLUSTERS}",
        f"an interactive warehouse has at most {_INTERACTIVE_MAX_CLUSTERS} clusters",
    ),
)
