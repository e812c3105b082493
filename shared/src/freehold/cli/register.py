from __future__ import annotations

import asyncio
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from freehold.claim_liveness import check_liveness
from freehold.claim_rules import Liveness
from freehold.claim_store import ClaimStore
from freehold.claims import Claim, ClaimSpec
from freehold.cli import console

LIVENESS_BATCH_SIZE = 50
"""Number of claims whose liveness is checked concurrently."""

_AGE_UNITS = (("d", timedelta(days=1)), ("h", timedelta(hours=1)), ("m", timedelta(minutes=1)))


@dataclass(frozen=True, slots=True)
class ClaimEntry:
    """A claim and its liveness, which is None if it was not checked."""

    claim: Claim
    liveness: Liveness | None = None

    def to_json(self) -> dict[str, Any]:
        """Return the spec of the claim with its name, creation time and liveness, for JSON output."""
        claim = self.claim
        fields = {
            "name": claim.name,
            "created": claim.created,
            **claim.spec.model_dump(by_alias=True, exclude_none=True),
        }
        return fields if self.liveness is None else {**fields, "liveness": self.liveness.value}


async def search_claims(store: ClaimStore, predicate: Callable[[ClaimSpec], bool]) -> list[Claim]:
    """Return the claims that match a predicate, sorted by holder and FQN."""
    matches: list[Claim] = []
    scanned = 0
    with console.err.status("reading claims") as status:
        async for page in store.pages():
            scanned += len(page)
            matches += (claim for claim in page if predicate(claim.spec))
            status.update(f"{scanned:,} claims read, {len(matches):,} found")
    return sorted(matches, key=lambda claim: (claim.spec.holder.key, claim.spec.identity.fqn))


async def with_liveness(store: ClaimStore, claims: Sequence[Claim]) -> list[ClaimEntry]:
    """Check the liveness of each claim, preserving their order."""
    entries: list[ClaimEntry] = []
    with console.err.status("looking at holders") as status:
        for start in range(0, len(claims), LIVENESS_BATCH_SIZE):
            batch = claims[start : start + LIVENESS_BATCH_SIZE]
            entries += map(ClaimEntry, batch, await asyncio.gather(*(check_liveness(store, claim) for claim in batch)))
            status.update(f"{len(entries):,} of {len(claims):,} holders looked at")
    return entries


def print_claims(entries: Sequence[ClaimEntry], now: datetime, output: console.OutputFormat) -> None:
    """Print claims as a table or as JSON.

    Args:
        entries: Either all of them have a liveness or none does.
        now: Current time of the API server.
    """
    if output is console.OutputFormat.JSON:
        console.print_json([entry.to_json() for entry in entries])
    elif entries:
        has_liveness = entries[0].liveness is not None
        headings = ("KIND", "OWNER", "ACCOUNT", "CLASS", "FQN", "EVIDENCE", "AGE")
        console.print_table(
            (*headings, "LIVENESS") if has_liveness else headings, [_table_row(entry, now) for entry in entries]
        )


def _table_row(entry: ClaimEntry, now: datetime) -> tuple[str, ...]:
    spec, created = entry.claim.spec, entry.claim.created
    return (
        spec.holder.kind,
        spec.holder.namespaced_name,
        spec.identity.account.name,
        spec.identity.namespace_class,
        spec.identity.fqn,
        spec.evidence.how if spec.evidence else "",
        _format_age(now - created) if created else "",
        *((entry.liveness.value,) if entry.liveness else ()),
    )


def _format_age(age: timedelta) -> str:
    """Format an age in the largest unit that fits, like kubectl's AGE column."""
    return next((f"{age // each}{unit}" for unit, each in _AGE_UNITS if age >= each), f"{int(age.total_seconds())}s")
