"""Network policy evaluation, and the attachments that block changes to policies and rules."""

from collections.abc import Iterator
from ipaddress import IPv4Network, IPv6Network, ip_address, ip_network

from freehold_devstack.snowflake.catalog.model import Context
from freehold_devstack.snowflake.catalog.parameters import effective_value
from freehold_devstack.snowflake.catalog.store import Catalog, CatalogObject, as_strings
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.values import Scalar

NETWORK_POLICY_PARAMETER = "NETWORK_POLICY"
IP_LISTS = ("ALLOWED_IP_LIST", "BLOCKED_IP_LIST")
RULE_LISTS = ("ALLOWED_NETWORK_RULE_LIST", "BLOCKED_NETWORK_RULE_LIST")

_IP_RULE_TYPES = frozenset({"IPV4", "IPV6"})
"""Network rule types that match IP addresses."""


def is_network(version: type[IPv4Network | IPv6Network], value: str) -> bool:
    """Return whether a string is an IP address or a CIDR range."""
    try:
        version(value, strict=False)
    except ValueError:
        return False
    return True


def list_property(obj: CatalogObject, name: str) -> tuple[str, ...]:
    """Return the value of a property that holds a list of strings."""
    return as_strings(obj.properties.get(name))


def rule_values(rule: CatalogObject) -> tuple[str, ...]:
    """Return the VALUE_LIST of a network rule."""
    return list_property(rule, "VALUE_LIST")


def policy_rules(catalog: Catalog, policy: CatalogObject, name: str) -> list[CatalogObject]:
    """Return the live network rules in one of a policy's rule lists."""
    referenced = (catalog[int(rule)] for rule in list_property(policy, name))
    return [rule for rule in referenced if catalog.is_live(rule)]


# --- Logins ---


def effective_policy(catalog: Catalog, target: CatalogObject) -> CatalogObject | None:
    """Return the effective policy of a user or the account, or None. A user's policy overrides the account's."""
    return _find_policy(catalog, effective_value(catalog, target, NETWORK_POLICY_PARAMETER).value)


def attached_policy(catalog: Catalog, target: CatalogObject) -> CatalogObject | None:
    """Return the policy attached directly to a user or the account, or None."""
    return _find_policy(catalog, target.parameters.get(NETWORK_POLICY_PARAMETER))


def _find_policy(catalog: Catalog, name: Scalar) -> CatalogObject | None:
    return catalog.find("NETWORK POLICY", str(name)) if name else None


def allows_address(catalog: Catalog, policy: CatalogObject, address: str) -> bool:
    """Return whether a policy allows an address. The address must not be blocked, and must be allowed.

    If the policy has allowed rules but no allowed IP rule or IP list, every address that is not blocked is allowed.
    """
    if _lists_address(catalog, policy, "BLOCKED", address):
        return False
    allowed = policy_rules(catalog, policy, RULE_LISTS[0])
    restricts_addresses = not allowed or any(rule.properties["TYPE"] in _IP_RULE_TYPES for rule in allowed)
    restricted = restricts_addresses or bool(list_property(policy, IP_LISTS[0]))
    return not restricted or _lists_address(catalog, policy, "ALLOWED", address)


def _lists_address(catalog: Catalog, policy: CatalogObject, prefix: str, address: str) -> bool:
    networks = list(list_property(policy, f"{prefix}_IP_LIST"))
    for rule in policy_rules(catalog, policy, f"{prefix}_NETWORK_RULE_LIST"):
        networks += rule_values(rule) if rule.properties["TYPE"] in _IP_RULE_TYPES else ()
    return any(ip_address(address) in ip_network(network, strict=False) for network in networks)


def check_activation(context: Context, target: CatalogObject, policy: CatalogObject) -> None:
    """Reject attaching a policy that is empty (098519) or that would block the session's own address."""
    if not any(list_property(policy, name) for name in (*IP_LISTS, *RULE_LISTS)):
        raise errors.network_policy_empty(policy.name)
    user_has_policy = (
        context.session.user is not None
        and NETWORK_POLICY_PARAMETER in context.catalog[context.session.user].parameters
    )
    affects_session = context.is_self(target) or (target.parent is None and not user_has_policy)
    if affects_session and not allows_address(context.catalog, policy, context.session.address):
        raise errors.locked_out_by_policy(policy.name, context.session.address)


def check_policy_change(context: Context, policy: CatalogObject) -> None:
    """Reject a change that leaves an attached policy empty (098519) or blocks the session's address (098506)."""
    if not attachment_targets(context.catalog, policy):
        return
    if not any(list_property(policy, name) for name in (*IP_LISTS, *RULE_LISTS)):
        raise errors.network_policy_empty(policy.name)
    user = context.catalog.account if context.session.user is None else context.catalog[context.session.user]
    effective = effective_policy(context.catalog, user)
    affects_session = effective is not None and effective.id == policy.id
    if affects_session and not allows_address(context.catalog, policy, context.session.address):
        raise errors.locked_out_by_change(policy.name, context.session.address)


# --- Associations ---


def attachment_targets(catalog: Catalog, policy: CatalogObject) -> list[CatalogObject]:
    """Return the account and the users that a policy is attached to."""
    candidates = [catalog.account, *catalog.members("USER")]
    return [target for target in candidates if target.parameters.get(NETWORK_POLICY_PARAMETER) == policy.name]


def policies_using(catalog: Catalog, rule: CatalogObject) -> Iterator[CatalogObject]:
    """Yield the policies that reference a network rule."""
    for policy in catalog.members("NETWORK POLICY"):
        if any(str(rule.id) in list_property(policy, name) for name in RULE_LISTS):
            yield policy


def check_rules_unused(context: Context, container: CatalogObject) -> None:
    """Reject dropping a database (098507) or schema (098508) with network rules that a policy references."""
    for rule in context.catalog.of_kind("NETWORK RULE"):
        if context.catalog.contains(container, rule) and any(policies_using(context.catalog, rule)):
            raise errors.rules_associated(container.kind, container.name)
