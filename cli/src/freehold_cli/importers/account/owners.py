"""The values of useRole that the user of a ProviderConfig cannot use."""

from __future__ import annotations

from dataclasses import dataclass

from freehold.snowflake.access.held import PUBLIC, Principal
from freehold_cli.importers.access.listing import GrantReader
from freehold_cli.importers.reader import AccountReader, Progress
from freehold_cli.importers.result import ImportResult


@dataclass(frozen=True, slots=True)
class MissingRoles:
    """The sorted roles that were not found among those of a user.

    Attributes:
        is_certain: False if some grants could not be read, so that the user may still inherit the roles.
    """

    user: Principal
    roles: tuple[Principal, ...]
    is_certain: bool


async def find_missing_roles(
    reader: AccountReader, progress: Progress, user: str, result: ImportResult
) -> MissingRoles | None:
    """Return the roles in useRole that a user neither has nor inherits, or None if there are none.

    The hierarchy below the user is read only until all roles are found. Raises as `GrantReader` does.
    """
    used = {Principal.role((role,)) for each in result.resources if (role := each.spec.get("useRole"))}
    subject, grants = Principal("USER", (user,)), GrantReader(reader.query, reader.session.role)
    found, latest = {subject, PUBLIC}, {subject, PUBLIC}
    while latest and not used <= found:
        listings = await progress.map("Checking owners", grants.grants_to, sorted(latest))
        granted = (held.granted_role for each in listings for held in each)
        latest = {each for each in granted if each and each.type == "ROLE"} - found
        found |= latest
    return None if used <= found else MissingRoles(subject, tuple(sorted(used - found)), not grants.incomplete)
