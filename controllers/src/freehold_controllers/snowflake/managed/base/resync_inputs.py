"""The hash of everything that a successful reconcile depends on.

A reconcile computes it from what it has read, and a resync from the caches and a new listing. If both are equal,
another reconcile would do nothing. Any difference, including one that is due to a stale cache, only causes a reconcile.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import cache
from importlib.metadata import version
from typing import Any

from freehold.api.annotations import FINALIZER
from freehold.base.identity import Binding, Identity, Name
from freehold.claims.model import CLAIM
from freehold.kube.objects import NAMESPACES, SECRETS, Key, Object
from freehold.snowflake.model.spec import ReconcileInputs
from freehold.snowflake.planner.hashes import state_hash
from freehold.snowflake.registry.markers import RegistryState
from freehold_controllers.common.claim_index import ClaimIndex
from freehold_controllers.common.dependencies import relevant_state
from freehold_controllers.common.status import is_settled
from freehold_controllers.runtime.watches import user_inputs

STATUS_FIELD = "inputs"

_MAX_STORED_DEPENDENCIES = 32
"""A longer list would bloat the status. Such a resource is reconciled once after a restart."""

_NAMED = f"{CLAIM.kind}/<objects in the spec>"
_MATCHED = f"{CLAIM.kind}/<schemas that match *>"

ClaimGroups = Mapping[str, frozenset[str]]
"""Dependencies that a resync finds again in the cache, by the one item that replaces them in the status.

The name of a claim is a hash, which tells a reader nothing. The hash of the inputs still covers each of them, so a
group that has other members by then only causes a reconcile.
"""


@cache
def release() -> str:
    """Return the version of Freehold. Another release may read the same spec or row differently."""
    return version("freehold")


def dependency_version(key: Key, found: Object | None) -> str:
    """Return a string that changes whenever a dependency changes in a way that may affect a reconcile."""
    if found is None:
        return ""
    if key.kind in (CLAIM.kind, SECRETS.kind):
        return f"{found.uid}/{found.resource_version}"
    return state_hash([found.uid, relevant_state(found)])


def claim_version(name: str, uid: str, resource_version: str, registry: RegistryState | None) -> str:
    """Return a string that changes with one of a resource's own claims, or with its marker in the registry."""
    marker = f"{registry.standing(name).name}/{registry.comments.get(name)}" if registry else ""
    return f"{name}/{uid}/{resource_version}/{marker}"


def format_dependency(key: Key) -> str:
    """Return an item of `status.inputs.dependencies`."""
    return "/".join(filter(None, (key.kind, key.namespace, key.name)))


def parse_dependency(text: str) -> Key:
    """Reverse `format_dependency`."""
    kind, _, rest = text.partition("/")
    namespace, _, name = rest.rpartition("/")
    return Key(kind, namespace, name)


def group_claims(index: ClaimIndex, objects: Iterable[Identity]) -> ClaimGroups:
    """Return the groups of claims for the objects and patterns that a resource's own claims name or lie inside."""
    names = {_NAMED: set[str](), _MATCHED: set[str]()}
    for identity in set(objects):
        if identity.namespace_class == "SCHEMA" and identity.parts[-1] == "*":
            names[_MATCHED].update(index.schemas_beside(identity))
        else:
            names[_NAMED].add(identity.hash)
    return {item: frozenset(f"{CLAIM.kind}/{name}" for name in group) for item, group in names.items()}


def expand_dependencies(record: ReconcileInputs, find_groups: Callable[[], ClaimGroups]) -> Collection[str]:
    """Return the dependencies of a record, with the members of each group in place of its item."""
    if {_NAMED, _MATCHED}.isdisjoint(record.dependencies):
        return record.dependencies
    groups = find_groups()
    return {name for item in record.dependencies for name in groups.get(item, (item,))}


@dataclass(frozen=True, slots=True)
class Inputs:
    """The inputs of a reconcile, other than the resource itself.

    Attributes:
        installation: The result of `installation_hash`.
        claims: The `claim_version` of each claim that the resource holds.
        reservations: Names of its reservations.
        dependencies: The `dependency_version` of each object that was read, by `format_dependency`.
        fingerprint: Hash of the state in Snowflake, which the handler of the kind computes.
    """

    installation: str
    claims: Iterable[str]
    reservations: Iterable[str]
    dependencies: Mapping[str, str]
    fingerprint: str

    def hash(self, resource: Object, status: Mapping[str, Any]) -> str:
        """Return the hash of the inputs and the resource. It includes the status, so any later failure voids it.

        `readySpecHash` is left out, because it is only set when the status is written.
        """
        compared = {**status, STATUS_FIELD: None, "readySpecHash": None}
        own = [resource.uid, user_inputs(resource), FINALIZER in resource.finalizers, compared]
        lists = [sorted(each) for each in (self.claims, self.reservations)]
        return state_hash([own, self.installation, self.dependencies, lists, self.fingerprint])


@dataclass(frozen=True, slots=True)
class Settled:
    """The outcome of a reconcile that has left nothing to do.

    Attributes:
        listings: Hash of the object's rows in each `DetailListing` that the spec needs, by query name.
        namespaces: The namespaces that the spec names, and the resource's own.
        container: Name of the database or schema that the object is in. Empty for a binding.
        groups: Each group of which all members are dependencies is recorded as one item.
        has_timer: The resource must be reconciled at a later time, such as the end of a grace period.
    """

    inputs: Inputs
    listings: Mapping[str, str]
    namespaces: Collection[str]
    container: Sequence[str]
    groups: ClaimGroups = field(default_factory=dict)
    has_timer: bool = False

    def never_skipped(self) -> Settled | None:
        """Return the outcome for a resource that has an input which only a reconcile reads.

        No resync matches its hash, but its scope still compares its detail listings. Return None if it has none.
        """
        return replace(self, inputs=replace(self.inputs, fingerprint="unknown")) if self.listings else None

    def record(self, resource: Object, status: Mapping[str, Any]) -> ReconcileInputs | None:
        """Return the record for a new status, or None if that status reports a problem."""
        if not is_settled(Object({"status": status})):
            return None
        dependencies = set(self.inputs.dependencies)
        for item, members in self.groups.items():
            if members and members <= self.inputs.dependencies.keys():
                dependencies = (dependencies - members) | {item}
        return ReconcileInputs(
            hash=self.inputs.hash(resource, status),
            dependencies=sorted(dependencies),
            listings=dict(self.listings) or None,
        )

    @property
    def fits_status(self) -> bool:
        """False if the record is too long, or would reveal a namespace or resource that the spec does not lead to.

        It is also False with a timer, which is kept only in memory. The next process must reconcile to set it again.
        """
        if self.has_timer:
            return False
        keys = [parse_dependency(each) for each in self.inputs.dependencies]
        namespaces = {each.name if each.kind == NAMESPACES.kind else each.namespace for each in keys}
        return len(keys) <= _MAX_STORED_DEPENDENCIES and namespaces <= {"", *self.namespaces}


@dataclass(slots=True)
class ResyncState:
    """State that passes between the resync and one reconcile.

    Attributes:
        previous: The hashes of the detail listings, as last recorded.
        listed: The hashes that a resync has just read, if they may differ from `previous` only in format.
        refreshes_status: The status is written even if only its inputs have changed. This happens once after a start,
            so that the next start can skip the resource.
        record, container, fingerprint: Set by a reconcile that leaves the resource settled.
        timer_ends_at: The end of a timer that the scope is to keep, on the API server's clock.
        is_monitored: The resource is a grant, a role or a credential that its scope checks even if it is not settled.
        unclaimed: The names of an observe-only resource, which has no claims to show them.
        has_failed: The reconcile has failed.
        has_updated, has_changed_grants: It has altered its object, or has granted or revoked something.
    """

    previous: Mapping[str, str] = field(default_factory=dict)
    listed: Mapping[str, str] = field(default_factory=dict)
    refreshes_status: bool = False
    record: ReconcileInputs | None = None
    container: tuple[str, ...] = ()
    fingerprint: str = ""
    timer_ends_at: datetime | None = None
    is_monitored: bool = False
    unclaimed: Sequence[Name | Binding] = ()
    has_failed: bool = False
    has_updated: bool = False
    has_changed_grants: bool = False
