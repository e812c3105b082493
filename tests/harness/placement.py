"""The judge of placement: what the endpoint's journal shows, held against what the Leases have said. Pure.

A statement names its sender by the partition and epoch of its query tag. Times are those of the machine that runs both
the endpoint and the watch of the Leases, never a member's own. A watch that is behind makes the judge milder, no more.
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
"""A version of a Lease, and the `time.time()` at which a watch has shown it."""

Held = tuple[str, int, int]
"""Controller, partition and epoch."""


@dataclass(frozen=True, slots=True)
class Term:
    """A member's hold on a partition.

    Attributes:
        member: who has held it.
        end: when it was released or taken, or the member's Lease has ended, whichever came first.
    """

    member: str
    end: float


def terms(history: Iterable[Sighted]) -> dict[Held, Term]:
    """Every hold that the assignments have shown; `history` is all that a watch has shown of the Leases, in order."""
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
    """The statements that serve a resource, each with the uid of that, and the hold by which it was sent."""
    for entry in journal:
        if entry.kind == "statement" and '"epoch":' in entry.query_tag:
            tag = json.loads(entry.query_tag)
            yield (
                entry,
                tag["uid"],
                (f"freehold-{DECLARED_KINDS[tag['kind']].domain.value}", tag["partition"], tag["epoch"]),
            )


def violations(journal: Iterable[JournalEntry], history: Iterable[Sighted], *, window: float = 0.0) -> dict[int, str]:
    """What is wrong with statements, by their number in the journal.

    Args:
        journal: the endpoint's entries, in order.
        history: as for `terms`, at least up to the last of the entries.
        window: seconds after the end of its hold within which a statement may still arrive.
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
