from __future__ import annotations

from collections.abc import Awaitable, Callable, Hashable, Sequence
from dataclasses import replace
from functools import partial

from freehold import bulk, create_or_alter, fingerprint, planning
from freehold.claims import ClaimSpec
from freehold.identity import Identity, Name, Slot
from freehold.kinds.registry import KINDS
from freehold.kube.objects import Object
from freehold.lifecycle.changes import with_changes
from freehold.lifecycle.decision import (
    PASSES,
    Absence,
    Create,
    Hidden,
    InSync,
    Look,
    Record,
    Recreate,
    Stop,
    Subject,
    Tell,
    Update,
    View,
    Withdraw,
    listed,
)
from freehold.lifecycle.reasons import Reason
from freehold.lifecycle.upkeep import Decision, decide, drifted, paused
from freehold.observation import Depth, Observation
from freehold.snowflake.errors import SnowflakeError
from freehold.snowflake.expansion import SightOf, expand, singles
from freehold.snowflake.precedence import uncovered
from freehold_controllers.reconciler import dropping, finalizer, inputs, naming, references, standstill
from freehold_controllers.reconciler.basis import Basis
from freehold_controllers.reconciler.batch import all_of
from freehold_controllers.reconciler.creation import create, record, with_owner
from freehold_controllers.reconciler.deletion import delete, take_away
from freehold_controllers.reconciler.holding import Holding
from freehold_controllers.reconciler.managed import Managed, asked_now, status_of
from freehold_controllers.reconciler.outcome import Stopped
from freehold_controllers.reconciler.ownership import Owned, at_rest, hold, holds_nothing, let_go, require_recorded
from freehold_controllers.reconciler.provider import Login
from freehold_controllers.reconciler.rehearsal import rehearse
from freehold_controllers.reconciler.remote import Remote
from freehold_controllers.reconciler.report import Found, Report
from freehold_controllers.reconciler.services import Services
from freehold_controllers.reconciler.updating import update

_ROUNDS = 10
"""Maximum number of decisions in one reconcile. An object that keeps changing is retried later."""


class Run:
    """One reconcile of one resource.

    Attributes:
        observed_deep: True if the reconcile made a deep observation.
    """

    def __init__(
        self, services: Services, found: Object, basis: Basis, *, depth: Depth, not_before: float, stuck: str | None
    ) -> None:
        """Initialize the reconcile.

        Args:
            cached: Cached reads so far. A resource that is being deleted must have been read live.
            depth: Observation depth to use if the spec is unchanged.
            not_before: Monotonic time. A shared observation made after it is enough to find the object in sync.
            non_converging_hash: Hash of a spec that earlier updates failed to converge to.
        """
        self._services = services
        self._kind = KINDS[found.key.kind]
        self._basis = basis
        self._depth = depth
        self._not_before = not_before
        self._stuck = stuck
        self.report = Report(services, found, basis)
        self.looked_deep = False

    async def delete(self) -> None:
        """Drop the object if the resource owns it, then remove the finalizer.

        Raises:
            ReconcileError: The deletion is blocked.
            SnowflakeError: Snowflake returned an error or did not respond.
            ConfigurationError: The ProviderConfig cannot be used to log in.
            ApiError: A request to the API server failed.
        """
        found = self.report.found
        managed = Managed.read(found, self._kind)
        self.report.name = status_of(found).fully_qualified_name or managed.object.name
        await delete(self._services, managed)

    async def reconcile(self) -> None:
        """Bring the Snowflake object in line with the spec.

        Raises:
            StaleCache: A write is needed, but the cached reads are stale.
            ReconcileError: The reconcile is blocked.
            SnowflakeError: Snowflake returned an error or did not respond.
            ConfigurationError: The ProviderConfig cannot be used to log in.
            ApiError: A request to the API server failed.
        """
        services, report = self._services, self.report
        # Validate first, so that an invalid or paused resource causes no queries. All steps before the finalizer is
        # added only read, so a crash leaves nothing behind.
        managed = Managed.read(report.found, self._kind)
        if stop := paused(managed.spec):
            raise Stopped(stop)
        # Get the login before resolving names, because an identity includes the verified account.
        login = await services.providers.login(managed.key, *managed.provider, winding_up=False)
        # Check names and permissions before references, so that a denied resource cannot probe what exists.
        resolved = await naming.resolved(services, managed)
        # Hash the spec as written, because the webhook sees only that form.
        spec_hash = fingerprint.spec_hash(self._kind, managed.spec)
        # Resolve references before claiming, so that a waiting resource does not block others.
        managed = await references.resolved(managed, login.account.name, services.get_for(managed.key))
        if not managed.spec.management_policies.observe_only:
            managed = await inputs.resolved(managed, services.secrets)
        report.references = references.verdicts(managed)
        report.applied = fingerprint.applied(self._kind, managed.spec)
        report.applied_hash = fingerprint.applied_hash(report.applied)
        report.name = listed([str(each) for each in resolved.names])
        details = planning.details(self._kind, managed.spec, report.tracked or ())

        def remote_of(name: Name | Slot) -> Remote:
            return services.remote(managed, login, self._kind.target_of(name), details)

        if managed.spec.management_policies.observe_only:
            await self._watch(managed, [remote_of(each) for each in await singles(resolved.names, remote_of)], login)
            return
        owned = await self._own(managed, naming.identities(resolved, login), login, remote_of)
        works: list[Callable[[], Awaitable[Found | None]]] = [
            partial(self._bring_about, managed, remote_of, each, spec_hash)
            for each in owned.holdings
            if not bulk.of(each.spec.identity.identity.name)
        ]
        # Revoke stale bindings after adding the new ones, so that access is never interrupted.
        works += [partial(take_away, services, managed, each) for each in owned.surplus]
        found = await all_of(works)
        if self.looked_deep:
            await self._basis.confirm()
            # All bindings of a resource have the same target, so checking the first is enough.
            report.uncovered(await uncovered(remote_of(resolved.names[0])))
        # Write the status last. After a crash here, the next reconcile finds everything in sync.
        await report.ended(managed.spec, login, [each for each in found if each is not None])

    async def _own(self, managed: Managed, declared: Sequence[Identity], login: Login, sight_of: SightOf) -> Owned:
        """Add the finalizer and acquire the claims for all objects and bindings of the resource."""
        services, report = self._services, self.report
        if not self._basis.confirmed and (owned := at_rest(services, self._basis, managed, declared)):
            return owned
        await self._basis.confirm()
        # Add the finalizer before claiming, so that deletion always releases the claims, even after a crash.
        if not services.read_only:
            report.found = await finalizer.add(services.kube, self._kind.resource.path, report.found, services.manager)
        wanted = await expand(declared, managed.spec, managed.holder, services.store, sight_of, self._not_before)
        # Claim before any write statement, so that two resources never change the same object.
        return await hold(
            services, managed, wanted.identities, login.account.name, ceded=wanted.ceded, read=wanted.read
        )

    async def _bring_about(
        self, managed: Managed, remote_of: Callable[[Name | Slot], Remote], holding: Holding, spec_hash: str
    ) -> Found:
        """Reconcile one object or binding."""
        services, remote = self._services, remote_of(holding.spec.identity.identity.name)
        # Once ownership is recorded, it no longer depends on the owner role.
        if holding.spec.evidence is None:
            await require_recorded(services, managed, holding.spec.identity.identity)
        subject = replace(
            self._subject(managed, remote, holding.spec),
            order=managed.force_new,
            spec_hash=spec_hash,
            # A statement sent just before a crash may still reach Snowflake.
            under_way=dropping.under_way(services, holding.uid, holding.spec, managed),
        )
        if services.read_only:
            return Found(remote.target, *await self._rehearse(managed, remote, subject))
        async with standstill.alone(services, self._kind, holding.spec.identity.identity):
            await standstill.end(remote, holding)
            return Found(remote.target, *await self._converge(managed, remote, holding, subject))

    def _subject(self, managed: Managed, remote: Remote, claim: ClaimSpec | None) -> Subject:
        tracked, applied = self.report.tracked, self.report.applied
        account = claim.identity.account.key if claim else ""
        subject = Subject(
            kind=self._kind,
            spec=managed.spec,
            target=remote.target,
            claim=claim,
            role=remote.role,
            lacking=(account, self._kind.object_type) in self._services.lacking,
            passes=PASSES if self._stuck == self.report.applied_hash else 0,
        )
        return with_changes(subject, tracked, applied)

    async def _watch(self, managed: Managed, remotes: Sequence[Remote], login: Login) -> None:
        """Reconcile an observe-only resource, which holds no claims."""
        report = self.report
        if not holds_nothing(self._services, managed):
            await self._let_go(managed)
        self.looked_deep = self._depth == "deep"
        found = []
        for remote in remotes:
            view = await remote.view(self._depth, not_before=self._not_before)
            decision = decide(self._subject(managed, remote, None), view)
            if isinstance(decision, Stop):
                raise Stopped(decision)
            if isinstance(view, Observation):
                found.append(Found(remote.target, InSync(), view))
        await report.ended(managed.spec, login, found)

    async def _let_go(self, managed: Managed) -> None:
        report = self.report
        await self._basis.confirm()
        # Release the claims before the finalizer. After a crash, the next reconcile finds none and continues.
        if not self._services.read_only and await let_go(self._services, managed):
            path = self._kind.resource.path
            report.found = await finalizer.remove(self._services.kube, path, report.found, self._services.manager)

    async def _rehearse(self, managed: Managed, remote: Remote, subject: Subject) -> tuple[InSync | Tell, Observation]:
        """Observe the object deeply and plan the statements that would be sent."""
        evidence = subject.claim.evidence if subject.claim else None
        self.looked_deep, view = True, await remote.view("deep", evidence)
        self.report.drift[remote.target] = drifted(subject, view)
        return await rehearse(self._services, managed, remote, subject, view)

    async def _converge(
        self, managed: Managed, remote: Remote, holding: Holding, subject: Subject
    ) -> tuple[InSync | Tell, Observation]:
        """Decide, act and observe until the object is in sync.

        After a crash at any step, the claim leads the next reconcile to the same decision or the following one.
        """
        report = self.report
        view: View | None = None
        # On a newly created or adopted object, no difference counts as drift.
        everything = frozenset({*report.applied, *(report.tracked or ())})
        for _ in range(_ROUNDS):
            subject = replace(subject, claim=holding.spec)
            report.drift[remote.target] = drifted(subject, view)
            view = await with_owner(remote, holding.spec, view)
            match await self._decide(subject, view), view:
                case Look(), _:
                    view = await self._look(remote, subject)
                    if view is Absence.UNPROVED and self._services.taken.holds(holding.uid, self._asked(remote)):
                        view = Hidden()
                case Create(), _:
                    # Track fields before sending them, so that a field removed from the spec after a crash is still
                    # reset.
                    await report.track(subject.changed)
                    view = await self._create(managed, remote, holding)
                    unsent = planning.untold_by_create(self._kind, managed.spec)
                    subject = replace(subject, changed=everything, unsent=unsent)
                case Withdraw(), _:
                    # Clear the intent before any ALTER, so that a crash does not leave a wait for a DROP that is over.
                    await holding.withdraw()
                case Recreate(), Observation() as seen:
                    # Check for blockers first, so that a blocked drop leaves no intent.
                    identity = holding.spec.identity.identity
                    await dropping.require_way(self._services, managed, identity, remote, subject)
                    view = await dropping.drop(self._services, managed, holding, remote, seen, "RECREATE")
                case Record(how=how), Observation() as seen:
                    # An ALTER requires proof of ownership, so record it first.
                    before = holding.spec
                    await record(remote, holding, how, seen, force_new=managed.force_new)
                    self._nothing_redefined_yet(holding, before)
                    told_as = (Reason.ADOPTED, "was adopted") if how == "adopted" else (Reason.CREATED, "was created")
                    report.tell(told_as[0], f"{remote.target} {told_as[1]}")
                    subject = replace(subject, changed=everything, unsent=everything)
                    view = await remote.view("deep", holding.spec.evidence)
                case Update() as decided, Observation() as seen:
                    # Track fields first, as for Create. After a crash, the next reconcile applies the rest.
                    await report.track(subject.changed)
                    async with standstill.for_transfer(remote, holding, managed.spec):
                        await self._update(managed, remote, holding, seen, decided)
                    report.updated(decided)
                    # Verify the update with a new observation instead of assuming that it worked.
                    passes = subject.passes + 1
                    tracked = {*report.applied, *create_or_alter.still_tracked(decided.differences, subject.tracked)}
                    subject = replace(subject, tracked=tracked, unsent=frozenset(), passes=passes)
                    view = await remote.view("deep", holding.spec.evidence)
                    if isinstance(view, Observation):
                        await holding.refilled(fingerprint.held(self._kind, view))
                case Stop() as stop, _:
                    raise Stopped(stop)
                case (InSync() | Tell()) as end, Observation() as seen:
                    # A crash or lost response may have left two values of the binding recorded as ours.
                    await holding.refilled(fingerprint.held(self._kind, seen))
                    return end, seen
        raise Stopped(Stop(Reason.RECONCILE_ERROR, f"{remote.target} keeps changing while it is worked on"))

    async def _decide(self, subject: Subject, view: View | None) -> Decision:
        decision = decide(subject, view)
        if not isinstance(decision, Look | InSync):
            await self._basis.confirm()
        return decision

    async def _update(
        self, managed: Managed, remote: Remote, holding: Holding, seen: Observation, decided: Update
    ) -> None:
        held = fingerprint.held(self._kind, seen)
        await holding.refill(held, fingerprint.put(self._kind, managed.spec))
        try:
            await update(self._services, managed, remote, holding, seen, decided)
        except SnowflakeError as error:
            if error.outcome_known:
                await holding.refilled(held)
            raise

    async def _look(self, remote: Remote, subject: Subject) -> View:
        """Make the first observation. A shared result can show that the object is in sync, but cannot justify a write."""
        self.looked_deep = bool(subject.changed) or self._depth == "deep"
        depth: Depth = "deep" if self.looked_deep else "shallow"
        evidence = subject.claim.evidence if subject.claim else None
        view = await remote.view(depth, evidence, not_before=self._not_before)
        if not isinstance(view, Observation) or isinstance(decide(subject, view), InSync):
            return view
        if (self._kind.surroundings or self._kind.disowned) and depth == "shallow":
            self.looked_deep = True
            return await remote.view("deep", evidence)
        return await remote.view(depth, evidence) if view.shared else view

    async def _create(self, managed: Managed, remote: Remote, holding: Holding) -> View:
        report, before = self.report, holding.spec
        if not self._services.attempts.may_create(holding.uid, before.mark, self._kind.statement_limit):
            message = f"a CREATE of {remote.target} by another process may still be under way, which must be over first"
            raise Stopped(Stop(Reason.RECONCILE_ERROR, message, soon=True))
        within = self._services.attempts.within(self._kind.statement_limit)
        view = await create(remote, holding, managed.spec, within=within, force_new=managed.force_new)
        if isinstance(view, Hidden):
            self._services.taken.note(holding.uid, self._asked(remote))
        if holding.spec.evidence != before.evidence:
            self._nothing_redefined_yet(holding, before)
            if before.evidence and not before.intent:
                report.tell(Reason.DRIFT_CORRECTED, f"{remote.target} had disappeared and was created anew")
            else:
                report.tell(Reason.CREATED, f"{remote.target} was created")
        return view

    def _nothing_redefined_yet(self, holding: Holding, before: ClaimSpec) -> None:
        """Record that no CREATE OR ALTER can be in flight for an object that had no owner until now."""
        if before.evidence is None:
            self._services.attempts.over(holding.uid, "CREATE OR ALTER")

    def _asked(self, remote: Remote) -> Hashable:
        """Return the `NameTakenCache` key. A CREATE with an unchanged key is assumed to fail the same way."""
        found = self.report.found
        return found.generation, asked_now(found), remote.role
