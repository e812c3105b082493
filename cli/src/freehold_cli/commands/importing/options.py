"""The options of `freehold import`."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum
from pathlib import Path
from typing import Annotated

import typer

from freehold_cli.library.options import (
    DATABASE,
    ENV,
    KIND,
    NAMESPACE,
    OUT,
    PROVIDER_CONFIG,
    ROLE,
    SCHEMA,
    WAREHOUSE,
    parse_name,
)


class Layout(StrEnum):
    """The division of imported resources into files."""

    GROUPED = "grouped"
    SPLIT = "split"


@dataclass(frozen=True)
class SelectionOptions:
    """The options that only the import of an account has. An option group for `with_option_groups`."""

    database: Annotated[list[str] | None, DATABASE.option("Import it and its contents. Can be a pattern.")] = None
    schema: Annotated[
        list[str] | None, SCHEMA.option("Import it and its contents. Can be a pattern, and the database is optional.")
    ] = None
    role: Annotated[list[str] | None, ROLE.option("Import it and its access. Can be a pattern.")] = None
    kind: Annotated[
        list[str] | None, KIND.option("Import only these. Use all to include tables, views, code and people.")
    ] = None
    owner: Annotated[
        list[str] | None, typer.Option(metavar="ROLE", help="Import only the objects that these roles own.")
    ] = None
    exclude_database: Annotated[
        list[str] | None,
        typer.Option(metavar="PATTERN", help="Leave out these databases, their contents and the grants on them."),
    ] = None
    warehouse: Annotated[
        str | None, WAREHOUSE.option("It reads policies and tags. Defaults to that of the login.", parser=parse_name)
    ] = None


@dataclass(frozen=True)
class ManifestOptions:
    """The options of every importer."""

    out: Annotated[Path | None, OUT.option("Plain manifests go into this folder, in place of a platform file.")] = None
    overwrite: Annotated[
        bool,
        typer.Option("--overwrite", help="With --out, replace an earlier import, and other files of the same name."),
    ] = False
    observe: Annotated[
        bool, typer.Option("--observe", help="With --out, observe the objects instead of adopting them.")
    ] = False
    namespace: Annotated[str | None, NAMESPACE.option("A new platform file defaults to data.")] = None
    provider_config: Annotated[str | None, PROVIDER_CONFIG.option("The manifests refer to it.")] = None
    env: Annotated[str | None, ENV.option("With --beside, it is the name of a new one.")] = None
    layout: Annotated[
        Layout,
        typer.Option("--layout", help="With --out, group small databases, schemas and roles, or give each a file."),
    ] = Layout.GROUPED


@dataclass(frozen=True)
class AccountOptions(ManifestOptions):
    """The options of the import of an account."""

    beside: Annotated[
        str | None,
        typer.Option(
            metavar="ENVIRONMENT",
            help="Add the account to platform.yaml as the environment of --env. This names the one that the file has.",
        ),
    ] = None
