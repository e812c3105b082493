"""SHARE: https://docs.snowflake.com/en/sql-reference/sql/create-share and related pages."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import Literal

from freehold_devstack.snowflake.catalog.grammar import UNSET_FORBIDDEN, ObjectProperty
from freehold_devstack.snowflake.catalog.model import (
    AlterAction,
    AlterHandler,
    Context,
    LifecycleHooks,
    ObjectType,
    ShowGrammar,
    Statement,
    StatementForm,
    TypeRegistry,
)
from freehold_devstack.snowflake.catalog.store import ORIGIN, Catalog, CatalogObject, as_strings
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Name, Parser, format_name
from freehold_devstack.snowflake.sql.results import ResultSet, text, timestamp
from freehold_devstack.snowflake.sql.values import Boolean, Scalar, Text
from freehold_devstack.snowflake.statements.grants import privileges
from freehold_devstack.snowflake.statements.grants.privileges import REFERENCE_USAGE
from freehold_devstack.snowflake.statements.grants.shares import shared_database
from freehold_devstack.snowflake.statements.listing import ShowFilters, parse_filters

ACCOUNTS = "ACCOUNTS"
"""Share property that lists the consumer accounts as ORGANIZATION.ACCOUNT, in insertion order."""

_SECURE_ONLY = "SECURE_OBJECTS_ONLY"
_MAX_ACCOUNTS_SHOWN = 3


def consumer_accounts(share: CatalogObject) -> tuple[str, ...]:
    """Return the share's consumer accounts."""
    return as_strings(share.properties.get(ACCOUNTS))


def _normalize(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    """Allow ALTER to turn SECURE_OBJECTS_ONLY off, but not on again. CREATE OR ALTER can change only the comment.

    https://docs.snowflake.com/en/user-guide/data-sharing-views
    """
    existing = context.catalog.get(draft.id)
    if existing is None:
        return draft
    if _SECURE_ONLY in given and "OR ALTER" not in given:
        if draft.properties[_SECURE_ONLY] and not existing.properties[_SECURE_ONLY]:
            raise errors.unnumbered(f"{_SECURE_ONLY} cannot be set to TRUE again.")
        return draft
    if _SECURE_ONLY in given:
        raise errors.invalid_property(_SECURE_ONLY, "SHARE")
    return draft.with_properties({_SECURE_ONLY: existing.properties[_SECURE_ONLY]})


# --- Consumer accounts ---

_AccountsChange = Literal["ADD", "REMOVE", "SET"]


def _parse_accounts(change: _AccountsChange, parser: Parser) -> AlterHandler:
    """Parse `= account [, …] [SHARE_RESTRICTIONS = { TRUE | FALSE }]`. SET accepts COMMENT instead of the option."""
    parser.expect("=")
    names = list(map(format_name, parser.names(parts=2)))
    comment, restricted = None, None
    if change == "SET" and parser.accept("COMMENT", "="):
        comment = parser.string()
    elif change != "SET" and parser.accept("SHARE_RESTRICTIONS", "="):
        restricted = parser.expect_one_of("TRUE", "FALSE") == "TRUE"
    return partial(_change_accounts, change, names, comment, restricted)


def _change_accounts(
    change: _AccountsChange,
    names: Sequence[str],
    comment: str | None,
    restricted: bool | None,
    context: Context,
    share: CatalogObject,
) -> None:
    account = context.catalog.account
    context.require("MANAGE SHARE TARGET", account)
    if restricted is not None:
        context.require("OVERRIDE SHARE RESTRICTIONS", account)
    if change != "REMOVE":
        _check_consumers(context, share, names, restricted)
    for name in names:
        if name not in context.identity.peers:
            raise errors.unknown_account(name)
    kept = [
        consumer
        for consumer in consumer_accounts(share)
        if change == "ADD" or (change == "REMOVE" and consumer not in names)
    ]
    added = names if change != "REMOVE" else ()
    properties = {**share.properties, ACCOUNTS: tuple(dict.fromkeys((*kept, *added)))}
    if comment is not None:
        properties["COMMENT"] = comment
    context.catalog.update(share, replace(share, properties=properties))


def _check_consumers(context: Context, share: CatalogObject, names: Sequence[str], restricted: bool | None) -> None:
    """Reject sharing an empty share, or sharing with the provider account or a lower edition."""
    if shared_database(context, share) is None:
        raise errors.share_without_database(share.name)
    if context.identity.qualified in names:
        raise errors.unnumbered(f"Share '{share.name}' can't be shared with the account that it belongs to.")
    # An account that is not emulated counts as one of a lower edition.
    editions = {context.peers[name].account.properties["EDITION"] if name in context.peers else "" for name in names}
    if (
        context.identity.edition == "BUSINESS_CRITICAL"
        and editions != {"BUSINESS_CRITICAL"}
        and restricted is not False
    ):
        raise errors.unnumbered(
            f"Share '{share.name}' of a Business Critical account requires SHARE_RESTRICTIONS = FALSE to be "
            "shared with accounts of a lower edition."
        )


# --- SHOW and DESCRIBE ---

_COLUMNS = (
    timestamp("created_on"), text("kind"), text("owner_account"), text("name"), text("database_name"), text("to"),
    text("owner"), text("comment"), text("listing_global_name"), text("secure_objects_only"),
)  # fmt: skip

_SHOW = ShowGrammar((), starts_with=True, limit=True, truncates=True)


@dataclass(frozen=True)
class _ShareEntry:
    """An inbound or outbound share.

    Attributes:
        provider: The owning account, as ORGANIZATION.ACCOUNT.
        catalog: The provider's catalog.
    """

    share: CatalogObject
    provider: str
    catalog: Catalog

    def row(self, context: Context) -> tuple[Scalar, ...]:
        outbound = self.catalog is context.catalog
        if outbound:
            database = shared_database(context, self.share)
        else:
            origin = f"{self.provider}.{format_name((self.share.name,))}"
            databases = context.catalog.members("DATABASE")
            database = next((each for each in databases if each.properties.get(ORIGIN) == origin), None)
        return (
            self.share.created_on,
            "OUTBOUND" if outbound else "INBOUND",
            self.provider,
            self.share.name,
            "" if database is None else database.name,
            ", ".join(consumer_accounts(self.share)[:_MAX_ACCOUNTS_SHOWN]) if outbound else "",
            context.owner_name(self.share) if outbound else "",
            str(self.share.properties["COMMENT"]),
            "",
            str(self.share.properties[_SECURE_ONLY]).lower(),
        )


def _visible_shares(context: Context) -> list[_ShareEntry]:
    """Return the outbound shares that the session may list, and all inbound shares."""
    if not context.authorizer.has_account_privilege("IMPORT SHARE"):
        return []
    provider = context.identity.qualified
    is_accountadmin = context.has_role("ACCOUNTADMIN")
    outbound = [
        _ShareEntry(share, provider, context.catalog)
        for share in context.catalog.members("SHARE")
        if is_accountadmin or context.authorizer.owns(share)
    ]
    return outbound + _inbound_shares(context)


def _inbound_shares(context: Context) -> list[_ShareEntry]:
    return [
        _ShareEntry(share, provider, catalog)
        for provider, catalog in sorted(context.peers.items())
        for share in catalog.members("SHARE")
        if context.identity.qualified in consumer_accounts(share)
    ]


@dataclass(frozen=True)
class _ShowShares:
    """SHOW SHARES [LIKE …] [STARTS WITH …] [LIMIT … [FROM …]]."""

    filters: ShowFilters

    @property
    def form(self) -> StatementForm:
        return StatementForm("SHOW", "SHARES", (), self.filters.detail)

    def execute(self, context: Context) -> ResultSet:
        entries = sorted(_visible_shares(context), key=lambda each: (each.share.name, each.provider))
        page = {id(share) for share in self.filters.page(self.filters.filter_by_name(each.share for each in entries))}
        return ResultSet(_COLUMNS, [each.row(context) for each in entries if id(each.share) in page])


def _parse_show(parser: Parser) -> Statement:
    return _ShowShares(parse_filters(parser, TypeRegistry(()), _SHOW, ()))


_DESCRIBE_COLUMNS = (text("kind"), text("name"), timestamp("shared_on"))


@dataclass(frozen=True)
class _DescribeShare:
    """{ DESCRIBE | DESC } SHARE { <name> | <organization>.<account>.<name> }."""

    name: Name

    @property
    def form(self) -> StatementForm:
        return StatementForm("DESCRIBE", "SHARE", self.name)

    def execute(self, context: Context) -> ResultSet:
        if len(self.name) == 1:
            share, catalog = context.resolve(TYPE, self.name, "DESCRIBE"), context.catalog
        else:
            inbound = (each for each in _inbound_shares(context) if each.provider == format_name(self.name[:-1]))
            entry = next((each for each in inbound if each.share.name == self.name[-1]), None)
            if entry is None:
                raise context.missing("SHARE", format_name(self.name))
            share, catalog = entry.share, entry.catalog
        context.require_role("ACCOUNTADMIN")
        return ResultSet(_DESCRIBE_COLUMNS, _content_rows(context, catalog, share))


def _content_rows(context: Context, catalog: Catalog, share: CatalogObject) -> list[tuple[Scalar, ...]]:
    """Return the shared objects, database first. Consumers see <DB> instead of the database name."""
    shared = {grant.on: grant.created_on for grant in catalog.grants_to(share.id) if grant.privilege != REFERENCE_USAGE}
    objects = sorted((catalog[on] for on in shared), key=lambda obj: (len(catalog.path(obj)), catalog.path(obj)))
    rows: list[tuple[Scalar, ...]] = []
    for obj in objects:
        database, *rest = catalog.path(obj)
        parts = [
            format_name((database,)) if catalog is context.catalog else "<DB>",
            *(format_name((part,)) for part in rest),
        ]
        rows.append((obj.kind.replace(" ", "_"), ".".join(parts), shared[obj.id]))
    return rows


def _parse_describe(parser: Parser) -> Statement:
    return _DescribeShare(parser.name(parts=3))


TYPE = ObjectType(
    kind="SHARE",
    plural="SHARES",
    properties=(
        ObjectProperty(_SECURE_ONLY, Boolean(), default=True, unset=UNSET_FORBIDDEN),
        ObjectProperty("COMMENT", Text(), default="", unset=""),
    ),
    actions=(
        AlterAction("ADD ACCOUNTS", partial(_parse_accounts, "ADD")),
        AlterAction("ADD ACCOUNT", partial(_parse_accounts, "ADD")),
        AlterAction("REMOVE ACCOUNTS", partial(_parse_accounts, "REMOVE")),
        AlterAction("REMOVE ACCOUNT", partial(_parse_accounts, "REMOVE")),
        AlterAction("SET ACCOUNTS", partial(_parse_accounts, "SET")),
        AlterAction("SET ACCOUNT", partial(_parse_accounts, "SET")),
    ),
    show=_SHOW,
    or_alter=True,
    renames=False,
    tagged_at_creation=False,
    extra_describes=(("SHARE", _parse_describe),),
    extra_shows=(("SHARES", _parse_show),),
    lifecycle=LifecycleHooks(
        normalize=_normalize,
        before_drop=privileges.revoke_all,
    ),
)
