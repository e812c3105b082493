"""The effect on a login of correcting the values of a network rule.

Snowflake refuses a change of a network policy that blocks the session's own address, but documents no such check for a
rule. If Freehold's address has changed and was added to a rule by hand, its removal would end all reconciles.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Generator, Sequence
from contextlib import suppress
from typing import Any

from freehold.base import sql
from freehold.base.identifiers import quote
from freehold.base.sql import Sql
from freehold.snowflake.kinds.security.network_policy import NETWORK_POLICY, includes, is_same_rule, read_lists
from freehold.snowflake.model.capabilities import CurrentLogin, LoginReview, Unverifiable
from freehold.snowflake.model.codecs import IdentifierLiteral
from freehold.snowflake.model.observation import Row
from freehold.snowflake.model.property import Target
from freehold.snowflake.model.steps import FieldDiff

_LIST_ITEM = re.compile(r"(?:\{[^{}]*\}|[^,])+")


def parse_values(raw: object) -> list[str]:
    """Split the values of a rule. Google Cloud identifiers can contain commas inside braces."""
    return [each.strip() for each in _LIST_ITEM.findall(str(raw or "")) if each.strip()]


def _lists(values: Collection[str], address: str) -> bool:
    return any(includes(value, address) for value in values)


def review_correction(target: Target, spec: Any, diffs: tuple[FieldDiff, ...], login: CurrentLogin) -> LoginReview:
    """Refuse a correction by which the network policy of the login's user or OAuth integration may no longer allow it.

    A session knows its address, but not its private endpoint. So any endpoint that loses access may be its own.
    """
    change = next((diff for diff in diffs if diff.name == "valueList"), None)
    if change is None or spec.mode != "INGRESS":
        return None
    before = change.observed if isinstance(change.observed, tuple) else ()
    after = change.desired or ()
    address = ""
    if spec.type in ("IPV4", "IPV6"):
        (row,) = yield sql.keywords("SELECT CURRENT_IP_ADDRESS() AS ADDRESS")
        address = str(row["address"])
        removes_own = _lists(before, address) and not _lists(after, address)
        adds_own = _lists(after, address) and not _lists(before, address)
    else:
        removes_own = bool(set(before).difference(after))
        adds_own = bool(set(after).difference(before))
    if not (removes_own or adds_own):
        return None
    rows = yield sql.sql("SHOW PARAMETERS LIKE 'NETWORK_POLICY' IN USER {name}", name=sql.identifier(login.user))
    policies = [str(row["value"]) for row in rows if row["key"] == "NETWORK_POLICY"]
    if login.issuer:
        policies.append((yield from _read_integration_policy(login.issuer)))
    for policy in filter(None, policies):
        if problem := (yield from _review_policy(policy, target, address, removes_own=removes_own, adds_own=adds_own)):
            return problem
    return None


def _read_integration_policy(issuer: str) -> Generator[Sql, Sequence[Row], str]:
    """Return the network policy of the External OAuth integration that accepts an issuer. It is empty if unset.

    Source: "Access control requirements" of DESCRIBE INTEGRATION in the Snowflake SQL reference.
    """
    for row in (yield sql.keywords("SHOW SECURITY INTEGRATIONS")):
        if not str(row["type"]).startswith("EXTERNAL_OAUTH"):
            continue
        # The role need not be able to read the integrations of other issuers.
        with suppress(Unverifiable):
            described = yield Target("SECURITY INTEGRATION", (str(row["name"]),)).describe()
            values = {each["property"]: each["property_value"] for each in described}
            if values["EXTERNAL_OAUTH_ISSUER"] == issuer:
                return str(IdentifierLiteral().read(values.get("NETWORK_POLICY")) or "")
    raise Unverifiable(
        f"the role cannot describe the security integration of the issuer {issuer}. Only its owner can, and USAGE is "
        "not enough"
    )


def _review_policy(policy: str, target: Target, address: str, *, removes_own: bool, adds_own: bool) -> LoginReview:
    """Refuse a correction of a rule by which one policy may no longer allow the address, or else an endpoint."""
    lists = read_lists((yield NETWORK_POLICY.target((policy,)).describe()))
    origin = f"its address {address}" if address else "its endpoint"
    remedy = "Put the value that it needs into the manifest"
    if adds_own and any(is_same_rule(rule, target.parts) for rule in lists["blockedNetworkRuleList"]):
        return f"network policy {quote(policy)} may then block {origin}. {remedy}"
    others = [rule for rule in lists["allowedNetworkRuleList"] if not is_same_rule(rule, target.parts)]
    if not removes_own or len(others) == len(lists["allowedNetworkRuleList"]):
        return None
    if address and (_lists(lists["allowedIPList"], address) or (yield from _any_rule_lists(others, address))):
        return None
    return f"network policy {quote(policy)} may then no longer allow {origin}. {remedy}"


def _any_rule_lists(rules: Sequence[tuple[str, ...]], address: str) -> Generator[Sql, Sequence[Row], bool]:
    """Return True if one of the rules has the address for requests to Snowflake."""
    for rule in rules:
        (row,) = yield Target("NETWORK RULE", rule).describe()
        if row["mode"] == "INGRESS" and _lists(parse_values(row["value_list"]), address):
            return True
    return False
