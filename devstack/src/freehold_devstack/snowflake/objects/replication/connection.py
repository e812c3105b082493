"""CONNECTION: https://docs.snowflake.com/en/sql-reference/sql/create-connection and related pages."""

import re

from freehold_devstack.snowflake.catalog.grammar import ObjectProperty
from freehold_devstack.snowflake.catalog.model import (
    AccessRules,
    AlterAction,
    AlterHandler,
    Context,
    LifecycleHooks,
    ObjectType,
    ShowGrammar,
    Statement,
)
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_strings
from freehold_devstack.snowflake.objects.databases.replication import PRIMARY, check_account
from freehold_devstack.snowflake.objects.replication import linked
from freehold_devstack.snowflake.objects.replication.linked import ACCOUNTS, Column, Linked
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.errors import SqlError
from freehold_devstack.snowflake.sql.parser import Parser
from freehold_devstack.snowflake.sql.results import text
from freehold_devstack.snowflake.sql.values import Text

_KIND = "CONNECTION"


def _normalize(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    if context.catalog.get(draft.id) is not None:
        return draft
    linked.require_edition(context, _KIND)
    if not re.fullmatch(r"[A-Z][A-Z0-9_]*", draft.name):
        raise errors.unnumbered("A connection name must start with a letter and have only letters, digits and '_'.")
    if PRIMARY in given:
        if as_strings(draft.properties[PRIMARY])[-1] != draft.name:
            raise errors.unnumbered("A secondary connection must have the name of its primary connection.")
        return linked.link(context, draft)
    accounts = (context.identity.qualified, *context.identity.peers)
    connections = (each for each in linked.in_all_accounts(context, _KIND) if each.account in accounts)
    if draft.name in (*(each.partition(".")[2] for each in accounts), *(each.obj.name for each in connections)):
        raise errors.unnumbered(f"The name {draft.name} is in use by an account or connection of the organization.")
    return draft.with_properties({ACCOUNTS: (context.identity.qualified,)})


def _parse_enable(parser: Parser) -> AlterHandler:
    accounts = linked.parse_accounts(parser)
    any_edition = parser.accept("IGNORE", "EDITION", "CHECK")

    def handler(context: Context, connection: CatalogObject) -> None:
        linked.require_primary(connection)
        for account in accounts:
            check_account(context, account, any_edition=any_edition)
            peer = context.peers.get(account)
            if peer is not None and peer.account.properties["REGION"] == context.identity.region:
                raise SqlError(3813, "23001", "The connection cannot be failed over to an account in the same region")
        enabled = dict.fromkeys((*as_strings(connection.properties[ACCOUNTS]), *accounts))
        context.catalog.set_properties(connection, {ACCOUNTS: tuple(enabled)})

    return handler


def _parse_disable(parser: Parser) -> AlterHandler:
    accounts = linked.parse_accounts(parser) if parser.accept("TO", "ACCOUNTS") else None

    def handler(context: Context, connection: CatalogObject) -> None:
        linked.require_primary(connection)
        enabled = as_strings(connection.properties[ACCOUNTS])
        disabled = set(enabled if accounts is None else accounts) - {context.identity.qualified}
        context.catalog.set_properties(connection, {ACCOUNTS: tuple(each for each in enabled if each not in disabled)})

    return handler


def _promote(context: Context, connection: CatalogObject) -> None:
    linked.promote(context, connection, (), {})


def _url(member: Linked, _primary: Linked) -> str:
    return f"{member.account.partition('.')[0]}-{member.obj.name}.snowflakecomputing.com".lower()


_COLUMNS: tuple[Column, ...] = (
    *linked.LEADING_COLUMNS,
    (text("comment"), lambda each, _: str(each.obj.properties["COMMENT"] or "") or None),
    *linked.PRIMARY_COLUMNS,
    (text("failover_allowed_to_accounts"), linked.allowed_accounts),
    (text("connection_url"), _url),
    *linked.ACCOUNT_COLUMNS,
)


def _parse_show(parser: Parser) -> Statement:
    return linked.ShowLinked(_KIND, _COLUMNS, parser.string() if parser.accept("LIKE") else "%")


TYPE = ObjectType(
    kind=_KIND,
    plural="CONNECTIONS",
    clauses=(linked.REPLICA_CLAUSE,),
    properties=(ObjectProperty("COMMENT", Text()),),
    actions=(
        AlterAction("ENABLE FAILOVER TO ACCOUNTS", _parse_enable),
        AlterAction("DISABLE FAILOVER", _parse_disable),
        AlterAction("PRIMARY", lambda _parser: _promote, "FAILOVER"),
    ),
    or_replace=False,
    renames=False,
    taggable=False,
    access=AccessRules(grantable=frozenset({"FAILOVER"}), create_role="ACCOUNTADMIN"),
    show=ShowGrammar((), scoped=False),
    extra_shows=(("CONNECTIONS", _parse_show),),
    lifecycle=LifecycleHooks(normalize=_normalize, before_drop=linked.check_no_secondaries),
)
