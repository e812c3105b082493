"""Checks the emulator's journal against the shard ownership recorded in Leases. Performs no I/O.

A statement's query tag identifies its sender by shard and epoch. All times are from the machine that runs the emulator
and the Lease watch, never from a replica. A lagging watch only makes the check more lenient.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from freehold.kinds.resources import DECLARED_KINDS
from freehold.kube.lease import lease_duration_seconds
from freehold.kube.objects import Object
from freehold.placement import CONTROLLER_LABEL, ShardAssignment, lease_holder
from freehold_devstack.snowflake.journal import JournalEntry

Sighted = tuple[float, Object]
"""The `time.time()` at which a watch delivered a version of a Lease, and that version."""

Held = tuple[str, int, int]
"""Controller, shard and epoch."""


@dataclass(frozen=True, slots=True)
class Term:
    """A replica's period of ownership of a shard.

    Attributes:
        end: The time at which the shard was released or taken over, or the replica's Lease expired, if earlier.
    """

    member: str
    end: float


def terms(history: Iterable[Sighted]) -> dict[Held, Term]:
    """Return every ownership term in `history`, which lists all observed Lease versions in order."""
    lease_ends: dict[str, float] = {}
    present: dict[str, set[Held]] = {}
    found: dict[Held, Term] = {}
    for time, lease in history:
        if lease.name != lease.labels.get(CONTROLLER_LABEL):
            lease_ends[lease_holder(lease)] = time + lease_duration_seconds(lease)
            continue
        seats = {
            (lease.name, each, seat.epoch): seat.replica
            for each, seat in ShardAssignment.from_lease(lease).owners.items()
        }
        for held in present.get(lease.name, set()) - seats.keys():
            found[held] = Term(found[held].member, min(found[held].end, time))
        present[lease.name] = set(seats)
        found |= {
            held: Term(who, lease_ends.get(who, time + lease_duration_seconds(lease))) for held, who in seats.items()
        }
    return found


def sent(journal: Iterable[JournalEntry]) -> Iterator[tuple[JournalEntry, str, Held]]:
    """Yield each statement sent for a resource, with the resource's UID and the sender's shard epoch."""
    for entry in journal:
        if entry.kind == "statement" and '"epoch":' in entry.query_tag:
            tag = json.loads(entry.query_tag)
            yield (
                entry,
                tag["uid"],
                (f"freehold-{DECLARED_KINDS[tag['kind']].domain.value}", tag["partition"], tag["epoch"]),
            )


def violations(journal: Iterable[JournalEntry], history: Iterable[Sighted], *, window: float = 0.0) -> dict[int, str]:
    """Return the ownership violations by journal sequence number.

    Args:
        journal: The emulator's entries, in order.
        history: As for `ownership_terms`. It must reach at least to the last entry.
        window: Seconds after the end of a term in which a statement may still arrive.
    """
    known, latest, wrong = terms(history), dict[str, Held](), dict[int, str]()
    for entry, uid, held in sent(journal):
        before = latest.setdefault(uid, held)
        if held not in known:
            wrong[entry.sequence] = f"{entry.text}: nobody has held {held}"
        elif (late := entry.time / 1000 - known[held].end) > window:
            wrong[entry.sequence] = f"{entry.text}: {late:.2f} s after {known[held].member} has ceased to hold {held}"
        elif held[:2] != before[:2] or held < before:
            wrong[entry.sequence] = f"{entry.text}: sent by {held}, after {before} has worked on the same resource"
        latest[uid] = max(before, held)
    return wrong
