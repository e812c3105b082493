"""`freehold role-script`: print the SQL that creates Freehold's Snowflake role."""

from __future__ import annotations

from typing import Annotated

import typer

from freehold.base.identifiers import InvalidName, qualified, split, split_in_database, validate_name
from freehold.cli import console
from freehold.cli.kinds import parse_kind
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.planner import role_script as script


def role_script(
    role: Annotated[str, typer.Option(help="Name of the role. Case-sensitive.")] = "FREEHOLD",
    user: Annotated[str | None, typer.Option(help="User that Freehold logs in as. Case-sensitive.")] = None,
    absence: Annotated[
        script.AbsenceProof,
        typer.Option(
            help="Privilege used to verify that an object does not exist. The script explains the trade-offs."
        ),
    ] = script.AbsenceProof.RESOLVE_ALL,
    kind: Annotated[
        list[str] | None, typer.Option(metavar="KIND", help="Kind to manage. Defaults to all. Can be repeated.")
    ] = None,
    database: Annotated[
        list[str] | None,
        typer.Option(metavar="DATABASE", help="Another role's database to create schemas in. Can be repeated."),
    ] = None,
    schema: Annotated[
        list[str] | None,
        typer.Option(metavar="DATABASE.SCHEMA", help="Another role's schema to create objects in. Can be repeated."),
    ] = None,
    warehouse: Annotated[str | None, typer.Option(help="Warehouse that the ProviderConfig uses.")] = None,
) -> None:
    """Print SQL that creates Freehold's least-privilege role."""
    try:
        role_name = validate_name(role)
        databases = [split(each)[0] for each in database or ()]
        schemas = [split_in_database(qualified(split(each))) for each in schema or ()]
        warehouse_name = None if warehouse is None else split(warehouse)[0]
    except InvalidName as error:
        raise console.fail(str(error), console.EXIT_USAGE) from error
    kinds = [parse_kind(each) for each in kind] if kind else list(KINDS.values())
    statements = script.required_grants(
        kinds,
        role_name,
        absence,
        databases=databases,
        schemas=[(outer, inner) for outer, inner in schemas],
        warehouse=warehouse_name,
    )
    for line in (*script.render_script(statements, role_name, absence, user), *script.system_role_notes(kinds)):
        console.out.print(line, markup=False)
