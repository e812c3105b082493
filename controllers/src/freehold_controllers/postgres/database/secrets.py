"""Reconcile the role Secrets of a database, their cross-namespace copies and its ConfigMap."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from freehold.api.annotations import ROTATE_ANNOTATION
from freehold.api.resource import ResourceType
from freehold.kube.objects import CONFIG_MAPS, SECRETS, Object
from freehold.postgres.api.common import KeySelector, LocalReference, RoleType
from freehold.postgres.api.database import DatabaseDefinition
from freehold.postgres.cnpg import ownership, secrets
from freehold.postgres.cnpg.diff import Struct
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.postgres.children import child_ownership
from freehold_controllers.postgres.database.context import DatabaseContext


async def reconcile_secrets(database: DatabaseContext, entry: DatabaseDefinition) -> None:
    """Reconcile the Secrets of a database's roles. Raise `ReconcileError` if one is unusable or its name is taken."""
    for role_type, role in secrets.roles_by_type(entry).items():
        external_name = secrets.external_secret_name(entry, role_type)
        database.secrets[role] = await (
            _use_external_secret(database, role_type, role, external_name)
            if external_name
            else _ensure_generated_secret(database, role_type, role)
        )
        selector = KeySelector(name=external_name or database.names.application_secret(role_type), key="password")
        database.update_status(**{f"{role_type}_user_secret_ref": selector})


async def reconcile_config_map(database: DatabaseContext, entry: DatabaseDefinition) -> None:
    """Reconcile a database's ConfigMap. Raise `ReconcileError` if its name is taken or the endpoints are unknown."""
    cluster = database.cluster
    if not cluster.endpoints:
        raise ReconcileError("ClusterNotReady", f"{cluster.key} has no ConfigMap; see its conditions", waiting=True)
    desired = secrets.build_database_config_map(entry, database.names, cluster.endpoints, database.owner)
    database.update_status(
        config_map_ref=LocalReference(name=(await _ensure_child(database, CONFIG_MAPS, desired)).name)
    )


async def remove_connection_objects(database: DatabaseContext, *, retained: bool) -> None:
    """Delete our Secrets and ConfigMap, or orphan them if `retained` is set."""
    await remove_secrets(database, ("admin", "rw", "ro"), retained=retained)
    await _remove_child(database, CONFIG_MAPS, database.names.config_map, database.names.namespace, retained=retained)


async def remove_secrets(database: DatabaseContext, role_types: Iterable[RoleType], *, retained: bool = False) -> None:
    """Delete our Secrets for the given roles, or orphan them if `retained` is set."""
    names = database.names
    for role_type in role_types:
        await _remove_child(database, SECRETS, names.role_secret(role_type), names.cluster_namespace, retained=retained)
        if names.cross_namespace:
            await _remove_child(
                database, SECRETS, names.application_secret(role_type), names.namespace, retained=retained
            )
        database.update_status(**{f"{role_type}_user_secret_ref": None})


async def _use_external_secret(database: DatabaseContext, role_type: RoleType, role: str, name: str) -> Object:
    names, cluster = database.names, database.cluster
    await cluster.deps.watch_secret(database.parent.resource.key, names.namespace, name)
    live = await cluster.children.get(SECRETS, name, names.namespace)
    unusable = secrets.check_secret(name, live, role)
    if unusable or live is None:
        raise ReconcileError(unusable.problem if unusable else secrets.SecretProblem.MISSING, str(unusable))
    if not names.cross_namespace:
        return live
    return await _ensure_child(database, SECRETS, secrets.build_cnpg_copy(live, names, role_type, database.owner))


async def _ensure_generated_secret(database: DatabaseContext, role_type: RoleType, role: str) -> Object:
    names, owner = database.names, database.owner
    rotation_token = database.parent.resource.annotations.get(ROTATE_ANNOTATION)
    password = secrets.generate_password(database.cluster.deps.random)
    desired = secrets.build_role_secret(names, role_type, role, password, owner, rotation_token=rotation_token)
    live = await _ensure_child(database, SECRETS, desired, secrets.ROLE_SECRET_FIELDS)
    if secrets.is_rotation_due(live, rotation_token) or secrets.check_secret(live.name, live, role):
        live = await database.cluster.children.patch(
            SECRETS, live, secrets.rotation_patch(live, password, rotation_token)
        )
        database.record_event("PasswordRotated", f"rotated the password of role {role}")
    if names.cross_namespace:
        await _ensure_child(database, SECRETS, secrets.build_application_copy(live, names, role_type, owner))
    return live


async def _ensure_child(
    database: DatabaseContext,
    resource_type: ResourceType,
    desired: Mapping[str, Any],
    fields: Struct = secrets.COPY_FIELDS,
) -> Object:
    live = await database.get_and_watch(resource_type, desired["metadata"]["name"], desired["metadata"]["namespace"])
    return (
        await database.cluster.children.ensure(resource_type, desired, fields, child_ownership(database.owner), live)
    ).live


async def _remove_child(
    database: DatabaseContext, resource_type: ResourceType, name: str, namespace: str, *, retained: bool
) -> None:
    children = database.cluster.children
    live = await children.get(resource_type, name, namespace)
    if live is not None and (patch := ownership.retain_patch(live, database.owner)):
        await (children.patch(resource_type, live, patch) if retained else children.delete(resource_type, live))
