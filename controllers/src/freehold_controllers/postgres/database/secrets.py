"""Reconcile the password Secrets of roles, the Secrets that applications read, and the ConfigMap of a database."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any, get_args

from freehold.api.annotations import DATABASE_LABEL, ROTATE_ANNOTATION
from freehold.api.resource import ResourceType
from freehold.kube.objects import CONFIG_MAPS, SECRETS, Key, Object
from freehold.postgres.api.common import DatabaseNames, KeySelector, LocalReference, RoleType
from freehold.postgres.api.database import ROLE_CLASS, DatabaseDefinition, RoleSecret
from freehold.postgres.cnpg import ownership, secrets
from freehold.postgres.cnpg.diff import Struct
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.postgres.children import child_ownership
from freehold_controllers.postgres.database.context import DatabaseContext
from freehold_controllers.postgres.database.dependent import Dependent

_STATUS_FIELDS = {key: f"{key}_user_secret_ref" for key in get_args(RoleType)}


async def reconcile_secrets(database: DatabaseContext, entry: DatabaseDefinition) -> None:
    """Reconcile the Secrets of a database's roles. Raise `ReconcileError` if one is unusable or its name is taken."""
    errors = []
    for declared in entry.role_secrets:
        # A later role may give up the name that this one waits for.
        try:
            source = await ensure_password_secret(database.parent, database.names, declared)
            database.secrets[declared.role] = source
            name = await ensure_application_secret(database.parent, database.names, declared, source)
            if field := _STATUS_FIELDS.get(declared.key):
                database.update_status(**{field: KeySelector(name=name, key="password")})
        except ReconcileError as error:
            errors.append(error)
    if errors:
        raise errors[0]


async def reconcile_config_map(database: DatabaseContext, entry: DatabaseDefinition) -> None:
    """Reconcile a database's ConfigMap. Raise `ReconcileError` if its name is taken or the endpoints are unknown."""
    cluster = database.cluster
    if not cluster.endpoints:
        raise ReconcileError.waiting("ClusterNotReady", f"{cluster.key} has no ConfigMap", remedy="see its conditions")
    desired = secrets.build_database_config_map(entry, database.names, cluster.endpoints, database.owner)
    config_map = await _ensure_child(database.parent, CONFIG_MAPS, desired)
    database.update_status(config_map_ref=LocalReference(name=config_map.name))


async def remove_connection_objects(database: DatabaseContext, *, retained: bool) -> None:
    """Delete our Secrets and ConfigMap, or orphan them if `retained` is set."""
    names = database.names
    await remove_secrets(database.parent, names, retained=retained)
    database.update_status(**dict.fromkeys(_STATUS_FIELDS.values()))
    if config_map := await database.cluster.children.get(CONFIG_MAPS, names.config_map, names.namespace):
        await _remove_child(database.parent, CONFIG_MAPS, config_map, retained=retained)


async def remove_secrets(resource: Dependent[Any], names: DatabaseNames, *, retained: bool) -> None:
    """Delete our Secrets of a database or PostgresRole, or orphan them if `retained` is set."""
    for secret in await _list_secrets(resource, names):
        proof = resource.claims.record((ROLE_CLASS, secrets.username(secret))).proof
        labels = secrets.retained_role_labels(proof.uid) if proof else None
        await _remove_child(resource, SECRETS, secret, retained=retained, labels=labels)


async def remove_unused_secrets(
    resource: Dependent[Any], names: DatabaseNames, declared: Collection[RoleSecret]
) -> None:
    """Delete our Secrets of undeclared roles, and those that another Secret has replaced."""
    cnpg = resource.cluster.server().cnpg
    in_role_list = {name for secret in declared if (name := cnpg.listed_secret(secret.role))}
    for unused in secrets.unused_secrets(await _list_secrets(resource, names), declared, names, in_role_list):
        await _remove_child(resource, SECRETS, unused, retained=False)


async def _list_secrets(resource: Dependent[Any], names: DatabaseNames) -> list[Object]:
    """Return our Secrets. The label finds them under any name, even if the status was not written."""
    cluster = resource.cluster
    listed: list[Object] = []
    for namespace in sorted({names.namespace, names.cluster_namespace}):
        async with cluster.children.ignore_deleted_namespace(namespace):
            listed += await cluster.deps.kube.list_all(
                SECRETS, namespace, label_selector=f"{DATABASE_LABEL}={names.label}"
            )
    return [each for each in listed if ownership.is_owned_by(each, resource.owner)]


async def read_external_secret(resource: Dependent[Any], declared: RoleSecret, name: str) -> Object:
    """Read and watch a user-provided Secret. Raise `ReconcileError` if it is missing or unusable."""
    key = resource.resource.key
    await resource.cluster.deps.watch_secret(key, key.namespace, name)
    live = await resource.cluster.children.get(SECRETS, name, key.namespace)
    unusable = secrets.check_secret(name, live, declared.role)
    if unusable or live is None:
        raise ReconcileError(unusable.problem if unusable else secrets.SecretProblem.MISSING, str(unusable))
    return live


async def ensure_password_secret(resource: Dependent[Any], names: DatabaseNames, declared: RoleSecret) -> Object:
    """Return the Secret that CloudNativePG reads for a role: a generated one, the user's, or a copy of that."""
    if declared.external is None:
        return await _ensure_generated_secret(resource, names, declared)
    live = await read_external_secret(resource, declared, declared.external.name)
    if not names.cross_namespace:
        return live
    return await _ensure_child(resource, SECRETS, secrets.build_cnpg_copy(live, names, declared, resource.owner))


async def _ensure_generated_secret(resource: Dependent[Any], names: DatabaseNames, declared: RoleSecret) -> Object:
    cluster = resource.cluster
    rotation_token = resource.resource.annotations.get(ROTATE_ANNOTATION)
    password = secrets.generate_password(cluster.deps.random)
    desired = secrets.build_role_secret(names, declared, password, resource.owner, rotation_token=rotation_token)
    live = await _ensure_child(resource, SECRETS, desired, secrets.ROLE_SECRET_FIELDS)
    if secrets.is_rotation_due(live, rotation_token) or secrets.check_secret(live.name, live, declared.role):
        live = await cluster.children.patch(SECRETS, live, secrets.rotation_patch(live, password, rotation_token))
        cluster.deps.record_event(resource.resource, "PasswordRotated", f"rotated the password of role {declared.role}")
    return live


async def ensure_application_secret(
    resource: Dependent[Any], names: DatabaseNames, declared: RoleSecret, source: Object
) -> str:
    """Derive the Secret that applications read from a role's password Secret, and return its name."""
    name = secrets.application_secret_name(declared, names)
    live = await _get_and_watch(resource, SECRETS, name, names.namespace)
    if live is not None and secrets.is_for_other_role(live, names, declared):
        message = f"Secret {name} belongs to another role"
        raise ReconcileError.retrying("OwnershipConflict", message, remedy=f"set {declared.field}.name to another name")
    desired = secrets.build_application_secret(source, names, declared, resource.cluster.hosts, resource.owner)
    await resource.cluster.children.ensure(
        SECRETS, desired, secrets.application_secret_fields(live), child_ownership(resource.owner), live
    )
    return name


async def _get_and_watch(
    resource: Dependent[Any], resource_type: ResourceType, name: str, namespace: str
) -> Object | None:
    """Read an object, and reconcile the resource whenever it changes."""
    resource.cluster.deps.tracker.track(resource.resource.key, Key(resource_type.kind, namespace, name))
    return await resource.cluster.children.get(resource_type, name, namespace)


async def _ensure_child(
    resource: Dependent[Any],
    resource_type: ResourceType,
    desired: Mapping[str, Any],
    fields: Struct = secrets.COPY_FIELDS,
) -> Object:
    live = await _get_and_watch(resource, resource_type, desired["metadata"]["name"], desired["metadata"]["namespace"])
    result = await resource.cluster.children.ensure(
        resource_type, desired, fields, child_ownership(resource.owner), live
    )
    return result.live


async def _remove_child(
    resource: Dependent[Any],
    resource_type: ResourceType,
    live: Object,
    *,
    retained: bool,
    labels: Mapping[str, str] | None = None,
) -> None:
    children = resource.cluster.children
    if patch := ownership.retain_patch(live, resource.owner, labels):
        if retained:
            await children.patch(resource_type, live, patch)
        else:
            await children.delete(resource_type, live)
