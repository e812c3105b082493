"""The renames that a plan contains. Objects are observed under their current names, and planned under the new ones."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from freehold.api.reasons import Reason
from freehold.base.identity import Identity
from freehold.catalog.named_objects import changed_objects, with_old_values
from freehold.catalog.resolve import requester_of
from freehold.claims.model import Claim, Holder
from freehold.claims.renames import NameChange, is_renamed_by
from freehold.claims.reverts import find_revert, had_name
from freehold.claims.store import ClaimStore
from freehold.kube.objects import Key, Object
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.model.spec import SnowflakeSpec
from freehold.snowflake.observer.dry_run import dry_run_rename
from freehold.snowflake.observer.observer import Observer
from freehold.snowflake.planner.state import ReconcileInput
from freehold_cli.plan.output import PlanAction, PlanEntry

SQL_BODIES_WARNING = (
    "SQL bodies are not rewritten; update the views, routines, tasks, pipes and policies that use the old name"
)


@dataclass(slots=True)
class PlannedRenames:
    """The renames in a plan.

    Attributes:
        changes: The rename of each resource that has one. Its containers are spelled with their new names.
        current_manifests: The renamed resources with their old names, so that references resolve to the observed names.
    """

    changes: dict[Key, NameChange] = field(default_factory=dict)
    current_manifests: dict[Key, Object] = field(default_factory=dict)
    _by_new: dict[Identity, list[tuple[int, Key]]] = field(default_factory=dict)
    """The position and resource of the renames to each identity. Those of containers have lower positions."""
    _by_old: dict[Identity, list[tuple[int, Key]]] = field(default_factory=dict)
    """The same for the old identities, with the old or the new names of their containers."""

    async def find(
        self, store: ClaimStore, manifests: Mapping[Key, Object], identities: Mapping[Key, tuple[Identity, ...]]
    ) -> None:
        """Record the renames that the manifests ask for or revert."""
        renamable = [(key, each[0]) for key, each in identities.items() if each and KINDS[key.kind].renamable]
        renamed: list[Claim] = []
        if any("fullyQualifiedName" not in manifests[key].status for key, _ in renamable):
            renamed = [each async for page in store.pages() for each in page if each.spec.previous_name]
        for key, identity in sorted(renamable, key=lambda item: (not item[1].parts, len(item[1].parts))):
            resource, current = manifests[key], self.current(identity)
            if name := await _old_name(store, resource, current, renamed):
                self.changes[key] = change = NameChange(identity.with_name(name), identity.own_name)
                self.current_manifests[key] = Object({**resource.raw, "spec": {**resource.spec, "name": name}})
                self._by_new.setdefault(identity, []).append((len(self.changes), key))
                for old in (change.old, current.with_name(name)):
                    self._by_old.setdefault(old, []).append((len(self.changes), key))

    def discard(self, key: Key) -> None:
        """Remove a rename that has turned out to be unnecessary."""
        del self.changes[key], self.current_manifests[key]

    def current(self, identity: Identity) -> Identity:
        """Return the identity that an object or binding has before the renames."""
        if not self.changes:
            return identity
        for key in reversed(self._lookup(self._by_new, (identity, *identity.named_objects))):
            identity = self.changes[key].undo(identity)
        return identity

    def affecting(self, identities: Iterable[Identity]) -> set[Key]:
        """Return the resources that rename an object which one of the identities lies inside or names."""
        return set(self._lookup(self._by_new, self._named_objects(identities)))

    def outdated_names(self, identities: Iterable[Identity]) -> Iterator[str]:
        """Yield a warning for each renamed object that the identities still name by its old name."""
        named = self._named_objects(identities)
        for change in (self.changes[key] for key in self._lookup(self._by_old, named)):
            if change.old in named or self.current(change.new) in named:
                yield f"the resource will report IdentityChanged until it names {change.old.fqn} by its new name"

    def _named_objects(self, identities: Iterable[Identity]) -> set[Identity]:
        return {each for identity in identities for each in identity.named_objects} if self.changes else set()

    def _lookup(self, index: Mapping[Identity, Iterable[tuple[int, Key]]], objects: Iterable[Identity]) -> list[Key]:
        """Return the resources that an index has for the objects, outermost first."""
        found = {entry for each in objects for entry in index.get(each, ())}
        return [key for _, key in sorted(found) if key in self.changes]

    def current_spec(self, stored: SnowflakeSpec, spec: SnowflakeSpec, identity: Identity) -> SnowflakeSpec:
        """Return a spec without the edits that only follow a rename. `identity` is one that it resolves to."""
        changed = changed_objects(stored, spec, self.current(identity), identity)
        paths = {path for path, (old, new) in changed.items() if self.current(new) == old}
        return with_old_values(stored, spec, paths) if paths else spec


async def _old_name(store: ClaimStore, resource: Object, identity: Identity, renamed: Iterable[Claim]) -> str | None:
    """Return the name that the resource's object would be renamed from, or None. `renamed` have a previous name."""
    kind = KINDS[resource.kind]
    spec = resource.parsed(kind.spec)
    previous, last = kind.previous_name(spec), resource.status.get("fullyQualifiedName")
    former = [each for each in renamed if had_name(each.spec, identity)]
    may_rename = previous or former or last not in (None, identity.fqn)
    if spec.management_policies.observe_only or spec.paused or not may_rename:
        return None
    held = await store.list_by_holder(Holder.of(kind.resource.path, resource))
    if owning := [each.spec for each in held if each.spec.may_own_object]:
        sources = (each for each in owning if is_renamed_by(each, identity, previous))
        return next((each.identity.identity.own_name for each in sources), None)
    claim = await store.read(identity.hash)
    if claim and claim.spec.may_own_object:
        return None
    revert = (
        None if previous else await find_revert(store, kind.resource.path, resource, requester_of(resource), former)
    )
    return revert.claim.spec.identity.identity.own_name if revert and revert.allowed else previous


async def plan_rename(
    resource: Key, observer: Observer, subject: ReconcileInput, new: Identity, *, restricted: bool
) -> PlanEntry | None:
    """Predict the rename of the observer's object. Return None if there is nothing to rename.

    `subject` has the claim on the old name, and `new` has the current names of the containers. `restricted` means that
    the plan's role may not see an owned object.
    """
    observed = await replace(observer, target=subject.kind.target_for(new.name)).observe_ignoring_parent()
    plan = await dry_run_rename(observer, subject, new.own_name, observed)
    if plan is None:
        return None
    owned = subject.claim is not None and subject.claim.ownership is not None
    if plan.blocker and not (restricted and owned and plan.blocker.reason == Reason.NOT_VISIBLE):
        return PlanEntry(resource, str(subject), PlanAction.DENY, reason=plan.blocker.message)
    statements = [subject.kind.build_rename(subject.target, new.own_name)] if plan.blocker else plan.statements
    sent = tuple(each.for_review for each in statements)
    return PlanEntry(resource, str(subject), PlanAction.RENAME, statements=sent, notes=(SQL_BODIES_WARNING,))


def merge_with_rename(entries: Sequence[PlanEntry]) -> tuple[PlanEntry, ...]:
    """Return the entries of one resource without what only repeats its rename, which comes first."""
    if not entries or (rename := entries[0]).action is not PlanAction.RENAME:
        return tuple(entries)
    rest = (replace(each, notes=tuple(note for note in each.notes if note not in rename.notes)) for each in entries[1:])
    return (rename, *(each for each in rest if each != PlanEntry(each.resource, each.object, PlanAction.NONE)))
