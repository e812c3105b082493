"""`freehold import`: conversion of an account, a Terraform state, a Permifrost file or manifests to a platform file."""

from __future__ import annotations

from collections.abc import Container
from pathlib import Path
from typing import Annotated

import typer

from freehold.base.option_groups import with_option_groups
from freehold_cli.commands.importing.options import AccountOptions, ManifestOptions, SelectionOptions
from freehold_cli.library.help_pages import examples
from freehold_cli.library.options import NAMESPACE, OUTPUT, LoginOptions, OutputFormat

app = typer.Typer(name="import", rich_markup_mode=None)


@app.callback(
    invoke_without_command=True,
    epilog=examples(
        "freehold import --connection prod --exclude-database 'CI_*'",
        "freehold import --connection dev --env DEV --beside PROD",
        "freehold import --role ANALYST",
        "freehold import --database SALES --out sales",
        "freehold import --unmanaged -n data",
    ),
)
@with_option_groups
def import_account(
    *,
    ctx: typer.Context,
    selected: SelectionOptions,
    options: AccountOptions,
    preflight: Annotated[
        bool, typer.Option("--preflight", help="Only print the SQL that grants what the role lacks for this import.")
    ] = False,
    transfers: Annotated[
        bool,
        typer.Option(
            "--transfers", help="With --preflight, also transfer the objects of ACCOUNTADMIN to SYSADMIN and USERADMIN."
        ),
    ] = False,
    unmanaged: Annotated[
        bool, typer.Option("--unmanaged", help="Only list the objects, attachments and grants that no claim selects.")
    ] = False,
    output_format: Annotated[OutputFormat, OUTPUT.option("Applies to --unmanaged.")] = OutputFormat.TEXT,
    login_options: LoginOptions,
) -> None:
    """Turn an existing account into a platform file.

    Writes the repository of `freehold init` in the current folder, for which no cluster is needed. If there is a
    platform file already, adds the objects and grants that were made by hand. With --out, writes plain manifests.

    Without a command, reads a Snowflake account and changes nothing in it. The login is --connection, --provider-file
    or the ProviderConfig in the cluster. Without any, it is the default connection.

    Options that select objects can be repeated. In a pattern, * matches any characters. As in SQL, a name becomes
    uppercase unless it is in double quotes.

    Exits with 1 if anything is not visible or could not be converted, and with 2 if nothing was written because of an
    error.
    """
    if ctx.invoked_subcommand:
        _reject_given(
            ctx, ctx.params, f"has no effect before the command {ctx.invoked_subcommand}; move it or remove it"
        )
        return

    from freehold_cli.commands.importing.command import import_from_account, list_unmanaged, print_preflight

    if options.out:
        _reject_given(ctx, ("env", "beside"), "applies to a platform file; remove it, or --out")
    if preflight:
        # The options for files are accepted, so that --preflight can be added to any import.
        _reject_given(ctx, ("unmanaged", "output_format"), "cannot be used with --preflight; remove one")
        print_preflight(selected, login_options, options, transfers=transfers)
        return
    _reject_given(ctx, ("transfers",), "selects a script of --preflight; add that option")
    if unmanaged:
        _reject_given(
            ctx,
            ("out", "overwrite", "observe", "layout", "beside"),
            "has no effect with --unmanaged, which writes no files; remove it",
        )
        list_unmanaged(selected, login_options, options, output_format)
        return
    _reject_given(ctx, ("output_format",), "is the format of --unmanaged; use --out to choose the folder")
    _check_options_of_out(ctx, options)
    import_from_account(selected, login_options, options)


@app.command(epilog=examples("freehold import permifrost roles.yml -n data"))
@with_option_groups
def permifrost(
    ctx: typer.Context,
    file: Annotated[Path, typer.Argument(metavar="FILE", help="The Permifrost file, such as roles.yml.")],
    options: ManifestOptions,
) -> None:
    """Convert a Permifrost file to a platform file.

    The roles and their access go into the platform file. Users and ownership become manifests beside it.

    It works offline, and never gives more access than Permifrost would. Exits with 1 if a part of the file could not be
    converted. That part is listed with its reason, and the rest is written.
    """
    from freehold_cli.commands.importing.permifrost.command import import_permifrost

    _check_options_of_out(ctx, options)
    import_permifrost(file, options)


@app.command(epilog=examples("freehold import terraform terraform.tfstate -n data"))
@with_option_groups
def terraform(
    ctx: typer.Context,
    state: Annotated[
        Path,
        typer.Argument(
            metavar="STATE", help="A state file, or the output of `terraform show -json`. Use - for standard input."
        ),
    ],
    options: ManifestOptions,
    addresses: Annotated[
        bool,
        typer.Option(
            "--addresses",
            help="Write no files. Print the addresses of the converted resources, for `terraform state rm`.",
        ),
    ] = False,
) -> None:
    """Convert a Terraform or OpenTofu state to a platform file.

    The command works offline. It exits with 1 if a resource or an attribute cannot be converted, and writes the rest.
    """
    from freehold_cli.commands.importing.terraform.command import import_terraform

    _check_options_of_out(ctx, options)
    import_terraform(state, options, addresses=addresses)


@app.command(epilog=examples("freehold import manifests", "freehold import manifests imported --apply-set terraform"))
def manifests(
    folder: Annotated[
        Path | None, typer.Argument(metavar="[DIR]", help="The folder of the earlier import. Defaults to manifests.")
    ] = None,
    namespace: Annotated[str | None, NAMESPACE.option("It is needed only if the manifests have none.")] = None,
    apply_set: Annotated[
        str | None,
        typer.Option(metavar="NAME", help="The ConfigMap of kubectl's --applyset. A new file defaults to imported."),
    ] = None,
) -> None:
    """Move the manifests of an earlier import into a platform file.

    The resources keep their names and fields, so the plan has no changes. What the file cannot say stays a manifest,
    directly in the folder manifests. The command works offline, and changes nothing after an error.
    """
    from freehold_cli.commands.importing.repository.earlier_import import move_manifests

    move_manifests(folder, namespace, apply_set)


def _check_options_of_out(ctx: typer.Context, options: ManifestOptions) -> None:
    if options.out is None:
        _reject_given(ctx, ("overwrite", "observe", "layout"), "applies to plain manifests; add --out, or remove it")
    else:
        _reject_given(ctx, ("env",), "applies to a platform file; remove it, or --out")


def _reject_given(ctx: typer.Context, names: Container[str], reason: str) -> None:
    """Exit with 2 if one of the named parameters is on the command line, where it would be ignored."""
    for each in ctx.command.params:
        if each.name in names and getattr(ctx.get_parameter_source(each.name or ""), "name", "") == "COMMANDLINE":
            from freehold_cli.library import console

            raise console.fail(f"{each.opts[0]} {reason}", console.EXIT_USAGE)
