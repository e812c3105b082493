"""Create and maintain a declared database: claims, Secrets, roles, the database and its privileges.

CloudNativePG copies templates as the superuser, which can copy any database. This module therefore enforces
PostgreSQL's rule for other roles (see "Template Databases" in the PostgreSQL documentation).
"""

from __future__ import annotations

from collections.abc import Mapping

from freehold.postgres import catalogue, consent, role_secrets, role_status
from freehold.postgres.access import END_SESSIONS, Access
from freehold.postgres.catalogue import Catalogue, Row
from freehold.postgres.common import LocalReference
from freehold.postgres.database import ROLE_CLASS, DatabaseDefinition
from freehold.postgres.database_status import RoleStatus
from freehold.postgres.evidence import Standing
from freehold_controllers.postgres.databases import credentials, templates
from freehold_controllers.postgres.databases.conditions import (
    CLAIMED,
    CONFIG_MAP,
    DATABASES,
    PRIVILEGES,
    ROLES,
    SECRETS,
)
from freehold_controllers.postgres.databases.holdings import Subject
from freehold_controllers.postgres.databases.host import Server
from freehold_controllers.postgres.databases.tenant import Database
from freehold_controllers.postgres.objects import Undone

_NOT_OURS = {
    Standing.FOREIGN: ("ResourceAlreadyExists", "is there already and isn't ours"),
    Standing.REPLACED: ("Replaced", "was dropped and made anew by somebody else"),
}


async def prepare(database: Database, entry: DatabaseDefinition) -> None:
    """Run the steps that precede `sync_roles`. Claims and Secrets are reconciled even if the server is unreachable."""
    answers = isinstance(database.host.state, Server)
    with database.step(CLAIMED):
        for subject in _declared(database, entry):
            await database.holdings.hold(subject)
        await database.keep_listing()
        if answers:
            await _own(database, entry)
    if not database.trouble:
        with database.step(SECRETS):
            await credentials.secrets(database, entry)
    if answers and not database.trouble:
        for role, secret in database.secrets.items():
            if database.holdings.standing((ROLE_CLASS, role)) is not Standing.OURS:
                await database.holdings.mark((ROLE_CLASS, role))
            database.ask(RoleStatus(name=role, secret_ref=LocalReference(name=secret.name), exists=True))


async def finish(database: Database, entry: DatabaseDefinition) -> None:
    """Run the steps that follow `sync_roles`.

    The ConfigMap comes last, so that pods that wait for it start only when the database is usable.
    """
    if SECRETS not in database.passed or not isinstance(database.host.state, Server):
        return
    with database.step(ROLES):
        _require_roles(database)
    if ROLES in database.passed:
        with database.step(DATABASES):
            await _make(database, entry)
    if database.known.database_ref is not None:
        with database.step(CONFIG_MAP):
            await credentials.config_map(database, entry)


def _declared(database: Database, entry: DatabaseDefinition) -> list[Subject]:
    return [database.subject, *((ROLE_CLASS, role) for role in entry.role_fields.values())]


async def _own(database: Database, entry: DatabaseDefinition) -> None:
    """Ensure that the database and its roles are owned or absent, adopting them if allowed.

    CloudNativePG takes over any object with a matching name.
    """
    holdings, requests, subject = database.holdings, database.host.requests, database.subject
    stands = await database.settle()
    if stands[subject] is not Standing.OURS:
        database.note(database_ref=None)
        if rival := requests.rival(database.names, database.owner):
            raise Undone("OwnedByOther", f"it is managed by {rival}: choose another name, or have that let go of it")
        if stands[subject] is not Standing.ABSENT or not holdings.marked(subject):
            # A leftover CloudNativePG Database would alter the database, or create it without a recorded attempt.
            await requests.withdraw(database.names, database.owner)
    if stands[subject] is Standing.VANISHED:
        remedy = (
            "restore it and set adoptionPolicy to adopt, or take it out of the spec and list it anew to have it empty"
        )
        raise Undone("Vanished", f"somebody has dropped it: {remedy}")
    _require_unlisted(database, entry, stands)
    _require_unprivileged(database, entry, stands)
    foreign = [each for each in _declared(database, entry) if stands[each] in _NOT_OURS]
    refusal = consent.not_adoptable(database.host.server().spec, database.host.key, database.owner.namespace, foreign)
    for each in foreign:
        what, (reason, why) = f"{each[0].lower()} {each[1]}", _NOT_OURS[stands[each]]
        if entry.adoption_policy != "adopt":
            raise Undone(reason, f"{what} {why}: choose another name, or set adoptionPolicy to adopt")
        if refusal:
            raise Undone("AdoptionNotAllowed", refusal)
        await holdings.prove(each, "adopted")
        database.tell("ResourcesAdopted", f"{what} was taken over")
    if stands[subject] is Standing.OURS:
        await holdings.intend(subject, drop=False)


def _require_unlisted(database: Database, entry: DatabaseDefinition, stands: Mapping[Subject, Standing]) -> None:
    """Reject roles that another user has listed in the CloudNativePG Cluster. They are never adopted."""
    server = database.host.server()
    said = server.report.before.managed_roles_status
    for part, role in role_secrets.parts(entry).items():
        ours = stands[ROLE_CLASS, role] is Standing.OURS or (said and role in (said.role_owners or ()))
        secret = role_secrets.read_by_server(entry, database.names, part)
        if not ours and server.provisioned.listed(role) not in (None, secret):
            remedy = "choose another name, or have it taken out there"
            raise Undone("OwnedByOther", f"somebody lists role {role} in {server.provisioned.live.key}: {remedy}")


def _require_unprivileged(database: Database, entry: DatabaseDefinition, stands: Mapping[Subject, Standing]) -> None:
    """Reject the adoption of privileged roles.

    CloudNativePG would lock out an administrator. It also sets the new password before it revokes memberships.
    """
    for field, role in entry.role_fields.items():
        if stands[ROLE_CLASS, role] in _NOT_OURS and database.host.server().observed[ROLE_CLASS, role].privileged:
            why = "is there already, with powers over the server or as a member of another role, and isn't adopted so"
            raise Undone("PrivilegedRole", f"{field}: {role} {why}: choose another name, or have these revoked")


def _require_roles(database: Database) -> None:
    server = database.host.server()
    lacking = [
        role
        for role, secret in database.secrets.items()
        if database.holdings.standing((ROLE_CLASS, role)) is not Standing.OURS
        or not server.provisioned.applied(role, secret)
    ]
    if not lacking:
        return
    said = role_status.verdict(database.tenant.role_owner, lacking, server.report.status.managed_roles_status)
    message = f"CloudNativePG sets the password of {', '.join(lacking)}" if said.ready else said.message
    reason = role_status.WAITING if said.ready else said.reason
    raise server.refusal or Undone(reason, message, soon=True, waits=reason == role_status.WAITING)


async def _make(database: Database, entry: DatabaseDefinition) -> None:
    requests, names, owner = database.host.requests, database.names, database.owner
    if refusal := consent.not_installable(database.host.server().spec, database.host.key, entry.extensions):
        raise Undone("ExtensionNotAllowed", refusal)
    found = database.observed
    if found is None:
        templates.require(database.tenant, entry.template)
        await database.holdings.mark(database.subject)
    closed = found is not None and not found.open and entry.allow_connections is False
    progress = await requests.make(entry, names, owner, granted=closed or database.known.database_ref is not None)
    # Wait until CloudNativePG has finished. Grant even if it failed, so that a bad extension does not leave the
    # database open to all roles.
    if found is not None and (progress.done or progress.failed):
        lost: list[str] = []
        with database.step(PRIVILEGES):
            lost = [] if closed else _lost(entry, found.owner, await _grant(database, entry))
            database.note(database_ref=requests.reference(names))
        if lost and progress.done:
            # CloudNativePG reconciles each generation only once, so recreate the Database object.
            await requests.withdraw(names, owner)
            raise Undone("DriftDetected", f"it has lost {', '.join(lost)}, and is asked for anew", waits=True)
        progress = await requests.make(entry, names, owner, granted=database.known.database_ref is not None)
    if progress.failed:
        raise Undone("DatabaseReconcileFailed", progress.message)
    if found is None or not progress.done:
        raise Undone(role_status.WAITING, progress.message or "it isn't there yet", waits=True)


async def _grant(database: Database, entry: DatabaseDefinition) -> Catalogue:
    """Correct the privileges and return the resulting catalog."""
    primary, access = database.host.server().primary, Access.of(entry)

    async def look() -> Catalogue:
        return Catalogue(Row(*each) for each in await primary.rows(catalogue.query(access.schemas), entry.name))

    found = await look()
    if statements := access.mending(found):
        await primary.run(statements, entry.name)
        found = await look()
        if left := access.mending(found):
            raise Undone("PrivilegesGrantFailed", f"this is without effect, or was undone at once: {left[0]}")
        if database.known.database_ref is not None:
            database.tell("PrivilegesRepaired", "; ".join(map(str, statements)))
    if database.known.database_ref is None:
        # Until now, every role in the cluster could connect.
        await primary.run([END_SESSIONS], entry.name)
    return found


def _lost(entry: DatabaseDefinition, owner: str, found: Catalogue) -> list[str]:
    return [
        *([f"its owner {entry.admin_role}"] if owner != entry.admin_role else ()),
        *(f"schema {each}" for each in Access.of(entry).awaited(found)),
        *(f"extension {each}" for each in entry.extensions or () if not found.has_extension(each)),
    ]
