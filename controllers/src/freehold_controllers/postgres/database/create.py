"""Create and maintain a declared database: claims, Secrets, roles, the database and its privileges.

CloudNativePG copies templates as the superuser, which can copy any database. This module therefore enforces
PostgreSQL's rule for other roles (see "Template Databases" in the PostgreSQL documentation). It also refuses the
templates of other tenants, because their functions and triggers would run as the owner of the copy.
"""

from __future__ import annotations

from collections.abc import Mapping

from freehold.api.annotations import ROTATE_ANNOTATION
from freehold.api.blocked import Retry
from freehold.api.messages import field_error
from freehold.api.reasons import Reason
from freehold.audit.write_tag import WriteCause
from freehold.base.identity import digest
from freehold.base.sql import Sql
from freehold.postgres.api.cluster import adoption_denial, extension_denial
from freehold.postgres.api.common import DATABASES, SUPERUSER
from freehold.postgres.api.database import DATABASE_CLASS, ROLE_CLASS, DatabaseDefinition, readable_databases
from freehold.postgres.api.parameters import disabled_extensions
from freehold.postgres.cnpg import roles, secrets
from freehold.postgres.cnpg.database import DEFAULT_TEMPLATE, DatabaseProgress
from freehold.postgres.cnpg.lockouts import connect_id
from freehold.postgres.sql.catalog import Catalog, CatalogObject, OwnershipState
from freehold.postgres.sql.copies import reassign_contents_statements
from freehold.postgres.sql.object_grants import summarize_statements
from freehold.postgres.sql.privileges import DatabaseAccess
from freehold_controllers.common.context import DRIFT_CORRECTIONS
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.postgres.database import logins, proofs
from freehold_controllers.postgres.database.access import (
    check_other_access,
    correct_privileges,
    declared_access,
    grant_maintenance_access,
    read_catalog,
    revoke_maintenance_access,
)
from freehold_controllers.postgres.database.adoption import adopt
from freehold_controllers.postgres.database.claims import CatalogKey, read_proving_claim
from freehold_controllers.postgres.database.cluster_context import ClusterContext, ReachableServer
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
from freehold_controllers.postgres.database.lockouts import record_applied
from freehold_controllers.postgres.database.roles import (
    allowed_options,
    reconcile_parameters,
    request_role,
    requested_attributes,
    require_options_allowed,
)
from freehold_controllers.postgres.database.secrets import reconcile_config_map, reconcile_secrets


async def _require_template_allowed(resource: DatabaseResource, template: str | None) -> None:
    if template is not None and not await may_copy(resource, template):
        raise ReconcileError(
            "TemplateNotAllowed",
            f"template: {template} is neither a database of this resource, nor a template of this namespace or of "
            "the cluster's owner",
            remedy="set isTemplate on it, or remove this database from the spec and add it with another template",
        )


async def may_copy(resource: DatabaseResource, template: str) -> bool:
    """Return True if the resource may use a database as its template."""
    key, cluster = (DATABASE_CLASS, template), resource.cluster
    if resource.claims.ownership_state(key) is OwnershipState.OWNED:
        return True
    observed = cluster.server().observed
    if key not in observed or not observed[key].template:
        return False
    if (namespace := await resource.claims.owning_namespace(key)) is not None:
        return namespace in (resource.resource.namespace, cluster.key.namespace)
    # A retained database, or one that a role with CREATEDB has created, also has no claim.
    owner = observed.get((ROLE_CLASS, observed[key].owner))
    return owner is not None and owner.privileged


async def prepare_database(database: DatabaseContext, entry: DatabaseDefinition) -> None:
    """Run the steps that precede the role sync. Claims and Secrets are reconciled even if the server is unreachable."""
    reachable = isinstance(database.cluster.state, ReachableServer)
    with database.step(CLAIMED):
        for key in _declared_keys(database, entry):
            await database.claims.acquire(key)
        await database.record_retention()
        if reachable:
            # A marker restores a lost proof, which no limit may prevent.
            if not proofs.stored_marker(database):
                await database.claims.check_released_limit(_declared_keys(database, entry))
            await _ensure_ownership(database, entry)
    # Only the server shows whether a role to adopt has a password, so none is generated for it before that.
    may_adopt = entry.adoption_policy == "adopt" and not all(
        map(database.claims.may_own_object, _declared_keys(database, entry))
    )
    if not database.errors and (reachable or not may_adopt):
        with database.step(SECRETS_READY):
            await reconcile_secrets(database, entry)
    # A role loses CREATEDB even after an error, such as a missing Secret.
    if reachable:
        with database.step(CLEANED_UP):
            await revoke_maintenance_access(database, entry.role_fields.values())
    if reachable and not database.errors:
        for role, secret in database.secrets.items():
            await request_role(database, entry, role, secret.name)
        for key in _declared_keys(database, entry):
            if database.parent.applied(key) is None:
                record_applied(database.parent, key)


async def finish_database(database: DatabaseContext, entry: DatabaseDefinition) -> None:
    """Run the steps that follow the role sync.

    The ConfigMap comes last, so that pods that wait for it start only when the database is usable.
    """
    if SECRETS_READY not in database.passed or not isinstance(database.cluster.state, ReachableServer):
        return
    if database.claims.record(database.key).lockouts:
        # CloudNativePG could not work in a database without ALLOW_CONNECTIONS. Only superusers pass this limit.
        entry = entry.model_copy(update={"connection_limit": 0})
    with database.step(ROLES_READY):
        require_options_allowed(database, entry)
        await logins.require_ready(database.parent, database.secrets)
    if ROLES_READY in database.passed:
        with database.step(ROLES_READY):
            await _record_password_versions(database, entry)
        with database.step(DATABASES_READY):
            await _ensure_database(database, entry)
        # Any role can change its own password, which must not stop the repair of privileges.
        with database.step(ROLES_READY):
            await reconcile_parameters(database, entry)
        with database.step(ROLES_READY):
            await grant_maintenance_access(database, filter(database.owns_role, database.secrets))
            requested = {role: requested_attributes(database.parent, role) for role in database.secrets}
            await logins.require_unchanged(database.parent, requested)
    observed = database.observed
    opened = observed is None or observed.connection_limit != 0 or entry.connection_limit == 0
    if database.status.database_ref is not None and opened:
        with database.step(CONFIG_MAPS_READY):
            await reconcile_config_map(database, entry)


def _declared_keys(database: DatabaseContext, entry: DatabaseDefinition) -> list[CatalogKey]:
    return [database.key, *((ROLE_CLASS, role) for role in entry.role_fields.values())]


async def _ensure_ownership(database: DatabaseContext, entry: DatabaseDefinition) -> None:
    """Ensure that the database and its roles are owned or absent, adopting them if allowed.

    CloudNativePG takes over any object with a matching name.
    """
    claims, cnpg_databases, key = database.claims, database.cluster.cnpg_databases, database.key
    states = await proofs.resolve_ownership(database)
    if states[key] is not OwnershipState.OWNED:
        database.update_status(database_ref=None, levels=None)
        if conflict := cnpg_databases.find_conflict(database.names, database.owner):
            raise ReconcileError(
                "OwnershipConflict",
                f"it is managed by {conflict}",
                remedy="choose another name; to adopt it, set databaseReclaimPolicy of that object to retain, and "
                "then delete the object",
            )
        if states[key] is not OwnershipState.ABSENT or not claims.has_create_attempt(key):
            # A leftover CloudNativePG Database would alter the database, or create it without a recorded attempt.
            await cnpg_databases.delete_if_owned(database.names, database.owner)
    if states[key] is OwnershipState.MISSING:
        remedy = (
            "restore it and set adoptionPolicy to adopt, or remove it from the spec and add it again to create "
            "an empty database"
        )
        raise ReconcileError(
            "ExternalObjectMissing", f"it was dropped outside Freehold, or is not in the restored data; {remedy}"
        )
    for secret in entry.role_secrets:
        logins.require_unlisted(database.parent, secret.role, secrets.cnpg_secret_name(secret, database.names))
    _require_unprivileged(database, entry, states)
    for field, role in entry.role_fields.items():
        logins.require_unreserved(database.parent, role, field)
    if foreign := [
        declared for declared in _declared_keys(database, entry) if states[declared] in logins.UNOWNED_REASONS
    ]:
        if entry.adoption_policy != "adopt":
            class_, name = foreign[0]
            reason, problem = logins.UNOWNED_REASONS[states[class_, name]]
            remedy = "choose another name, or set adoptionPolicy to adopt"
            raise ReconcileError(reason, f"{class_.lower()} {name} {problem}", remedy=remedy)
        cluster = database.cluster
        if denial := adoption_denial(cluster.server().spec, cluster.key, database.owner.namespace, foreign):
            raise ReconcileError("AdoptionNotAllowed", denial)
        await adopt(database, entry, foreign)
    if states[key] is OwnershipState.OWNED:
        await claims.set_drop_intent(key, drop=False)


def _require_unprivileged(
    database: DatabaseContext, entry: DatabaseDefinition, states: Mapping[CatalogKey, OwnershipState]
) -> None:
    """Reject the adoption of roles with privileges that are not both declared and allowed.

    CloudNativePG would lock out an administrator. It also sets the new password before it revokes memberships.
    """
    for field, role in entry.role_fields.items():
        if states[ROLE_CLASS, role] not in logins.UNOWNED_REASONS:
            continue
        observed = database.cluster.server().observed[ROLE_CLASS, role]
        declared = entry.role_attributes(role).restricted_to(allowed_options(database), entry.role_fields.values())
        if observed.privileged:
            privileges = "SUPERUSER, CREATEROLE or BYPASSRLS"
            remedy = "choose another name, or revoke that attribute"
        elif observed.attributes.exceeds(declared):
            privileges = str(observed.attributes.beyond(declared))
            remedy = (
                "revoke that, or declare it in roles and allow it in the cluster's spec.allowedRoleOptions; only "
                "memberships in the roles of this database can be declared"
            )
        else:
            continue
        message = field_error(field, f"{role} already exists and cannot be adopted, because it has {privileges}")
        # The remedy can be a statement, which causes no watch event.
        raise ReconcileError.retrying("PrivilegedRole", message, remedy=remedy)


def _require_extensions_usable(cluster: ClusterContext, entry: DatabaseDefinition) -> None:
    server = cluster.server()
    if denial := extension_denial(server.spec, cluster.key, entry):
        raise ReconcileError("ExtensionNotAllowed", denial)
    if disabled := disabled_extensions(entry.extensions or (), server.cnpg.parameter_names):
        remedy = "remove it, or ask the owner of the cluster's class to add it to cnpg.sharedPreloadLibraries"
        raise ReconcileError(
            "ExtensionNotPreloaded", f"extensions: {cluster.key} does not preload {', '.join(disabled)}; {remedy}"
        )


async def _record_password_versions(database: DatabaseContext, entry: DatabaseDefinition) -> None:
    """Record the applied passwords, after terminating the sessions from before a change that ends them."""
    earlier = database.status.password_versions or {}
    versions = {role: secret.resource_version for role, secret in database.secrets.items()}
    changed = [role for role, version in versions.items() if earlier.get(role, version) != version]
    token = database.parent.resource.annotations.get(ROTATE_ANNOTATION)
    rotation = database.status.last_rotation if token is None else digest(token)
    ending = _roles_to_disconnect(entry, changed, rotated=rotation != database.status.last_rotation)
    disabled = await logins.disconnect(database.parent, ending)
    database.update_status(password_versions=versions, last_rotation=rotation)
    await logins.restore(database.parent, disabled)


def _roles_to_disconnect(entry: DatabaseDefinition, changed: list[str], *, rotated: bool) -> list[str]:
    """Return those of the roles with a `changed` Secret whose sessions end.

    A rotation is the answer to a leak, and replaces the generated passwords. Other changes are routine, as when a
    secret manager renews a provided password.
    """
    if entry.sessions_on_rotation is not None:
        return changed if entry.sessions_on_rotation == "Terminate" else []
    return [each.role for each in entry.role_secrets if rotated and each.role in changed and not each.external]


async def _ensure_database(database: DatabaseContext, entry: DatabaseDefinition) -> None:
    _require_extensions_usable(database.cluster, entry)
    if not database.owns_role(entry.admin_role):
        message = f"the owner role {entry.admin_role} was dropped"
        raise ReconcileError(Reason.LOCKOUT_KEPT, message, remedy="see the notice LockoutKept")
    observed = database.observed
    if observed is None:
        raise await _create_database(database, entry)
    if database.claims.record(database.key).lockouts and not observed.can_connect:
        return
    await _reassign_new_copy(database, entry, observed)
    progress = await _update_database(database, entry, observed)
    if progress.failed:
        raise ReconcileError("DatabaseReconcileFailed", progress.message)
    if not progress.done:
        raise ReconcileError.waiting(roles.WAITING_FOR_CNPG, progress.message)


async def _create_database(database: DatabaseContext, entry: DatabaseDefinition) -> ReconcileError:
    """Request an absent database, unless a request has just failed. Return the reason why it does not exist yet."""
    claims, key = database.claims, database.key
    await _require_template_allowed(database.parent, entry.template)
    if not claims.recent_failure(key):
        await claims.record_create_attempt(key)
        await _request_database(database, entry, new=True)
    elif not database.cluster.cnpg_databases.exists(database.names, database.owner):
        # CloudNativePG's finalizer keeps a cancelled request until its last statement has ended.
        await claims.end_create_attempt(key)
    if failure := claims.record(key).failure:
        return ReconcileError.retrying("DatabaseReconcileFailed", failure.message)
    message = "waiting for CloudNativePG to create the database"
    return ReconcileError.waiting(roles.WAITING_FOR_CNPG, message, retry=Retry.BACKOFF)


async def _request_database(
    database: DatabaseContext, entry: DatabaseDefinition, *, new: bool, closed: bool = False
) -> DatabaseProgress:
    granted = closed or database.status.database_ref is not None
    return await database.cluster.cnpg_databases.ensure(
        entry, database.names, database.owner, proofs.build_marker(database), granted=granted, new=new
    )


async def _update_database(
    database: DatabaseContext, entry: DatabaseDefinition, observed: CatalogObject
) -> DatabaseProgress:
    """Correct the settings, privileges and contents of a database that exists."""
    cnpg_databases, new = database.cluster.cnpg_databases, observed.is_new
    # An owner can drop its database. CloudNativePG would then copy the template again, without any check.
    entry = entry.model_copy(update={"template": None})
    if observed.connection_limit == 0 and entry.connection_limit is None:
        # The CloudNativePG Database that set this limit may be gone.
        entry = entry.model_copy(update={"connection_limit": -1})
    closed = not observed.can_connect and entry.allow_connections is False
    progress = await _request_database(database, entry, new=new, closed=closed)
    # Wait until CloudNativePG has finished. Grant even if it failed, so that a bad extension does not leave the
    # database open to all roles.
    if not (progress.done or progress.failed):
        return progress
    drift = [] if new else _setting_drift(entry, observed, granted=database.status.database_ref is not None)
    with database.step(PRIVILEGES_READY):
        access = declared_access(database, entry)
        contents = None if closed else await _ensure_privileges(database, access)
        new = False
        database.update_status(database_ref=cnpg_databases.reference(database.names))
        if contents:
            database.update_status(levels=entry.level_roles)
            drift += _content_drift(entry, access, contents)
            await check_other_access(database, access, contents)
        else:
            database.notices = {}
    if drift and progress.done:
        # CloudNativePG reconciles each generation only once, so recreate the Database object.
        await cnpg_databases.delete_if_owned(database.names, database.owner)
        raise ReconcileError.waiting("DriftDetected", f"restoring {', '.join(drift)}")
    return await _request_database(database, entry, new=new)


async def _reassign_new_copy(database: DatabaseContext, entry: DatabaseDefinition, observed: CatalogObject) -> None:
    """Give the contents of a new copy to the owner role, before that role gets the database.

    The spec does not identify a copy, because a tenant can remove `template`. The request names template0 only after
    the transfer.
    """
    template = database.cluster.cnpg_databases.requested_template(database.names, database.owner)
    if template == DEFAULT_TEMPLATE:
        return
    proof = database.claims.record(database.key).proof
    if not (observed.is_new and observed.owner == SUPERUSER and proof is not None and proof.origin == "created"):
        return
    primary = database.cluster.server().primary
    succession: list[Sql] = []
    if source := await _template_definition(database.cluster, template or entry.template):
        access = declared_access(database, entry)
        succession += access.succession_statements(await read_catalog(primary, access), source)
    transfer = reassign_contents_statements(entry.admin_role, entry.standard_roles.values())
    await primary.execute([*succession, *transfer], database.write_tag, entry.name)


async def _template_definition(cluster: ClusterContext, template: str | None) -> DatabaseDefinition | None:
    """Return the spec entry of the resource that owns a template, or None if no resource declares it."""
    claim = await read_proving_claim(cluster, (DATABASE_CLASS, template)) if template else None
    if claim is None:
        return None
    holder = claim.spec.holder
    resource = await cluster.children.get(DATABASES, holder.name, holder.namespace)
    entries = readable_databases(resource) if resource else ()
    return next((entry for entry in entries if entry.name == template), None)


async def _ensure_privileges(database: DatabaseContext, access: DatabaseAccess) -> Catalog:
    """Correct the privileges and return the resulting catalog."""
    tag = database.write_tag
    observed, statements = await correct_privileges(database.cluster.server(), access, tag)
    for role in {*database.secrets} - access.locked_out:
        database.parent.amend_applied(role, connect=connect_id(database.cluster.server().observed[database.key]))
    if statements and database.status.database_ref is not None:
        database.record_event("PrivilegesRepaired", summarize_statements(statements))
    if statements and tag.cause is WriteCause.DRIFT:
        DRIFT_CORRECTIONS.labels(tag.namespace, tag.kind).inc()
    return observed


def _setting_drift(entry: DatabaseDefinition, observed: CatalogObject, *, granted: bool) -> list[str]:
    settings = {
        "its owner": (entry.admin_role, observed.owner),
        "connectionLimit": (entry.connection_limit, observed.connection_limit),
        "allowConnections": (entry.allow_connections if granted else None, observed.can_connect),
        "isTemplate": (bool(entry.is_template), observed.template),
        "tablespace": (entry.tablespace, observed.tablespace),
    }
    return [f"{name} {declared}" for name, (declared, actual) in settings.items() if declared not in (None, actual)]


def _content_drift(entry: DatabaseDefinition, access: DatabaseAccess, observed: Catalog) -> list[str]:
    return [
        *(f"schema {schema}" for schema in access.drifted_schemas(observed)),
        *(
            f"extension {each.name}"
            for each in entry.declared_extensions
            if not observed.has_extension(each.name, each.schema_, each.version)
        ),
    ]
