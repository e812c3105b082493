"""Command-line options shared by the webhook and the controllers, which enforce the same rules."""

from __future__ import annotations

import inspect
from collections.abc import Callable
from dataclasses import is_dataclass
from functools import wraps
from typing import Annotated, Any, get_type_hints

import typer

from freehold.catalog import registry
from freehold.catalog.conflicts import OwnerDetail
from freehold.snowflake.provider.login_policy import SNOWFLAKE_HOSTS
from freehold.telemetry import logs


def _validate_disabled_kinds(text: str) -> str:
    try:
        registry.parse_disabled_kinds(text)
    except ValueError as error:
        raise typer.BadParameter(str(error)) from error
    return text


AllowedHosts = Annotated[str, typer.Option(help="Comma-separated hosts that ProviderConfigs may connect to.")]
WorkloadIdentityNamespaces = Annotated[
    str, typer.Option(help="Comma-separated namespaces that may log in with Freehold's workload identity.")
]
PlatformNamespaces = Annotated[
    str, typer.Option(help="Comma-separated namespaces whose ProviderConfigs affect other namespaces.")
]
DEFAULT_ALLOWED_HOSTS = ",".join(SNOWFLAKE_HOSTS)
AllowedPrivilegedRoles = Annotated[str, typer.Option(help="Comma-separated privileged roles that resources may use.")]
ConflictDetail = Annotated[OwnerDetail, typer.Option(help="How much a conflict message reveals about the owner.")]
SqlStatements = Annotated[bool, typer.Option("--sql-statements", help="Enable the execution of SQLStatements.")]
SqlStatementWords = Annotated[
    str,
    typer.Option(help="Comma-separated keywords that a statement in a SQLStatement may start with. Defaults to any."),
]
SqlStatementDenied = Annotated[
    str, typer.Option(help='Comma-separated phrases that SQLStatements must not contain, such as "DROP DATABASE".')
]
DisabledKinds = Annotated[
    str,
    typer.Option(
        callback=_validate_disabled_kinds, help="Comma-separated kinds to disable. They are not watched or admitted."
    ),
]
LogLevel = Annotated[str, typer.Option(help="Log level: debug, info, warning or error.")]
LogFormat = Annotated[logs.Format, typer.Option(help="Log format.")]


def with_option_groups(command: Callable[..., None]) -> Callable[..., None]:
    """Expand each dataclass parameter of a command into one option per field. typer has no option groups."""
    declared = _keyword_parameters(command)
    groups = {
        name: _keyword_parameters(each.annotation) for name, each in declared.items() if is_dataclass(each.annotation)
    }
    flat = [part for name, each in declared.items() for part in groups.get(name, {name: each}).values()]

    @wraps(command)
    def run(**options: Any) -> None:
        for name, fields in groups.items():
            options[name] = declared[name].annotation(**{field: options.pop(field) for field in fields})
        command(**options)

    run.__annotations__ = {each.name: each.annotation for each in flat}
    vars(run)["__signature__"] = inspect.Signature(flat)
    return run


def _keyword_parameters(target: Any) -> dict[str, inspect.Parameter]:
    hints = get_type_hints(target, include_extras=True)
    declared = inspect.signature(target).parameters
    return {name: each.replace(kind=each.KEYWORD_ONLY, annotation=hints[name]) for name, each in declared.items()}


def run_command(command: Callable[..., None]) -> None:
    """Run a function as the only command of this process, with plain help text."""
    app = typer.Typer(add_completion=False, rich_markup_mode=None)
    app.command()(command)
    app()
