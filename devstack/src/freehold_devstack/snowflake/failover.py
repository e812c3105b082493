"""Database failover: a replica becomes the primary, and the former primary becomes a replica.

https://docs.snowflake.com/en/sql-reference/sql/alter-database#database-replication-and-failover-parameters
"""

from dataclasses import replace

from freehold_devstack.snowflake import errors
from freehold_devstack.snowflake.catalog import Catalog, CatalogObject, Value
from freehold_devstack.snowflake.context import Context
from freehold_devstack.snowflake.grammar import Act, Action
from freehold_devstack.snowflake.parser import Parser
from freehold_devstack.snowflake.replication import FAILOVER, PRIMARY, REPLICATION, Primary, accounts, primary_of


def _promote(_parser: Parser) -> Act:
    def act(context: Context, database: CatalogObject) -> None:
        context.require_role("ACCOUNTADMIN")
        primary, own = primary_of(context, database), context.identity.qualified
        if primary is None:
            raise errors.unnumbered(f"Database '{database.name}' is not a secondary database.")
        if not primary.catalog.is_live(primary.database) or own not in accounts(primary.database, FAILOVER):
            raise errors.unnumbered(f"Database {primary.name} has no failover to account {context.identity.name}.")
        offered: dict[str, Value] = {
            what: ",".join(sorted({*accounts(primary.database, what), primary.account} - {own}))
            for what in (REPLICATION, FAILOVER)
        }
        # All other copies, including the former primary, become replicas of this database.
        for account, catalog in context.peers.items():
            with catalog.transaction() as changes:
                for each in _of_primary(account, catalog, primary):
                    _follow(catalog, each, {"ACCOUNT": own, "ID": database.id})
            context.elsewhere[account] = changes
        promoted = {name: value for name, value in database.properties.items() if name != PRIMARY}
        context.catalog.update(database, replace(database, properties={**promoted, **offered}))

    return act


def _of_primary(account: str, catalog: Catalog, primary: Primary) -> list[CatalogObject]:
    """Return the primary and those of its replicas that are in this account."""
    known = {"ACCOUNT": primary.account, "ID": primary.database.id}
    return [
        each
        for each in catalog.members("DATABASE")
        if each.properties.get(PRIMARY) == known or (account == primary.account and each.id == primary.database.id)
    ]


def _follow(catalog: Catalog, database: CatalogObject, primary: Value) -> None:
    """Make a database a replica of the given primary."""
    properties = {name: value for name, value in database.properties.items() if name not in (REPLICATION, FAILOVER)}
    catalog.update(database, replace(database, properties={**properties, PRIMARY: primary}))


PROMOTION = Action("PRIMARY", _promote, None)
"""ALTER DATABASE <name> PRIMARY."""
