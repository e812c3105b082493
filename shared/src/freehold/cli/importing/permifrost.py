"""`freehold import permifrost`: convert a Permifrost file to manifests."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

import typer
import yaml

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


def permifrost(
    file: Annotated[Path, typer.Argument(metavar="FILE", help="The Permifrost file, such as roles.yml.")],
    *,
    out: OutOption = DEFAULT_OUT,
    force: ForceOption = False,
    observe: ObserveOption = False,
    namespace: NamespaceOption = None,
    provider_config: ProviderConfigOption = None,
) -> None:
    """Convert a Permifrost file to roles, users, RoleAccess and GrantOwnership.

    It works offline, and never gives more access than Permifrost would. Exits with 1 if a part of the file could not be
    converted. That part is listed with its reason, and the rest is written.
    """
    from freehold.importing.permifrost.convert import convert  # noqa: PLC0415  # Keeps the start of other commands fast.
    from freehold.importing.permifrost.file import InvalidFile  # noqa: PLC0415

    output = Output(out, force=force, observe=observe, namespace=namespace, provider_config=provider_config)
    try:
        result = convert(_load(file))
    except InvalidFile as error:
        raise console.fail(f"{file}: {error}", console.EXIT_USAGE) from error
    output.finish(result)


def _load(file: Path, parents: tuple[Path, ...] = ()) -> object:
    """Parse a YAML file, or exit. `!include PATH` inserts a YAML file relative to this one, as in Permifrost."""

    class Loader(yaml.SafeLoader):
        pass

    def include(loader: Loader, node: yaml.ScalarNode) -> object:
        included = file.parent / loader.construct_scalar(node)
        if included.suffix not in (".yaml", ".yml"):
            raise console.fail(f"{file}: !include {included} must name a .yaml or .yml file", console.EXIT_USAGE)
        return _load(included, (*parents, file.resolve()))

    Loader.add_constructor("!include", include)
    try:
        with file.open("rb") as stream:
            if file.resolve() in parents:
                raise console.fail(f"{file} includes itself; remove the !include", console.EXIT_USAGE)
            return yaml.load(stream, Loader)  # noqa: S506  # It is a SafeLoader.
    except OSError as error:
        raise console.fail(f"{file}: {error.strerror}", console.EXIT_USAGE) from error
    except (yaml.YAMLError, ValueError, RecursionError) as error:
        problem = " ".join(str(error).split())
        raise console.fail(f"{file} is not valid YAML: {problem}", console.EXIT_USAGE) from error
