"""NETWORK RULE: https://docs.snowflake.com/en/sql-reference/sql/create-network-rule and related pages."""

import re
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from ipaddress import IPv4Network, IPv6Network

from freehold_devstack.snowflake.catalog.grammar import ObjectProperty
from freehold_devstack.snowflake.catalog.model import (
    AccessRules,
    Context,
    LifecycleHooks,
    ObjectType,
    ShowColumn,
    ShowGrammar,
)
from freehold_devstack.snowflake.catalog.network_access import is_network, policies_using, rule_values
from freehold_devstack.snowflake.catalog.show_columns import (
    COMMENT,
    CREATED_ON,
    DATABASE_NAME,
    NAME,
    OWNER,
    OWNER_ROLE_TYPE,
    SCHEMA_NAME,
    property_getter,
)
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Literal
from freehold_devstack.snowflake.sql.results import ResultSet, number, text, timestamp
from freehold_devstack.snowflake.sql.values import Choice, InvalidValueError, ListOf, Scalar, Text, choice

_MODES_BY_TYPE: Mapping[str, tuple[str, ...]] = {
    "IPV4": ("INGRESS", "POSTGRES_INGRESS", "POSTGRES_EGRESS"),
    "IPV6": ("INGRESS",),
    "AWSVPCEID": ("INGRESS", "INTERNAL_STAGE", "SNOWFLAKE_MANAGED_STORAGE_VOLUME"),
    "AZURELINKID": ("INGRESS",),
    "GCPPSCID": ("INGRESS",),
    "HOST_PORT": ("EGRESS",),
    "PRIVATE_HOST_PORT": ("EGRESS",),
    "COMPUTE_POOL": ("INGRESS",),
}

_ALL_MODES = tuple(dict.fromkeys(mode for modes in _MODES_BY_TYPE.values() for mode in modes))

_UNRESOLVABLE_MESSAGE = (
    "One or more values might be an unresolvable host name. Verify all hosts are resolvable, or use a wildcard pattern."
)
_INVALID_FORMAT_MESSAGE = "One or more values are not of the form that the type of the rule has."

_HOST_PATTERN = re.compile(r"(?!-)[a-z0-9*-]+(\.(?!-)[a-z0-9-]+)*\.[a-z]{2,}", re.IGNORECASE)
_PORT_PATTERN = re.compile(r"(\d{1,5})(?:-(\d{1,5}))?")


# --- Value types ---


class _RuleTypeChoice(Choice):
    """The TYPE property, which has its own error message for invalid values."""

    def read(self, literal: Literal) -> Scalar:
        try:
            return super().read(literal)
        except InvalidValueError:
            text = "The network rule type must be one of the snowflake supported network rule type."
            raise errors.unnumbered(text, prefix="") from None


def _is_host_port(value: str) -> bool:
    """Return True for a domain name or the wildcard 0.0.0.0, with an optional port."""
    host, colon, port = value.partition(":")
    numbers = _PORT_PATTERN.fullmatch(port) if colon else None
    ports = [int(each) for each in numbers.groups() if each is not None] if numbers else []
    if colon and (not ports or ports != sorted(ports) or ports[-1] > 65535):
        return False
    if host == "0.0.0.0":
        return set(ports) <= {80, 443}
    return bool(_HOST_PATTERN.fullmatch(host)) and host.count("*") <= 1


def _is_psc_connection(value: str) -> bool:
    """Return True for a Private Service Connect ID, optionally restricted to a list of addresses."""
    match = re.fullmatch(r"\{\d+:(.+)\}", value)
    if match is None:
        return value.isdecimal()
    return all(is_network(IPv4Network, address) for address in match[1].split(","))


_VALUE_VALIDATORS: Mapping[str, Callable[[str], bool]] = {
    "IPV4": partial(is_network, IPv4Network),
    "IPV6": partial(is_network, IPv6Network),
    "AWSVPCEID": lambda value: bool(re.fullmatch(r"vpce-[0-9a-f]+", value)),
    "AZURELINKID": str.isdecimal,
    "GCPPSCID": _is_psc_connection,
    "HOST_PORT": _is_host_port,
    "PRIVATE_HOST_PORT": _is_host_port,
    "COMPUTE_POOL": lambda value: bool(re.fullmatch(r"\w+", value)),
}


# --- Validation and lifecycle ---


def _normalize(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    if draft.properties["TYPE"] is None:
        raise errors.missing_options(["TYPE"])
    kind, mode = str(draft.properties["TYPE"]), str(draft.properties["MODE"])
    old = context.catalog.get(draft.id)
    for name in ("TYPE", "MODE"):
        if old is not None and old.properties[name] != draft.properties[name]:
            raise errors.unnumbered(f"{name} of network rule {draft.name} cannot be changed.")
    if mode not in _MODES_BY_TYPE[kind]:
        raise errors.unnumbered(f"The network rule mode {mode} is not supported by the network rule type {kind}.")
    if "VALUE_LIST" in given:
        _check_values(kind, rule_values(draft))
    # Store an omitted list as an empty one.
    return draft.with_properties({"VALUE_LIST": rule_values(draft)})


def _check_values(kind: str, value_list: Sequence[str]) -> None:
    for value in value_list:
        if not _VALUE_VALIDATORS[kind](value):
            reason = _UNRESOLVABLE_MESSAGE if kind.endswith("HOST_PORT") else _INVALID_FORMAT_MESSAGE
            raise errors.invalid_value_reason(f"[{value}]", "VALUE_LIST", reason)
    if kind == "PRIVATE_HOST_PORT" and len(value_list) > 1:
        raise errors.invalid_value_reason(f"[{', '.join(value_list)}]", "VALUE_LIST", "Only one value is allowed.")


def _before_drop(context: Context, rule: CatalogObject) -> None:
    if any(policies_using(context.catalog, rule)):
        raise errors.unnumbered(f"Cannot drop Network rule {rule.name} as it is associated with some network policies.")


def _describe(context: Context, rule: CatalogObject) -> ResultSet:
    database, schema, name = context.catalog.path(rule)
    columns = (
        timestamp("created_on"), text("name"), text("database_name"), text("schema_name"), text("owner"),
        text("comment"), text("type"), text("mode"), text("value_list"),
    )  # fmt: skip
    owner, shown = context.owner_name(rule), (str(rule.properties[each]) for each in ("COMMENT", "TYPE", "MODE"))
    return ResultSet(columns, [(rule.created_on, name, database, schema, owner, *shown, ",".join(rule_values(rule)))])


# --- Type declaration ---

TYPE = ObjectType(
    kind="NETWORK RULE",
    plural="NETWORK RULES",
    container="SCHEMA",
    properties=(
        ObjectProperty("TYPE", _RuleTypeChoice(choice(*_MODES_BY_TYPE).spellings), only="CREATE"),
        ObjectProperty("MODE", choice(*_ALL_MODES), "INGRESS", only="CREATE"),
        ObjectProperty("VALUE_LIST", ListOf(Text()), (), unset=()),
        ObjectProperty("COMMENT", Text(), default="", unset=""),
    ),
    access=AccessRules(
        grantable=frozenset({"USAGE"}),
        shown_to=frozenset(),
    ),
    show=ShowGrammar(
        (
            CREATED_ON,
            NAME,
            DATABASE_NAME,
            SCHEMA_NAME,
            OWNER,
            COMMENT,
            ShowColumn(text("type"), property_getter("TYPE")),
            ShowColumn(text("mode"), property_getter("MODE")),
            ShowColumn(number("entries_in_valuelist"), lambda _, obj: len(rule_values(obj))),
            OWNER_ROLE_TYPE,
        ),
        starts_with=True,
        limit=True,
        truncates=True,
    ),
    describe=_describe,
    or_alter=True,
    if_not_exists=False,
    renames=False,
    taggable=False,
    lifecycle=LifecycleHooks(
        normalize=_normalize,
        before_drop=_before_drop,
    ),
)
