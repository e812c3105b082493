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


AllowedHosts = Annotated[str, typer.Option(help="Hosts that ProviderConfigs may point to, separated by commas.")]
WorkloadIdentityNamespaces = Annotated[
    str, typer.Option(help="Namespaces that may log in by our workload identity, separated by commas.")
]
DEFAULT_ALLOWED_HOSTS = ",".join(SNOWFLAKE_HOSTS)
"""Default value of --allowed-hosts."""
AllowedPrivilegedRoles = Annotated[
    str, typer.Option(help="Privileged roles that resources may work with, separated by commas.")
]
ConflictDetail = Annotated[
    OwnerDetail, typer.Option(help="What is told of the owner of an object that a resource can't have.")
]
SqlStatements = Annotated[bool, typer.Option("--sql-statements", help="Run what SQLStatements hold.")]
SqlStatementWords = Annotated[
    str,
    typer.Option(help="Words that SQLStatements may begin with, separated by commas; any by default."),
]
SqlStatementDenied = Annotated[
    str, typer.Option(help='Words that they may not hold one after the other, as in "DROP DATABASE", likewise.')
]
DisabledKinds = Annotated[
    str,
    typer.Option(
        callback=_validate_disabled_kinds, help="Kinds that are neither watched nor admitted, separated by commas."
    ),
]
LogLevel = Annotated[str, typer.Option(help="debug, info, warning or error.")]
LogFormat = Annotated[logs.Format, typer.Option(help="json or text.")]


def with_option_groups(command: Callable[..., None]) -> Callable[..., None]:
    """Expand the dataclass parameters of a command into one option per field.

    typer has no option groups. Dataclasses let several processes share a set of options.
    """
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
