"""`freehold import`: write manifests that adopt existing objects."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Annotated

import typer

from freehold.admission.options import with_option_groups
from freehold.cli import console
from freehold.cli.importing.output import (
    DEFAULT_OUT,
    ForceOption,
    NamespaceOption,
    ObserveOption,
    OutOption,
    Output,
    ProviderConfigOption,
)
from freehold.cli.login.options import LoginOptions, run_with_login
from freehold.importing.result import ImportResult
from freehold.importing.selection import InvalidSelection, Selection
from freehold.snowflake.kinds.registry import KINDS

if TYPE_CHECKING:
    from freehold.cli.login.session import Login

app = typer.Typer(name="import", rich_markup_mode=None)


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
        _reject_options(ctx)
        return
    selection = selected.parse()
    output = Output(out, force=force, observe=observe, namespace=namespace, provider_config=provider_config)

    async def read(login: Login) -> ImportResult:
        from freehold.cli.importing import account  # noqa: PLC0415  # It needs the optional Snowflake driver.

        return await account.import_account(login, selection)

    output.finish(run_with_login(read, login_options, provider_config=provider_config, namespace=namespace))


def _reject_options(ctx: typer.Context) -> None:
    """Exit with 2 if an option precedes a command, which would ignore it."""
    for each in ctx.command.params:
        if getattr(ctx.get_parameter_source(each.name or ""), "name", "") == "COMMANDLINE":
            message = f"{each.opts[0]} has no effect before the command {ctx.invoked_subcommand}; move it or remove it"
            raise console.fail(message, console.EXIT_USAGE)
