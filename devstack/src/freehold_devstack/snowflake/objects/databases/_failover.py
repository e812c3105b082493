"""Database failover: a replica becomes the primary, and the former primary becomes a replica.

https://docs.snowflake.com/en/sql-reference/sql/alter-database#database-replication-and-failover-parameters
"""

from dataclasses import replace

from freehold_devstack.snowflake.catalog.context import Context
from freehold_devstack.snowflake.catalog.grammar import AlterAction, AlterHandler
from freehold_devstack.snowflake.catalog.store import Catalog, CatalogObject
from freehold_devstack.snowflake.objects.databases._replication import (
    FAILOVER,
    PRIMARY,
    REPLICATION,
    PrimaryDatabase,
    find_primary,
    target_accounts,
)
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Parser
from freehold_devstack.snowflake.sql.values import Value


def _parse_promote(_parser: Parser) -> AlterHandler:
    def handler(context: Context, database: CatalogObject) -> None:
        context.require_role("ACCOUNTADMIN")
        primary, this_account = find_primary(context, database), context.identity.qualified
        if primary is None:
            raise errors.unnumbered(f"Database '{database.name}' is not a secondary database.")
        if not primary.catalog.is_live(primary.database) or this_account not in target_accounts(
            primary.database, FAILOVER
        ):
            raise errors.unnumbered(f"Database {primary.name} has no failover to account {context.identity.name}.")
        targets: dict[str, Value] = {
            feature: ",".join(sorted({*target_accounts(primary.database, feature), primary.account} - {this_account}))
            for feature in (REPLICATION, FAILOVER)
        }
        # All other copies, including the former primary, become replicas of this database.
        for account, catalog in context.peers.items():
            with catalog.transaction() as changes:
                for candidate in _copies_in_account(account, catalog, primary):
                    _set_primary(catalog, candidate, {"ACCOUNT": this_account, "ID": database.id})
            context.peer_changes[account] = changes
        promoted = {name: value for name, value in database.properties.items() if name != PRIMARY}
        context.catalog.update(database, replace(database, properties={**promoted, **targets}))

    return handler


def _copies_in_account(account: str, catalog: Catalog, primary: PrimaryDatabase) -> list[CatalogObject]:
    """Return the primary and those of its replicas that are in this account."""
    reference = {"ACCOUNT": primary.account, "ID": primary.database.id}
    return [
        candidate
        for candidate in catalog.members("DATABASE")
        if candidate.properties.get(PRIMARY) == reference
        or (account == primary.account and candidate.id == primary.database.id)
    ]


def _set_primary(catalog: Catalog, database: CatalogObject, primary: Value) -> None:
    """Make a database a replica of the given primary."""
    properties = {name: value for name, value in database.properties.items() if name not in (REPLICATION, FAILOVER)}
    catalog.update(database, replace(database, properties={**properties, PRIMARY: primary}))


PROMOTION = AlterAction("PRIMARY", _parse_promote, None)
"""ALTER DATABASE <name> PRIMARY."""
