from __future__ import annotations

import re
from contextlib import suppress
from dataclasses import dataclass
from typing import Annotated

import typer

from freehold.claims import ClaimedIdentity
from freehold.cli import console
from freehold.cli.kinds import kind_of
from freehold.datatypes import InvalidDataType, signature
from freehold.identifiers import InvalidName, split
from freehold.identity import Identity, Name, Slot, split_arguments

_CALL = re.compile(r'((?:"(?:[^"]|"")++"|[^"(])++)(\(.*\))?')

Account = Annotated[
    str | None, typer.Option(help="Only in this account: ORGANIZATION.ACCOUNT, or REGION.LOCATOR as claims have it.")
]
Class = Annotated[
    str | None,
    typer.Option(
        "--class", "--kind", help="Only in this name space: a class such as TABLE, or a kind that lives in it."
    ),
]


@dataclass(frozen=True, slots=True)
class Sought:
    """Criteria for finding claims by the name of their object.

    Attributes:
        name: Object name or binding. A name without argument types matches all overloads.
        account: Account key or name, case-insensitive. None matches all accounts.
        namespace_class: None matches all classes.
    """

    name: Name | Slot
    account: str | None = None
    namespace_class: str | None = None

    def is_(self, claimed: ClaimedIdentity) -> bool:
        """Return True if the claimed object matches the query."""
        return self._narrows_to(claimed) and self._names(claimed.fqn, str(self.name))

    def is_nearly(self, claimed: ClaimedIdentity) -> bool:
        """Return True if the claimed object matches the query when the case of the name is ignored."""
        return self._narrows_to(claimed) and self._names(claimed.fqn.casefold(), str(self.name).casefold())

    def _narrows_to(self, claimed: ClaimedIdentity) -> bool:
        return in_account(claimed, self.account) and self.namespace_class in (None, claimed.namespace_class)

    @staticmethod
    def _names(fqn: str, name: str) -> bool:
        return fqn == name or fqn.startswith(f"{name}(")


def seek(text: str, account: str | None, namespace_class: str | None) -> Sought:
    """Build a query from command-line arguments.

    Args:
        text: A dotted name with optional argument types, or a binding such as a grant, as shown in claims. Unquoted
            parts are converted to uppercase, as in Snowflake.
        account: Account key or name.
        namespace_class: A class, or a kind in that class. Case-insensitive.

    Raises:
        Exit: `text` is invalid. The error has already been printed.
    """
    kind = kind_of(namespace_class) if namespace_class else None
    wanted = kind.object_class if kind else namespace_class and namespace_class.upper()
    try:
        return Sought(_name(text.strip()), account, wanted)
    except InvalidName as error:
        remedy = "write DB.SCHEMA.NAME, and in double quotes what isn't stored in upper case"
        raise console.fail(f"{error}: {remedy}", console.USAGE) from error


def in_account(claimed: ClaimedIdentity, account: str | None) -> bool:
    """Return True if the object is in the account with this key or name. The client form ORG-ACCOUNT also matches."""
    wanted = account and account.replace("-", ".").casefold()
    return not wanted or wanted in (claimed.account.key.casefold(), claimed.account.name.casefold())


def _name(text: str) -> Name | Slot:
    with suppress(InvalidName):
        printed = Identity.parse("", "", text).name
        if isinstance(printed, Slot) and " " in text:
            return printed
    call = _CALL.fullmatch(text)
    if call is None:
        raise InvalidName(f"not the name of an object: {text!r}")
    parts = split(call[1].strip())
    if call[2] is None:
        return Name(parts)
    try:
        return Name(parts, signature(split_arguments(call[2][1:-1])))
    except InvalidDataType as error:
        raise InvalidName(str(error)) from error
