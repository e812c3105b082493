from __future__ import annotations

import asyncio
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from freehold.claim_liveness import judge
from freehold.claim_rules import Liveness
from freehold.claim_store import ClaimStore
from freehold.claims import Claim, ClaimSpec
from freehold.cli import console

TOGETHER = 50
"""Number of claims whose liveness is checked concurrently."""

_UNITS = (("d", timedelta(days=1)), ("h", timedelta(hours=1)), ("m", timedelta(minutes=1)))


@dataclass(frozen=True, slots=True)
class Entry:
    """A claim and its liveness, which is None if it was not checked."""

    claim: Claim
    liveness: Liveness | None = None

    def document(self) -> dict[str, Any]:
        """Return the spec of the claim with its name, creation time and liveness, for JSON output."""
        claim = self.claim
        facts = {
            "name": claim.name,
            "created": claim.created,
            **claim.spec.model_dump(by_alias=True, exclude_none=True),
        }
        return facts if self.liveness is None else {**facts, "liveness": self.liveness.value}


async def search(store: ClaimStore, wanted: Callable[[ClaimSpec], bool]) -> list[Claim]:
    """Return the claims that match a predicate, sorted by holder and FQN."""
    found: list[Claim] = []
    read = 0
    with console.err.status("reading claims") as status:
        async for page in store.pages():
            read += len(page)
            found += (claim for claim in page if wanted(claim.spec))
            status.update(f"{read:,} claims read, {len(found):,} found")
    return sorted(found, key=lambda claim: (claim.spec.holder.key, claim.spec.identity.fqn))


async def judged(store: ClaimStore, claims: Sequence[Claim]) -> list[Entry]:
    """Check the liveness of each claim, preserving their order."""
    entries: list[Entry] = []
    with console.err.status("looking at holders") as status:
        for start in range(0, len(claims), TOGETHER):
            batch = claims[start : start + TOGETHER]
            entries += map(Entry, batch, await asyncio.gather(*(judge(store, claim) for claim in batch)))
            status.update(f"{len(entries):,} of {len(claims):,} holders looked at")
    return entries


def show_entries(entries: Sequence[Entry], now: datetime, output: console.Format) -> None:
    """Print claims as a table or as JSON.

    Args:
        entries: Either all of them have a liveness or none does.
        now: Current time of the API server.
    """
    if output is console.Format.JSON:
        console.json([entry.document() for entry in entries])
    elif entries:
        judged_too = entries[0].liveness is not None
        headings = ("KIND", "OWNER", "ACCOUNT", "CLASS", "FQN", "EVIDENCE", "AGE")
        console.table((*headings, "LIVENESS") if judged_too else headings, [_row(entry, now) for entry in entries])


def _row(entry: Entry, now: datetime) -> tuple[str, ...]:
    spec, created = entry.claim.spec, entry.claim.created
    return (
        spec.holder.kind,
        spec.holder.owner,
        spec.identity.account.name,
        spec.identity.namespace_class,
        spec.identity.fqn,
        spec.evidence.how if spec.evidence else "",
        _age(now - created) if created else "",
        *((entry.liveness.value,) if entry.liveness else ()),
    )


def _age(past: timedelta) -> str:
    """Format an age in the largest unit that fits, like kubectl's AGE column."""
    return next((f"{past // each}{unit}" for unit, each in _UNITS if past >= each), f"{int(past.total_seconds())}s")
