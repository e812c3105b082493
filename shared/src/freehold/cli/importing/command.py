"""`freehold import`: write manifests that adopt existing objects."""

from __future__ import annotations

from collections.abc import Container
from dataclasses import dataclass
from typing import TYPE_CHECKING, Annotated

import typer

from freehold.admission.options import with_option_groups
from freehold.cli import console
from freehold.cli.importing.output import (
    DEFAULT_OUT,
    ForceOption,
    Installation,
    NamespaceOption,
    ObserveOption,
    OutOption,
    Output,
    ProviderConfigOption,
)
from freehold.cli.importing.permifrost import permifrost
from freehold.cli.importing.terraform import terraform
from freehold.cli.login.options import LoginOptions
from freehold.cli.login.run import run_with_login
from freehold.importing.result import ImportResult
from freehold.importing.selection import InvalidSelection, Selection
from freehold.snowflake.kinds.registry import KINDS

if TYPE_CHECKING:
    from freehold.cli.login.session import Login

app = typer.Typer(name="import", rich_markup_mode=None)
app.command()(permifrost)
app.command()(terraform)


@dataclass(frozen=True)
class SelectionOptions:
    """An option group for `with_option_groups`."""

    database: Annotated[
        list[str] | None, typer.Option(metavar="PATTERN", help="Import these databases and their contents.")
    ] = None
    schema: Annotated[
        list[str] | None, typer.Option(metavar="[DATABASE.]PATTERN", help="Import these schemas and their contents.")
    ] = None
    role: Annotated[list[str] | None, typer.Option(metavar="PATTERN", help="Import these roles and their access.")] = (
        None
    )
    kind: Annotated[
        list[str] | None,
        typer.Option("--kind", metavar="KIND", help="Import only these kinds. Use all to include tables and views."),
    ] = None
    owner: Annotated[
        list[str] | None, typer.Option(metavar="PATTERN", help="Import only the objects that these roles own.")
    ] = None

    def parse(self) -> Selection:
        """Return the selection, or exit with 2 if a value is invalid."""
        try:
            return Selection.parse(
                databases=self.database or (),
                schemas=self.schema or (),
                roles=self.role or (),
                kinds=self.kind or (),
                owners=self.owner or (),
                known_kinds=KINDS,
            )
        except InvalidSelection as error:
            raise console.fail(str(error), console.EXIT_USAGE) from error


@app.callback(invoke_without_command=True)
@with_option_groups
def import_account(
    *,
    ctx: typer.Context,
    selected: SelectionOptions,
    out: OutOption = DEFAULT_OUT,
    force: ForceOption = False,
    observe: ObserveOption = False,
    unmanaged: Annotated[
        bool, typer.Option("--unmanaged", help="Only list the objects, attachments and grants that no claim covers.")
    ] = False,
    output_format: Annotated[
        console.OutputFormat, typer.Option("--output", "-o", help="Output format of --unmanaged.")
    ] = console.OutputFormat.TABLE,
    namespace: NamespaceOption = None,
    provider_config: ProviderConfigOption = None,
    login_options: LoginOptions,
) -> None:
    """Write manifests that adopt existing objects.

    Without a command, reads a Snowflake account and changes nothing in it. No cluster is needed. The login is
    --connection, --provider-file or the ProviderConfig in the cluster. Without any, it is the default connection.

    Options that select objects can be repeated. In a pattern, * matches any characters. As in SQL, a name becomes
    uppercase unless it is in double quotes.

    Exits with 1 if an object could not be converted, and with 2 if nothing was written because of an error.
    """
    if ctx.invoked_subcommand:
        _reject_given(
            ctx, ctx.params, f"has no effect before the command {ctx.invoked_subcommand}; move it or remove it"
        )
        return
    selection = selected.parse()
    if unmanaged:
        _reject_given(
            ctx, ("out", "force", "observe"), "has no effect with --unmanaged, which writes no files; remove it"
        )

        async def report(login: Login) -> None:
            from freehold.cli.importing.unmanaged import report_unmanaged  # noqa: PLC0415  # It needs the driver.

            await report_unmanaged(login, selection, output_format)

        run_with_login(report, login_options, provider_config=provider_config, namespace=namespace)
        return
    _reject_given(ctx, ("output_format",), "is the format of --unmanaged; use --out to choose the folder")
    output = Output(out, force=force, observe=observe, namespace=namespace, provider_config=provider_config)

    async def read(login: Login) -> tuple[ImportResult, Installation]:
        from freehold.cli.importing import account  # noqa: PLC0415  # It needs the optional Snowflake driver.

        return await account.import_account(login, selection)

    output.finish(*run_with_login(read, login_options, provider_config=provider_config, namespace=namespace))


def _reject_given(ctx: typer.Context, names: Container[str], reason: str) -> None:
    """Exit with 2 if one of the named parameters is on the command line, where it would be ignored."""
    for each in ctx.command.params:
        if each.name in names and getattr(ctx.get_parameter_source(each.name or ""), "name", "") == "COMMANDLINE":
            raise console.fail(f"{each.opts[0]} {reason}", console.EXIT_USAGE)
