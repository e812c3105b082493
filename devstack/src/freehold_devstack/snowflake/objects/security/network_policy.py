"""NETWORK POLICY: https://docs.snowflake.com/en/sql-reference/sql/create-network-policy and related pages."""

import json
from collections.abc import Callable, Iterable
from dataclasses import replace
from functools import partial
from ipaddress import IPv4Network

from freehold_devstack.snowflake.catalog.grammar import ObjectProperty
from freehold_devstack.snowflake.catalog.model import (
    AccessRules,
    AlterAction,
    AlterHandler,
    Context,
    LifecycleHooks,
    ObjectType,
    ShowColumn,
    ShowGrammar,
)
from freehold_devstack.snowflake.catalog.network_access import (
    IP_LISTS,
    NETWORK_POLICY_PARAMETER,
    RULE_LISTS,
    attachment_targets,
    check_policy_change,
    is_network,
    list_property,
    policy_rules,
)
from freehold_devstack.snowflake.catalog.show_columns import COMMENT, CREATED_ON, NAME
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_strings, as_tuple
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Name, Parser
from freehold_devstack.snowflake.sql.results import ResultSet, number, text
from freehold_devstack.snowflake.sql.values import ListOf, QualifiedName, Scalar, Text, Value, read_value

_MAX_ALLOWED_IP_LIST_CHARS = 100_000

# --- Validation and lifecycle ---


def _normalize(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    """Validate the policy and replace rule names with IDs, so that the lists track changes to the rules."""
    properties = dict(draft.properties)
    for name in RULE_LISTS:
        if name in given:
            properties[name] = _resolve_rule_ids(context, draft, _rule_names(properties[name]))
    if len(",".join(list_property(draft, IP_LISTS[0]))) > _MAX_ALLOWED_IP_LIST_CHARS:
        raise errors.unnumbered(f"{IP_LISTS[0]} is longer than {_MAX_ALLOWED_IP_LIST_CHARS} characters.")
    normalized = replace(draft, properties=properties)
    check_policy_change(context, normalized)
    return normalized


def _rule_names(value: Value) -> list[Name]:
    return [as_strings(name) for name in as_tuple(value)]


def _resolve_rule_ids(context: Context, policy: CatalogObject, names: Iterable[Name]) -> tuple[int, ...]:
    ids = []
    for name in names:
        rule = context.resolve(context.types["NETWORK RULE"], name, "ALTER")
        context.require("USAGE", rule)
        if "EGRESS" in str(rule.properties["MODE"]):
            raise errors.unnumbered(
                f"The egress network rule {rule.name} cannot be attached to the network policy {policy.name}."
            )
        ids.append(rule.id)
    return tuple(ids)


def _before_drop(context: Context, policy: CatalogObject) -> None:
    for target in attachment_targets(context.catalog, policy):
        raise errors.network_policy_attached(policy.name, target.kind, target.name)
    for integration in context.catalog.members("SECURITY INTEGRATION"):
        if policy.id in as_tuple(integration.properties.get("NETWORK_POLICY")):
            raise errors.network_policy_attached(policy.name, "INTEGRATION", integration.name)


def _check_replaceable(context: Context, policy: CatalogObject) -> None:
    for target in attachment_targets(context.catalog, policy):
        raise errors.unnumbered(
            f"Network policy {policy.name} cannot be replaced as it is attached to {target.kind} {target.name}."
        )


def _after_rename(context: Context, old: CatalogObject, new: CatalogObject) -> None:
    for target in attachment_targets(context.catalog, old):
        context.catalog.update(
            target, replace(target, parameters={**target.parameters, NETWORK_POLICY_PARAMETER: new.name})
        )


# --- ALTER actions ---


def _parse_rule_change(name: str, parser: Parser, *, add: bool) -> AlterHandler:
    parser.expect("=")
    literal = parser.literal()
    names = _rule_names(read_value(name, ListOf(QualifiedName(), low=1), literal))

    def act(context: Context, policy: CatalogObject) -> None:
        old = tuple(map(int, list_property(policy, name)))
        changed = _resolve_rule_ids(context, policy, names)
        kept = [rule for rule in old if add or rule not in changed]
        new = (*kept, *(rule for rule in dict.fromkeys(changed) if add and rule not in old))
        altered = policy.with_properties({name: new})
        check_policy_change(context, altered)
        context.catalog.update(policy, altered)

    return act


# --- Type declaration ---


def _describe(context: Context, policy: CatalogObject) -> ResultSet:
    """Describe the non-empty lists."""
    shown = {name: ",".join(list_property(policy, name)) for name in IP_LISTS}
    for name in RULE_LISTS:
        references = [
            {"fullyQualifiedRuleName": context.format_path(each)}
            for each in policy_rules(context.catalog, policy, name)
        ]
        shown[name] = json.dumps(references, separators=(",", ":")) if references else ""
    return ResultSet((text("name"), text("value")), [(name, value) for name, value in shown.items() if value])


def _entry_count(name: str) -> Callable[[Context, CatalogObject], Scalar]:
    return lambda _, policy: len(list_property(policy, name))


def _is_blockable(value: str) -> bool:
    """Return True for any IPv4 range except /0."""
    return is_network(IPv4Network, value) and not value.endswith("/0")


_ADDRESSES, _BLOCKABLE = Text(check=partial(is_network, IPv4Network)), Text(check=_is_blockable)

TYPE = ObjectType(
    kind="NETWORK POLICY",
    plural="NETWORK POLICIES",
    properties=(
        *(ObjectProperty(name, ListOf(QualifiedName()), (), unset=()) for name in RULE_LISTS),
        ObjectProperty(IP_LISTS[0], ListOf(_ADDRESSES), (), unset=()),
        ObjectProperty(IP_LISTS[1], ListOf(_BLOCKABLE), (), unset=()),
        ObjectProperty("COMMENT", Text(), default="", unset=""),
    ),
    access=AccessRules(
        grantable=frozenset({"USAGE"}),
        shown_to=frozenset(),
    ),
    actions=tuple(
        AlterAction(f"{verb} {name}", partial(_parse_rule_change, name, add=verb == "ADD"))
        for verb in ("ADD", "REMOVE")
        for name in RULE_LISTS
    ),
    show=ShowGrammar(
        (
            CREATED_ON,
            NAME,
            COMMENT,
            *(ShowColumn(number(f"entries_in_{name.lower()}"), _entry_count(name)) for name in IP_LISTS),
            ShowColumn(number("entries_in_allowed_network_rules"), _entry_count(RULE_LISTS[0])),
            ShowColumn(number("entries_in_blocked_network_rules"), _entry_count(RULE_LISTS[1])),
        ),
        truncates=True,
    ),
    describe=_describe,
    or_alter=True,
    tagged_at_creation=False,
    lifecycle=LifecycleHooks(
        normalize=_normalize,
        before_drop=_before_drop,
        before_replace=_check_replaceable,
        before_or_alter=_check_replaceable,
        after_rename=_after_rename,
    ),
)
