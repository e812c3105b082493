"""Validate PostgresClusterClasses, count their clusters and block deletion while they are in use."""

from __future__ import annotations

from pydantic import ValidationError

from freehold.admission.subject import Subject
from freehold.admission.validate import spec_error
from freehold.api.annotations import IN_USE
from freehold.api.model import format_validation_error
from freehold.base.text import pluralize
from freehold.kube.errors import NotFound
from freehold.kube.objects import Key, Object
from freehold.postgres.api.cluster_class import CLUSTER_CLASS, PostgresClusterClassSpec, PostgresClusterClassStatus
from freehold.postgres.api.common import CLUSTER_CLASSES
from freehold_controllers.common import finalizers
from freehold_controllers.common.status import READY, ConditionUpdate
from freehold_controllers.postgres.context import PostgresDependencies
from freehold_controllers.postgres.status import PostgresStatusWriter
from freehold_controllers.postgres.watches import list_class_clusters
from freehold_controllers.runtime.worker import Forget, ReconcileOutcome, Result

VALID, INVALID, DELETING = "Valid", "Invalid", "Deleting"
"""Values of `status.phase`."""

_MAX_LISTED_CLUSTERS = 5


class ClusterClassReconciler:
    """Reconciles PostgresClusterClasses."""

    def __init__(self, deps: PostgresDependencies) -> None:
        self._deps = deps

    async def __call__(self, key: Key, _not_before: float) -> ReconcileOutcome:
        """Reconcile one class."""
        deps = self._deps
        try:
            resource = await deps.kube.get(CLUSTER_CLASSES, key.name)
        except NotFound:
            return Forget()
        if not resource.deleting:
            # Add the finalizer before counting, so that clusters created later are protected too.
            resource = await finalizers.add(deps.kube, CLUSTER_CLASSES, resource, deps.manager, IN_USE)
        users = sorted(f"{each.namespace}/{each.name}" for each in await list_class_clusters(deps.kube, resource.name))
        if resource.deleting and not users:
            await finalizers.remove(deps.kube, CLUSTER_CLASSES, resource, deps.manager, IN_USE)
            return Result()
        status = PostgresStatusWriter(deps, CLUSTER_CLASSES, PostgresClusterClassStatus, resource)
        ready = _ready_condition(resource)
        status.conditions[READY] = ready
        status.update(clusters=len(users), phase=VALID if ready.is_true else INVALID)
        if ready.is_true:
            status.update(converged_generation=resource.generation)
        if resource.deleting:
            listed = ", ".join(users[:_MAX_LISTED_CLUSTERS])
            message = f"deletion is blocked by {pluralize(len(users), 'PostgresCluster')} of this class: {listed}"
            status.update(phase=DELETING)
            status.conditions[READY] = ConditionUpdate("False", "InUse", message)
        await status.write()
        return Result()


def _ready_condition(resource: Object) -> ConditionUpdate:
    try:
        finding = spec_error(Subject(CLUSTER_CLASS, resource, resource.parsed(PostgresClusterClassSpec)))
        message = finding.message if finding else ""
    except ValidationError as error:
        message = f"invalid spec: {format_validation_error(error)}"
    if message:
        return ConditionUpdate("False", "InvalidConfiguration", message)
    return ConditionUpdate("True", "Valid", "the class is valid")
