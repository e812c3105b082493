"""Read-only queries for grants: ON ALL expansion, future grant precedence and ownership transfers."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace

from freehold import bulk, planning
from freehold.claim_liveness import judge
from freehold.claim_rules import Liveness
from freehold.claim_store import ClaimStore
from freehold.claims import Claim, Holder
from freehold.identity import Identity, Name, Slot
from freehold.kinds.common import SnowflakeSpec
from freehold.lifecycle.decision import attempt_unknown, speaks_of
from freehold.observation import Row
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import Incomplete
from freehold.snowflake.scopes import SHOW_LIMIT
from freehold.snowflake.sight import Sight
from freehold.sql import Sql

SightOf = Callable[[Name | Slot], Sight]


@dataclass(frozen=True, slots=True)
class Expansion:
    """The identities of a resource after its ON ALL grants are expanded.

    Attributes:
        identities: Sorted identities to claim: the declared ones, plus the per-object grants that others do not
            provide.
        held_by_others: Hashes of the per-object grants that other resources hold.
        claims: Live claims of the per-object grants, by hash. None if there is no claim.
    """

    identities: tuple[Identity, ...]
    ceded: frozenset[str]
    read: Mapping[str, Claim | None]


async def singles(names: Sequence[Name | Slot], sight_of: SightOf) -> list[Name | Slot]:
    """Replace each ON ALL grant with one binding per visible object. Other names are kept.

    Raises:
        SnowflakeError: The objects cannot be listed completely.
        InvalidName: The full name of an object cannot be determined.
    """
    found: list[Name | Slot] = []
    listed: dict[Sql, tuple[Row, ...]] = {}
    for name in names:
        if (on_all := bulk.of(name)) is None:
            found.append(name)
            continue
        if on_all.query not in listed:
            listed[on_all.query] = await sight_of(name).query(on_all.query)
        if len(listed[on_all.query]) >= SHOW_LIMIT:
            message = f"{on_all.query} answered with {SHOW_LIMIT} rows, its limit: grant on fewer objects at a time"
            raise Incomplete(message, error_class=ErrorClass.TERMINAL)
        found += on_all.members(listed[on_all.query])
    return found


async def expand(
    declared: Sequence[Identity],
    spec: SnowflakeSpec,
    holder: Holder,
    store: ClaimStore,
    sight_of: SightOf,
    not_before: float | None = None,
) -> Expansion:
    """Compute the identities that a resource must claim. Snowflake is queried only for ON ALL grants.

    Args:
        declared: Identities computed from the spec.
        spec: The spec, with references resolved.
        not_before: Monotonic time. Cached rows read after it are acceptable.

    Raises:
        SnowflakeError, InvalidName: See `expand_bulk_grants`.
        ApiError: A claim cannot be read.
    """
    own, ceded = set(declared), set[str]()
    names = await singles([each.name for each in declared if bulk.of(each.name)], sight_of)
    identities = [replace(declared[0], name=name) for name in names]
    read = await store.read_all([each.hash for each in identities])
    for identity in identities:
        claim = read[identity.hash]
        ours = claim if claim and claim.spec.holder.same(holder) else None
        if claim and not ours and await judge(store, claim) is not Liveness.FREE:
            ceded.add(identity.hash)
        elif not await _given_by_others(sight_of(identity.name), spec, ours, not_before):
            own.add(identity)
    return Expansion(tuple(sorted(own)), frozenset(ceded), read)


async def _given_by_others(sight: Sight, spec: SnowflakeSpec, ours: Claim | None, not_before: float | None) -> bool:
    """Return True if the binding is already satisfied externally, as by a future grant, and stays unmanaged."""
    if spec.management_policies.adoption_policy == "adopt" or (ours and attempt_unknown(ours.spec)):
        return False
    seen = await sight.look("shallow", not_before)
    if seen is None or speaks_of(ours.spec.evidence if ours else None, sight.kind, seen):
        return False
    if ours and seen.shared:
        # This result releases a claim, so confirm it with an uncached observation.
        return await _given_by_others(sight, spec, ours, None)
    return not planning.differences(sight.kind, spec, seen, tracked=())
