"""Import of an account with a login of the CLI."""

from __future__ import annotations

from collections.abc import Sequence

from freehold.catalog.resolve import claim_store
from freehold.claims.model import Claim
from freehold.cli import console
from freehold.cli.login.progress import show_progress
from freehold.cli.login.session import Login
from freehold.importing.account.claimed import Claimed, read_claimed
from freehold.importing.account.read import NothingSelected, read_account
from freehold.importing.account.scope import ImportScope
from freehold.importing.inventory import Inventory
from freehold.importing.result import ImportResult
from freehold.importing.selection import Selection
from freehold.kube.errors import Forbidden
from freehold.snowflake.provider.config import PROVIDER_CONFIG, RegistrySpec
from freehold.snowflake.registry.declaration import Declaration, find_registry


async def import_account(login: Login, selection: Selection) -> ImportResult:
    """Read the selected part of the account, showing progress on standard error."""
    reader = login.reader
    console.err.print(
        console.escape_unprintable(f"Reading account {reader.session.name} as role {reader.session.role}"), markup=False
    )
    with show_progress() as progress:
        inventory = Inventory(reader, progress)
        claimed = await read_owners(login, inventory)
        scope = ImportScope(reader, selection, inventory, progress, claimed, login.provider_role, login.provider_user)
        try:
            return await read_account(scope)
        except NothingSelected as error:
            raise console.fail(str(error), console.EXIT_USAGE) from error


async def read_owners(login: Login, inventory: Inventory) -> Claimed:
    """Return the account's claims in the cluster, if there is one, and the markers in its registry."""
    return await read_claimed(login.reader, inventory, await _read_claims(login), await _find_registry(login))


async def _read_claims(login: Login) -> Sequence[Claim]:
    if login.cluster is None:
        return ()
    account = login.reader.session.key
    try:
        pages = claim_store(login.cluster).pages()
        return [each async for page in pages for each in page if each.spec.identity.account.key == account]
    except Forbidden:
        console.warning(
            "claimed objects are not skipped, because you may not list claims; ask for freehold-claims-view"
        )
        return ()


async def _find_registry(login: Login) -> RegistrySpec | None:
    if login.provider and login.provider.spec.registry:
        return login.provider.spec.registry
    try:
        configs = await login.cluster.list_all(PROVIDER_CONFIG.path) if login.cluster else ()
    except Forbidden:
        return None
    found = find_registry(configs, None, login.reader.session.key)
    return found.spec if isinstance(found, Declaration) else None
