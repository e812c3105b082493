from __future__ import annotations

from collections.abc import Iterator, Mapping

from freehold.kinds.resource import Rule, at_most, exclusive, only_when
from freehold.kinds.sizes import ORDER, spellings

ADAPTIVE = "ADAPTIVE"
INTERACTIVE = "INTERACTIVE"
SNOWPARK = "SNOWPARK-OPTIMIZED"

MOST_CLUSTERS = 300
_CLUSTERS: Mapping[str, int] = {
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
SMALLEST: Mapping[str, str] = {
    "MEMORY_1X": "XSMALL",
    "MEMORY_1X_x86": "XSMALL",
    "MEMORY_16X": "MEDIUM",
    "MEMORY_16X_x86": "MEDIUM",
    "MEMORY_64X": "LARGE",
    "MEMORY_64X_x86": "LARGE",
}
"""Smallest size that each resource constraint supports."""
_LARGEST: Mapping[str, str] = {**dict.fromkeys(SMALLEST, "X4LARGE"), "MEMORY_16X": "X6LARGE"}

_INTERACTIVE_CLUSTERS = 10
_INTERACTIVE_TIMEOUT = 5
_DAY = 86_400
_HUGE = ("X5LARGE", "X6LARGE")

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
VOID: Mapping[str, tuple[str, ...]] = {
    "STANDARD": (*_ADAPTIVE_ONLY, "resourceConstraint"),
    SNOWPARK: (*_ADAPTIVE_ONLY, "generation", "enableQueryAcceleration"),
    ADAPTIVE: _NOT_ADAPTIVE,
}
"""Fields that no longer apply once a warehouse changes to each type."""


def _is(*types: str) -> str:
    return " || ".join(f"(has(self.warehouseType) && self.warehouseType == '{each}')" for each in types)


def _unless(type_: str, *fields: str) -> Rule:
    return only_when(fields, f"!({_is(type_)})", f"warehouseType {type_} takes none of {', '.join(fields)}")


def _interactive(field: str, condition: str, message: str) -> Rule:
    return Rule(f"!({_is(INTERACTIVE)}) || !has(self.{field}) || {condition}", message, field)


def _of_sizes() -> Iterator[Rule]:
    size = "!has(self.warehouseSize) || "
    for each, most in _CLUSTERS.items():
        yield Rule(
            f"!has(self.maxClusterCount) || self.maxClusterCount <= {most} || "
            f"{size}!(self.warehouseSize in {spellings(each)})",
            f"a warehouse of size {each} has at most {most} clusters",
            "maxClusterCount",
        )
    for constraint, least in SMALLEST.items():
        largest = _LARGEST[constraint]
        sizes = ORDER[ORDER.index(least) : ORDER.index(largest) + 1]
        yield Rule(
            f"!has(self.resourceConstraint) || self.resourceConstraint != '{constraint}' || "
            f"{size}self.warehouseSize in {spellings(*sizes)}",
            f"resourceConstraint {constraint} is for sizes from {least} to {largest}",
            "warehouseSize",
        )
    yield Rule(
        f"{size}!(self.warehouseSize in {spellings(*_HUGE)}) || "
        f"!(has(self.generation) && self.generation == '2') && !({_is(INTERACTIVE)})",
        f"{' and '.join(_HUGE)} go neither with generation 2 nor with warehouseType {INTERACTIVE}",
        "warehouseSize",
    )


RULES = (
    at_most("minClusterCount", "maxClusterCount"),
    Rule(
        "!has(self.minClusterCount) || self.minClusterCount == 1 || has(self.maxClusterCount)",
        "minClusterCount above 1 needs maxClusterCount, which is 1 by itself",
        "minClusterCount",
    ),
    exclusive("generation", "resourceConstraint"),
    exclusive("resourceMonitor", "resourceMonitorRef"),
    exclusive("fallbackWarehouse", "fallbackWarehouseRef"),
    only_when(
        ("generation",), f"!has(self.warehouseType) || {_is('STANDARD')}", "generation needs warehouseType STANDARD"
    ),
    only_when(("resourceConstraint",), _is(SNOWPARK), f"resourceConstraint needs warehouseType {SNOWPARK}"),
    only_when(
        _ADAPTIVE_ONLY,
        _is(ADAPTIVE),
        "maxQueryPerformanceLevel and queryThroughputMultiplier need warehouseType ADAPTIVE",
    ),
    only_when(
        ("tables", "fallbackWarehouse", "fallbackWarehouseRef"),
        _is(INTERACTIVE),
        "tables and fallbackWarehouse need warehouseType INTERACTIVE",
    ),
    _unless(ADAPTIVE, *_NOT_ADAPTIVE),
    _unless(
        INTERACTIVE,
        "scalingPolicy",
        "enableQueryAcceleration",
        "queryAccelerationMaxScaleFactor",
        "resourceConstraint",
        "generation",
    ),
    _unless(SNOWPARK, "enableQueryAcceleration"),
    *_of_sizes(),
    Rule(
        "!has(self.queryThroughputMultiplier) || self.queryThroughputMultiplier != 1",
        "queryThroughputMultiplier is 2 or more, or 0 for no limit",
        "queryThroughputMultiplier",
    ),
    # Snowflake silently adjusts out-of-range values of the next two fields.
    _interactive(
        "autoSuspend",
        f"self.autoSuspend == 0 || self.autoSuspend >= {_DAY}",
        f"an interactive warehouse stops after {_DAY} idle seconds at the soonest: set autoSuspend to that, or to 0",
    ),
    _interactive(
        "statementTimeoutInSeconds",
        f"(self.statementTimeoutInSeconds >= 1 && self.statementTimeoutInSeconds <= {_INTERACTIVE_TIMEOUT})",
        f"statements run for at most {_INTERACTIVE_TIMEOUT} seconds in an interactive warehouse: set that, or less",
    ),
    _interactive(
        "maxClusterCount",
        f"self.maxClusterCount <= {_INTERACTIVE_CLUSTERS}",
        f"an interactive warehouse has at most {_INTERACTIVE_CLUSTERS} clusters",
    ),
)
