from __future__ import annotations

import re
from contextlib import suppress
from dataclasses import dataclass
from typing import Annotated

import typer

from freehold.claims import ClaimedIdentity
from freehold.cli import console
from freehold.cli.kinds import find_kind
from freehold.datatypes import InvalidDataType, signature
from freehold.identifiers import InvalidName, split
from freehold.identity import Binding, Identity, Name, split_arguments

_NAME_AND_ARGUMENTS = re.compile(r'((?:"(?:[^"]|"")++"|[^"(])++)(\(.*\))?')

AccountOption = Annotated[
    str | None, typer.Option(help="Only in this account: ORGANIZATION.ACCOUNT, or REGION.LOCATOR as claims have it.")
]
ClassOption = Annotated[
    str | None,
    typer.Option(
        "--class", "--kind", help="Only in this name space: a class such as TABLE, or a kind that lives in it."
    ),
]


@dataclass(frozen=True, slots=True)
class ObjectQuery:
    """Criteria for finding claims by the name of their object.

    Attributes:
        name: Object name or binding. A name without argument types matches all overloads.
        account: Account key or name, case-insensitive. None matches all accounts.
        namespace_class: None matches all classes.
    """

    name: Name | Binding
    account: str | None = None
    namespace_class: str | None = None

    def matches(self, claimed: ClaimedIdentity) -> bool:
        """Return True if the claimed object matches the query."""
        return self._matches_filters(claimed) and self._matches_name(claimed.fqn, str(self.name))

    def matches_ignoring_case(self, claimed: ClaimedIdentity) -> bool:
        """Return True if the claimed object matches the query when the case of the name is ignored."""
        return self._matches_filters(claimed) and self._matches_name(claimed.fqn.casefold(), str(self.name).casefold())

    def _matches_filters(self, claimed: ClaimedIdentity) -> bool:
        return is_in_account(claimed, self.account) and self.namespace_class in (None, claimed.namespace_class)

    @staticmethod
    def _matches_name(fqn: str, name: str) -> bool:
        return fqn == name or fqn.startswith(f"{name}(")


def parse_object_query(text: str, account: str | None, namespace_class: str | None) -> ObjectQuery:
    """Build a query from command-line arguments.

    Args:
        text: A dotted name with optional argument types, or a binding such as a grant, as shown in claims. Unquoted
            parts are converted to uppercase, as in Snowflake.
        account: Account key or name.
        namespace_class: A class, or a kind in that class. Case-insensitive.

    Raises:
        Exit: `text` is invalid. The error has already been printed.
    """
    kind = find_kind(namespace_class) if namespace_class else None
    object_class = kind.object_class if kind else namespace_class and namespace_class.upper()
    try:
        return ObjectQuery(_parse_name(text.strip()), account, object_class)
    except InvalidName as error:
        remedy = "write DB.SCHEMA.NAME, and in double quotes what isn't stored in upper case"
        raise console.fail(f"{error}: {remedy}", console.EXIT_USAGE) from error


def is_in_account(claimed: ClaimedIdentity, account: str | None) -> bool:
    """Return True if the object is in the account with this key or name. The client form ORG-ACCOUNT also matches."""
    normalized = account and account.replace("-", ".").casefold()
    return not normalized or normalized in (claimed.account.key.casefold(), claimed.account.name.casefold())


def _parse_name(text: str) -> Name | Binding:
    with suppress(InvalidName):
        parsed = Identity.parse("", "", text).name
        if isinstance(parsed, Binding) and " " in text:
            return parsed
    name_match = _NAME_AND_ARGUMENTS.fullmatch(text)
    if name_match is None:
        raise InvalidName(f"not the name of an object: {text!r}")
    parts = split(name_match[1].strip())
    if name_match[2] is None:
        return Name(parts)
    try:
        return Name(parts, signature(split_arguments(name_match[2][1:-1])))
    except InvalidDataType as error:
        raise InvalidName(str(error)) from error
