"""The options of `freehold access`."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum
from pathlib import Path
from typing import Annotated

from freehold_cli.library.options import (
    OUTPUT,
    SNAPSHOT,
    VERBOSE,
    WAREHOUSE,
    EnvOption,
    LoginNamespaceOption,
    LoginProviderConfigOption,
    parse_name,
)


class Subject(StrEnum):
    """The type of object that a question is about."""

    ROLE = "role"
    USER = "user"
    APPLICATION = "application"
    TABLE = "table"
    SCHEMA = "schema"
    DATABASE = "database"
    POSTGRES = "postgres"


class AccessFormat(StrEnum):
    """Output format."""

    TEXT = "text"
    JSON = "json"
    MERMAID = "mermaid"


@dataclass(frozen=True)
class AccessOptions:
    """The options of `freehold access`."""

    output: Annotated[AccessFormat, OUTPUT.option()] = AccessFormat.TEXT
    expand: Annotated[
        bool,
        VERBOSE.option("Lists every object instead of levels, and the grants on the containers of a table or schema."),
    ] = False
    snapshot: Annotated[Path | None, SNAPSHOT.option()] = None
    warehouse: Annotated[
        str | None, WAREHOUSE.option("It reads ACCOUNT_USAGE. Defaults to that of the login.", parser=parse_name)
    ] = None
    provider_config: LoginProviderConfigOption = None
    namespace: LoginNamespaceOption = None
    env: EnvOption = None
