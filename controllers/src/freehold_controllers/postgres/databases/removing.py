"""Remove a database, or roles that it no longer declares.

The database is dropped first, because its roles own it. The roles follow, then the Secrets and ConfigMap, then the
claims. Objects without proof of ownership are kept.
"""

from __future__ import annotations

from collections.abc import Collection

from freehold.postgres import access, removal
from freehold.postgres.database import ROLE_CLASS, DatabaseDefinition
from freehold.postgres.database_status import RoleStatus
from freehold.postgres.evidence import Standing
from freehold_controllers.postgres.databases import credentials
from freehold_controllers.postgres.databases.tenant import Database
from freehold_controllers.postgres.objects import Undone


async def prepare(database: Database) -> None:
    """Drop an undeclared database and request that its roles be dropped, or retain both. Runs before `sync_roles`.

    Raises:
        ReconcileError: Removal is blocked or still in progress.
    """
    host = database.host
    moved = _moved(database, database.roles)
    drops = not (_retained(database) or host.lost) and any(map(database.holdings.telling, database.subjects))
    if isinstance(host.state, Undone):
        if drops:
            message = f"it can't be dropped now, but can be left by deletionPolicy Retain: {host.state}"
            raise Undone("DeleteBlocked", message, soon=host.state.soon)
    else:
        await database.settle()
    if await host.requests.withdraw(database.names, database.owner) and drops:
        raise Undone("Deleting", "the provisioner lets go of it, so as not to make it anew", waits=True)
    if drops and await _drop(database):
        database.ask(without=moved)
        _call_off(database, database.roles)
    else:
        database.note(roles=None)


async def finish(database: Database) -> None:
    """Delete or retain the Secrets, ConfigMap and claims once the roles are gone. Runs after `sync_roles`.

    Raises:
        ReconcileError: Roles remain.
    """
    await _see_off(database, database.roles)
    retained = _retained(database)
    await credentials.remove(database, retained=retained)
    if not retained:
        await database.holdings.release([database.subject])
    elif not database.tenant.found.deleting and database.subject in database.holdings.held:
        database.tell("Retained", "it is no longer listed, and stays with its roles and Secrets")
    database.gone = True


async def dismiss(database: Database, entry: DatabaseDefinition) -> None:
    """Request the removal of roles that the database no longer declares. Runs before `sync_roles`.

    Their objects are reassigned to the database owner.

    Raises:
        ReconcileError: The server rejected a statement.
    """
    for role in sorted(database.roles.keys() - entry.role_fields.values()):
        if _moved(database, [role]):
            if await _turn_out(database, entry, role):
                database.ask(without=[role])
        elif database.roles[role].exists and await _turn_out(database, entry, role):
            _call_off(database, [role])


async def tidy(database: Database, entry: DatabaseDefinition) -> None:
    """Delete the unused read-only Secret once the retired roles are gone. Runs after `sync_roles`.

    Raises:
        ReconcileError: Roles remain.
    """
    await _see_off(database, _surplus(database))
    if entry.ro_role is None:
        await credentials.remove_secrets(database, ["ro"])


def _retained(database: Database) -> bool:
    return removal.retained(database.known.deletion_policy, database.holdings.evidence(database.subject))


def _surplus(database: Database) -> list[str]:
    return sorted(database.roles.keys() - database.tenant.wanted_roles)


def _ours(database: Database, role: str) -> bool:
    return database.holdings.standing((ROLE_CLASS, role)) is Standing.OURS


def _moved(database: Database, roles: Collection[str]) -> set[str]:
    """Mark and return the former roles that another database of the resource now declares.

    They stay in this database's status while they have privileges here. Only the other database requests them.
    """
    moved = database.tenant.wanted_roles.intersection(roles)
    database.ask(*(RoleStatus(name=each, exists=True) for each in moved))
    return moved


def _call_off(database: Database, roles: Collection[str]) -> None:
    database.ask(*(database.roles[each].model_copy(update={"exists": False}) for each in roles))


async def _turn_out(database: Database, entry: DatabaseDefinition, role: str) -> bool:
    """Remove a role's objects and privileges from a database. Return False if that is not possible yet."""
    server = database.host.server()
    if database.observed is None or not _ours(database, role):
        return True
    # REASSIGN OWNED also transfers databases, including foreign ones.
    if not _ours(database, entry.admin_role) or any(each.owner == role for each in server.observed.values()):
        return False
    await server.primary.run([access.locking_out(role, entry.name)], entry.name)
    await server.primary.run(access.leaving(role, entry.admin_role), entry.name)
    return True


async def _drop(database: Database) -> bool:
    """Drop the database if we own it. Return True if its roles should be dropped too."""
    server, holdings = database.host.server(), database.holdings
    if holdings.standing(database.subject) is Standing.OURS:
        if rival := database.host.requests.rival(database.names, database.owner):
            raise Undone("DeleteBlocked", f"{rival} asks for it, too: delete that, or set deletionPolicy to Retain")
        await holdings.intend(database.subject, drop=True)
        # DROP takes a name, not an OID, so observe again immediately before the statement.
        found = (await server.primary.observe()).get(database.subject)
        if found is None or found != database.observed:
            raise Undone("Deleting", "it has just changed, and is looked at anew", soon=True, waits=True)
        for statement in removal.dropping(database.known.name, template=found.template):
            await server.primary.run([statement])
        database.tell("Dropped", "it was dropped")
    elif database.observed and database.observed.owner in database.roles:
        # A replacement database, perhaps restored from a dump, still needs the roles and Secrets.
        database.note(deletion_policy="Retain")
        return False
    return True


async def _see_off(database: Database, roles: Collection[str]) -> None:
    """Release the claims and requests of roles that the cluster no longer has as ours. Raise if any remain."""
    if not roles:
        return
    server = database.host.server()
    said = server.report.status.managed_roles_status
    left = removal.still_ours(database.tenant.role_owner, roles, said) | {
        each for each in roles if _ours(database, each)
    }
    await database.holdings.release([(ROLE_CLASS, each) for each in roles if each not in left])
    database.ask(without=set(roles) - left)
    for role in sorted(left):
        if database.roles[role].exists:
            raise Undone(
                "Deleting", f"role {role} goes once it owns no database, and this one has its owner", waits=True
            )
        if said and role in (said.failed or ()) and _ours(database, role):
            # CloudNativePG retries only when the Cluster changes, not when the dependent objects are gone.
            try:
                await server.primary.run([removal.dropping_role(role)])
            except Undone as error:
                raise Undone("RoleCleanupBlocked", f"role {role} can't be dropped: {error}", soon=error.soon) from error
    if left:
        raise server.refusal or Undone(
            "Deleting", f"roles are being dropped: {', '.join(sorted(left))}", soon=True, waits=True
        )
