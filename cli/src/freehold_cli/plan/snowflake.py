"""Plan the changes to Snowflake objects in dependency order, using the controllers' decisions on live reads."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import AsyncIterator, Awaitable, Callable, Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import partial
from graphlib import CycleError, TopologicalSorter
from itertools import groupby
from typing import TypeVar

from freehold.admission.grant_rules import ClusterRules
from freehold.admission.permissions import with_deletion_denials
from freehold.api.annotations import is_force_destroy
from freehold.api.common import ResourceRef, SecretKeyReference
from freehold.api.reasons import Blocked, Reason
from freehold.base.clock import monotonic
from freehold.base.concurrency import run_concurrently
from freehold.base.identifiers import InvalidName
from freehold.base.identity import Binding, Identity, Name, containers_of
from freehold.base.text import format_names
from freehold.catalog import column_renames, reservations
from freehold.catalog.conflicts import OwnerDetail, describe, identity_changed_message
from freehold.catalog.named_objects import tracked_after_renames, used_objects
from freehold.catalog.prepare import PreparedSpec, PrepareError, prepare_spec
from freehold.catalog.registry import DECLARED_KINDS
from freehold.catalog.resolve import Provider, Resolved, claim_store, requester_of, resolve
from freehold.claims.acquire import ClaimConflict, HolderUnknown, TransferPending, acquire
from freehold.claims.confirmation import Tokens
from freehold.claims.model import Claim, ClaimSpec, Holder, OwnershipProof, new_claim
from freehold.claims.rules import find_stale_claims
from freehold.claims.store import ClaimStore
from freehold.claims.succession import pass_on, takes_reservation
from freehold.kube.client import KubeClient
from freehold.kube.conditions import get_conditions
from freehold.kube.errors import Forbidden
from freehold.kube.getter import ResourceGetter, live_getter
from freehold.kube.objects import SECRETS, Key, Object
from freehold.snowflake.client.client import SnowflakeClient
from freehold.snowflake.client.credentials import SecretValues
from freehold.snowflake.client.error_codes import ErrorClass
from freehold.snowflake.client.errors import ConfigurationError, SnowflakeError
from freehold.snowflake.kinds.grants.access_grants import Grantee
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.model.capabilities import CurrentLogin, DropBlocker
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.object_scope import parse_bulk_transfer
from freehold.snowflake.model.observation import PARSE_ERRORS, Observation, RequiredCells, Row
from freehold.snowflake.model.property import Target
from freehold.snowflake.model.references import find_references
from freehold.snowflake.model.secrets import SecretInput, build_secret_input
from freehold.snowflake.model.spec import RoleSpec, SnowflakeSpec, SnowflakeStatus
from freehold.snowflake.model.steps import FieldDiff
from freehold.snowflake.observer import preflight, retained
from freehold.snowflake.observer.dry_run import dry_run
from freehold.snowflake.observer.grants import GrantExpansion, expand_identities
from freehold.snowflake.observer.observer import Observer, future_owner, inherits_role
from freehold.snowflake.planner import hashes, state
from freehold.snowflake.planner.decide import check_paused
from freehold.snowflake.planner.decide_deletion import (
    check_drop_limit,
    check_drop_lockout,
    check_foreign_claims,
    decide_deletion,
    has_default_policy,
    retention_reason,
)
from freehold.snowflake.planner.decide_rename import check_rename_lockout
from freehold.snowflake.planner.diff import required_detail_queries, with_spec_changes
from freehold.snowflake.planner.grants.reports import check_spelling
from freehold.snowflake.planner.grants.rule import is_withdrawn
from freehold.snowflake.planner.overlap import overlap_state
from freehold.snowflake.planner.state import (
    Absence,
    Create,
    Disable,
    Drop,
    Observe,
    ReconcileInput,
    Recreate,
    Release,
    ReportDrift,
    Update,
)
from freehold.snowflake.provider.config import PROVIDER_CONFIG
from freehold.snowflake.registry.declaration import declarations
from freehold.snowflake.registry.markers import RegistryState
from freehold.snowflake.sql.query_tag import QueryTag
from freehold_cli.explanation import ANY_INSTALLATION
from freehold_cli.login.provider import LoginResolver, PlanLogin
from freehold_cli.plan.grants import GrantPlans
from freehold_cli.plan.manifests import check_admission, overlay_manifests, with_access_change
from freehold_cli.plan.output import PlanAction, PlanEntry
from freehold_cli.plan.registry import PlanRegistries, RegistryView
from freehold_cli.plan.renames import PlannedRenames, merge_with_rename, plan_rename

T = TypeVar("T")


class DependencyCycleError(ValueError):
    """The resources in `resources` depend on each other in a cycle."""

    def __init__(self, resources: tuple[Key, ...]) -> None:
        cycle = " -> ".join(map(str, resources))
        super().__init__(f"dependency cycle: {cycle}; remove one of the references")
        self.resources = tuple(dict.fromkeys(resources))


def topological_levels(dependencies: Mapping[Key, Iterable[Key]]) -> Iterator[tuple[Key, ...]]:
    """Yield resources in dependency levels, or raise DependencyCycleError. Unlisted dependencies are ignored."""
    sorter = TopologicalSorter(
        {key: [each for each in needed if each in dependencies and each != key] for key, needed in dependencies.items()}
    )
    try:
        sorter.prepare()
    except CycleError as error:
        raise DependencyCycleError(tuple(error.args[1])) from error
    while sorter.is_active():
        ready = sorter.get_ready()
        yield tuple(sorted(ready))
        sorter.done(*ready)


def with_optional_edges(required: Mapping[Key, set[Key]], optional: Mapping[Key, set[Key]]) -> dict[Key, set[Key]]:
    """Return the required dependencies and each optional one that does not close a cycle."""
    result = {key: set(needed) for key, needed in required.items()}
    for key in sorted(optional):
        for needed in sorted(optional[key] - result[key]):
            reached, pending = {needed}, [needed]
            while pending and key not in reached:
                found = result.get(pending.pop(), set()) - reached
                reached |= found
                pending += found
            if key not in reached:
                result[key].add(needed)
    return result


def resource_holder(resource: Object) -> Holder:
    """Return the claim holder that represents a resource."""
    return Holder.of(DECLARED_KINDS[resource.kind].resource.path, resource)


MAX_CONCURRENT_RESOURCES = 32
"""A resource mostly sends one query at a time, so this also limits the load on the account."""


class ResourceDenied(Exception):
    """The resource would be denied or would not be reconciled."""


@dataclass(slots=True)
class SnowflakePlanner:
    """Plans the Snowflake manifests of one command.

    Attributes:
        manifests: The resources as they would be after applying.
        rejected: Resources that are denied before planning, and that are not in `manifests`.
        dependencies: For each resource, the resources that it references or that contain its objects.
        resources: The resources that manage each identity. `observers` are those that only observe one.
        dropped: The name parts and creation time of each object that the deletions so far would drop.
        drops: Number of planned drops of objects that hold data, by ProviderConfig.
        claimants: The resource that holds or gets each claim, by the claim's name.
        removed: For each resource, its claims that are no longer in its spec.
        started_at: Monotonic time. Listings that were read since are shared.
    """

    kube: KubeClient
    snowflake: SnowflakeClient
    logins: LoginResolver
    manifests: Mapping[Key, Object]
    rejected: Collection[Key] = ()
    dependencies: dict[Key, set[Key]] = field(default_factory=dict)
    identities: dict[Key, tuple[Identity, ...]] = field(default_factory=dict)
    resources: dict[Identity, set[Key]] = field(default_factory=dict)
    observers: set[Key] = field(default_factory=set)
    dropped: dict[tuple[str, ...], set[datetime]] = field(default_factory=dict)
    reserved: dict[str, list[Key]] = field(default_factory=dict)
    entries: dict[Key, tuple[PlanEntry, ...]] = field(default_factory=dict)
    drops: Counter[Key] = field(default_factory=Counter)
    renames: PlannedRenames = field(default_factory=PlannedRenames)
    registries: PlanRegistries = field(default_factory=PlanRegistries)
    claimants: dict[str, Key] = field(default_factory=dict)
    removed: dict[Key, Sequence[Claim]] = field(default_factory=dict)
    started_at: float = field(default_factory=monotonic)
    grants: GrantPlans = field(init=False)
    _logins: dict[tuple[str, str, str | None, str], PlanLogin] = field(default_factory=dict)

    def __post_init__(self) -> None:
        self.grants = GrantPlans(self.manifests, self.resources, self.started_at)

    @property
    def get(self) -> ResourceGetter:
        """Reads resources as they would be after applying the manifests."""
        return overlay_manifests(self.logins.get, self.manifests)

    async def plan(self, on_progress: Callable[[], None]) -> Sequence[PlanEntry]:
        """Return the plan entries in dependency order. Call `on_progress` after each resource."""
        for each in self.manifests.values():
            await self._register(each)
        await self.renames.find(claim_store(self.kube), self.manifests, self.identities)
        for key, identities in self.identities.items():
            self.dependencies[key] |= self.renames.affecting(identities) | self._containers_of(identities)
            if key in self.observers:
                self.dependencies[key] |= self._managers_of(identities)
        try:
            levels = list(topological_levels(with_optional_edges(self.dependencies, self._used_resources())))
        except DependencyCycleError as cycle:
            return [PlanEntry(key, "", PlanAction.DENY, reason=str(cycle)) for key in cycle.resources]

        async def plan_one(key: Key) -> None:
            self.entries[key] = await self._plan_resource(self.manifests[key])
            on_progress()

        async def plan_removed(key: Key) -> None:
            self.entries[key] += await self._plan_removals(self.manifests[key], self.removed[key])

        for level in levels:
            await _for_each(plan_one, level)
        # Removals come last, because any other resource may take over their claims.
        await _for_each(plan_removed, sorted(self.removed))
        return [entry for level in levels for key in level for entry in self.entries[key]]

    async def prune(self, resources: Sequence[Object], on_progress: Callable[[], None]) -> Sequence[PlanEntry]:
        """Plan the deletion of resources that no manifest declares: bindings, then objects from the inside out."""
        self.grants.pruned.update(each.key for each in resources)
        referrers = {needed: key for key, dependencies in sorted(self.dependencies.items()) for needed in dependencies}

        async def plan_one(resource: Object) -> None:
            held = await claim_store(self.kube).list_by_holder(resource_holder(resource))
            entries = await self._plan_removals(resource, held)
            if referrer := referrers.get(resource.key):
                reason = f"it has no manifest, but {referrer} refers to it; restore it or remove the reference"
                entries = (PlanEntry(resource.key, "", PlanAction.DENY, reason=reason),)
            self.entries[resource.key] = entries
            on_progress()

        def rank(resource: Object) -> tuple[bool, int]:
            return not KINDS[resource.kind].has_bindings, -KINDS[resource.kind].scope.value

        ordered = sorted(resources, key=rank)
        for _, level in groupby(ordered, rank):
            await _for_each(plan_one, level)
        return [entry for each in ordered for entry in self.entries[each.key]]

    async def _login(self, provider: Provider, use_role: str | None, namespace: str) -> PlanLogin:
        if (key := (provider.namespace, provider.name, use_role, namespace)) not in self._logins:
            self._logins[key] = await self.logins.resolve(provider, use_role, namespace)
        return self._logins[key]

    def _observer(
        self,
        resource: Object,
        login: PlanLogin,
        target: Target,
        details: frozenset[str] = frozenset(),
        spec: SnowflakeSpec | None = None,
    ) -> Observer:
        kind, tag = KINDS[resource.kind], _query_tag(resource)
        return Observer(
            self.snowflake, login.settings, login.role, kind, target, tag, details, spec, logins=lambda: login.logins
        )

    def _used_resources(self) -> dict[Key, set[Key]]:
        """Return, for each resource, those whose objects its spec uses, such as the table of a foreign key."""
        used: dict[Key, set[Key]] = {}
        for key, identities in self.identities.items():
            spec = self.manifests[key].parsed(KINDS[key.kind].spec)
            used[key] = {Key(each.kind, each.namespace, each.name) for each in find_references(spec, key.namespace)}
            with suppress(ValueError):
                named = used_objects(spec, identities[0].account) if identities else ()
                used[key] |= self._managers_of(named)
        return used

    def _containers_of(self, identities: Iterable[Identity]) -> set[Key]:
        """Return the resources whose objects contain one of these objects."""
        return self._managers_of(each for inner in identities for each in containers_of(inner.account, inner.parts))

    def _managers_of(self, identities: Iterable[Identity]) -> set[Key]:
        return {key for each in identities for key in self.resources.get(each, ())}

    async def _register(self, resource: Object) -> None:
        """Record the dependencies and identities of a resource. An invalid resource is skipped and reported later."""
        kind = KINDS[resource.kind]
        self.dependencies[resource.key] = set()
        try:
            spec = kind.spec.model_validate(resource.spec)
            resolved = await resolve(kind, resource.namespace, spec, self.get)
            if isinstance(resolved, Resolved) and not spec.management_policies.observe_only:
                for each in reservations.declared_by(kind, spec, resolved.identities or ()):
                    self.reserved.setdefault(each.hash, []).append(resource.key)
        except ValueError:
            return
        if isinstance(resolved, Resolved):
            self.identities[resource.key] = resolved.identities or ()
            if spec.management_policies.observe_only:
                self.observers.add(resource.key)
            for each in () if resource.key in self.observers else self.identities[resource.key]:
                self.resources.setdefault(each, set()).add(resource.key)
        references = find_references(spec, resource.namespace)
        # Deferrable references can form a cycle, and do not have to exist at creation.
        self.dependencies[resource.key] = {
            Key(each.kind, each.namespace, each.name) for each in references if not each.deferrable
        }

    async def _plan_resource(self, resource: Object) -> tuple[PlanEntry, ...]:
        notes: list[str] = []
        stored = await live_getter(self.kube)(KINDS[resource.kind].resource.path, resource.namespace, resource.name)
        try:
            entries = merge_with_rename([each async for each in self._iter_entries(resource, stored, notes)])
        except (ResourceDenied, PrepareError, ConfigurationError, InvalidName, SnowflakeError) as error:
            self.removed.pop(resource.key, None)
            return (PlanEntry(resource.key, "", PlanAction.DENY, reason=str(error), notes=tuple(notes)),)
        return (*(with_access_change(each, resource, stored) for each in entries[:1]), *entries[1:])

    async def _iter_entries(
        self, resource: Object, stored: Object | None, notes: list[str]
    ) -> AsyncIterator[PlanEntry]:
        key, kind = resource.key, KINDS[resource.kind]
        self._check_dependencies(resource)
        if entry := await check_admission(
            claim_store(self.kube, self.get), resource, stored, notes, self.logins.configs
        ):
            yield entry
            return
        spec: SnowflakeSpec = kind.spec.model_validate(resource.spec)
        resolved = await resolve(kind, key.namespace, spec, self.get)
        if not isinstance(resolved, Resolved) or resolved.identities is None:
            # The finding that stopped the admission checks is the last note. The others are warnings.
            raise ResourceDenied(notes.pop() if notes else "")
        if entry := self._check_other_manifests(key, resolved.identities):
            yield entry
            return
        takeover = await self._check_registry(resource, spec, resolved, notes)
        self._check_reserved(resource, stored, spec)
        tracked = SnowflakeStatus.model_validate(resource.status).tracked_parameters
        login = await self._login(resolved.provider, spec.use_role, key.namespace)
        if renamed := await self._plan_rename(resource, resolved, spec, login):
            yield replace(renamed, notes=(*notes, *renamed.notes))
        notes += self.renames.outdated_names(resolved.identities)
        prepared = await self._prepare(resource, stored, resolved.identities[0], notes)
        spec, details = prepared.spec, prepared.detail_queries

        def observer_for(name: Name | Binding) -> Observer:
            return self._observer(resource, login, kind.target_for(name), details, spec)

        expanded = await self._expand(resource, spec, resolved.identities, observer_for, notes)
        observe_only = spec.management_policies.observe_only
        held = () if observe_only else await claim_store(self.kube).list_by_holder(resource_holder(resource))
        identities = expanded.identities
        stale = find_stale_claims([each for each in held if each.name not in expanded.left_alone], identities)
        if stale.pinned:
            yield _plan_identity_change(key, stale.pinned[0], identities[0], tracked or {}, prepared)
            return
        self.removed |= {key: stale.bound} if stale.bound else {}
        if kind.is_grant_rule:
            observer = observer_for(identities[0].name)
            entry = await self._plan_grants(resource, resolved, observer, identities, stale.bound, takeover)
            yield replace(entry, notes=(*notes, *entry.notes))
            return
        for identity in identities:
            # Statements for an object follow the renames. A binding is shown under the names that it is observed by.
            target = kind.target_for((resolved.identities[0] if identity.parts else identity).name)
            if parse_bulk_transfer(identity.name):
                reason = "each object is transferred separately; new objects are transferred after they are created"
                yield PlanEntry(key, str(target), PlanAction.NONE, reason=reason, notes=tuple(notes))
                continue
            subject = ReconcileInput(kind, spec, target, None, login.role, takeover=takeover)
            entry = await self._plan_object(resource, resolved, prepared, login, identity, subject)
            yield replace(entry, notes=(*notes, *entry.notes))

    async def _plan_object(
        self,
        resource: Object,
        resolved: Resolved,
        prepared: PreparedSpec,
        login: PlanLogin,
        identity: Identity,
        subject: ReconcileInput,
    ) -> PlanEntry:
        """Plan one object, attachment or ownership transfer. `subject` lacks the claim and the resource's state."""
        kind, spec, store = subject.kind, subject.spec, claim_store(self.kube)
        status = SnowflakeStatus.model_validate(resource.status)
        claim = None
        applied: Mapping[str, str] | None = status.tracked_parameters
        if not spec.management_policies.observe_only:
            claim = await self._dry_run_claim(identity, resolved, resource)
            subject = replace(subject, claim=claim, on_own_object=await retained.is_on_own_object(store, kind, claim))
            applied = await self._without_ceded(resource, spec, claim, claim.lifecycle.with_applied(applied))
        if (database := kind.created_with(identity)) and (found := await store.read(database.hash)):
            subject = replace(subject, container=found.spec)
        if expires_at := resource.status.get("previousKeyExpiresAt"):
            subject = replace(subject, overlap=overlap_state(datetime.fromisoformat(expires_at), self.kube.server_time))
        subject = replace(
            await self._apply_annotations(subject, resource, resolved),
            digests=kind.digests(status.show_output or {}),
            tokens=Tokens.of(resource, self.kube.server_time),
            written=resource.parsed(kind.spec),
        )
        details = required_detail_queries(kind, spec, applied or ())
        observer = self._observer(resource, login, kind.target_for(identity.name), details, spec)
        applied = await tracked_after_renames(store, kind, spec, claim, applied)
        entry = await _plan_reconcile(
            resource.key,
            observer,
            with_spec_changes(subject, applied, prepared.field_hashes),
            login,
            claim_store(self.kube, self.get),
            not_before=self.started_at,
            parent_planned=bool(self._containers_of((resolved.identities or ())[:1])),
            force=is_force_destroy(resource.annotations),
        )
        entry = await self._with_undeclared(entry, resource, identity, observer, login)
        return await self._apply_drop_limit(kind, entry, resolved.provider)

    async def _plan_grants(
        self,
        resource: Object,
        resolved: Resolved,
        observer: Observer,
        identities: Sequence[Identity],
        stale: Sequence[Claim],
        takeover: datetime | None,
    ) -> PlanEntry:
        """Plan all rules of a resource together."""
        if blocked := check_spelling(stale, identities):
            raise ResourceDenied(blocked.message)
        spec = resource.parsed(resolved.kind.spec)
        if blocked := check_paused(spec):
            return PlanEntry(resource.key, str(observer.target), PlanAction.NONE, reason=blocked.message)
        claims: dict[Binding, ClaimSpec | None] = {}
        for identity in identities:
            if isinstance(identity.name, Binding):
                is_claimed = not spec.management_policies.observe_only
                claims[identity.name] = await self._dry_run_claim(identity, resolved, resource) if is_claimed else None
        cluster = self._cluster(resource, identities[0].account, resolved.provider)
        return await self.grants.plan(cluster, observer, claims, takeover=takeover is not None)

    async def _with_undeclared(
        self, entry: PlanEntry, resource: Object, identity: Identity, observer: Observer, login: PlanLogin
    ) -> PlanEntry:
        """Add the undeclared grants to the entry of a role. Return any other entry as it is."""
        spec = resource.parsed(observer.kind.spec)
        if not isinstance(spec, RoleSpec):
            return entry
        provider = (await self._resolve(observer.kind, resource.namespace, spec)).provider
        own = [Grantee("USER", (each,)) for each in login.users]
        own += [Grantee("ROLE", (each,)) for each in (login.role, provider.role) if each]
        cluster = self._cluster(resource, identity.account, provider)
        return await self.grants.with_undeclared(entry, cluster, observer, own, spec)

    def _cluster(self, resource: Object, account: str, provider: Provider) -> ClusterRules:
        async def markers() -> RegistryState | None:
            return (await self.registries.view(self.snowflake, self.logins, provider)).state

        policy = replace(ANY_INSTALLATION, registries=lambda: declarations(self.logins.configs, None))
        return ClusterRules(claim_store(self.kube, self.get), self.get, policy, account, resource, markers=markers)

    async def _check_registry(
        self, resource: Object, spec: SnowflakeSpec, resolved: Resolved, notes: list[str]
    ) -> datetime | None:
        """Raise `ResourceDenied` under a foreign marker or a fence. Return `ReconcileInput.takeover`."""
        registry = await self.registries.view(self.snowflake, self.logins, resolved.provider)
        if not spec.management_policies.observe_only and (refusal := registry.refusal(resolved.identities or ())):
            raise ResourceDenied(refusal.message)
        notes += filter(None, [registry.note])
        return registry.state.takeover_for(resource.created) if registry.state else None

    async def _expand(
        self,
        resource: Object,
        spec: SnowflakeSpec,
        declared: Sequence[Identity],
        observer_for: Callable[[Name | Binding], Observer],
        notes: list[str],
    ) -> GrantExpansion:
        """Return the identities of a resource as they are observed: expanded, and before any rename."""
        current = tuple(map(self.renames.current, declared))
        try:
            return await expand_identities(
                current, spec, resource_holder(resource), claim_store(self.kube), observer_for
            )
        except SnowflakeError as error:
            # A database or schema that does not exist yet has no objects to grant on.
            if error.error_class is not ErrorClass.MISSING:
                raise
            notes.append(str(error))
        return GrantExpansion(current)

    async def _plan_rename(
        self, resource: Object, resolved: Resolved, spec: SnowflakeSpec, login: PlanLogin
    ) -> PlanEntry | None:
        """Plan the rename of a resource's own object. Return None if it has none."""
        if (change := self.renames.changes.get(resource.key)) is None:
            return None
        kind, old = resolved.kind, self.renames.current(change.new)
        config = await self._get_provider_config(resolved.provider)
        if blocked := check_rename_lockout(old, [config] if config else []):
            raise ResourceDenied(blocked.message)
        claim = await self._dry_run_claim(old, resolved, resource)
        entry = await plan_rename(
            resource.key,
            self._observer(resource, login, kind.target_for(old.name)),
            ReconcileInput(kind, spec, kind.target_for(change.old.name), claim, login.role),
            old.with_name(change.name),
            restricted=login.settings.role not in (None, login.role),
        )
        if entry is None:
            self.renames.discard(resource.key)
        elif entry.action is PlanAction.DENY:
            raise ResourceDenied(entry.reason)
        return entry

    async def _prepare(
        self, resource: Object, stored: Object | None, identity: Identity, notes: list[str]
    ) -> PreparedSpec:
        """Prepare a spec. That of a stored resource names other objects as they are observed, before any rename."""
        kind, get = KINDS[resource.kind], self.get
        spec = resource.parsed(kind.spec)
        if stored and self.renames.changes:
            get = overlay_manifests(get, self.renames.current_manifests)
            with suppress(ValueError):
                spec = self.renames.current_spec(stored.parsed(kind.spec), spec, identity)
        tracked = SnowflakeStatus.model_validate(resource.status).tracked_parameters
        reader = _DependencyReader(get, self.logins, self.manifests, resource.namespace, notes)
        prepared = await prepare_spec(kind, resource.namespace, spec, tracked or (), reader)
        if reader.unread and stored and tracked:
            # A field whose hash depends on the placeholder has an unread Secret.
            other = await prepare_spec(kind, resource.namespace, spec, tracked, replace(reader, notes=[], uid="other"))
            unread = hashes.changed_fields(prepared.field_hashes, other.field_hashes)
            kept = {
                name: tracked[name]
                for name in unread & tracked.keys()
                if _field_value(stored, name) == _field_value(resource, name)
            }
            prepared = replace(prepared, field_hashes={**prepared.field_hashes, **kept})
        return replace(
            prepared,
            field_hashes=hashes.with_periods(kind, spec, prepared.field_hashes, self.kube.server_time),
        )

    async def _plan_removals(self, resource: Object, claims: Iterable[Claim]) -> tuple[PlanEntry, ...]:
        """Plan the removal of claimed objects that belong to a deleted resource or are no longer in its spec."""
        try:
            return tuple([each async for each in self._iter_removals(resource, claims)])
        except (ResourceDenied, ConfigurationError, SnowflakeError, ValueError) as error:
            return (PlanEntry(resource.key, "", PlanAction.DENY, reason=str(error)),)

    async def _iter_removals(self, resource: Object, claims: Iterable[Claim]) -> AsyncIterator[PlanEntry]:
        kind, force = KINDS[resource.kind], is_force_destroy(resource.annotations)
        spec = kind.spec.model_validate(resource.spec)
        resolved = await self._resolve(kind, resource.namespace, spec)
        login = await self._login(resolved.provider, spec.use_role, resource.namespace)
        tracked = SnowflakeStatus.model_validate(resource.status).tracked_parameters or {}
        detail_queries = frozenset(kind.query_names if kind.drop.veto else ())
        registry = await self.registries.view(self.snowflake, self.logins, resolved.provider)
        rules: list[ClaimSpec] = []
        for claim in claims:
            target = kind.target_for(claim.spec.identity.identity.name)
            if entry := self._check_removable(resource.key, claim, target, registry):
                yield entry
                continue
            observer = self._observer(resource, login, target, detail_queries)
            reconcile_input = await self._apply_annotations(
                ReconcileInput(kind, spec, target, claim.spec, login.role, tracked), resource, resolved
            )
            if claim.spec.grant and is_withdrawn(resource, target.binding, claim.spec.grant.moved_from):
                reconcile_input = replace(reconcile_input, withdrawn=True, abandoned=False)
            reconcile_input = await with_deletion_denials(reconcile_input, resource, self.get, ANY_INSTALLATION)
            if claim.spec.grant and isinstance(decide_deletion(reconcile_input, None), Observe):
                rules.append(claim.spec)
            elif entry := await _plan_deletion(
                resource.key,
                observer,
                reconcile_input,
                login,
                claim_store(self.kube, self.get),
                force=force,
                ignore=partial(self._is_dropped, target),
            ):
                if entry.action is PlanAction.DROP and not force:
                    entry = await self._with_undeclared(entry, resource, claim.spec.identity.identity, observer, login)
                self._record_drop(entry, target, claim.spec.created_on)
                yield await self._apply_drop_limit(kind, entry, resolved.provider)
        if rules:
            identity = rules[0].identity.identity
            observer = self._observer(resource, login, kind.target_for(identity.name))
            cluster = self._cluster(resource, identity.account, resolved.provider)
            if entry := await self.grants.plan_removal(cluster, observer, rules, force=force):
                yield entry

    def _check_removable(self, key: Key, claim: Claim, target: Target, registry: RegistryView) -> PlanEntry | None:
        """Return the entry of an object that stays because of the registry or a successor, or None."""
        if claim.spec.may_own_object and (refusal := registry.refusal([claim.spec.identity.identity])):
            action = PlanAction.NONE if refusal.reason is Reason.FENCED else PlanAction.DENY
            return PlanEntry(key, str(target), action, reason=refusal.message)
        if (successor := self.claimants.get(claim.name, key)) != key:
            return PlanEntry(key, str(target), PlanAction.NONE, reason=f"kept, and moves to {successor}")
        return None

    def _record_drop(self, entry: PlanEntry, target: Target, created_on: datetime | None) -> None:
        if entry.action is PlanAction.DROP and created_on:
            self.dropped.setdefault(target.parts, set()).add(created_on)

    def _is_dropped(self, target: Target, blocker: DropBlocker, row: Row) -> bool:
        """Return True if the plan has already dropped the object of a row that blocks the DROP of `target`."""
        with suppress(*PARSE_ERRORS):
            if blocker.object:
                return blocker.object(RequiredCells(row))[1] in self.dropped
            schema = (target.parts[0], str(row["schema_name"])) if row.get("schema_name") else None
            parts = (*(schema or target.parts[:1]), str(row["name"]))
            # Objects of different types can have the same name.
            return schema in self.dropped or row["created_on"] in self.dropped.get(parts, ())
        return False

    async def _apply_drop_limit(self, kind: Kind, entry: PlanEntry, provider: Provider) -> PlanEntry:
        """Count a drop, and add a note if the ProviderConfig's drop limit would delay it."""
        if entry.action not in (PlanAction.DROP, PlanAction.RECREATE) or not kind.holds_data:
            return entry
        if (config := await self._get_provider_config(provider)) is None:
            return entry
        earlier_drops = self.drops[config.key]
        self.drops[config.key] += 1
        blocker = check_drop_limit(config, self.kube.server_time, pending=earlier_drops)
        return (
            replace(entry, notes=(*entry.notes, f"the drop will be delayed: {blocker.message}")) if blocker else entry
        )

    def _check_dependencies(self, resource: Object) -> None:
        """Raise ResourceDenied if the ProviderConfig or another dependency of a resource is denied."""
        reference = resource.spec.get("providerRef") or {}
        namespace, name = reference.get("namespace") or resource.namespace, reference.get("name", "default")
        for each in (Key(PROVIDER_CONFIG.kind, namespace, name), *sorted(self.dependencies[resource.key])):
            if each in self.rejected or any(entry.action is PlanAction.DENY for entry in self.entries.get(each, ())):
                raise ResourceDenied(f"depends on {each}, which is denied")

    def _check_other_manifests(self, key: Key, identities: Sequence[Identity]) -> PlanEntry | None:
        """Return the entry of an observer whose object the plan has yet to create or rename, or None.

        Raises:
            ResourceDenied: Another manifest manages the same object. A stored resource has precedence.
        """
        for identity in (each for each in identities if each in self.resources):
            first = min(self.resources[identity], key=lambda each: (not self.manifests[each].uid, each))
            if key in self.observers:
                is_created = any(each.action is PlanAction.CREATE for each in self.entries.get(first, ()))
                if is_created or first in self.renames.changes:
                    target = KINDS[key.kind].target_for(identity.name)
                    return PlanEntry(key, str(target), PlanAction.NONE, reason=f"observes the object of {first}")
            elif first != key:
                raise ResourceDenied(f"{identity.fqn} is also declared by {first}; remove one of the two")
        return None

    def _check_reserved(self, resource: Object, stored: Object | None, spec: SnowflakeSpec) -> None:
        """Raise ResourceDenied if a field of another manifest sets the binding of a new resource."""
        kind, own = KINDS[resource.kind], self.identities[resource.key]
        if stored or not kind.has_bindings or spec.management_policies.observe_only:
            return
        for identity in (*own, *reservations.declared_by(kind, spec, own)):
            for other in self.reserved.get(identity.hash, ()):
                holder = resource_holder(self.manifests[other])
                # Of two resources of one kind, the first is admitted.
                is_first = other.kind == resource.kind and not other < resource.key
                if not is_first and not takes_reservation(holder, resource_holder(resource), requester_of(resource)):
                    raise ResourceDenied(f"{identity.fqn} is also declared by {other}; remove one of the two")

    async def _without_ceded(
        self, resource: Object, spec: SnowflakeSpec, claim: ClaimSpec, tracked: Mapping[str, str] | None
    ) -> Mapping[str, str] | None:
        """Return the tracked fields without the removed ones that a separate resource has taken over."""
        store, requester = claim_store(self.kube, self.get), requester_of(resource).in_controller()
        wanted = reservations.Wanted.of(KINDS[resource.kind], spec, claim, tracked)
        return (await reservations.reserve(store, wanted, requester, dry_run=True)).without_ceded(tracked)

    async def _resolve(self, kind: Kind, namespace: str, spec: SnowflakeSpec) -> Resolved:
        resolved = await resolve(kind, namespace, spec, self.get)
        if not isinstance(resolved, Resolved):
            raise ResourceDenied(str(resolved))
        return resolved

    async def _dry_run_claim(self, identity: Identity, resolved: Resolved, resource: Object) -> ClaimSpec:
        """Return the claim that the resource has or would get, based on a dry run. Record it in `claimants`.

        Raises:
            ResourceDenied: Another resource holds the claim.
        """
        account = resolved.provider.account
        requested = new_claim(identity, account.name if account else "", resource_holder(resource))
        requester = requester_of(resource).in_controller()
        store = claim_store(self.kube, self.get)
        outcome = await acquire(store, requested, requester, dry_run=True)
        if isinstance(outcome, ClaimConflict | HolderUnknown):
            raise ResourceDenied(describe(outcome, requested.spec.holder, OwnerDetail.FULL))
        self.claimants[identity.hash] = resource.key
        if isinstance(outcome, TransferPending):
            holder = await store.observe_holder(outcome.claim)
            return pass_on(outcome.claim, requested.spec.holder, store.now(), holder.applied)
        is_holder = outcome.claim.spec.holder.is_same(requested.spec.holder)
        return outcome.claim.spec if is_holder else requested.spec

    async def _apply_annotations(
        self, reconcile_input: ReconcileInput, resource: Object, resolved: Resolved
    ) -> ReconcileInput:
        config = await self._get_provider_config(resolved.provider)
        return state.apply_annotations(reconcile_input, resource_holder(resource), resource.annotations, config)

    async def _get_provider_config(self, provider: Provider) -> Object | None:
        return await self.get(PROVIDER_CONFIG.path, provider.namespace, provider.name)


@dataclass(frozen=True, slots=True)
class _DependencyReader:
    """The plan's `DependencyReader`. A referenced resource that is not Ready only adds to `notes`.

    A Secret that the user may not read is added to `unread`, and gets a placeholder with the given `uid`.
    """

    get: ResourceGetter
    logins: LoginResolver
    planned: Collection[Key]
    namespace: str
    notes: list[str]
    uid: str = ""
    unread: set[str] = field(default_factory=set)

    async def read_referenced(self, ref: ResourceRef) -> Object:
        referenced = await self.get(KINDS[ref.kind].resource.path, ref.namespace, ref.name)
        if referenced is None:
            raise ResourceDenied(f"{ref} not found; add its file with --filename or apply it first")
        ready = any(each.type == "Ready" and each.status == "True" for each in get_conditions(referenced))
        if not ready and Key(ref.kind, ref.namespace, ref.name) not in self.planned:
            self.notes.append(f"{ref} is not Ready; the controller will wait for it")
        return referenced

    async def read_secret(self, reference: SecretKeyReference) -> SecretInput:
        try:
            secret = await self.get(SECRETS, self.namespace, reference.name)
        except Forbidden:
            secret, text = Object({}), _SECRET_PLACEHOLDER
        else:
            text = SecretValues(self.namespace, await self.logins.read_secret(self.namespace, reference.name)).text(
                reference
            )
        if secret and not secret.uid and reference.name not in self.unread:
            self.unread.add(reference.name)
            self.notes.append(f"you may not read Secret {reference.name}, so a change of its values is not shown")
        return build_secret_input(reference, text, (secret and secret.uid) or self.uid)


_SECRET_PLACEHOLDER = "unread"  # noqa: S105


def _field_value(resource: Object, tracked_name: str) -> object:
    """Return the value of the spec field that a tracked field, item or attribute belongs to."""
    name = re.split(r"\W", tracked_name, maxsplit=1)[0]
    return resource.parsed(KINDS[resource.kind].spec).model_dump(by_alias=True).get(name)


async def _for_each(operation: Callable[[T], Awaitable[None]], items: Iterable[T]) -> None:
    await run_concurrently([partial(operation, each) for each in items], limit=MAX_CONCURRENT_RESOURCES)


def _plan_identity_change(
    key: Key, held: Claim, identity: Identity, tracked: Mapping[str, str], prepared: PreparedSpec
) -> PlanEntry:
    """Return the entry of a binding that follows its renamed column. Raise ResourceDenied for any other change."""
    if not column_renames.differs_in_column(held.spec.identity.identity, identity):
        raise ResourceDenied(identity_changed_message(held, identity))
    # The admission checks have found the rename in the table's resource.
    changed = hashes.changed_fields(tracked, prepared.field_hashes) - {"usingColumns"}
    action = PlanAction.ALTER if changed else PlanAction.NONE
    return PlanEntry(key, str(KINDS[key.kind].target_for(identity.name)), action, reason="follows its renamed column")


def _query_tag(resource: Object) -> QueryTag:
    return QueryTag(kind=resource.kind, namespace=resource.namespace, name=resource.name, uid=resource.uid)


_ACTIONS: Mapping[type, PlanAction] = {
    Create: PlanAction.CREATE,
    Recreate: PlanAction.RECREATE,
    Update: PlanAction.ALTER,
}

_POSTPONING_REASONS = frozenset({Reason.RECONCILE_PAUSED, Reason.DEPENDENCY_NOT_READY})
"""Reasons that postpone an action without requiring user intervention."""


async def _plan_reconcile(
    resource: Key,
    observer: Observer,
    subject: ReconcileInput,
    login: PlanLogin,
    store: ClaimStore,
    *,
    not_before: float,
    parent_planned: bool,
    force: bool,
) -> PlanEntry:
    """Predict the outcome of reconciling a resource that is not being deleted.

    `parent_planned` means that the same plan creates the object's container. `force` lets a recreation drop the
    contents. Listings that were read after `not_before` are shared.
    """
    if blocked := check_paused(subject.spec):
        return PlanEntry(resource, str(subject), PlanAction.NONE, reason=blocked.message)
    proof = subject.claim.ownership if subject.claim else None
    if proof and observer.settings.role not in (None, login.role):
        observed = await _observe_if_readable(observer, proof, not_before)
    else:
        observed = await _observe(observer, proof, not_before)
    if observed is None:
        return _plan_from_last_applied(resource, observer, subject)

    async def check_recreate(simulated: ReconcileInput) -> Blocked | None:
        if reason := retention_reason(simulated) or simulated.invalid_annotation:
            return Blocked(Reason.DELETE_BLOCKED, f"cannot recreate {simulated}: {reason}")
        return await _check_droppable(observer, simulated, login, store, force=force)

    plan = await dry_run(
        observer,
        subject,
        observed,
        login=CurrentLogin(login.user, login.fingerprint),
        check_recreate=check_recreate,
        force=force,
        parent_planned=parent_planned,
    )
    if plan.blocker:
        postponed = isinstance(plan.decision, Blocked) and plan.blocker.reason in _POSTPONING_REASONS
        action = PlanAction.NONE if postponed else PlanAction.DENY
        return PlanEntry(resource, str(subject), action, reason=plan.blocker.message)
    creates = isinstance(plan.decision, Create | Recreate) and not parent_planned
    adopts = (
        plan.new_proof is not None
        and plan.new_proof.origin == "adopted"
        and (proof is None or proof.created_on != plan.new_proof.created_on)
    )
    return PlanEntry(
        resource,
        str(subject),
        PlanAction.ADOPT if adopts else _ACTIONS.get(type(plan.decision), PlanAction.NONE),
        plan.diffs,
        tuple(each.for_review for each in plan.statements),
        "drift is reported but not corrected" if isinstance(plan.decision, ReportDrift) else "",
        (
            *plan.notes,
            *_cost_notes(subject, plan.decision, plan.diffs),
            *(await _future_owner_warnings(observer) if creates else ()),
        ),
    )


def _cost_notes(subject: ReconcileInput, decision: object, diffs: tuple[FieldDiff, ...]) -> tuple[str, ...]:
    if isinstance(decision, Recreate):
        return (f"when it is recreated, {cost}",) if (cost := subject.kind.recreation_cost) else ()
    return tuple(f"when {each.name} is changed, {each.cost}" for each in diffs if each.cost)


async def _plan_deletion(
    resource: Key,
    observer: Observer,
    subject: ReconcileInput,
    login: PlanLogin,
    store: ClaimStore,
    *,
    force: bool,
    ignore: preflight.RowFilter,
) -> PlanEntry | None:
    """Predict a deletion or the removal of a binding. Return None if there is nothing to remove or keep."""
    decision = decide_deletion(subject, None)
    observed = None
    if isinstance(decision, Observe):
        observed = await observer.observe_ignoring_parent(subject.claim.ownership if subject.claim else None)
        decision = decide_deletion(subject, observed)
    if isinstance(decision, Drop) and isinstance(observed, Observation):
        blocked = await _check_droppable(observer, subject, login, store, force=force, ignore=ignore)
        if blocked is None:
            statements = await preflight.plan_drop(observer, subject.spec, observed, subject.tracked, force=force)
            texts, notes = tuple(each.for_review for each in statements), await _in_use_notes(observer, subject)
            return PlanEntry(resource, str(subject), PlanAction.DROP, statements=texts, notes=notes)
        decision = blocked
        account = subject.claim.identity.account.key if subject.claim else ""
        if has_default_policy(subject) and await retained.retained_blockers(observer, account, store.read):
            reason = "kept, because retained objects depend on it"
            return PlanEntry(resource, str(subject), PlanAction.NONE, reason=reason)
    disable = subject.kind.drop.disable
    if isinstance(decision, Disable) and disable and not check_drop_lockout(subject.kind, subject.target, login.users):
        texts = (disable.statement(subject.target).for_review,)
        return PlanEntry(resource, str(subject), PlanAction.ALTER, statements=texts, reason="kept and disabled")
    if isinstance(decision, Blocked):
        return PlanEntry(resource, str(subject), PlanAction.DENY, reason=f"the drop is blocked: {decision.message}")
    if isinstance(decision, Release) and decision.retained:
        return PlanEntry(resource, str(subject), PlanAction.NONE, reason=decision.message)
    return None


async def _in_use_notes(observer: Observer, subject: ReconcileInput) -> tuple[str, ...]:
    """Name the objects for which Snowflake would refuse the DROP now. Other entries of the plan may detach them."""
    names: list[str] = []
    for blocker in (each for each in subject.kind.drop.blockers if each.enforced_by_snowflake):
        # The query may need a warehouse.
        with suppress(SnowflakeError):
            names += await preflight.list_blocking_objects(observer, blocker)
    outcome = "it is kept instead" if has_default_policy(subject) else "the deletion is blocked"
    return (f"{subject} is in use by {format_names(names)}; if that remains so, {outcome}",) if names else ()


def _plan_from_last_applied(resource: Key, observer: Observer, subject: ReconcileInput) -> PlanEntry:
    """Predict the outcome from the last applied spec, for an object that the role cannot read."""
    note = f"role {observer.settings.role} cannot read the object, so the plan shows spec changes but no drift or SQL"
    reason = f"the manifest changes {', '.join(sorted(subject.changed))}" if subject.changed else ""
    token, written = subject.tokens.valid(subject.claim), subject.written or subject.spec
    recreates = token and token.hashes <= hashes.all_recreation_hashes(subject.kind, written)
    action = PlanAction.RECREATE if recreates else PlanAction.ALTER
    return PlanEntry(resource, str(subject), action if reason else PlanAction.NONE, reason=reason, notes=(note,))


async def _observe(observer: Observer, proof: OwnershipProof | None, not_before: float) -> Observation | Absence:
    try:
        observed = await observer.observe_or_absence("deep", proof, not_before=not_before)
        # A listing from this run is as recent as any other read of the plan.
        return replace(observed, cached=False) if isinstance(observed, Observation) else observed
    except SnowflakeError as error:
        if error.error_class is not ErrorClass.MISSING and not await observer.lacks_column():
            raise
    return await observer.observe_ignoring_parent(proof)


async def _observe_if_readable(
    observer: Observer, proof: OwnershipProof, not_before: float
) -> Observation | Absence | None:
    """Return None if a read-only role cannot read an owned object. That is no reason to predict a failure."""
    try:
        observed = await _observe(observer, proof, not_before)
    except SnowflakeError as error:
        if error.error_class is not ErrorClass.PERMISSION:
            raise
        return None
    if observed is Absence.UNPROVED or (isinstance(observed, Observation) and observed.unreadable):
        return None
    return observed


async def _check_droppable(
    observer: Observer,
    subject: ReconcileInput,
    login: PlanLogin,
    store: ClaimStore,
    *,
    force: bool,
    ignore: preflight.RowFilter | None = None,
) -> Blocked | None:
    blocked = check_drop_lockout(subject.kind, subject.target, login.users)
    if blocked is None and force and subject.claim:
        blocked = check_foreign_claims(subject, await retained.foreign_claims_inside(store, subject.claim))
    return blocked or await preflight.find_drop_blocker(observer, subject, subject.tracked, force=force, ignore=ignore)


async def _future_owner_warnings(observer: Observer) -> tuple[str, ...]:
    owner = await future_owner(observer)
    if owner is None or await inherits_role(observer, owner):
        return ()
    warning = f"a future grant of OWNERSHIP would give the object to role {'.'.join(owner.parts)}"
    return (f"{warning}, and Freehold would not manage it; grant that role to Freehold's role",)
