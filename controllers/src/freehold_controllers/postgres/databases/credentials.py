"""Reconcile the role Secrets of a database, their cross-namespace copies and its ConfigMap."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from freehold.kinds.resource import GroupResource
from freehold.kube.objects import CONFIG_MAPS, SECRETS, Object
from freehold.postgres import credentials, placing, role_secrets
from freehold.postgres.common import KeySelector, LocalReference
from freehold.postgres.database import DatabaseDefinition
from freehold.postgres.names import Part
from freehold.postgres.normal_form import Struct
from freehold_controllers.postgres.databases.tenant import Database
from freehold_controllers.postgres.objects import Undone, by_owner


async def secrets(database: Database, entry: DatabaseDefinition) -> None:
    """Reconcile the Secrets of all roles of a database.

    Raises:
        ReconcileError: A user-provided Secret is unusable, or the name of a generated Secret is taken.
    """
    for part, role in role_secrets.parts(entry).items():
        brought = role_secrets.external(entry, part)
        database.secrets[role] = await (
            _brought(database, part, role, brought) if brought else _generated(database, part, role)
        )
        selector = KeySelector(name=brought or database.names.application_secret(part), key="password")
        database.note(**{f"{part}_user_secret_ref": selector})


async def config_map(database: Database, entry: DatabaseDefinition) -> None:
    """Reconcile the ConfigMap of a database.

    Raises:
        ReconcileError: The name is taken, or the cluster's endpoints are unknown.
    """
    host = database.host
    if not host.endpoints:
        raise Undone("ClusterNotReady", f"{host.key} has no ConfigMap: its conditions say why", waits=True)
    wanted = role_secrets.config_map(entry, database.names, host.endpoints, database.owner)
    database.note(config_map_ref=LocalReference(name=(await _bring_about(database, CONFIG_MAPS, wanted)).name))


async def remove(database: Database, *, retained: bool) -> None:
    """Delete our Secrets and ConfigMap, or orphan them if `retained` is set."""
    await remove_secrets(database, ("admin", "rw", "ro"), retained=retained)
    await _remove(database, CONFIG_MAPS, database.names.config_map, database.names.namespace, retained=retained)


async def remove_secrets(database: Database, parts: Iterable[Part], *, retained: bool = False) -> None:
    """Delete our Secrets for the given roles, or orphan them if `retained` is set."""
    names = database.names
    for part in parts:
        await _remove(database, SECRETS, names.role_secret(part), names.cluster_namespace, retained=retained)
        if names.foreign:
            await _remove(database, SECRETS, names.application_secret(part), names.namespace, retained=retained)
        database.note(**{f"{part}_user_secret_ref": None})


async def _brought(database: Database, part: Part, role: str, name: str) -> Object:
    names, host = database.names, database.host
    await host.services.follow_secret(host.key, names.namespace, name)
    live = await host.objects.get(SECRETS, name, names.namespace)
    unusable = credentials.flaw(name, live, role)
    if unusable or live is None:
        raise Undone(unusable.flaw if unusable else credentials.Flaw.MISSING, str(unusable))
    if not names.foreign:
        return live
    return await _bring_about(database, SECRETS, role_secrets.for_server(live, names, part, database.owner))


async def _generated(database: Database, part: Part, role: str) -> Object:
    names, owner = database.names, database.owner
    asked = database.tenant.found.annotations.get(role_secrets.ROTATE)
    password = credentials.password(database.host.services.random)
    wanted = role_secrets.role_secret(names, part, role, password, owner, asked=asked)
    live = await _bring_about(database, SECRETS, wanted, role_secrets.FIELDS)
    if role_secrets.due(live, asked) or credentials.flaw(live.name, live, role):
        live = await database.host.objects.change(SECRETS, live, role_secrets.rotation(live, password, asked))
        database.tell("PasswordRotated", f"role {role} gets a new password")
    if names.foreign:
        await _bring_about(database, SECRETS, role_secrets.for_applications(live, names, part, owner))
    return live


async def _bring_about(
    database: Database, path: GroupResource, wanted: Mapping[str, Any], fields: Struct = role_secrets.COPY_FIELDS
) -> Object:
    live = await database.read(path, wanted["metadata"]["name"], wanted["metadata"]["namespace"])
    return (await database.host.objects.bring_about(path, wanted, fields, by_owner(database.owner), live)).live


async def _remove(database: Database, path: GroupResource, name: str, namespace: str, *, retained: bool) -> None:
    objects = database.host.objects
    live = await objects.get(path, name, namespace)
    if live is not None and (patch := placing.left_behind(live, database.owner)):
        await (objects.change(path, live, patch) if retained else objects.drop(path, live))
