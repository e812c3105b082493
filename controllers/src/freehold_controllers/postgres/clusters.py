"""Reconciler for PostgresClusters and their child objects.

Each reconcile uses uncached reads, applies the missing changes and then writes the status. The next reconcile recovers
from a crash between any two steps. A failed step does not block the other steps.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from datetime import timedelta

from pydantic import ValidationError

from freehold.kinds.utility.declaration import KUBERNETES
from freehold.kube.errors import NotFound, NotServed
from freehold.kube.objects import DEFINITIONS, Key, Object
from freehold.postgres import cluster, effective
from freehold.postgres.clusterclass import PostgresClusterClassSpec
from freehold.postgres.common import CLUSTER_CLASSES, CLUSTERS
from freehold.postgres.effective import Effective
from freehold.postgres.ownership import Ownership
from freehold.postgres.phases import Phase, Severity, Standing
from freehold.resolve import describe
from freehold_controllers.postgres import claims, deletion
from freehold_controllers.postgres.adapter import Provisioner
from freehold_controllers.postgres.cluster_pass import Pass
from freehold_controllers.postgres.objects import Objects, Undone
from freehold_controllers.postgres.report import AVAILABLE, CONVERGED, PAUSED, READY, Verdict
from freehold_controllers.postgres.services import Services
from freehold_controllers.reconciler import finalizer
from freehold_controllers.runtime.work import Done, Forget, Result, Unfinished


class Clusters:
    """Reconciles PostgresClusters."""

    def __init__(self, services: Services, provisioner: Provisioner) -> None:
        self._services = services
        self._provisioner = provisioner
        self._objects = Objects(services.kube, services.manager)

    async def __call__(self, key: Key, _not_before: float) -> Result:
        """Reconcile a cluster and then its databases.

        Raises:
            RetryableError: A step failed for a possibly transient cause, which the status reports.
            ApiError: An API request failed.
        """
        try:
            result = await self._cluster(key)
        except Unfinished:
            await self._provisioner.databases(self._services, self._objects, key, Done())
            raise
        return await self._provisioner.databases(self._services, self._objects, key, result)

    async def _cluster(self, key: Key) -> Result:
        services = self._services
        services.following.forget(key)
        try:
            found = await services.kube.get(CLUSTERS, key.name, key.namespace)
        except NotFound:
            return Forget()
        run = Pass(services, self._objects, found)
        if found.deleting:
            return await self._let_go(run)
        stands = await self._pass(run)
        await run.report.write()
        if run.report.again:
            raise Unfinished(f"{key} isn't as declared yet")
        return Done(every=stands.again + timedelta(seconds=1) if stands and stands.again else None)

    async def _let_go(self, run: Pass) -> Result:
        if finalizer.FINALIZER not in run.found.finalizers:
            return Done()
        try:
            if await deletion.let_go(run, self._provisioner):
                return Done()
            run.report.say(READY, Verdict(holds=False, reason="Deleting", message="it is deleted", passes=True))
        except Undone as error:
            run.report.undone(READY, error)
        await run.report.write()
        if run.report.again:
            raise Unfinished(f"{run.key} can't be let go yet")
        return Done()

    async def _pass(self, run: Pass) -> Standing | None:
        try:
            await self._prepare(run)
        except Undone as error:
            run.report.undone(CONVERGED, error)
            return self._tell(run)
        for type_, step in self._provisioner.steps.items():
            try:
                await step(run)
            except Undone as error:
                run.report.undone(type_, error)
        return self._tell(run)

    async def _prepare(self, run: Pass) -> None:
        """Resolve the effective spec, add the finalizer, acquire the claim and check ownership.

        Raises:
            ReconcileError: The resource is invalid, paused or in conflict, or its class or provisioner is missing.
        """
        run.live = await self._provisioned(run)
        run.effective = await self._effective(run)
        if run.spec.paused:
            raise Undone(PAUSED, "spec.paused is true: nothing is changed before it is false again")
        run.report.found = await finalizer.add(self._services.kube, CLUSTERS, run.found, self._services.manager)
        identity = cluster.identity(run.owner.namespace, run.owner.name)
        holder = claims.holder_of(CLUSTERS, run.found)
        run.claim = await claims.hold(self._services, run.key, holder, identity, KUBERNETES.capitalize())
        run.owner = replace(run.owner, claim=claims.reference(run.claim))
        # Check now, so that no child objects are created for a foreign Cluster.
        if run.live is not None and (judgement := run.title.judge(run.live)).ownership is Ownership.TAKEN:
            raise Undone("OwnedByOther", judgement.why)

    async def _provisioned(self, run: Pass) -> Object | None:
        path = self._provisioner.path
        run.follow(DEFINITIONS.kind, path.definition, "")
        try:
            return await run.objects.get(path, run.owner.name, run.owner.namespace)
        except NotServed as error:
            message = f"the API server knows no {path.definition}: install {self._provisioner.name}"
            raise Undone("ProvisionerNotInstalled", message) from error

    async def _effective(self, run: Pass) -> Effective:
        try:
            spec = run.spec
        except ValidationError as error:
            raise Undone("InvalidConfiguration", f"the manifest can't be used: {describe(error)}") from error
        run.follow(CLUSTER_CLASSES.kind, spec.class_, "")
        try:
            class_ = await self._services.kube.get(CLUSTER_CLASSES, spec.class_)
        except NotFound as error:
            message = (
                f"spec.class: there is no PostgresClusterClass {spec.class_}: apply it; this goes on by itself then"
            )
            raise Undone("ClusterClassNotFound", message) from error
        try:
            merged = effective.merge(class_.parsed(PostgresClusterClassSpec), spec)
        except ValidationError as error:
            raise Undone("InvalidConfiguration", f"its class can't be used: {describe(error)}") from error
        if faults := effective.faults(merged, run.owner.name):
            raise Undone("InvalidConfiguration", "; ".join(faults))
        return merged

    def _tell(self, run: Pass) -> Standing | None:
        """Set the phase and the Available, Converged and Ready conditions, and return the cluster's health."""
        report, stands = run.report, self._provisioner.observe(run)
        report.say(AVAILABLE, _available(stands))
        undone = _undone(run, self._provisioner.steps)
        if undone is None and stands is not None and stands.settled:
            message = "the cluster is as declared"
            report.say(CONVERGED, Verdict(holds=True, reason="Converged", message=message))
            report.note(converged_generation=run.found.generation)
        elif undone is None or (undone.passes and stands is not None and not stands.settled):
            # The cluster's health is more informative than a step that is waiting for it.
            report.say(CONVERGED, _unsettled(stands))
        else:
            report.say(CONVERGED, undone)
        ready = _ready(report.verdicts[CONVERGED], stands)
        report.say(READY, ready)
        report.note(phase=_phase(run, stands, converged=report.verdicts[CONVERGED].holds))
        if not ready.holds and (report.before.phase in (None, Phase.READY)):
            report.note(last_transition_time=self._services.now.replace(microsecond=0))
        return stands


def _available(stands: Standing | None) -> Verdict:
    if stands is not None and stands.available:
        return Verdict(holds=True, reason="PrimaryHealthy", message="the primary is healthy")
    return _unsettled(stands)


def _unsettled(stands: Standing | None) -> Verdict:
    if stands is None:
        message = "it has no servers yet"
        return Verdict(holds=False, reason="ClusterNotReady", message=message, passes=True)
    passes = stands.severity is Severity.NONE
    return Verdict(holds=False, reason=stands.reason, message=stands.message, passes=passes)


def _undone(run: Pass, steps: Iterable[str]) -> Verdict | None:
    """Return the first failed step condition, else the first waiting one. Roles are reported by their databases."""
    said = (run.report.verdicts.get(type_) for type_ in (CONVERGED, *steps))
    return min((each for each in said if each and not each.holds), key=lambda each: each.passes, default=None)


def _ready(converged: Verdict, stands: Standing | None) -> Verdict:
    if stands is None or not (converged.holds or converged.reason == PAUSED):
        return converged
    if not stands.available:
        return _unsettled(stands)
    return Verdict(holds=True, reason=stands.reason, message=converged.message)


def _phase(run: Pass, stands: Standing | None, *, converged: bool) -> Phase:
    if run.effective is None:
        return Phase.FAILED
    if stands is None:
        return Phase.PENDING
    return Phase.CONFIGURING if stands.phase is Phase.READY and not converged else stands.phase
