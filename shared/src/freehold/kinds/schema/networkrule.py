"""The NetworkRule kind."""

from __future__ import annotations

import operator
import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from functools import partial
from ipaddress import IPv4Network, IPv6Network
from typing import Annotated, Literal

from pydantic import StringConstraints

from freehold.kinds.fields import comment, prop
from freehold.kinds.in_schema import IN_SCHEMA_RULES, InSchemaSpec
from freehold.kinds.kind import Domain, Kind
from freehold.kinds.names import Level
from freehold.kinds.property import KEEP, Target
from freehold.kinds.resource import Rule
from freehold.kinds.values import TextSet, Word
from freehold.observation import UNKNOWN, Observation

_LABEL = re.compile(r"(?!-)[a-z0-9_-]{1,63}", re.IGNORECASE)
_PORTS = re.compile(r"([0-9]{1,5})(?:-([0-9]{1,5}))?")
_HIGHEST_PORT = 65_535
_EVERYWHERE = "0.0.0.0"  # noqa: S104 - not a bind address
_COMMA = re.compile(r",(?![^{]*\})")


# --- Values ---


def _is_network(version: type[IPv4Network | IPv6Network], value: str) -> bool:
    try:
        version(value, strict=False)
    except ValueError:
        return False
    return True


def _is_endpoint(value: str) -> bool:
    host, colon, ports = value.partition(":")
    if colon and not _are_ports(ports):
        return False
    return _is_domain(host) or (host == _EVERYWHERE and ports in ("", "80", "443"))


def _is_domain(text: str) -> bool:
    """Return whether a string is a domain with at least two labels. The first label may contain one asterisk."""
    first, *others = text.split(".")
    labels = (first.replace("*", "x", 1), *others)
    return bool(others) and others[-1][:1].isalpha() and all(map(_LABEL.fullmatch, labels))


def _are_ports(text: str) -> bool:
    """Return whether a string is a port or a port range. Port 0 means all ports."""
    found = _PORTS.fullmatch(text)
    numbers = [int(each) for each in found.groups() if each] if found else []
    return bool(numbers) and numbers == sorted(numbers) and numbers[-1] <= _HIGHEST_PORT


def _is_psc_connection(value: str) -> bool:
    """Return whether a string is a Private Service Connect ID, optionally in the form `{id:addresses}`."""
    found = re.fullmatch(r"[0-9]+|\{[0-9]+:([^{}]+)\}", value)
    return found is not None and all(_is_network(IPv4Network, each) for each in (found[1] or _EVERYWHERE).split(","))


@dataclass(frozen=True, slots=True)
class _Type:
    """A type of network identifier.

    Attributes:
        modes: Rule modes that support the type.
        is_valid: Predicate for values of the type.
        description: Description of the expected format, for error messages.
    """

    modes: tuple[str, ...]
    fits: Callable[[str], bool]
    form: str


_HOSTS = _Type(("EGRESS",), _is_endpoint, "a domain with a dot, perhaps with a port, such as example.com:443")

_TYPES: Mapping[str, _Type] = {
    "IPV4": _Type(
        ("INGRESS", "POSTGRES_INGRESS", "POSTGRES_EGRESS"),
        partial(_is_network, IPv4Network),
        "an IPv4 address or range, such as 192.0.2.0/24",
    ),
    "IPV6": _Type(("INGRESS",), partial(_is_network, IPv6Network), "an IPv6 address or range, such as 2001:db8::/32"),
    "AWSVPCEID": _Type(
        ("INGRESS", "INTERNAL_STAGE", "SNOWFLAKE_MANAGED_STORAGE_VOLUME"),
        lambda value: re.fullmatch("vpce-[0-9a-f]+", value) is not None,
        "the id of a VPC endpoint, such as vpce-0fa383eb170331202; that of a VPC doesn't do",
    ),
    "AZURELINKID": _Type(
        ("INGRESS",),
        lambda value: re.fullmatch("[0-9]+", value) is not None,
        "the LinkID of a private endpoint, which is a number that SYSTEM$GET_PRIVATELINK_AUTHORIZED_ENDPOINTS tells",
    ),
    "GCPPSCID": _Type(
        ("INGRESS",),
        _is_psc_connection,
        "the id of a Private Service Connect endpoint, which is a number, or {id:addresses}",
    ),
    "HOST_PORT": _HOSTS,
    "PRIVATE_HOST_PORT": _HOSTS,
    "COMPUTE_POOL": _Type(("INGRESS",), lambda _value: True, "the name of a compute pool"),
}
"""Source: "CREATE NETWORK RULE" and "Network rules" in the Snowflake documentation."""


class _Values(TextSet):
    """Codec for a set of network identifiers. Google Cloud identifiers can contain commas inside braces."""

    def read(self, raw: object) -> tuple[str, ...]:
        return self.canonical([each.strip() for each in _COMMA.split(str(raw or "")) if each.strip()])


def _listed(observation: Observation) -> object:
    rows = (observation.details or {}).get("values")
    return UNKNOWN if rows is None else rows[0]["value_list"] if rows else ""


# --- Kind ---


_fixed = partial(prop, codec=Word(quoted=False), reset=KEEP, recreate_when=operator.ne, required=True)
"""Declare a required keyword property that ALTER cannot change."""


class NetworkRuleSpec(InSchemaSpec):
    """Places in a network that policies and integrations let through, or keep out."""

    type: Literal[
        "IPV4", "IPV6", "AWSVPCEID", "AZURELINKID", "GCPPSCID", "HOST_PORT", "PRIVATE_HOST_PORT", "COMPUTE_POOL"
    ] = _fixed("TYPE", show="type")
    """What the values are."""
    value_list: (
        list[Annotated[str, StringConstraints(min_length=1, max_length=1024, pattern=r"^[^,{\s]+$|^\{[^{}\s]+\}$")]]
        | None
    ) = prop("VALUE_LIST", observe=_listed, codec=_Values(), details=("values",), max_length=10_000)
    """The places, such as 10.0.0.0/8 or example.com:443, written as the type has them. Their order means nothing."""
    mode: Literal[
        "INGRESS", "INTERNAL_STAGE", "EGRESS", "POSTGRES_INGRESS", "POSTGRES_EGRESS", "SNOWFLAKE_MANAGED_STORAGE_VOLUME"
    ] = _fixed("MODE", show="mode")
    """What the rule is about: requests to Snowflake, to its internal stages, or from it to the outside."""
    comment: str | None = comment()
    """A note for people."""


def _faults(spec: NetworkRuleSpec) -> Iterator[str]:
    type_, given = _TYPES[spec.type], spec.value_list or ()
    for at, value in enumerate(given):
        if not type_.fits(value):
            yield f"spec.valueList[{at}]: {value!r} is no value of type {spec.type}, which is {type_.form}"
    if spec.type == "PRIVATE_HOST_PORT" and len(given) > 1:
        yield f"spec.valueList: a rule of type {spec.type} has one value, not {len(given)}: make a rule for each"


NETWORK_RULE = Kind(
    spec=NetworkRuleSpec,
    domain=Domain.SCHEMA,
    object_type="NETWORK RULE",
    level=Level.SCHEMA,
    holds_data=False,
    short_names=("nr",),
    create_or_alter=True,
    details={"values": Target.describe},
    volatile=frozenset({"entries_in_valuelist"}),
    rules=(
        *IN_SCHEMA_RULES,
        *(
            Rule(
                f"self.type != '{name}' || self.mode in {list(each.modes)}",
                f"a rule of type {name} has mode {' or '.join(each.modes)}",
                "mode",
            )
            for name, each in _TYPES.items()
        ),
    ),
    faults=lambda spec: tuple(_faults(spec)),
)
