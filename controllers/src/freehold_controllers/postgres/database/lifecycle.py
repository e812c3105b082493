"""The steps that open and close the reconcile of a PostgresDatabase or a PostgresRole."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from typing import Any, TypeVar

from pydantic import ValidationError

from freehold.admission.checks_postgres import stored_namespace_denial
from freehold.admission.subject import Subject
from freehold.admission.validate import reference_error, spec_error
from freehold.api.annotations import is_abandoned
from freehold.api.blocked import BlockedBy
from freehold.api.common import WaitingFor
from freehold.api.messages import field_sentence
from freehold.api.model import format_validation_error
from freehold.claims import rules
from freehold.custom_kind import CustomKind
from freehold.kube.conditions import get_conditions
from freehold.kube.objects import CUSTOM_RESOURCE_DEFINITIONS
from freehold.postgres.api.cluster import PostgresClusterSpec
from freehold.postgres.api.database import (
    DependentSpec,
)
from freehold.postgres.cnpg.phases import Phase
from freehold_controllers.common import finalizers
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.common.reconciler import SETTLE_PERIOD
from freehold_controllers.common.status import READY, ConditionUpdate
from freehold_controllers.postgres.database.dependent import Dependent
from freehold_controllers.postgres.status import CONVERGED, PAUSED

CLUSTER_READY = "ClusterReady"
"""Condition type."""

S = TypeVar("S", bound=DependentSpec)


async def load_claims(resource: Dependent[Any]) -> None:
    """Read the claims that the resource names, or all of its claims if it is being deleted."""
    if resource.resource.deleting:
        await resource.claims.load_all()
    else:
        await resource.claims.load(resource.named_keys)


async def exclude(resource: Dependent[Any], *, has_roles: bool = False) -> bool:
    """Mark a resource as `excluded` and return True if it is. It is then blocked, unless it is being deleted."""
    cluster, obj = resource.cluster, resource.resource
    denial = stored_namespace_denial(cluster.resource, cluster.key, obj.namespace)
    if denial and not resource.claims.held:
        await resource.claims.load_all()
    if denial and not resource.claims.held and not has_roles:
        resource.excluded = True
        resource.blocked = None if obj.deleting else ReconcileError("NamespaceNotAllowed", denial)
    return resource.excluded


async def read_spec(resource: Dependent[Any], model: type[S]) -> S:
    """Return the spec, and read the UID of its namespace. Raise `ReconcileError` if it or the cluster's is invalid."""
    cluster = resource.cluster
    try:
        spec = resource.resource.parsed(model)
        if cluster.resource:
            cluster.resource.parsed(PostgresClusterSpec)
    except ValidationError as error:
        raise ReconcileError("InvalidConfiguration", f"invalid spec: {format_validation_error(error)}") from error
    resource.namespace_uid = await cluster.children.namespace_uid(resource.resource.namespace)
    return spec


def require_unpaused(resource: Dependent[Any]) -> None:
    """Raise `ReconcileError` if the resource or its cluster is paused."""
    cluster = resource.cluster
    if resource.paused:
        paused_field = "spec.paused" if resource.resource.spec.get("paused") else f"spec.paused of {cluster.key}"
        raise ReconcileError.waiting(
            PAUSED,
            field_sentence(paused_field, "is true"),
            remedy="set it to false to resume reconciliation",
            waiting_for=WaitingFor.resource(cluster.key, PAUSED) if cluster.paused else None,
        )


async def admit(resource: Dependent[Any], kind: CustomKind, spec: DependentSpec, tolerated: Collection[str]) -> None:
    """Run the admission checks and add the finalizer. Raise `ReconcileError` unless its reason is `tolerated`."""
    cluster = resource.cluster
    subject = Subject(kind, resource.resource, spec, parents={cluster.key: cluster.resource})
    finding = spec_error(subject) or await reference_error(subject)
    if finding is not None and finding.reason not in tolerated:
        raise ReconcileError(finding.reason or "InvalidConfiguration", finding.message)
    if cluster.resource is None and isinstance(cluster.state, ReconcileError):
        raise cluster.state
    deps = cluster.deps
    resource.status.resource = await finalizers.add(deps.kube, resource.path, resource.resource, deps.manager)


async def is_left_behind(resource: Dependent[Any]) -> bool:
    """Return True if the deletion of a resource must drop nothing. Deleting the CRD uninstalls Freehold."""
    annotations = resource.resource.annotations
    return (
        await resource.cluster.deps.kube.is_deleting(CUSTOM_RESOURCE_DEFINITIONS, resource.path.crd_name)
        or is_abandoned(annotations)
        or rules.transfer_target(resource.claims.holder, annotations) is not None
    )


async def hand_over_claims(resource: Dependent[Any]) -> None:
    """Release the claims of a deleted resource. Those with a proof stay, so that another can reclaim the objects."""
    claims = resource.claims
    await claims.release([key for key in claims.held if resource.cluster.data_gone or not claims.record(key).proof])
    if target := rules.transfer_target(claims.holder, resource.resource.annotations):
        await claims.transfer(target)
    elif not is_abandoned(resource.resource.annotations):
        await claims.mark_released()


def set_cluster_condition(resource: Dependent[Any]) -> ReconcileError | None:
    """Set the condition ClusterReady. Return the reason why the server is unreachable, or None."""
    state = resource.blocked if resource.excluded else resource.cluster.state
    if isinstance(state, ReconcileError):
        resource.status.set_error(CLUSTER_READY, state)
        return state
    resource.status.set_true(CLUSTER_READY, "ClusterAvailable", f"{resource.cluster.key} is available")
    return None


def set_outcome(
    resource: Dependent[Any], error: ReconcileError | None, ready: tuple[str, str], *, usable: bool
) -> None:
    """Set Converged, Ready and the phase. `ready` has the reason and the message of a resource that is ready.

    A paused resource stays ready while it is `usable` and its server is reachable.
    """
    status, obj = resource.status, resource.resource
    if error and error.lacks_dependency and not obj.deleting:
        error = _await_cluster(resource, error)
    if error:
        status.set_error(CONVERGED, error)
    else:
        status.set_true(CONVERGED, "Converged", "the resource is up to date")
        status.update(converged_generation=obj.generation)
    reachable = status.conditions[CLUSTER_READY].is_true
    paused = resource.blocked is not None and resource.blocked.reason == PAUSED
    if error is None or (paused and usable and reachable and not obj.deleting and not resource.namespace_denied):
        # `status.waitingFor` is taken from Ready, and names a paused cluster.
        status.conditions[READY] = ConditionUpdate("True", *ready, waiting_for=error.waiting_for if error else None)
        status.update(phase=Phase.READY)
        return
    status.set_error(READY, error)
    if obj.deleting:
        status.update(phase="Deleting")
    elif error.is_waiting:
        status.update(phase=Phase.PROVISIONING if reachable and not paused else Phase.PENDING)
    else:
        status.update(phase=Phase.FAILED)
    if status.before.phase in (None, Phase.READY):
        status.update(last_transition_time=resource.cluster.deps.now.replace(microsecond=0))


def _await_cluster(resource: Dependent[Any], error: ReconcileError) -> ReconcileError:
    """Retry a missing cluster for `SETTLE_PERIOD`, and then report a failure. Its creation starts a reconcile."""
    conditions = (each for each in get_conditions(resource.resource) if each.type == CLUSTER_READY)
    since = next((each.last_transition_time for each in conditions if each.status == "False"), None)
    if since is None or resource.cluster.deps.now - since < SETTLE_PERIOD:
        return error.with_backoff()
    return replace(error, by=BlockedBy.OVERDUE_DEPENDENCY)
