"""`freehold role-script`: print the SQL that creates Freehold's Snowflake role."""

from __future__ import annotations

from typing import Annotated

import typer

from freehold.base.identifiers import InvalidName, split, split_in_database, validate_name
from freehold.cli import console
from freehold.cli.kinds import parse_kind
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.planner import role_script as script


def role_script(
    role: Annotated[str, typer.Option(help="The role's stored name.")] = "FREEHOLD",
    user: Annotated[str | None, typer.Option(help="Stored name of the user that Freehold logs in as.")] = None,
    absence: Annotated[
        script.AbsenceProof,
        typer.Option(help="How the role proves that an object is gone; the script says what each costs."),
    ] = script.AbsenceProof.RESOLVE_ALL,
    kind: Annotated[list[str] | None, typer.Option(help="A kind that it is to work on; by default all.")] = None,
    database: Annotated[
        list[str] | None, typer.Option(help="A database of another role that it is to create schemas in.")
    ] = None,
    schema: Annotated[
        list[str] | None, typer.Option(help="A schema of another role, as DATABASE.SCHEMA, that it is to create in.")
    ] = None,
    warehouse: Annotated[str | None, typer.Option(help="The warehouse of the ProviderConfig.")] = None,
) -> None:
    """Print SQL that creates a least-privilege role for Freehold."""
    try:
        role_name = validate_name(role)
        databases = [split(each)[0] for each in database or ()]
        schemas = [split_in_database(each) for each in schema or ()]
        warehouse_name = None if warehouse is None else split(warehouse)[0]
    except InvalidName as error:
        raise console.fail(str(error), console.EXIT_USAGE) from error
    statements = script.required_grants(
        [parse_kind(each) for each in kind] if kind else KINDS.values(),
        role_name,
        absence,
        databases=databases,
        schemas=[(outer, inner) for outer, inner in schemas],
        warehouse=warehouse_name,
    )
    for line in script.render_script(statements, role_name, absence, user):
        console.out.print(line, markup=False)
