"""Invariants of the final state, as pure functions of the declared and observed state."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass

from freehold.claims.model import ClaimSpec
from freehold.kube.objects import Key, Object
from freehold_devstack.snowflake.engine.journal import OK, JournalEntry
from tests.reliability.chaos.account import FOREIGN_OBJECT_REASONS, Parts, Row
from tests.reliability.soak.population import SoakResource
from tests.reliability.soak.servers import CatalogSnapshot, SoakServer
from tests.reliability.soak.users import ready_condition

Objects = Mapping[tuple[str, Parts], Row]
"""Snowflake objects by kind and name."""

_OBJECT = re.compile(r'[A-Z]+ "[^"]*"(?:\."[^"]*")*')
"""Matches the type and name of an object in a statement."""


@dataclass(frozen=True)
class UnsettledResource:
    """A resource that has not reached its expected state.

    Attributes:
        resource: The test's record of the resource, or None if the test did not declare it.
        reason: Reason of Ready for the current generation, or an empty string.
        text: Description of the problem.
    """

    resource: SoakResource | None
    reason: str
    text: str


def unsettled_resources(
    resources: Iterable[SoakResource], objects: Mapping[Key, Object]
) -> Iterator[UnsettledResource]:
    """Yield the resources that are missing, should not exist or report an unexpected reason."""
    declared = {resource.key: resource for resource in resources}
    for key, obj in objects.items():
        resource = declared.get(key)
        reason, message = ready_condition(obj)
        if resource is None or resource.spec is None:
            yield UnsettledResource(resource, reason, f"{key} still exists: {reason}: {message}")
        elif obj.deleting or reason not in _expected_reasons(resource):
            yield UnsettledResource(resource, reason, f"{key} says {reason}: {message}")
    for key, resource in declared.items():
        if resource.spec is not None and key not in objects:
            yield UnsettledResource(resource, "", f"{key} is missing")


def _expected_reasons(resource: SoakResource) -> frozenset[str]:
    if resource.foreign_row is not None:
        return FOREIGN_OBJECT_REASONS
    return frozenset({"ExternalObjectMissing" if resource.missing else "Available"})


def object_problems(resources: Iterable[SoakResource], shown: Objects, lookalikes: Objects) -> Iterator[str]:
    """Yield a problem for each missing, leftover or differing object, and for each changed foreign object."""
    foreign = {
        (resource.kind.name, resource.parts): resource.foreign_row
        for resource in resources
        if resource.foreign_row is not None
    } | dict(lookalikes)
    managed = {(resource.kind.name, resource.parts): resource for resource in resources if resource.is_managed}
    for key, row in foreign.items():
        if shown.get(key) != row:
            yield f"the foreign object {_format_name(key)} was modified: {row} became {shown.get(key)}"
    for key, resource in managed.items():
        yield from resource.differences(shown[key]) if key in shown else [f"{_format_name(key)} isn't there"]
    for key in shown.keys() - foreign.keys() - managed.keys():
        yield f"{_format_name(key)} was not deleted"


def column_problems(resources: Iterable[SoakResource], columns: Mapping[Parts, Sequence[str]]) -> Iterator[str]:
    """Yield a problem for each table whose columns differ from its spec."""
    for resource in resources:
        if resource.is_managed and resource.spec and "columns" in resource.spec:
            declared = [each["name"] for each in resource.spec["columns"]]
            if columns.get(resource.parts) != declared:
                yield f"{resource} has the columns {columns.get(resource.parts)}, not {declared}"


def claim_problems(resources: Iterable[SoakResource], claims: Iterable[ClaimSpec]) -> Iterator[str]:
    """Yield a problem unless each declared object has a settled claim with proof of ownership and no other claims
    exist.
    """
    unmatched = {(resource.key, resource.parts) for resource in resources if resource.is_managed}
    for claim in claims:
        holder = Key(claim.holder.kind, claim.holder.namespace, claim.holder.name)
        entry = (holder, tuple(claim.identity.identity.parts))
        if entry not in unmatched:
            yield f"leftover claim: {claim}"
        elif claim.proof is None or claim.in_flight:
            yield f"claim with a pending operation: {claim}"
        unmatched.discard(entry)
    yield from (f"{key} holds no claim" for key, _ in unmatched)


def unexpected_statements(resources: Sequence[SoakResource], sent: Iterable[JournalEntry]) -> Iterator[str]:
    """Yield a problem for each write to an unknown object and for each excess CREATE or DROP.

    Args:
        sent: The controllers' journal entries.
    """
    managed = {resource.sql_object: resource for resource in resources}
    succeeded: Counter[tuple[SoakResource, str]] = Counter()
    for entry in sent:
        if entry.kind != "statement" or entry.is_read_only:
            continue
        # A statement that hit a fault was never parsed, so only its text identifies the object.
        resource = next((managed[each] for each in _OBJECT.findall(entry.text) if each in managed), None)
        if resource is None:
            yield f"statement for an unmanaged object: {entry}"
        elif entry.outcome == OK:
            succeeded[resource, entry.text.split()[0]] += 1
    for resource in resources:
        for verb, limit in (("CREATE", resource.created + resource.external_drops), ("DROP", resource.removed)):
            if succeeded[resource, verb] > limit:
                yield f"{verb} of {resource} succeeded {succeeded[resource, verb]} times, expected {limit}"


def catalog_problems(server: SoakServer, managed: set[str], observed: CatalogSnapshot) -> Iterator[str]:
    """Yield a problem for each missing, leftover or recreated database or role, and for each changed foreign one."""
    for name, original in server.foreign.items():
        if observed.get(name) != original:
            yield f"the foreign object {name} was modified: {original} became {observed.get(name)}"
    yield from (f"{name} isn't there" for name in managed - observed.keys())
    yield from (f"{name} was not deleted" for name in observed.keys() - managed - server.foreign.keys())
    for name, oids in server.oids.items():
        if name not in server.foreign and len(oids) > server.expected_creates[name]:
            yield f"{name} was created {len(oids)} times, expected {server.expected_creates[name]}"


def _format_name(key: tuple[str, Parts]) -> str:
    kind, parts = key
    return f"{kind} {'.'.join(parts)}"
