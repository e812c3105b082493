"""Names of accounts and of primary objects in them, which replicated databases and shares use too."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Annotated

from pydantic import StringConstraints

from freehold.api.text import Names
from freehold.base import sql
from freehold.base.identifiers import InvalidName, qualified, qualified_as_needed, split, split_exact
from freehold.base.sql import Sql
from freehold.snowflake.model.codecs import Codec
from freehold.snowflake.model.observation import UNKNOWN, Row, region_without_group

_PRIMARY_NAME_PARTS = 3


def _split_account(text: str) -> tuple[str, ...]:
    return tuple(text.upper().split("."))


AccountIdentifier = Annotated[
    str,
    StringConstraints(pattern=r"^[A-Za-z0-9_]+\.[A-Za-z0-9_]+$", max_length=511),
    Names("ACCOUNT", "grantTo", _split_account),
]
"""An account that gets access to an object, as ORGANIZATION.ACCOUNT."""


def parse_accounts(raw: object) -> frozenset[str]:
    """Return the accounts in a SHOW column, which may have brackets, and a third part after each account."""
    entries = (each.strip() for each in str(raw or "").strip("[]").split(","))
    return frozenset(".".join(_split_account(each)[:2]) for each in entries if each)


def account_names(accounts: Iterable[str]) -> Sql:
    """Build a sorted, comma-separated list of accounts."""
    return sql.join((sql.identifier(*account.split(".")) for account in sorted(accounts)), ", ")


def parse_primary(text: str) -> tuple[str, ...]:
    """Split ORGANIZATION.ACCOUNT.NAME, or raise InvalidName."""
    parts = split_exact(text)
    if len(parts) != _PRIMARY_NAME_PARTS:
        raise InvalidName(f"invalid primary {text!r}; use ORGANIZATION.ACCOUNT.NAME")
    # Organization and account names are case-insensitive even when quoted.
    organization, account, name = parts
    return organization.upper(), account.upper(), name


class PrimaryCodec(Codec):
    """The three-part name of a primary object."""

    def canonical(self, value: str) -> tuple[str, ...]:
        return parse_primary(value)

    def read(self, raw: object) -> object:
        try:
            return UNKNOWN if raw is None else parse_primary(qualified(split(str(raw))))
        except InvalidName:
            return UNKNOWN

    def spec_value(self, observed: tuple[str, ...], /) -> object:
        return qualified_as_needed(observed)


def replica_clause(value: str) -> Sql:
    return sql.sql("AS REPLICA OF {name}", name=sql.identifier(*parse_primary(value)))


def is_local(row: Row, account: str) -> bool:
    """Return True if the row describes an object in the account, given as REGION.LOCATOR."""
    return f"{region_without_group(str(row['snowflake_region']))}.{row['account_locator']}".upper() == account.upper()


def is_local_replica(row: Row, account: str) -> bool:
    """Return True if the row describes a secondary in the account. See `is_local`."""
    return str(row.get("is_primary")).lower() == "false" and is_local(row, account)
