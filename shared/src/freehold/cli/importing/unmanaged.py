"""`freehold import --unmanaged`: report the objects and grants that no claim covers."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable

import typer

from freehold.base.identifiers import qualified_as_needed
from freehold.base.text import pluralize
from freehold.cli import console
from freehold.cli.importing.account import open_scope
from freehold.cli.login.claims import read_claims
from freehold.cli.login.session import Login
from freehold.importing.access.held import HeldGrant
from freehold.importing.inventory import ListedObject
from freehold.importing.selection import Selection
from freehold.importing.unmanaged import Unmanaged, find_unmanaged


async def report_unmanaged(login: Login, selection: Selection, output: console.OutputFormat) -> None:
    """Print the report. Exit with 1 if a part of the account could not be read."""
    if login.cluster is None:
        console.warning("no cluster with Freehold was found, so no claim covers any grant; check --context")
    async with open_scope(login, selection, await read_claims(login)) as scope:
        found = await find_unmanaged(scope)
    if output is console.OutputFormat.JSON:
        objects = [{"type": type_, "name": _name(each), "owner": each.owner} for type_, each in found.objects]
        grants = [each.to_json() for each in found.grants]
        console.print_json({"objects": objects, "grants": grants, "incomplete": found.incomplete})
    else:
        _print_tables(found)
    counts = f"{pluralize(len(found.objects), 'object')} and {pluralize(len(found.grants), 'grant')}"
    console.err.print(f"No claim covers {counts}." if found.objects or found.grants else "Nothing is unmanaged.")
    for each in found.incomplete:
        console.error(f"the report is incomplete: {each}")
    if found.incomplete:
        raise typer.Exit(console.EXIT_FAILURE)


def _print_tables(found: Unmanaged) -> None:
    if found.objects:
        rows = [(type_, _name(each), each.owner or "") for type_, each in found.objects]
        console.print_table(("TYPE", "NAME", "OWNER"), rows)
    if found.objects and found.grants:
        typer.echo()
    if found.grants:
        console.print_table(("GRANTEE", "PRIVILEGES", "ON"), _grant_rows(found.grants))


def _grant_rows(grants: Iterable[HeldGrant]) -> list[tuple[str, str, str]]:
    """Return one row for each grantee and securable."""
    privileges: defaultdict[tuple[str, str], list[str]] = defaultdict(list)
    for each in grants:
        key = str(each.grantee), f"{each.object_type} {each.object_name}".rstrip()
        privileges[key].append(each.privilege + (" WITH GRANT OPTION" if each.grant_option else ""))
    return [(grantee, ", ".join(each), securable) for (grantee, securable), each in privileges.items()]


def _name(listed: ListedObject) -> str:
    arguments = listed.name.arguments
    return qualified_as_needed(listed.parts) + ("" if arguments is None else f"({', '.join(arguments)})")
