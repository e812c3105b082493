"""`freehold import`: declare the existing objects of an account."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

import typer

from freehold.snowflake.kinds.all_kinds import KINDS
from freehold_cli.commands.importing.access.filters import Addition
from freehold_cli.commands.importing.account.command import import_account, preflight_account
from freehold_cli.commands.importing.options import AccountOptions, SelectionOptions
from freehold_cli.commands.importing.output import Installation, Output
from freehold_cli.commands.importing.repository.checkout import open_checkout
from freehold_cli.commands.importing.repository.new_account import name_accounts, refuse_known
from freehold_cli.commands.importing.repository.output import RepositoryOutput, add_new_account
from freehold_cli.commands.importing.repository.settings import choose_target, with_settings_of_file
from freehold_cli.commands.importing.result import ImportResult
from freehold_cli.commands.importing.unmanaged.command import report_unmanaged
from freehold_cli.library import console
from freehold_cli.library.account.login.run import run_with_login
from freehold_cli.library.account.login.session import Login
from freehold_cli.library.account.selection import InvalidSelection, Selection
from freehold_cli.library.account.target import Target
from freehold_cli.library.options import LoginOptions, OutputFormat


def import_from_account(selected: SelectionOptions, login_options: LoginOptions, options: AccountOptions) -> None:
    """Read the selected part of the account, and write it to the repository or to the folder of --out."""
    if options.beside is not None:
        _import_new_account(selected, login_options, options)
        return
    if options.out is None:
        _import_into_repository(selected, login_options, options)
        return
    selection = _parse_selection(selected)
    output = Output(options.out, options)
    read = partial(import_account, selection=selection)
    found = run_with_login(
        read,
        login_options,
        provider_config=options.provider_config,
        namespace=options.namespace,
        warehouse=selected.warehouse,
        # The claims show which manifests in the folder are applied and must be kept.
        needs_cluster=options.overwrite,
    )
    output.finish(*found)


def _import_into_repository(selected: SelectionOptions, login_options: LoginOptions, options: AccountOptions) -> None:
    """Write or extend the repository. Before the take-over it needs no cluster, because there may be none yet."""
    checkout = open_checkout(options)
    output = RepositoryOutput(checkout, options, selected)
    named = _parse_selection(selected)
    selected, options = with_settings_of_file(selected, options)
    is_addition = checkout.has_platform and not checkout.is_example
    read = partial(
        import_account,
        # The message about an undeclared grant of a share names its database.
        selection=replace(_parse_selection(selected), with_shares=is_addition),
        declared=checkout.declared if is_addition else None,
        addition=Addition(checkout.revoking_roles, named) if is_addition else None,
        for_repository=True,
        needs_claims=is_addition and not checkout.is_migrating,
    )
    found = run_with_login(
        read,
        login_options,
        provider_config=options.provider_config,
        namespace=options.namespace,
        warehouse=selected.warehouse,
        needs_cluster=checkout.has_platform,
        target=choose_target(options),
    )
    output.finish(*found)


def _import_new_account(selected: SelectionOptions, login_options: LoginOptions, options: AccountOptions) -> None:
    """Add the account of the login to the platform file. Like a first import, it needs no cluster."""
    checkout = open_checkout(options)
    beside, new = name_accounts(checkout, options)
    selected, options = with_settings_of_file(selected, options)
    selection = _parse_selection(selected)

    async def read(login: Login) -> tuple[ImportResult, Installation]:
        refuse_known(checkout, beside, login.reader.session.name, login.reader.session.key)
        return await import_account(login, selection, for_repository=True)

    found = run_with_login(
        read,
        login_options,
        provider_config=options.provider_config,
        namespace=options.namespace,
        warehouse=selected.warehouse,
        target=Target(namespace=new.namespace),
    )
    add_new_account(*found, selected, options)


def print_preflight(
    selected: SelectionOptions, login_options: LoginOptions, options: AccountOptions, *, transfers: bool
) -> None:
    """Print the script that a complete import needs. Exit with 1 if the script may not be enough."""
    selected, options = with_settings_of_file(selected, options)
    plan = partial(preflight_account, selection=_parse_selection(selected), transfers=transfers)
    script = run_with_login(
        plan,
        login_options,
        provider_config=options.provider_config,
        namespace=options.namespace,
        warehouse=selected.warehouse,
        target=choose_target(options),
    )
    for line in script.lines():
        typer.echo(console.escape_unprintable(line))
    for problem in script.problems:
        console.error(problem)
    if script.problems:
        raise typer.Exit(1)


def list_unmanaged(
    selected: SelectionOptions, login_options: LoginOptions, options: AccountOptions, output: OutputFormat
) -> None:
    """Print the selected objects, attachments and grants that no claim selects."""
    selected, options = with_settings_of_file(selected, options)
    selection = _parse_selection(selected)

    async def report(login: Login) -> None:
        await report_unmanaged(login, selection, output)

    run_with_login(
        report,
        login_options,
        provider_config=options.provider_config,
        namespace=options.namespace,
        warehouse=selected.warehouse,
        needs_cluster=True,
        target=choose_target(options),
    )


def _parse_selection(selected: SelectionOptions) -> Selection:
    """Return the selection, or exit with 2 if a value is invalid."""
    try:
        return Selection.parse(
            databases=selected.database or (),
            schemas=selected.schema or (),
            roles=selected.role or (),
            kinds=selected.kind or (),
            owners=selected.owner or (),
            excluded_databases=selected.exclude_database or (),
            known_kinds=KINDS,
        )
    except InvalidSelection as error:
        raise console.fail(str(error), console.EXIT_USAGE) from error
