"""Adopt the existing objects of a declared database: all of them, or none if that would take anything away."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from freehold.kube.objects import SECRETS
from freehold.postgres.api.database import ROLE_CLASS, DatabaseDefinition
from freehold.postgres.cnpg.secrets import retained_role_labels
from freehold.postgres.sql.adoption import Adoption, RoleFacts, build_roles_query, build_schema_owners_query
from freehold.postgres.sql.catalog import build_object_owners_query, postgres_record
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.postgres.database.claims import CatalogKey, read_proving_claim
from freehold_controllers.postgres.database.context import DatabaseContext
from freehold_controllers.postgres.database.secrets import read_external_secret


async def adopt(database: DatabaseContext, entry: DatabaseDefinition, keys: Sequence[CatalogKey]) -> None:
    """Record the ownership of these objects, or raise `ReconcileError`.

    The error describes the objects and their clients, so the cluster must already allow the namespace to adopt them.
    """
    adoption = await _observe(database, entry, keys)
    if losses := list(adoption.losses()):
        raise ReconcileError.retrying("AdoptionRefused", f"nothing is adopted, because {'; '.join(losses)}")
    # A user may answer an unusable Secret by removing its reference. An adopted role would then lose its password.
    for declared in entry.role_secrets:
        if declared.external:
            await read_external_secret(database.parent, declared, declared.external.name)
    for key in keys:
        await database.claims.record_ownership(key, "adopted")
    database.record_event("ResourcesAdopted", adoption.summary())


async def _observe(database: DatabaseContext, entry: DatabaseDefinition, keys: Sequence[CatalogKey]) -> Adoption:
    server = database.cluster.server()
    status = server.status.before
    roles = {name: RoleFacts(*facts) for name, *facts in await server.primary.query(build_roles_query(entry.name))}
    affected = {name for class_, name in keys if class_ == ROLE_CLASS}
    schema_owners: dict[str, str] = {}
    if database.key in keys and (observed := database.observed):
        affected.add(observed.owner)
        if entry.schemas and observed.can_connect:
            rows = await server.primary.query(build_schema_owners_query(entry.schemas), entry.name)
            schema_owners = {row[0]: row[1] for row in rows}
    object_owners: list[str] = []
    if members := affected.intersection(entry.roles_acting_as_owner):
        rows = await server.primary.query(build_object_owners_query(entry.name, sorted(members)))
        object_owners = [row[0] for row in rows]
    return Adoption(
        entry,
        keys,
        server.observed,
        roles,
        schema_owners=schema_owners,
        retained=[role for role in sorted(affected) if await _was_managed(database, role)],
        neighbors=status.roles_of_other_namespaces(database.owner.namespace),
        created=await _created_roles(database, roles) if database.key in keys else (),
        object_owners=object_owners,
        restored=status.restore is not None,
    )


async def _created_roles(database: DatabaseContext, roles: Mapping[str, RoleFacts]) -> list[str]:
    """Return the idle clients that Freehold created for this namespace. An adopted role may use several databases."""
    created = []
    for role, owner in database.cluster.server().status.before.role_owners.items():
        facts = roles.get(role, RoleFacts())
        if facts.client_roles and facts.idle and owner.namespace == database.owner.namespace:
            claim = await read_proving_claim(database.cluster, (ROLE_CLASS, role))
            proof = postgres_record(claim.spec if claim else None).proof
            if proof and proof.origin == "created":
                created.append(role)
    return created


async def _was_managed(database: DatabaseContext, role: str) -> bool:
    """Return True if the resource has set the role's password and then lost its claim, or if the role was retained.

    A generated Secret alone proves nothing, because it may date from a time when the server was unreachable.
    """
    cluster = database.cluster
    server = cluster.server()
    if role in (database.status.password_versions or ()) and database.claims.record((ROLE_CLASS, role)).proof is None:
        return True
    labels = retained_role_labels(server.observed[ROLE_CLASS, role].uid(server.uid))
    selector = ",".join(f"{label}={value}" for label, value in labels.items())
    return bool(await cluster.deps.kube.list_all(SECRETS, cluster.key.namespace, label_selector=selector))
