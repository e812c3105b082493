"""The invariant on access: once a grant resource is gone and no other covers it, the role has nothing that it gave.

The origin of each privilege is derived from the account before and after each change, not from claims or baselines.
"""

from __future__ import annotations

from collections.abc import Collection
from enum import Enum, auto

from freehold.api.reasons import Reason
from freehold.kube.objects import Object
from tests.reliability.model.environment import ModelEnvironment
from tests.reliability.model.estate.account import Access, Snapshot
from tests.reliability.model.estate.data import Request
from tests.reliability.model.estate.manifests import target_of
from tests.reliability.model.estate.resources import (
    declared_access,
    deletion_policy,
    gives_access,
    is_ready,
    listed_privileges,
    privileges_of,
    ready_condition,
    references,
)

Rule = tuple[str, str]
"""The target and one privilege of a resource."""


class Origin(Enum):
    """The reason that a role has a privilege."""

    RESOURCE = auto()
    """A resource gave it, or a future grant did while a grant on all tables applied. It must be revoked."""
    BASELINE = auto()
    """The neighbor gave it while no grant resource existed. It must stay, unless a resource adopts it."""
    OTHER = auto()
    """The neighbor gave it later, or a future grant alone did. It may stay."""


class AccessInvariant:
    """Follows the origin of each privilege, and the resources that declare it.

    Attributes:
        orphaned: What the resources listed that were deleted under the policy Orphan.
        adopted: True once a grant resource has had the adoption policy adopt.
    """

    def __init__(self, env: ModelEnvironment) -> None:
        self._env = env
        self.origins: dict[Access, Origin] = {}
        self.orphaned: set[Rule] = set()
        self.adopted = False
        self._declared: dict[str, set[Rule]] = {}
        self._applied: dict[str, set[Access]] = {}

    @property
    def _resources(self) -> list[Object]:
        return [each for each in self._env.users.resources if gives_access(each)]

    def on_commit(self) -> None:
        """Record what the resources declare, and what they no longer do."""
        resources = self._resources
        for each in resources:
            rules = {(target_of(each.key), privilege) for privilege in privileges_of(each)}
            self._declared.setdefault(each.uid, set()).update(rules)
            self.adopted |= "managementPolicies" in each.spec
            if each.deleting and deletion_policy(self._env.users, each) == "Orphan":
                self.orphaned |= {(target_of(each.key), privilege) for privilege in listed_privileges(each)}

    def on_ready(self, resource: Object, snapshot: Snapshot) -> None:
        """Record the access of a resource that has just become Ready."""
        self._applied[resource.uid] = declared_access(self._env.users, snapshot, resource)

    def on_effect(self, request: Request, before: Snapshot, after: Snapshot, *, late: bool) -> None:
        """Record the access that a statement has given, and check the access that it has revoked."""
        write = request.write
        for each in after.access - before.access:
            self.origins[each] = Origin.RESOURCE if write.verb == "GRANT" else self._from_future_grant(each, after)
        for each in before.access - after.access:
            origin = self.origins.pop(each)
            if write.verb == "REVOKE" and not late:
                self._check_revoked(request, each, origin)
        for applied in self._applied.values():
            applied.intersection_update(after.access)

    def _check_revoked(self, request: Request, access: Access, origin: Origin) -> None:
        """Assert that the commit asked for a REVOKE."""
        write, sender = request.write, request.sender
        assert origin is not Origin.BASELINE or self.adopted, f"{write} revokes {access}, which no resource gave"
        removed = access.privilege not in listed_privileges(sender)
        assert request.policy == "Delete" or removed, f"{write} was sent under the policy Orphan"
        for other in (sender, *request.others):
            if access not in declared_access(self._env.users, request.snapshot, other):
                continue
            applied = access in self._applied.get(other.uid, ()) and is_ready(other)
            assert not applied, f"{write} revokes what {other.key} gives"
            moved = (other.namespace, target_of(other.key)) == (sender.namespace, target_of(sender.key))
            # A resource that refers to a terminating one cannot be applied, so it must not keep the access.
            moved &= set(references(other).values()) <= {each.key for each in request.others}
            # Neither can one that is still bound to another object.
            moved &= (ready := ready_condition(other)) is None or ready.reason != Reason.IDENTITY_CHANGED
            assert request.resumed or not moved, f"{write} revokes a grant that has moved to {other.key}"

    def on_neighbor_change(self, change: str, before: Snapshot, after: Snapshot) -> None:
        """Record the origin of the access that the neighbor has granted, copied or triggered."""
        removed = {(each.role, each.privilege): self.origins.pop(each) for each in before.access - after.access}
        has_future = any(each.on.type == "schema" for each in after.access)
        for each in after.access - before.access:
            if change.startswith("grants"):
                origin = Origin.OTHER if self._resources or self._env.delayed else Origin.BASELINE
            elif change.endswith("copies grants") and (each.role, each.privilege) in removed:
                origin = removed[each.role, each.privilege]
                # Snowflake does not show whether a grant on a new table was copied or came from a future grant.
                origin = Origin.OTHER if origin is Origin.BASELINE and has_future else origin
            else:
                origin = self._from_future_grant(each, after)
            self.origins[each] = origin
        for applied in self._applied.values():
            applied.intersection_update(after.access)

    def _from_future_grant(self, access: Access, snapshot: Snapshot) -> Origin:
        on_all = (each for each in self._resources if target_of(each.key).startswith("all") and is_ready(each))
        covered = any(access in declared_access(self._env.users, snapshot, each) for each in on_all)
        return Origin.RESOURCE if covered else Origin.OTHER

    def given(self) -> list[Access]:
        """Return the access that resources have given and that must not outlive them."""
        ours = (each for each, origin in self.origins.items() if origin is Origin.RESOURCE)
        return [each for each in ours if not _matches(each, self.orphaned)]

    def check(self) -> None:
        """Assert that an existing resource declares each privilege that was given, or once did and can revoke it."""
        if given := self.given():
            rules = {rule for each in self._resources for rule in self._declared[each.uid]}
            left = [each for each in given if not _matches(each, rules)]
            assert not left, f"the resources are gone, but the role still has {left}"


def _matches(access: Access, rules: Collection[Rule]) -> bool:
    return any((target, access.privilege) in rules for target in access.targets)
