from __future__ import annotations

from freehold.postgres.phases import Phase
from freehold_controllers.postgres.databases.tenant import Tenant
from freehold_controllers.postgres.objects import Undone
from freehold_controllers.postgres.report import CONVERGED, PAUSED, READY, Verdict

CLUSTER, CLAIMED, SECRETS, ROLES = "ClusterReady", "Claimed", "SecretsReady", "RolesReady"
DATABASES, PRIVILEGES, CONFIG_MAP, REMOVED = "DatabasesReady", "PrivilegesReady", "ConfigMapsReady", "CleanedUp"
"""Conditions."""


_HOLDS = {
    CLAIMED: ("ClaimsHeld", "no other resource has its databases and roles"),
    SECRETS: ("SecretsCreated", "all roles have their Secrets"),
    ROLES: ("RolesAvailable", "all roles have the passwords of their Secrets"),
    DATABASES: ("DatabasesAvailable", "all databases are as declared"),
    PRIVILEGES: ("PrivilegesGranted", "all privileges are as declared"),
    CONFIG_MAP: ("ConfigMapsCreated", "all databases have their ConfigMaps"),
    REMOVED: ("NothingLeft", "nothing is left of what is no longer declared"),
}
"""Reason and message of each step's condition when it is true."""


def conclude(tenant: Tenant) -> None:
    """Set the conditions and phase from the step results. Conditions of steps that did not run are unchanged."""
    report, state, found = tenant.report, tenant.host.state, tenant.found
    away = state if isinstance(state, Undone) else None
    if away:
        report.undone(CLUSTER, away)
    else:
        report.say(CLUSTER, Verdict(holds=True, reason="ClusterAvailable", message=f"{tenant.host.key} answers"))
    troubles = [each for type_ in _HOLDS if (each := _step(tenant, type_))]
    paused = tenant.stopped is not None and tenant.stopped.reason == PAUSED
    if not paused:
        for database in tenant.databases:
            first = tenant.stopped or next(iter(database.trouble.values()), away)
            database.note(ready=first is None and not database.gone, message=str(first) if first else None)
    report.note(databases=[each.known for each in tenant.databases] or None)
    # Report errors that need user action before those that only need time.
    undone = tenant.stopped or min(troubles, key=lambda each: each.waits, default=away)
    if undone:
        report.undone(CONVERGED, undone)
    else:
        report.say(CONVERGED, Verdict(holds=True, reason="Converged", message="all is as declared"))
        report.note(converged_generation=found.generation)
    usable = not (away or found.deleting) and all(each.known.ready for each in tenant.databases)
    if undone is None or (paused and usable):
        report.say(READY, Verdict(holds=True, reason="DatabasesAvailable", message="all databases can be used"))
        report.note(phase=Phase.READY)
        return
    report.undone(READY, undone)
    waiting = Phase.PENDING if away or paused else Phase.PROVISIONING
    report.note(phase="Deleting" if found.deleting else waiting if undone.waits else Phase.FAILED)
    if report.before.phase in (None, Phase.READY):
        report.note(last_transition_time=tenant.host.services.now.replace(microsecond=0))


def _step(tenant: Tenant, type_: str) -> Undone | None:
    """Set a step's condition from its results for all databases, and return the combined error, if any."""
    troubles = {each.known.name: each.trouble[type_] for each in tenant.databases if type_ in each.trouble}
    if troubles:
        worst = min(troubles.values(), key=lambda each: each.waits)
        message = "; ".join(f"{name}: {each}" for name, each in troubles.items())
        undone = Undone(worst.reason, message, soon=any(each.soon for each in troubles.values()), waits=worst.waits)
        tenant.report.undone(type_, undone)
        return undone
    declared = [each for each in tenant.databases if each.entry]
    if declared and all(type_ in each.passed for each in declared):
        reason, message = _HOLDS[type_]
        tenant.report.say(type_, Verdict(holds=True, reason=reason, message=message))
    return None
