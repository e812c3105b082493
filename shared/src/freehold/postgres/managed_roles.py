"""Merge the role requests of all PostgresDatabases into a Cluster's role list, and report their status.

CloudNativePG has a single list that must be written as a whole. An invalid or conflicting request is left out and does
not affect other resources. An owner keeps its roles until it releases them or is proven to be deleted. An existing role
is assigned only to a resource that has proof of ownership.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from freehold.kube.objects import Object
from freehold.postgres import names
from freehold.postgres.cluster_status import RoleConflict, RoleOwner
from freehold.postgres.cnpg_cluster import ROLES
from freehold.postgres.normal_form import changes

PRESENT, ABSENT = "present", "absent"


@dataclass(frozen=True, slots=True)
class Intent:
    """A PostgresDatabase's request for one role.

    Attributes:
        secret: Name of the password Secret in the cluster's namespace.
        exists: True if the role should exist, False if it should be dropped.
        owned: True if the claim proves that the resource owns the existing role.
    """

    role: str
    secret: str
    exists: bool = True
    adopts: bool = False


@dataclass(frozen=True, slots=True)
class Claimant:
    """A PostgresDatabase and its role requests.

    Attributes:
        intents: The requests, or None if they are unknown. A role that is no longer requested is released but not
            dropped.
    """

    owner: RoleOwner
    created: datetime
    intents: tuple[Intent, ...] | None

    @property
    def age(self) -> tuple[datetime, str]:
        """Key that sorts the oldest resource first."""
        return self.created, self.owner.uid

    def intent(self, role: str) -> Intent | None:
        """Return the request for a role, or None. If the role moves between databases, the request to keep it wins."""
        found = [each for each in self.intents or () if each.role == role]
        return min(found, key=lambda each: (not each.exists, each.secret)) if found else None


@dataclass(frozen=True, slots=True)
class Known:
    """Current state of a cluster's roles.

    Attributes:
        owners: Owner of each role from the PostgresCluster status, which is written before the role list.
        listed: Roles in the spec of the CloudNativePG Cluster.
        deleted_uids: UIDs of resources that the API server confirmed as deleted. A cache miss is not enough.
        missing: Roles observed to be absent from the catalog.
        existing: Roles in the catalog, which count as foreign unless they have an owner.
    """

    owners: Mapping[str, RoleOwner]
    listed: Sequence[Mapping[str, Any]] = ()
    gone: Collection[str] = frozenset()
    missing: Collection[str] = frozenset()
    strangers: Collection[str] = frozenset()

    def item(self, role: str) -> Mapping[str, Any] | None:
        """Return the role's item in the list, or None."""
        return next((each for each in self.listed if each.get("name") == role), None)


@dataclass(frozen=True, slots=True)
class Arbitration:
    """Result of merging role requests.

    Attributes:
        items: The desired role list, sorted by name. Foreign items are preserved.
        conflicts: Requests for roles that another resource owns.
        rejected: Error message for each role that no resource gets.
    """

    items: tuple[Mapping[str, Any], ...]
    owners: Mapping[str, RoleOwner]
    conflicts: tuple[RoleConflict, ...]
    refused: Mapping[str, str]

    def change(self, live: Object) -> dict[str, Any] | None:
        """Return the patch that writes the role list to the Cluster, or None if it is up to date."""
        return changes(ROLES, {"spec": {"managed": {"roles": [dict(each) for each in self.items]}}}, live)


@dataclass(slots=True)
class _Ledger:
    items: dict[str, Mapping[str, Any]] = field(default_factory=dict)
    owners: dict[str, RoleOwner] = field(default_factory=dict)
    conflicts: list[RoleConflict] = field(default_factory=list)
    refused: dict[str, str] = field(default_factory=dict)


def arbitrate(claimants: Iterable[Claimant], known: Known) -> Arbitration:
    """Assign each role to an owner and build the role list. The order of `requesters` does not matter."""
    ordered = sorted(claimants, key=lambda each: each.age)
    ledger = _Ledger()
    asked = {intent.role for each in ordered for intent in each.intents or ()}
    for role in sorted(asked | known.owners.keys()):
        _decide(role, ordered, known, ledger)
    ours = ledger.items.keys() | ledger.owners.keys() | known.owners.keys()
    theirs = {str(each.get("name")): each for each in known.listed if each.get("name") not in ours}
    items = theirs | ledger.items
    return Arbitration(
        items=tuple(items[role] for role in sorted(items)),
        owners=ledger.owners,
        conflicts=tuple(ledger.conflicts),
        refused=ledger.refused,
    )


def _decide(role: str, claimants: Sequence[Claimant], known: Known, ledger: _Ledger) -> None:
    if fault := names.role_fault(role):
        ledger.refused[role] = fault
        return
    incumbent = known.owners.get(role)
    if incumbent is not None and not _released(role, incumbent, claimants, known):
        _hold(role, incumbent, claimants, known, ledger)
        return
    asking = [each for each in claimants if _asks(each, role, known)]
    # A released role still exists and was created for another resource, so it counts as foreign.
    stranger = incumbent is not None or role in known.strangers or known.item(role) is not None
    winner = next((each for each in asking if _evidence(each, role, known)), None)
    winner = winner or next((each for each in asking if not stranger or _adopts(each, role)), None)
    if winner is not None:
        _hold(role, winner.owner, claimants, known, ledger)
    elif asking:
        ledger.refused[role] = (
            f"role {role} is there already and isn't ours: choose another name, or set adoptionPolicy to adopt"
        )


def _released(role: str, owner: RoleOwner, claimants: Sequence[Claimant], known: Known) -> bool:
    if owner.uid in known.gone:
        return True
    holder = _find(owner, claimants)
    return holder is not None and holder.intents is not None and holder.intent(role) is None


def _hold(role: str, owner: RoleOwner, claimants: Sequence[Claimant], known: Known, ledger: _Ledger) -> None:
    """Record a role's owner and list item, and a conflict for every other resource that requests it."""
    holder = _find(owner, claimants)
    item = _item(role, holder, known)
    if item is None and holder and _drops(holder, role):
        return
    ledger.owners[role] = owner
    if item is not None:
        ledger.items[role] = item
    ledger.conflicts += [
        RoleConflict(role=role, claimed_by=owner, attempted_by=each.owner)
        for each in claimants
        if each.owner.uid != owner.uid and _wants(each, role)
    ]


def _item(role: str, holder: Claimant | None, known: Known) -> Mapping[str, Any] | None:
    """Return the list item for a role, or None if it needs none."""
    intent = holder.intent(role) if holder else None
    found = known.item(role)
    if intent is None:
        return found
    if intent.exists:
        return {"name": role, "ensure": PRESENT, "login": True, "passwordSecret": {"name": intent.secret}}
    # While the role is listed as present, CloudNativePG may be about to create it.
    if role in known.missing and (found is None or found.get("ensure") == ABSENT):
        return None
    return {"name": role, "ensure": ABSENT}


def _asks(claimant: Claimant, role: str, known: Known) -> bool:
    intent = claimant.intent(role)
    return intent is not None and (intent.exists or intent.adopts or _evidence(claimant, role, known))


def _evidence(claimant: Claimant, role: str, known: Known) -> bool:
    """Return True if the role is listed with the requester's Secret, which means we wrote it and lost the status."""
    intent, found = claimant.intent(role), known.item(role)
    secret = (found or {}).get("passwordSecret") or {}
    return intent is not None and secret.get("name") == intent.secret


def _adopts(claimant: Claimant, role: str) -> bool:
    intent = claimant.intent(role)
    return intent is not None and intent.adopts


def _wants(claimant: Claimant, role: str) -> bool:
    intent = claimant.intent(role)
    return intent is not None and intent.exists


def _drops(claimant: Claimant, role: str) -> bool:
    intent = claimant.intent(role)
    return intent is not None and not intent.exists


def _find(owner: RoleOwner, claimants: Sequence[Claimant]) -> Claimant | None:
    """Find the owner by UID. A recreated resource with the same name is a different owner."""
    return next((each for each in claimants if each.owner.uid == owner.uid), None)
