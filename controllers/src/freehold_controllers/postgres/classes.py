"""Validate PostgresClusterClasses, count their clusters and block deletion while they are in use."""

from __future__ import annotations

from pydantic import ValidationError

from freehold.kube.errors import NotFound
from freehold.kube.objects import Key, Object
from freehold.postgres.clusterclass import CLUSTER_CLASS, PostgresClusterClassSpec, PostgresClusterClassStatus
from freehold.postgres.common import CLUSTER_CLASSES
from freehold.resolve import describe
from freehold_controllers.postgres.dependents import clusters_of
from freehold_controllers.postgres.report import READY, Report, Verdict
from freehold_controllers.postgres.services import Services
from freehold_controllers.reconciler import finalizer
from freehold_controllers.runtime.work import Done, Forget, Result

VALID, INVALID, DELETING = "Valid", "Invalid", "Deleting"
"""Phases."""

_NAMED = 5
"""Maximum number of blocking clusters listed in a message."""


class Classes:
    """Reconciles PostgresClusterClasses."""

    def __init__(self, services: Services) -> None:
        self._services = services

    async def __call__(self, key: Key, _not_before: float) -> Result:
        """Reconcile one class.

        Raises:
            ApiError: An API request failed.
        """
        services = self._services
        try:
            found = await services.kube.get(CLUSTER_CLASSES, key.name)
        except NotFound:
            return Forget()
        if not found.deleting:
            # Add the finalizer before counting, so that clusters created later are protected too.
            found = await finalizer.add(services.kube, CLUSTER_CLASSES, found, services.manager, finalizer.IN_USE)
        users = sorted(f"{each.namespace}/{each.name}" for each in await clusters_of(services.kube, found.name))
        if found.deleting and not users:
            await finalizer.remove(services.kube, CLUSTER_CLASSES, found, services.manager, finalizer.IN_USE)
            return Done()
        report = Report(services, CLUSTER_CLASSES, PostgresClusterClassStatus, found)
        verdict = _verdict(found)
        report.say(READY, verdict)
        report.note(clusters=len(users), phase=VALID if verdict.holds else INVALID)
        if verdict.holds:
            report.note(converged_generation=found.generation)
        if found.deleting:
            named = ", ".join(users[:_NAMED])
            message = f"{len(users)} PostgresClusters still use it, and go first: {named}"
            report.note(phase=DELETING)
            report.say(READY, Verdict(holds=False, reason="InUse", message=message))
        await report.write()
        return Done()


def _verdict(found: Object) -> Verdict:
    try:
        faults = CLUSTER_CLASS.faults(found.parsed(PostgresClusterClassSpec))
    except ValidationError as error:
        faults = (f"the manifest can't be used: {describe(error)}",)
    if faults:
        return Verdict(holds=False, reason="InvalidConfiguration", message="; ".join(faults))
    return Verdict(holds=True, reason="Valid", message="clusters can be of this class")
