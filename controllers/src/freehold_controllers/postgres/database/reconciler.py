"""The steps of a PostgresDatabase before and after the role list is written, and its status."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress

from freehold.api.blocked import BlockedBy, Retry
from freehold.api.notices import Notice
from freehold.postgres.api.common import ACCESS_ROLE_PREFIX, list_first
from freehold.postgres.api.database import (
    DATABASE,
    DatabaseStatus,
    PostgresDatabaseSpec,
    RoleStatus,
    SecretBinding,
)
from freehold.postgres.cnpg.roles import RoleIntent
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.postgres.database import (
    create,
    delete,
    lifecycle,
    lockouts,
    memberships,
    proofs,
    roles,
)
from freehold_controllers.postgres.database.cluster_context import ReachableServer
from freehold_controllers.postgres.database.context import (
    CLAIMED,
    CLEANED_UP,
    CONFIG_MAPS_READY,
    DATABASES_READY,
    PRIVILEGES_READY,
    ROLES_READY,
    SECRETS_READY,
    DatabaseContext,
    DatabaseResource,
)
from freehold_controllers.postgres.status import PAUSED


async def prepare(resource: DatabaseResource) -> None:
    """Run the steps that precede the role sync. Raise `ReconcileError` if the whole resource is blocked."""
    await lifecycle.load_claims(resource)
    if await lifecycle.exclude(resource, has_roles=any(database.roles for database in resource.databases)):
        resource.databases = []
        return
    await _observe_access(resource)
    spec = await lifecycle.read_spec(resource, PostgresDatabaseSpec)
    await _collect_databases(resource, spec)
    lifecycle.require_unpaused(resource)
    if resource.resource.deleting:
        await _mark_for_removal(resource)
    else:
        # A forbidden extension or role option blocks only its own database, which reports it.
        await lifecycle.admit(resource, DATABASE, spec, tolerated=("ExtensionNotAllowed", "RoleOptionNotAllowed"))
        await resource.checkpoint()
    for database in resource.databases:
        await _prepare_database(database)
    await resource.checkpoint()


async def _observe_access(resource: DatabaseResource) -> None:
    """Run the steps that a paused or invalid resource needs too, so that no access returns or outlasts its end."""
    await lockouts.keep_lockouts(resource)
    for database in resource.databases:
        for role in database.roles.values():
            database.request_roles(role.model_copy(update={"disabled": role.name in resource.disabled_roles or None}))
        if isinstance(resource.cluster.state, ReachableServer):
            with database.step(CLEANED_UP):
                await memberships.track_members(database)


async def _prepare_database(database: DatabaseContext) -> None:
    if database.entry:
        if isinstance(database.cluster.state, ReachableServer):
            roles.mark_former_owner(database, database.entry)
        await create.prepare_database(database, database.entry)
        with database.step(CLEANED_UP):
            await roles.end_revoked_sessions(database)
    if isinstance(database.cluster.state, ReachableServer):
        with database.step(CLEANED_UP):
            await delete.disable_removed_roles(database)
    with database.step(CLEANED_UP):
        if database.entry is None:
            await delete.prepare_removal(database)
        elif _is_manageable(database):
            await delete.retire_roles(database, database.entry)


async def _collect_databases(resource: DatabaseResource, spec: PostgresDatabaseSpec) -> None:
    """Merge the databases in the spec with those recorded in the status and claims."""
    entries = {each.name: each for each in spec.databases}
    known = {each.status.name for each in resource.databases}
    resource.databases += [
        DatabaseContext(resource, DatabaseStatus(name=name, ready=False)) for name in entries if name not in known
    ]
    for database in resource.databases:
        database.entry = entries.get(database.status.name)
        await database.record_retention()


async def _mark_for_removal(resource: DatabaseResource) -> None:
    retain = await lifecycle.is_left_behind(resource) or resource.namespace_denied
    for database in resource.databases:
        if not retain:
            await _restore_claims(database)
        # Recover roles from the claims in case the status lost them.
        _, *role_keys = database.catalog_keys
        missing_roles = (
            each[1] for each in role_keys if resource.claims.may_own_object(each) and each[1] not in database.roles
        )
        database.request_roles(*(RoleStatus(name=role, exists=True) for role in missing_roles))
        database.entry = None
        if retain:
            database.update_status(deletion_policy="Retain")


async def _restore_claims(database: DatabaseContext) -> None:
    """Rebuild the lost claims of a resource that is being deleted. Without them, the database is kept."""
    if database.claims.record(database.key).proof or not isinstance(database.cluster.state, ReachableServer):
        return
    if proofs.stored_marker(database):
        with suppress(ReconcileError):
            for key in database.catalog_keys:
                await database.claims.acquire(key)
            await proofs.resolve_ownership(database)


def _is_manageable(database: DatabaseContext) -> bool:
    """Return True if the server is reachable and the database passed the ownership check."""
    return CLAIMED in database.passed and isinstance(database.cluster.state, ReachableServer)


async def finish(resource: DatabaseResource) -> None:
    """Run the steps that follow the role sync."""
    for database in resource.databases:
        if database.entry:
            await create.finish_database(database, database.entry)
        if CLEANED_UP not in database.errors:
            with database.step(CLEANED_UP):
                if database.entry is None:
                    await delete.finish_removal(database)
                elif _is_manageable(database):
                    await delete.delete_unused_secret(database, database.entry)
    claims = resource.claims
    if not resource.resource.deleting:
        resource.databases = [each for each in resource.databases if not each.removed]
        waiting = any(error.is_waiting for each in resource.databases for error in each.errors.values())
        if not waiting and resource.status.before.converged_generation != resource.resource.generation:
            # Before a generation converges, find the claims that neither the spec nor the status names.
            await claims.load_all()
        # Free retained objects for other resources. Keep unused claims, which admission may have acquired for the next
        # generation.
        needed = {key for each in resource.databases for key in each.catalog_keys}
        await claims.release([each for each in claims.held.keys() - needed if claims.may_own_object(each)])
    elif resource.finalized:
        await lifecycle.hand_over_claims(resource)


def role_intents(resource: DatabaseResource) -> Iterator[RoleIntent]:
    """Yield the requests for the role list."""
    removed = {role for each in resource.databases for role in delete.removed_roles(each)}
    for role in (role for each in resource.databases for role in each.roles.values()):
        if resource.may_request(role.name) and (role.secret_ref or not role.exists):
            secret = role.secret_ref.name if role.secret_ref else ""
            attributes = roles.requested_attributes(resource, role.name)
            yield RoleIntent(
                role.name, secret, role.exists, resource.owns_role(role.name), attributes, role.name not in removed
            )


_SUCCESS_REASONS = {
    CLAIMED: ("ClaimsAcquired", "all databases and roles are claimed by this resource"),
    SECRETS_READY: ("SecretsCreated", "the Secrets of all roles exist"),
    ROLES_READY: ("RolesAvailable", "all role passwords match their Secrets"),
    DATABASES_READY: ("DatabasesAvailable", "all databases are up to date"),
    PRIVILEGES_READY: ("PrivilegesGranted", "all privileges are up to date"),
    CONFIG_MAPS_READY: ("ConfigMapsCreated", "the ConfigMaps of all databases exist"),
    CLEANED_UP: ("CleanupComplete", "no removed database or role is waiting for cleanup"),
}
"""Reason and message of each step's condition when it is true."""


def summarize_status(resource: DatabaseResource) -> None:
    """Set the conditions and phase from the step results. Conditions of steps that did not run are unchanged."""
    status = resource.status
    unreachable = lifecycle.set_cluster_condition(resource)
    errors = [each for type_ in _SUCCESS_REASONS if (each := _set_step_condition(resource, type_))]
    paused = resource.blocked is not None and resource.blocked.reason == PAUSED
    if not paused:
        for database in resource.databases:
            first = resource.blocked or next(iter(database.errors.values()), unreachable)
            database.update_status(ready=first is None and not database.removed, message=str(first) if first else None)
    status.update(databases=[each.status for each in resource.databases] or None, binding=_binding(resource))
    lockouts.report_lockouts(resource, _notices(resource))
    # Report errors that need user action before those that only need time.
    error = resource.blocked or min(errors, key=lambda each: each.is_waiting, default=unreachable)
    usable = all(database.status.ready for database in resource.databases)
    lifecycle.set_outcome(resource, error, ("DatabasesAvailable", "all databases are available"), usable=usable)


def _notices(resource: DatabaseResource) -> list[Notice]:
    """Return one notice for each reason, for all databases. A stored notice stays until all of them are checked."""
    found: dict[str, list[str]] = {}
    declared = [database for database in resource.databases if database.entry]
    for database in declared:
        for reason, message in ((database.notices or {}) | database.other_notices | _disabled_notice(database)).items():
            found.setdefault(reason, []).append(f"{database.status.name}: {message}")
    notices = {reason: Notice(reason=reason, message="; ".join(messages)) for reason, messages in found.items()}
    if resource.blocked or any(database.notices is None for database in declared):
        notices = {notice.reason: notice for notice in resource.status.before.notices or ()} | notices
    # UndeclaredAccess comes first, because it can mean more access than intended.
    return [notices[reason] for reason in sorted(notices, reverse=True)]


def _disabled_notice(database: DatabaseContext) -> dict[str, str]:
    """Return the notice that names the members of disabled roles, because they can still log in with its privileges."""
    server = database.cluster.state
    if not isinstance(server, ReachableServer):
        return {}
    sentences = []
    for role in sorted(database.parent.disabled_roles & database.roles.keys()):
        members = [
            name.removeprefix(ACCESS_ROLE_PREFIX)
            for (_class, name), observed in server.observed.items()
            if role in observed.in_roles
        ]
        remark = f", but its members keep its privileges: {list_first(members)}" if members else ""
        sentences.append(f"role {role} cannot log in{remark}")
    return {"RoleDisabled": "; ".join(sentences)} if sentences else {}


def _binding(resource: DatabaseResource) -> SecretBinding | None:
    """Return the read-write Secret of the first database in the spec, once that database is usable."""
    names = [each.get("name") for each in resource.resource.spec.get("databases") or ()]
    first = next((each.status for each in resource.databases if each.status.name in names[:1]), None)
    if first is None or first.config_map_ref is None or first.rw_user_secret_ref is None:
        return None
    return SecretBinding(name=first.rw_user_secret_ref.name)


def _set_step_condition(resource: DatabaseResource, type_: str) -> ReconcileError | None:
    """Set a step's condition from its results for all databases, and return the combined error, if any."""
    errors = {each.status.name: each.errors[type_] for each in resource.databases if type_ in each.errors}
    if errors:
        worst = min(errors.values(), key=lambda each: each.is_waiting)
        message = "; ".join(f"{name}: {each}" for name, each in errors.items())
        error = ReconcileError(
            worst.reason,
            message,
            waiting_for=worst.waiting_for,
            by=BlockedBy.PROGRESS if worst.is_waiting else BlockedBy.FAILURE,
            retry=Retry.BACKOFF if any(failure.is_retried for failure in errors.values()) else Retry.ON_EVENT,
        )
        resource.status.set_error(type_, error)
        return error
    declared = [each for each in resource.databases if each.entry]
    if declared and all(type_ in each.passed for each in declared):
        reason, message = _SUCCESS_REASONS[type_]
        resource.status.set_true(type_, reason, message)
    return None
