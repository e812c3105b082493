from __future__ import annotations

from freehold.postgres.cnpg.phases import Phase
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.common.status import READY
from freehold_controllers.postgres.database.context import DatabaseResource
from freehold_controllers.postgres.status import CONVERGED, PAUSED

CLUSTER_READY, CLAIMED, SECRETS_READY, ROLES_READY = "ClusterReady", "Claimed", "SecretsReady", "RolesReady"
DATABASES_READY, PRIVILEGES_READY, CONFIG_MAPS_READY, CLEANED_UP = (
    "DatabasesReady",
    "PrivilegesReady",
    "ConfigMapsReady",
    "CleanedUp",
)
"""Conditions."""


_SUCCESS_REASONS = {
    CLAIMED: ("ClaimsHeld", "no other resource has its databases and roles"),
    SECRETS_READY: ("SecretsCreated", "all roles have their Secrets"),
    ROLES_READY: ("RolesAvailable", "all roles have the passwords of their Secrets"),
    DATABASES_READY: ("DatabasesAvailable", "all databases are as declared"),
    PRIVILEGES_READY: ("PrivilegesGranted", "all privileges are as declared"),
    CONFIG_MAPS_READY: ("ConfigMapsCreated", "all databases have their ConfigMaps"),
    CLEANED_UP: ("NothingLeft", "nothing is left of what is no longer declared"),
}
"""Reason and message of each step's condition when it is true."""


def summarize_status(resource: DatabaseResource) -> None:
    """Set the conditions and phase from the step results. Conditions of steps that did not run are unchanged."""
    status, state, obj = resource.status, resource.cluster.state, resource.resource
    unreachable = state if isinstance(state, ReconcileError) else None
    if unreachable:
        status.set_error(CLUSTER_READY, unreachable)
    else:
        status.set_true(CLUSTER_READY, "ClusterAvailable", f"{resource.cluster.key} answers")
    errors = [each for type_ in _SUCCESS_REASONS if (each := _set_step_condition(resource, type_))]
    paused = resource.blocked is not None and resource.blocked.reason == PAUSED
    if not paused:
        for database in resource.databases:
            first = resource.blocked or next(iter(database.errors.values()), unreachable)
            database.update_status(ready=first is None and not database.removed, message=str(first) if first else None)
    status.update(databases=[each.status for each in resource.databases] or None)
    # Report errors that need user action before those that only need time.
    error = resource.blocked or min(errors, key=lambda each: each.waiting, default=unreachable)
    if error:
        status.set_error(CONVERGED, error)
    else:
        status.set_true(CONVERGED, "Converged", "all is as declared")
        status.update(converged_generation=obj.generation)
    usable = not (unreachable or obj.deleting) and all(each.status.ready for each in resource.databases)
    if error is None or (paused and usable):
        status.set_true(READY, "DatabasesAvailable", "all databases can be used")
        status.update(phase=Phase.READY)
        return
    status.set_error(READY, error)
    waiting_phase = Phase.PENDING if unreachable or paused else Phase.PROVISIONING
    status.update(phase="Deleting" if obj.deleting else waiting_phase if error.waiting else Phase.FAILED)
    if status.before.phase in (None, Phase.READY):
        status.update(last_transition_time=resource.cluster.deps.now.replace(microsecond=0))


def _set_step_condition(resource: DatabaseResource, type_: str) -> ReconcileError | None:
    """Set a step's condition from its results for all databases, and return the combined error, if any."""
    errors = {each.status.name: each.errors[type_] for each in resource.databases if type_ in each.errors}
    if errors:
        worst = min(errors.values(), key=lambda each: each.waiting)
        message = "; ".join(f"{name}: {each}" for name, each in errors.items())
        error = ReconcileError(
            worst.reason, message, retryable=any(each.retryable for each in errors.values()), waiting=worst.waiting
        )
        resource.status.set_error(type_, error)
        return error
    declared = [each for each in resource.databases if each.entry]
    if declared and all(type_ in each.passed for each in declared):
        reason, message = _SUCCESS_REASONS[type_]
        resource.status.set_true(type_, reason, message)
    return None
