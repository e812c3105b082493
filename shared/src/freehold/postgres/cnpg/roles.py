"""Merge the role requests of all PostgresDatabases into a Cluster's role list, and report their status.

CloudNativePG has a single list that must be written as a whole. An invalid or conflicting request is left out and does
not affect other resources. An owner keeps its roles until it releases them or is proven to be deleted. An existing role
is assigned only to a resource that has proof of ownership.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any

from freehold.kube.objects import Object
from freehold.postgres.api import common
from freehold.postgres.api.cluster import ManagedRolesStatus, RoleConflict, RoleOwner
from freehold.postgres.api.roles import RoleAttributes, RoleOption
from freehold.postgres.cnpg.cluster import ROLE_FIELDS
from freehold.postgres.cnpg.diff import build_merge_patch
from freehold.postgres.cnpg.lockouts import RoleLimits

PRESENT, ABSENT = "present", "absent"


@dataclass(frozen=True, slots=True)
class RoleIntent:
    """A PostgresDatabase's request for one role.

    Attributes:
        secret: Name of the password Secret in the cluster's namespace.
        exists: True if the role should exist, False if it should be dropped.
        owned: True if the claim proves that the resource owns the existing role.
        login: False while the role waits to be dropped.
    """

    role: str
    secret: str
    exists: bool = True
    owned: bool = False
    attributes: RoleAttributes = field(default_factory=RoleAttributes)
    login: bool = True


@dataclass(frozen=True, slots=True)
class RoleRequester:
    """A resource and its role requests (None if unknown). An unrequested role is released, not dropped.

    The `limits` of a role apply even if the requests are unknown, as those of a paused resource are.
    """

    owner: RoleOwner
    created: datetime
    intents: tuple[RoleIntent, ...] | None
    limits: Mapping[str, RoleLimits] = field(default_factory=dict)

    @property
    def sort_key(self) -> tuple[datetime, str]:
        """Key that sorts the oldest resource first."""
        return self.created, self.owner.uid

    def intent(self, role: str) -> RoleIntent | None:
        """Return the request for a role, or None. If the role moves between databases, the request to keep it wins."""
        matches = [each for each in self.intents or () if each.role == role]
        return min(matches, key=lambda each: (not each.exists, each.secret)) if matches else None


@dataclass(frozen=True, slots=True)
class RoleState:
    """Current state of a cluster's roles.

    Attributes:
        owners: Owner of each role from the PostgresCluster status, which is written before the role list.
        listed: Roles in the spec of the CloudNativePG Cluster.
        deleted_uids: UIDs of resources that the API server confirmed as deleted. A cache miss is not enough.
        missing: Roles observed to be absent from the catalog.
        existing: Roles in the catalog, which count as foreign unless they have an owner.
        allowed_options: Returns the role options that the cluster allows for a namespace. None if they are unknown.
        cancelled: Absent roles that CloudNativePG must stop trying to create.
        disabled: Roles of the namespaces that the cluster no longer allows.
    """

    owners: Mapping[str, RoleOwner]
    listed: Sequence[Mapping[str, Any]] = ()
    deleted_uids: Collection[str] = frozenset()
    missing: Collection[str] = frozenset()
    existing: Collection[str] = frozenset()
    allowed_options: Callable[[str], Collection[RoleOption]] | None = None
    cancelled: Collection[str] = frozenset()
    disabled: Collection[str] = frozenset()

    def item(self, role: str) -> Mapping[str, Any] | None:
        """Return the role's item in the list, or None."""
        return next((each for each in self.listed if each.get("name") == role), None)


@dataclass(frozen=True, slots=True)
class MergedRoles:
    """Result of merging role requests.

    `items` is the desired role list, sorted and with foreign items preserved. `rejected` has an error for each role
    that no resource gets.
    """

    items: tuple[Mapping[str, Any], ...]
    owners: Mapping[str, RoleOwner]
    conflicts: tuple[RoleConflict, ...]
    rejected: Mapping[str, str]

    def build_patch(self, live: Object) -> dict[str, Any] | None:
        """Return the patch that writes the role list to the Cluster, or None if it is up to date."""
        return build_merge_patch(
            ROLE_FIELDS, {"spec": {"managed": {"roles": [dict(each) for each in self.items]}}}, live
        )


@dataclass(slots=True)
class _MergeBuilder:
    items: dict[str, Mapping[str, Any]] = field(default_factory=dict)
    owners: dict[str, RoleOwner] = field(default_factory=dict)
    conflicts: list[RoleConflict] = field(default_factory=list)
    rejected: dict[str, str] = field(default_factory=dict)


def merge_roles(requesters: Iterable[RoleRequester], state: RoleState) -> MergedRoles:
    """Assign each role to an owner and build the role list. The order of `requesters` does not matter."""
    ordered = sorted(requesters, key=lambda each: each.sort_key)
    builder = _MergeBuilder()
    by_uid = {each.owner.uid: each for each in ordered}
    listed = {each.get("name"): each for each in reversed(state.listed)}
    by_role: dict[str, dict[str, RoleRequester]] = {role: {} for role in state.owners}
    for each in ordered:
        for intent in each.intents or ():
            by_role.setdefault(intent.role, {})[each.owner.uid] = each
    # Each role is merged with only its own requesters, owner and item, so the work is linear.
    for role, involved in sorted(by_role.items()):
        if (owner := state.owners.get(role)) and owner.uid in by_uid:
            involved.setdefault(owner.uid, by_uid[owner.uid])
        role_state = replace(state, listed=[listed[role]] if role in listed else ())
        _merge_role(role, list(involved.values()), role_state, builder)
    ours = builder.items.keys() | builder.owners.keys() | state.owners.keys()
    foreign_items = {str(each.get("name")): each for each in state.listed if each.get("name") not in ours}
    items = foreign_items | {role: _restrict_item(role, builder, state) for role in builder.items}
    return MergedRoles(
        items=tuple(items[role] for role in sorted(items)),
        owners=builder.owners,
        conflicts=tuple(builder.conflicts),
        rejected=builder.rejected,
    )


def item_attributes(item: Mapping[str, Any]) -> RoleAttributes:
    """Return the attributes in an item of the role list."""
    return RoleAttributes(
        item.get("connectionLimit", -1),
        item.get("createdb", False),
        item.get("replication", False),
        frozenset(item.get("inRoles") or ()),
    )


def _with_attributes(item: Mapping[str, Any], attributes: RoleAttributes) -> Mapping[str, Any]:
    """Return the item with these attributes. Defaults are omitted."""
    fields = {
        "connectionLimit": None if attributes.connection_limit == -1 else attributes.connection_limit,
        "createdb": attributes.createdb or None,
        "replication": attributes.replication or None,
        "inRoles": sorted(attributes.in_roles) or None,
    }
    return {name: value for name, value in {**item, **fields}.items() if value is not None}


def _restrict_item(role: str, builder: _MergeBuilder, state: RoleState) -> Mapping[str, Any]:
    """Remove logins and options that the cluster does not allow, and memberships in roles of other owners.

    This includes the items of paused and blocked resources, so that a tenant cannot keep an option by pausing.
    """
    item, owner = builder.items[role], builder.owners[role]
    if role in state.disabled and item.get("login"):
        item = {**item, "login": False}
    # The limits of a PostgresRole have what its cluster allows, and it is a member only of its access role.
    if owner.kind:
        return item
    listed = item_attributes(item)
    options = state.allowed_options(owner.namespace) if state.allowed_options else listed.options
    restricted = listed.restricted_to(options, [each for each in listed.in_roles if builder.owners.get(each) == owner])
    return item if restricted == listed else _with_attributes(item, restricted)


def _merge_role(role: str, requesters: Sequence[RoleRequester], state: RoleState, builder: _MergeBuilder) -> None:
    if error := common.role_name_error(role):
        builder.rejected[role] = error
        return
    current_owner = state.owners.get(role)
    if current_owner is not None and not _is_released(role, current_owner, requesters, state):
        _assign(role, current_owner, requesters, state, builder)
        return
    candidates = [each for each in requesters if _is_candidate(each, role, state)]
    # A released role still exists and was created for another resource, so it counts as foreign.
    foreign = current_owner is not None or role in state.existing or state.item(role) is not None
    winner = next((each for each in candidates if _is_listed_with_secret(each, role, state)), None)
    winner = winner or next((each for each in candidates if not foreign or _has_proof(each, role)), None)
    if winner is not None:
        _assign(role, winner.owner, requesters, state, builder)
    elif candidates:
        builder.rejected[role] = (
            f"role {role} already exists and is not managed by this resource; choose another name, or set "
            "adoptionPolicy to adopt"
        )


def _is_released(role: str, owner: RoleOwner, requesters: Sequence[RoleRequester], state: RoleState) -> bool:
    if owner.uid in state.deleted_uids:
        return True
    holder = _find_requester(owner, requesters)
    return holder is not None and holder.intents is not None and holder.intent(role) is None


def _assign(
    role: str, owner: RoleOwner, requesters: Sequence[RoleRequester], state: RoleState, builder: _MergeBuilder
) -> None:
    """Record a role's owner and list item, and a conflict for every other resource that requests it."""
    holder = _find_requester(owner, requesters)
    item = _build_item(role, holder, state)
    if item is None and holder and _requests_drop(holder, role):
        return
    builder.owners[role] = owner
    if item is not None and holder and role in holder.limits:
        item = _limit_item(item, holder.limits[role], exists=role in state.existing)
    if item is not None:
        builder.items[role] = item
    builder.conflicts += [
        RoleConflict(role=role, claimed_by=owner, attempted_by=each.owner)
        for each in requesters
        if each.owner.uid != owner.uid and _requests_presence(each, role)
    ]


def _limit_item(item: Mapping[str, Any], limits: RoleLimits, *, exists: bool) -> Mapping[str, Any] | None:
    """Return the item with which CloudNativePG keeps a role's lock-outs, or None if it must not create the role."""
    if item.get("ensure") == ABSENT:
        return item
    if limits.dropped and not exists:
        return None
    if not limits.may_log_in:
        item = {**item, "login": False}
    if not limits.has_password:
        item = {name: value for name, value in item.items() if name != "passwordSecret"} | {"disablePassword": True}
    listed = item_attributes(item)
    replication = listed.replication and limits.may_replicate
    limited = replace(listed, replication=replication, in_roles=listed.in_roles - limits.memberships)
    return item if limited == listed else _with_attributes(item, limited)


def _build_item(role: str, holder: RoleRequester | None, state: RoleState) -> Mapping[str, Any] | None:
    """Return the list item for a role, or None if it needs none."""
    intent = holder.intent(role) if holder else None
    listed = state.item(role)
    if role in state.cancelled and (intent is None or intent.exists):
        return None
    if intent is None:
        return listed
    if intent.exists:
        item = {"name": role, "ensure": PRESENT, "login": intent.login, "passwordSecret": {"name": intent.secret}}
        return _with_attributes(item, intent.attributes)
    # While the role is listed as present, CloudNativePG may be about to create it.
    if role in state.missing and (listed is None or listed.get("ensure") == ABSENT):
        return None
    return {"name": role, "ensure": ABSENT}


def _is_candidate(requester: RoleRequester, role: str, state: RoleState) -> bool:
    intent = requester.intent(role)
    return intent is not None and (intent.exists or intent.owned or _is_listed_with_secret(requester, role, state))


def _is_listed_with_secret(requester: RoleRequester, role: str, state: RoleState) -> bool:
    """Return True if the role is listed with the requester's Secret, which means we wrote it and lost the status."""
    intent, listed = requester.intent(role), state.item(role)
    secret = (listed or {}).get("passwordSecret") or {}
    return intent is not None and secret.get("name") == intent.secret


def _has_proof(requester: RoleRequester, role: str) -> bool:
    intent = requester.intent(role)
    return intent is not None and intent.owned


def _requests_presence(requester: RoleRequester, role: str) -> bool:
    intent = requester.intent(role)
    return intent is not None and intent.exists


def _requests_drop(requester: RoleRequester, role: str) -> bool:
    intent = requester.intent(role)
    return intent is not None and not intent.exists


def _find_requester(owner: RoleOwner, requesters: Sequence[RoleRequester]) -> RoleRequester | None:
    """Find the owner by UID. A recreated resource with the same name is a different owner."""
    return next((each for each in requesters if each.owner.uid == owner.uid), None)


WAITING_FOR_CNPG = "WaitingForCNPG"
"""Condition reason while CloudNativePG is applying a change."""


def build_roles_status(merged: MergedRoles, live: Object) -> ManagedRolesStatus:
    """Build the status of the merged roles from the Cluster's status. Entries for unlisted roles are ignored."""
    reported = live.status.get("managedRolesStatus") or {}
    applied = set((reported.get("byStatus") or {}).get("reconciled") or ())
    errors: Mapping[str, Sequence[str]] = reported.get("cannotReconcile") or {}
    requested = {str(each["name"]) for each in merged.items} & merged.owners.keys()
    failed = {role: _join_messages(errors[role]) for role in requested if errors.get(role)} | dict(merged.rejected)
    reconciled = {role for role in requested if role in applied and role not in failed}
    return ManagedRolesStatus(
        reconciled=sorted(reconciled) or None,
        pending=sorted(requested - reconciled - failed.keys()) or None,
        failed=dict(sorted(failed.items())) or None,
        role_owners=dict(sorted(merged.owners.items())) or None,
        conflicts=list(merged.conflicts) or None,
    )


@dataclass(frozen=True, slots=True)
class RoleReadiness:
    """Readiness of one PostgresDatabase's roles, with a condition reason and message."""

    ready: bool
    reason: str
    message: str


def role_readiness(owner: RoleOwner, roles: Collection[str], status: ManagedRolesStatus | None) -> RoleReadiness:
    """Return the readiness of a PostgresDatabase's roles from the cluster's status. Other roles are ignored."""
    reported = status or ManagedRolesStatus()
    conflicts = [
        _format_conflict(each)
        for each in reported.conflicts or ()
        if each.attempted_by.uid == owner.uid and each.role in roles
    ]
    if conflicts:
        return RoleReadiness(ready=False, reason="RoleConflict", message="; ".join(conflicts))
    failed = [f"{role}: {message}" for role, message in sorted((reported.failed or {}).items()) if role in roles]
    if failed:
        return RoleReadiness(ready=False, reason="RoleReconcileFailed", message="; ".join(failed))
    waiting = sorted(_pending_roles(owner, roles, reported))
    if waiting:
        return RoleReadiness(
            ready=False, reason=WAITING_FOR_CNPG, message=f"CloudNativePG is creating {', '.join(waiting)}"
        )
    return RoleReadiness(ready=True, reason="RolesAvailable", message="all roles are up to date")


def _pending_roles(owner: RoleOwner, roles: Collection[str], reported: ManagedRolesStatus) -> Iterator[str]:
    owners = reported.role_owners or {}
    for role in roles:
        if role not in owners or owners[role].uid != owner.uid or role not in (reported.reconciled or ()):
            yield role


def _format_conflict(conflict: RoleConflict) -> str:
    owner = f"{conflict.claimed_by.namespace}/{conflict.claimed_by.name}"
    kind = conflict.claimed_by.kind or common.DATABASES.kind
    return f"role {conflict.role} is owned by {kind} {owner}; choose another name"


def _join_messages(messages: Sequence[str]) -> str:
    return "; ".join(" ".join(each.split()) for each in messages)
