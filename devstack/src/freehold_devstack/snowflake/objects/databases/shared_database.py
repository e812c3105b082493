"""Read-only databases created from another account's share.

See https://docs.snowflake.com/en/sql-reference/sql/create-database and
https://docs.snowflake.com/en/user-guide/data-share-consumers
"""

from freehold_devstack.snowflake.catalog.model import Context
from freehold_devstack.snowflake.catalog.store import ORIGIN, CatalogObject
from freehold_devstack.snowflake.objects.databases.share import consumer_accounts
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Parser, format_name
from freehold_devstack.snowflake.statements.grants.shares import is_imported

LISTING = "LISTING"
"""The property that holds the global name of a listing."""
SAMPLE_SHARE = "SFC_SAMPLES.SAMPLE_DATA"
"""The share of SNOWFLAKE_SAMPLE_DATA, which is never withdrawn."""
_LEGACY_NAME_PARTS = 2
"""Number of parts in the legacy name LOCATOR.SHARE."""
_INAPPLICABLE_SETTINGS = ("TRANSIENT", "DATA_RETENTION_TIME_IN_DAYS", "MAX_DATA_EXTENSION_TIME_IN_DAYS")


def parse_share(parser: Parser) -> str:
    """Parse a share name of the form ORGANIZATION.ACCOUNT.SHARE.

    Raises:
        SqlError: 000002 for the legacy form LOCATOR.SHARE.
    """
    start = parser.token
    name = parser.name(parts=3)
    if len(name) == _LEGACY_NAME_PARTS:
        raise errors.unsupported("FROM SHARE with the locator of an account")
    if len(name) < _LEGACY_NAME_PARTS:
        raise parser.unexpected(start)
    return format_name(name)


def from_listing(context: Context, draft: CatalogObject) -> CatalogObject:
    """Return the record of a new database, with the listing's share as its origin.

    Raises:
        SqlError: 002003 if the seed does not give this account the listing, or an error of `check_import`.
    """
    listing = str(draft.properties[LISTING])
    share = dict(context.identity.listings).get(listing)
    if share is None:
        raise context.missing(LISTING, listing)
    draft = draft.with_properties({ORIGIN: share})
    check_import(context, draft, "IMPORT LISTING")
    return draft


def check_import(context: Context, draft: CatalogObject, privilege: str = "IMPORT SHARE") -> None:
    """Check that a new database can be created from its share.

    Raises:
        SqlError: 003001 without the privilege, 002003 if the share does not exist or is not shared with this account,
            000002 for an inapplicable setting, 999999 if the share is already imported.
    """
    context.require(privilege, context.catalog.account, primary_only=True)
    share = str(draft.properties[ORIGIN])
    if not _is_shared_with_account(context, share):
        raise context.missing("SHARE", share)
    for name in _INAPPLICABLE_SETTINGS:
        if draft.properties.get(name) or name in draft.parameters:
            raise errors.unsupported(f"{name} of a database from a share")
    for database in context.catalog.members("DATABASE"):
        if database.properties.get(ORIGIN) == share and database.name != draft.name:
            raise errors.unnumbered(f"Share '{share}' is already imported as database '{database.name}'.")


def check_alterable(database: CatalogObject, specified: frozenset[str]) -> None:
    """Reject setting anything except the comment on an imported database."""
    if is_imported(database) and specified - {"COMMENT"}:
        raise errors.unnumbered(f"Database '{database.name}' is imported from a share: only its comment can be set.")


def check_writable(context: Context, database: CatalogObject) -> None:
    """Reject changes inside an imported database. No role has the privileges for them."""
    if is_imported(database):
        raise context.insufficient("CREATE SCHEMA", database)


def origin(context: Context, database: CatalogObject) -> str:
    """Return the `origin` column of SHOW DATABASES."""
    return "<revoked>" if _is_withdrawn(context, database) else str(database.properties.get(ORIGIN) or "")


def check_readable(context: Context, database: CatalogObject) -> None:
    """Raise 003030 if the provider has withdrawn the share of a database."""
    if _is_withdrawn(context, database):
        raise errors.share_unavailable()


def _is_withdrawn(context: Context, database: CatalogObject) -> bool:
    share = database.properties.get(ORIGIN)
    if not share or share == SAMPLE_SHARE or database.owner is None:
        return False
    return not _is_shared_with_account(context, str(share))


def _is_shared_with_account(context: Context, name: str) -> bool:
    this_account = context.identity.qualified
    return any(
        f"{account}.{format_name((share.name,))}" == name and this_account in consumer_accounts(share)
        for account, catalog in context.peers.items()
        for share in catalog.members("SHARE")
    )
