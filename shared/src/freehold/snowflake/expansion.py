"""Read-only queries for grants: ON ALL expansion, future grant precedence and ownership transfers."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace

from freehold import bulk, planning
from freehold.claim_liveness import check_liveness
from freehold.claim_rules import Liveness
from freehold.claim_store import ClaimStore
from freehold.claims import Claim, Holder
from freehold.identity import Binding, Identity, Name
from freehold.kinds.common import SnowflakeSpec
from freehold.lifecycle.decision import has_pending_create, matches_ownership
from freehold.observation import Row
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import TruncatedResult
from freehold.snowflake.scopes import SHOW_ROW_LIMIT
from freehold.snowflake.sight import Observer
from freehold.sql import Sql

ObserverFactory = Callable[[Name | Binding], Observer]


@dataclass(frozen=True, slots=True)
class GrantExpansion:
    """The identities of a resource after its ON ALL grants are expanded.

    Attributes:
        identities: Sorted identities to claim: the declared ones, plus the per-object grants that others do not
            provide.
        held_by_others: Hashes of the per-object grants that other resources hold.
        claims: Live claims of the per-object grants, by hash. None if there is no claim.
    """

    identities: tuple[Identity, ...]
    held_by_others: frozenset[str]
    claims: Mapping[str, Claim | None]


async def expand_bulk_grants(names: Sequence[Name | Binding], observer_for: ObserverFactory) -> list[Name | Binding]:
    """Replace each ON ALL grant with one binding per visible object. Other names are kept.

    Raises:
        SnowflakeError: The objects cannot be listed completely.
        InvalidName: The full name of an object cannot be determined.
    """
    expanded: list[Name | Binding] = []
    rows_by_query: dict[Sql, tuple[Row, ...]] = {}
    for name in names:
        if (bulk_grant := bulk.parse_bulk_grant(name)) is None:
            expanded.append(name)
            continue
        if bulk_grant.query not in rows_by_query:
            rows_by_query[bulk_grant.query] = await observer_for(name).query(bulk_grant.query)
        if len(rows_by_query[bulk_grant.query]) >= SHOW_ROW_LIMIT:
            message = (
                f"{bulk_grant.query} answered with {SHOW_ROW_LIMIT} rows, its limit: grant on fewer objects at a time"
            )
            raise TruncatedResult(message, error_class=ErrorClass.TERMINAL)
        expanded += bulk_grant.expand(rows_by_query[bulk_grant.query])
    return expanded


async def expand_identities(
    declared: Sequence[Identity],
    spec: SnowflakeSpec,
    holder: Holder,
    store: ClaimStore,
    observer_for: ObserverFactory,
    not_before: float | None = None,
) -> GrantExpansion:
    """Compute the identities that a resource must claim. Snowflake is queried only for ON ALL grants.

    Args:
        declared: Identities computed from the spec.
        spec: The spec, with references resolved.
        not_before: Monotonic time. Cached rows read after it are acceptable.

    Raises:
        SnowflakeError, InvalidName: See `expand_bulk_grants`.
        ApiError: A claim cannot be read.
    """
    to_claim, held_by_others = set(declared), set[str]()
    names = await expand_bulk_grants([each.name for each in declared if bulk.parse_bulk_grant(each.name)], observer_for)
    identities = [replace(declared[0], name=name) for name in names]
    claims = await store.read_all([each.hash for each in identities])
    for identity in identities:
        claim = claims[identity.hash]
        own_claim = claim if claim and claim.spec.holder.is_same(holder) else None
        if claim and not own_claim and await check_liveness(store, claim) is not Liveness.FREE:
            held_by_others.add(identity.hash)
        elif not await _is_granted_externally(observer_for(identity.name), spec, own_claim, not_before):
            to_claim.add(identity)
    return GrantExpansion(tuple(sorted(to_claim)), frozenset(held_by_others), claims)


async def _is_granted_externally(
    observer: Observer, spec: SnowflakeSpec, own_claim: Claim | None, not_before: float | None
) -> bool:
    """Return True if the binding is already satisfied externally, as by a future grant, and stays unmanaged."""
    if spec.management_policies.adoption_policy == "adopt" or (own_claim and has_pending_create(own_claim.spec)):
        return False
    observed = await observer.observe("shallow", not_before)
    if observed is None or matches_ownership(own_claim.spec.evidence if own_claim else None, observer.kind, observed):
        return False
    if own_claim and observed.cached:
        # This result releases a claim, so confirm it with an uncached observation.
        return await _is_granted_externally(observer, spec, own_claim, None)
    return not planning.diff_fields(observer.kind, spec, observed, tracked=())
