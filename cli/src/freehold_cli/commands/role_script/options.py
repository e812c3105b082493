"""The options of `freehold role-script`."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Annotated

import typer

from freehold.snowflake.role_options import AbsenceProof
from freehold_cli.library.options import (
    DATABASE,
    DEFAULT_REGISTRY_ROLE,
    DEFAULT_REPORT_ROLE,
    DEFAULT_ROLE,
    KIND,
    ROLE,
    SCHEMA,
    USAGE,
    USER,
    WAREHOUSE,
    EnvOption,
    InputOptions,
    parse_name,
)


@dataclass(frozen=True)
class RoleScriptOptions(InputOptions):
    """The options of `freehold role-script`."""

    role: Annotated[
        str | None,
        ROLE.option(
            f"The script creates it. Defaults to {DEFAULT_ROLE}, or to {DEFAULT_REPORT_ROLE} with --report.",
            parser=parse_name,
        ),
    ] = None
    user: Annotated[str | None, USER.option("The script grants the role to it.", parser=parse_name)] = None
    env: EnvOption = None
    use_role: Annotated[
        list[str] | None,
        typer.Option(
            metavar="ROLE", parser=parse_name, help="Also grant this role to --user, for spec.useRole. Can be repeated."
        ),
    ] = None
    absence: Annotated[
        AbsenceProof,
        typer.Option(
            help="Privilege used to verify that an object does not exist. The script explains the trade-offs."
        ),
    ] = AbsenceProof.RESOLVE_ALL
    kind: Annotated[list[str] | None, KIND.option("Defaults to all. Can be repeated.")] = None
    database: Annotated[
        list[str] | None, DATABASE.option("The role may create schemas in it. Can be repeated.", parser=parse_name)
    ] = None
    schema: Annotated[list[str] | None, SCHEMA.option("The role may create objects in it. Can be repeated.")] = None
    warehouse: Annotated[str | None, WAREHOUSE.option("The role may use it.", parser=parse_name)] = None
    account_wide: Annotated[
        bool,
        typer.Option(
            "--account-wide",
            help="Also grant the privileges that reach the objects of other roles, such as APPLY MASKING POLICY.",
        ),
    ] = False
    registry: Annotated[
        str | None,
        typer.Option(metavar="DATABASE.SCHEMA", help="Print only the SQL that creates this schema as the registry."),
    ] = None
    registry_role: Annotated[str, typer.Option(metavar="ROLE", parser=parse_name, help="Role of the registry.")] = (
        DEFAULT_REGISTRY_ROLE
    )
    report: Annotated[
        bool, typer.Option("--report", help="Print only the SQL that creates a read-only role for freehold report.")
    ] = False
    usage: Annotated[bool, USAGE.option("With --report, print only the SQL that gives that role a view of it.")] = False
