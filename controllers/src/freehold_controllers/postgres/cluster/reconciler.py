"""Reconciler for PostgresClusters and their child objects.

Each reconcile uses uncached reads, applies the missing changes and then writes the status. The next reconcile recovers
from a crash between any two steps. A failed step does not block the other steps.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from pydantic import ValidationError

from freehold.admission.subject import Subject
from freehold.admission.validate import reference_error, spec_error
from freehold.api.annotations import FINALIZER
from freehold.api.common import NOT_FOUND, WaitingFor
from freehold.api.messages import field_error
from freehold.api.model import format_validation_error
from freehold.claims.model import Holder
from freehold.custom_kind import KUBERNETES_ACCOUNT_KEY
from freehold.kube.errors import Forbidden, NotFound, NotServed
from freehold.kube.objects import CUSTOM_RESOURCE_DEFINITIONS, Key, Object
from freehold.postgres.api import cluster, effective
from freehold.postgres.api.cluster_class import PostgresClusterClassSpec
from freehold.postgres.api.common import CLUSTER_CLASSES, CLUSTERS
from freehold.postgres.api.effective import EffectiveSpec
from freehold.postgres.cnpg.ownership import Ownership
from freehold.postgres.cnpg.phases import ClusterHealth, Phase, PhaseSeverity
from freehold_controllers.common import finalizers
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.common.status import READY, ConditionUpdate
from freehold_controllers.postgres import claims
from freehold_controllers.postgres.children import ChildClient
from freehold_controllers.postgres.cluster import data_loss, delete
from freehold_controllers.postgres.cluster.context import ClusterReconcileContext, Provisioner
from freehold_controllers.postgres.context import PostgresDependencies
from freehold_controllers.postgres.schedule import RETRY_INTERVAL
from freehold_controllers.postgres.status import AVAILABLE, CONVERGED, PAUSED
from freehold_controllers.runtime.worker import Forget, ReconcileOutcome, Result, RetryableError
from freehold_controllers.runtime.workqueue import RETRY_BACKOFF


class ClusterReconciler:
    """Reconciles PostgresClusters."""

    def __init__(self, deps: PostgresDependencies, provisioner: Provisioner) -> None:
        self._deps = deps
        self._provisioner = provisioner
        self._children = ChildClient(deps.kube, deps.manager)

    async def __call__(self, key: Key, _not_before: float) -> ReconcileOutcome:
        """Reconcile a cluster and then its databases. Raise `RetryableError` after reporting a transient failure."""
        try:
            result = await self._reconcile_cluster(key)
        except RetryableError:
            await self._provisioner.reconcile_databases(self._deps, self._children, key, Result())
            # The backoff of a failing step, such as a pooler, must not delay the end of a person's access.
            delay = self._deps.tracker.access_delay(key, self._deps.now)
            if delay is None or delay.total_seconds() > RETRY_BACKOFF.maximum:
                raise
            return Result(interval=min(delay, RETRY_INTERVAL))
        return await self._provisioner.reconcile_databases(self._deps, self._children, key, result)

    async def _reconcile_cluster(self, key: Key) -> ReconcileOutcome:
        deps = self._deps
        deps.tracker.forget(key)
        try:
            resource = await deps.kube.get(CLUSTERS, key.name, key.namespace)
        except NotFound:
            return Forget()
        ctx = ClusterReconcileContext(deps, self._children, resource)
        if resource.deleting:
            return await self._finalize(ctx)
        health = await self._run_steps(ctx)
        await ctx.status.write()
        if ctx.status.retry:
            raise RetryableError(f"{key} has not converged yet")
        if health and health.requeue_after:
            ctx.requeue_after(health.requeue_after)
        return Result(interval=ctx.interval)

    async def _finalize(self, ctx: ClusterReconcileContext) -> ReconcileOutcome:
        if FINALIZER not in ctx.resource.finalizers:
            return Result()
        try:
            with claims.translate_unreadable_claims():
                if await delete.finalize_cluster(ctx, self._provisioner):
                    return Result()
            ctx.status.conditions[READY] = ConditionUpdate(
                "False", "Deleting", "the cluster is being deleted", waiting=True
            )
        except ReconcileError as error:
            ctx.status.set_error(READY, error)
        await ctx.status.write()
        if ctx.status.retry:
            raise RetryableError(f"the deletion of {ctx.key} is not complete")
        return Result()

    async def _run_steps(self, ctx: ClusterReconcileContext) -> ClusterHealth | None:
        try:
            with claims.translate_unreadable_claims():
                await self._prepare(ctx)
        except ReconcileError as error:
            ctx.status.set_error(CONVERGED, error)
            return self._summarize(ctx)
        for type_, step in self._provisioner.steps.items():
            try:
                with claims.translate_unreadable_claims():
                    await step(ctx)
            except ReconcileError as error:
                ctx.status.set_error(type_, error)
        return self._summarize(ctx)

    async def _prepare(self, ctx: ClusterReconcileContext) -> None:
        """Resolve the effective spec, add the finalizer, acquire the claim and check ownership."""
        await data_loss.detect_lost_status(ctx)
        ctx.live = await self._read_cluster(ctx)
        ctx.effective = await self._resolve_effective(ctx)
        if ctx.spec.paused:
            raise ReconcileError(PAUSED, "spec.paused is true", remedy="set it to false to resume reconciliation")
        ctx.status.resource = await finalizers.add(self._deps.kube, CLUSTERS, ctx.resource, self._deps.manager)
        identity = cluster.cluster_identity(ctx.owner.namespace, ctx.owner.name)
        holder = Holder.of(CLUSTERS, ctx.resource)
        ctx.claim = await claims.acquire_claim(
            self._deps, ctx.key, holder, identity, KUBERNETES_ACCOUNT_KEY.capitalize()
        )
        ctx.owner = replace(ctx.owner, namespace_uid=await ctx.children.namespace_uid(ctx.owner.namespace))
        # Check now, so that no child objects are created for a Cluster that will not be ours.
        if ctx.live is not None:
            self._require_ownable(ctx, ctx.live)

    def _require_ownable(self, ctx: ClusterReconcileContext, live: Object) -> None:
        check = ctx.ownership_strategy.check(live)
        if check.ownership is Ownership.FOREIGN:
            raise ReconcileError("OwnershipConflict", check.message)
        if check.ownership is not Ownership.ADOPTABLE:
            return
        if refusal := self._provisioner.adoption_refusal(ctx.desired, ctx.owner, live):
            raise ReconcileError("AdoptionRefused", refusal)

    async def _read_cluster(self, ctx: ClusterReconcileContext) -> Object | None:
        resource_type = self._provisioner.resource_type
        ctx.watch(CUSTOM_RESOURCE_DEFINITIONS.kind, resource_type.crd_name, "")
        try:
            return await ctx.children.get(resource_type, ctx.owner.name, ctx.owner.namespace)
        except NotServed as error:
            message = f"CRD {resource_type.crd_name} is not installed"
            raise ReconcileError(
                "ProvisionerNotInstalled", message, remedy=f"install {self._provisioner.name}"
            ) from error
        except Forbidden as error:
            message = f"Freehold has no permissions in namespace {ctx.owner.namespace}, which may have been recreated"
            raise ReconcileError.retrying(
                "Rejected", message, remedy="ask your Freehold administrator to reapply the chart"
            ) from error

    async def _resolve_effective(self, ctx: ClusterReconcileContext) -> EffectiveSpec:
        try:
            spec = ctx.spec
        except ValidationError as error:
            raise ReconcileError("InvalidConfiguration", f"invalid spec: {format_validation_error(error)}") from error
        ctx.watch(CLUSTER_CLASSES.kind, spec.class_, "")
        try:
            class_ = await self._deps.kube.get(CLUSTER_CLASSES, spec.class_)
        except NotFound as error:
            message = field_error("spec.class", f"PostgresClusterClass {spec.class_} not found")
            waiting_for = WaitingFor(kind=CLUSTER_CLASSES.kind, name=spec.class_, reason=NOT_FOUND)
            raise ReconcileError("ClusterClassNotFound", message, "create it", waiting_for=waiting_for) from error
        try:
            merged = effective.merge_with_class(class_.parsed(PostgresClusterClassSpec), spec)
        except ValidationError as error:
            raise ReconcileError(
                "InvalidConfiguration", f"invalid PostgresClusterClass: {format_validation_error(error)}"
            ) from error
        subject = Subject(cluster.CLUSTER, ctx.resource, spec, parents={class_.key: class_})
        # The errors of the merged spec include those of the cluster's own settings, so they are reported first.
        if finding := await reference_error(subject) or spec_error(subject):
            raise ReconcileError("InvalidConfiguration", finding.message)
        return merged

    def _summarize(self, ctx: ClusterReconcileContext) -> ClusterHealth | None:
        """Set the phase and the Available, Converged and Ready conditions, and return the cluster's health."""
        status, health = ctx.status, self._provisioner.observe(ctx)
        status.conditions[AVAILABLE] = _available_condition(health)
        unmet = _first_unmet_condition(ctx, self._provisioner.steps)
        if unmet is None and health is not None and health.settled:
            message = "the cluster is up to date"
            status.set_true(CONVERGED, "Converged", message)
            status.update(converged_generation=ctx.resource.generation)
        elif unmet is None or (unmet.waiting and health is not None and not health.settled):
            # The cluster's health is more informative than a step that is waiting for it.
            status.conditions[CONVERGED] = _unsettled_condition(health)
        else:
            status.conditions[CONVERGED] = unmet
        ready = _ready_condition(status.conditions[CONVERGED], health)
        status.conditions[READY] = ready
        status.update(phase=_compute_phase(ctx, health, converged=status.conditions[CONVERGED].is_true))
        if not ready.is_true and (status.before.phase in (None, Phase.READY)):
            status.update(last_transition_time=self._deps.now.replace(microsecond=0))
        return health


def _available_condition(health: ClusterHealth | None) -> ConditionUpdate:
    if health is not None and health.available:
        return ConditionUpdate("True", "PrimaryHealthy", "the primary is healthy")
    return _unsettled_condition(health)


def _unsettled_condition(health: ClusterHealth | None) -> ConditionUpdate:
    if health is None:
        # A Cluster that is not adopted yet may well have instances.
        message = "Freehold manages no instances of this cluster yet"
        return ConditionUpdate("False", "ClusterNotReady", message, waiting=True)
    waiting = health.severity is PhaseSeverity.NONE
    return ConditionUpdate("False", health.reason, health.message, waiting=waiting)


def _first_unmet_condition(ctx: ClusterReconcileContext, steps: Iterable[str]) -> ConditionUpdate | None:
    """Return the first failed step condition, else the first waiting one. Roles are reported by their databases."""
    conditions = (ctx.status.conditions.get(type_) for type_ in (CONVERGED, *steps))
    return min((each for each in conditions if each and not each.is_true), key=lambda each: each.waiting, default=None)


def _ready_condition(converged: ConditionUpdate, health: ClusterHealth | None) -> ConditionUpdate:
    if health is None or not (converged.is_true or converged.reason == PAUSED):
        return converged
    if not health.available:
        return _unsettled_condition(health)
    return ConditionUpdate("True", health.reason, converged.message)


def _compute_phase(ctx: ClusterReconcileContext, health: ClusterHealth | None, *, converged: bool) -> Phase:
    if ctx.effective is None or ctx.status.conditions[CONVERGED].reason == data_loss.CLUSTER_LOST:
        return Phase.FAILED
    if health is None:
        return Phase.PENDING
    return Phase.CONFIGURING if health.phase is Phase.READY and not converged else health.phase
