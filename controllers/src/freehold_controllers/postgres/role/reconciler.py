"""The steps of a PostgresRole before and after the role list is written, and its status.

Access ends first, before anything can block the resource. It is given last, to a login that is provably ours.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager, suppress

from freehold.api.annotations import ROTATE_ANNOTATION
from freehold.api.notices import Notice
from freehold.base.identity import digest
from freehold.kube.objects import Object
from freehold.postgres.api.consent import Refusal
from freehold.postgres.api.database import ROLE_CLASS, SecretBinding
from freehold.postgres.api.postgres_role import ROLE, EntryStatus, PostgresRoleSpec, role_denial, version_denial
from freehold.postgres.cnpg.roles import RoleIntent
from freehold.postgres.cnpg.secrets import cnpg_secret_name
from freehold.postgres.sql.access_roles import marker
from freehold.postgres.sql.catalog import SERVER
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.postgres.database import lifecycle, lockouts, logins, proofs, secrets
from freehold_controllers.postgres.database.cluster_context import ReachableServer
from freehold_controllers.postgres.role import delete, memberships
from freehold_controllers.postgres.role.context import RoleResource


@contextmanager
def _step(resource: RoleResource) -> Iterator[None]:
    """Record the `ReconcileError` of a step that the later ones do not need."""
    try:
        yield
    except ReconcileError as error:
        resource.errors.append(error)


async def prepare(resource: RoleResource) -> None:
    """Run the steps that precede the role sync. Raise `ReconcileError` if the resource is blocked."""
    await lifecycle.load_claims(resource)
    if await lifecycle.exclude(resource):
        return
    resource.left_behind = resource.resource.deleting and await lifecycle.is_left_behind(resource)
    await lockouts.keep_lockouts(resource)
    if isinstance(resource.cluster.state, ReachableServer) and not resource.cluster.paused:
        await _restore_proof(resource)
        await memberships.revoke_ended_access(resource)
        await memberships.revoke_replication(resource)
    spec = await lifecycle.read_spec(resource, PostgresRoleSpec)
    lifecycle.require_unpaused(resource)
    if resource.resource.deleting:
        await _resolve_deleted_role(resource)
        await delete.prepare_removal(resource)
        return
    await lifecycle.admit(resource, ROLE, spec, tolerated=("RoleOptionNotAllowed",))
    await resource.claims.acquire(resource.key)
    await _request_role(resource, spec)


async def _restore_proof(resource: RoleResource) -> None:
    """Rebuild a lost claim from the marker of the access role. `disabled` needs it, even during a pause."""
    observed = resource.cluster.server().observed
    login = observed.get(resource.key)
    access_role = observed.get((ROLE_CLASS, resource.access_role))
    if login is None or access_role is None or resource.owns_role(resource.name):
        return
    if access_role.comment == marker(resource.resource.key, login.oid):
        with suppress(ReconcileError):
            await resource.claims.acquire(resource.key)
        if await resource.claims.restore_proof(resource.key, login.oid):
            message = f"restored the proof of ownership of role {resource.name}"
            resource.cluster.deps.record_event(resource.resource, "ClaimRestored", message)


async def _resolve_deleted_role(resource: RoleResource) -> None:
    """Record the proof of a role that CloudNativePG created just before the deletion."""
    if isinstance(resource.cluster.state, ReachableServer) and resource.key in resource.claims.held:
        await proofs.resolve_role(resource, resource.key)


async def _request_role(resource: RoleResource, spec: PostgresRoleSpec) -> None:
    cluster = resource.cluster
    server = cluster.server()
    if denial := version_denial(server.observed[SERVER].major_version, cluster.key, spec):
        raise ReconcileError("VersionNotSupported", denial)
    if denial := role_denial(server.spec, cluster.key, resource.resource.namespace, spec):
        resource.errors.append(ReconcileError("RoleOptionNotAllowed", denial))
        if resource.is_ended:
            raise resource.errors[-1]
    if error := await _ownership_error(resource, spec):
        # A blocked resource would keep its item in the role list.
        resource.errors.append(error)
        return
    resource.secret = await secrets.ensure_password_secret(resource, resource.names, spec.role_secret)
    with _step(resource):
        name = await secrets.ensure_application_secret(resource, resource.names, spec.role_secret, resource.secret)
        resource.status.update(binding=SecretBinding(name=name))
    await memberships.ensure_access_role(resource)
    if resource.owns_role(resource.name):
        if resource.applied(resource.key) is None:
            lockouts.record_applied(resource, resource.key)
        await memberships.grant_access(resource)
    elif not (resource.role_limits(resource.name).dropped or resource.claims.recent_failure(resource.key)):
        await resource.claims.record_create_attempt(resource.key)


async def _ownership_error(resource: RoleResource, spec: PostgresRoleSpec) -> ReconcileError | None:
    """Return None if the role is ours or absent. CloudNativePG takes over any role with a listed name."""
    await resource.claims.check_released_limit([resource.key])
    state = await proofs.resolve_role(resource, resource.key)
    logins.require_unlisted(resource, spec.name, cnpg_secret_name(spec.role_secret, resource.names))
    logins.require_unreserved(resource, spec.name, "spec.name")
    if state in logins.UNOWNED_REASONS:
        reason, problem = logins.UNOWNED_REASONS[state]
        return ReconcileError.retrying(reason, f"role {spec.name} {problem}", remedy="drop it, or choose another name")
    return None


def role_intents(resource: RoleResource) -> Iterator[RoleIntent]:
    """Yield the request for the role list, if there is one. Without one, a listed role is released as it is."""
    name = resource.name
    if not resource.dropping and resource.secret is None:
        return
    if resource.may_request(name):
        secret = resource.password_secret(name) or ""
        yield RoleIntent(name, secret, not resource.dropping, resource.owns_role(name), resource.requested_attributes)


async def finish(resource: RoleResource) -> None:
    """Run the steps that follow the role sync."""
    if resource.resource.deleting and not resource.excluded:
        await delete.finish_removal(resource)
    elif resource.secret and resource.spec:
        with _step(resource):
            await logins.require_ready(resource, {resource.name: resource.secret})
            await _record_password_version(resource, resource.secret)
            await logins.require_unchanged(resource, {resource.name: resource.requested_attributes})
        await secrets.remove_unused_secrets(resource, resource.names, [resource.spec.role_secret])


async def _record_password_version(resource: RoleResource, secret: Object) -> None:
    """Record the applied password. A rotation is the answer to a leak, so it also ends the sessions."""
    before = resource.status.before
    token = resource.resource.annotations.get(ROTATE_ANNOTATION)
    rotation = before.last_rotation if token is None else digest(token)
    is_rotated = rotation != before.last_rotation and before.password_version not in (None, secret.resource_version)
    disabled = await logins.disconnect(resource, [resource.name] if is_rotated else [])
    resource.status.update(password_version=secret.resource_version, last_rotation=rotation)
    await logins.restore(resource, disabled)


def summarize_status(resource: RoleResource) -> None:
    """Set the conditions, the phase and the status of the entries. An outage leaves the entries as they were."""
    unreachable = lifecycle.set_cluster_condition(resource)
    notices = resource.status.before.notices or []
    errors = list(resource.errors)
    if unreachable is None:
        errors += resource.entry_errors()
        resource.status.update(databases=list(_entry_statuses(resource)) or None)
        verdicts = resource.verdicts().items()
        expired = [
            f"database {name}: {verdict.message}" for name, verdict in verdicts if verdict.reason == Refusal.EXPIRED
        ]
        notices = [Notice(reason=Refusal.EXPIRED.value, message="; ".join(expired))] if expired else []
    lockouts.report_lockouts(resource, notices)
    errors.sort(key=lambda error: error.is_waiting)
    error = resource.blocked or (ReconcileError.combine(errors) if errors else None)
    was_ready = resource.status.before.converged_generation is not None
    lifecycle.set_outcome(resource, error, ("RoleAvailable", "the role is up to date"), usable=was_ready and not errors)


def _entry_statuses(resource: RoleResource) -> Iterator[EntryStatus]:
    observed = resource.observed_access_role
    held = observed.in_roles if observed else ()
    for name, verdict in resource.verdicts().items():
        levels = resource.offers[name].applied if name in resource.offers else {}
        level = max((level for level, role in levels.items() if role in held), default=None)
        yield EntryStatus(name=name, level=level, message=verdict.message or None)
