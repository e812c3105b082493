"""The reads behind `planner/grants/known_names.py`: the predecessors of the objects that the rules of a resource name.

A rule has its own record of them. A new rule starts with the knowledge of its namespace, so that an edit from Read to
Write, which makes a new rule, does not give the access that the old rule withholds.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from typing import Protocol

from freehold.base.large_inputs import in_turns
from freehold.claims.model import ClaimSpec
from freehold.snowflake.grants.grant import Grantee
from freehold.snowflake.planner.grants import instances
from freehold.snowflake.planner.grants.known_names import (
    KnownObject,
    KnownObjects,
    Replacement,
    find_listed,
    find_replacements,
    format_known,
    has_other_owner,
)
from freehold.snowflake.planner.grants.listings import Account, Objects, TypedName, milliseconds
from freehold.snowflake.planner.grants.rule import GrantRule


class Predecessors(Protocol):
    """The knowledge of a cluster about the objects that have had a name."""

    @property
    def namespace(self) -> str:
        """The namespace of the resource."""

    async def find_managed(self, grantee: Grantee) -> ClaimSpec | None:
        """Return the claim of a grantee, database or schema that a resource manages, or None."""

    async def find_managed_owner(self, claim: ClaimSpec) -> str:
        """Return the owner that the object of such a claim had when it was last observed, or "" if that is unknown."""

    def list_known(self, name: TypedName) -> Iterator[KnownObject]:
        """Yield the objects that the rules of the namespace have recorded under a name. They come from a cache."""


async def with_known_names(rules: Sequence[GrantRule], account: Account, cluster: Predecessors) -> list[GrantRule]:
    """Return the rules, each declared one with its `known` and its `unconfirmed`."""
    inherited: dict[TypedName, KnownObject | None] = {}
    informed = []
    async for rule in in_turns(rules):
        if not rule.declared:
            informed.append(rule)
            continue
        known = _read_record(rule, account)
        for name in () if rule.is_applied else rule.covered_names - known.keys():
            if name not in inherited:
                inherited[name] = await find_predecessor(name, account.named, cluster)
            if predecessor := inherited[name]:
                known[name] = predecessor
        unconfirmed = await find_unconfirmed(known, account.named, rule.confirmed, cluster)
        if known == rule.known and not unconfirmed:
            # An unchanged rule keeps its cached results.
            informed.append(rule)
        else:
            record = rule.record.model_copy(update={"owners": format_known(known)})
            informed.append(replace(rule, record=record, unconfirmed=unconfirmed))
    return informed


async def find_unconfirmed(
    known: KnownObjects, objects: Objects, confirmed: Collection[str], cluster: Predecessors
) -> tuple[Replacement, ...]:
    """Return the replacements that need a confirmation.

    One that the namespace has created or adopted needs none, as when a Database takes the place of an unmanaged one.
    """
    unconfirmed = []
    for replacement in find_replacements(known, objects, confirmed):
        claim = await cluster.find_managed(Grantee(replacement.type, replacement.name.parts))
        if not (claim and claim.holder.namespace == cluster.namespace and _time_of(claim) == replacement.found.time):
            unconfirmed.append(replacement)
    return tuple(unconfirmed)


async def find_predecessor(name: TypedName, objects: Objects, cluster: Predecessors) -> KnownObject | None:
    """Return the object that a new grant must compare with the one that has a name now, or None if the name is new.

    If one rule has accepted the present object, the older record of a paused rule does not count. Without any rule, the
    name of a managed object is still known from its claim.
    """
    found = find_listed(name, objects)
    outdated = None
    for known in cluster.list_known(name):
        if not has_other_owner(found, known):
            return known
        outdated = outdated or known
    if outdated or found is None or not found.time:
        return outdated
    object_type, qualified = name
    claim = await cluster.find_managed(Grantee(object_type, qualified.parts))
    if claim is None or _time_of(claim) == found.time:
        return None
    return KnownObject(_time_of(claim), await cluster.find_managed_owner(claim))


def _time_of(claim: ClaimSpec) -> int:
    return milliseconds(claim.created_on) if claim.created_on else 0


def _read_record(rule: GrantRule, account: Account) -> dict[TypedName, KnownObject]:
    """Return the names that a rule knows. One that was removed and is declared again starts as a new one."""
    if rule.record.revoked:
        return {}
    names = rule.covered_names
    known = {name: found for name, found in rule.known.items() if name in names}
    if rule.is_applied:
        known.update(_find_lost_before_recording(rule, names - known.keys(), account))
    return known


def _find_lost_before_recording(
    rule: GrantRule, names: Iterable[TypedName], account: Account
) -> Iterator[tuple[TypedName, KnownObject]]:
    """Yield the names whose objects went missing before their owners were recorded, as before an upgrade.

    The record then has only creation times, and for a grant on a table none of its schema. That schema is the same if
    the table is still in it, or if it is older than the table, which dbt may have replaced.
    """
    for typed_name in names:
        object_type, name = typed_name
        trace = instances.trace_rule(rule, account.objects)
        exact = [item for item in (*trace.found, *trace.missing, *trace.unknown) if instances.is_exact(rule, item)]
        times = [item.time for item in exact if (item.type, item.name) == typed_name]
        is_container = object_type in ("DATABASE", "SCHEMA")
        inside = [item for item in exact if is_container and item.name.parts[:-1][: len(name.parts)] == name.parts]
        found = find_listed(typed_name, account.named)
        if times:
            if not (found and found.time in times):
                yield typed_name, KnownObject(max(times))
        elif inside and account.named.listing_of(object_type, name.parts).complete:
            has_contents = any(trace.found.get(item) == item.name for item in inside)
            is_older = found is not None and found.time <= max(item.time for item in inside)
            if not (has_contents or is_older):
                yield typed_name, KnownObject()
