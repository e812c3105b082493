"""`freehold role-script`: print the SQL that creates Freehold's Snowflake role."""

from __future__ import annotations

from typing import Annotated

import typer

from freehold.base.identifiers import InvalidName, qualified, split, split_in_database, validate_name
from freehold.cli import console
from freehold.cli.kinds import parse_kind
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.planner import role_script as script
from freehold.snowflake.provider.config import RegistrySpec
from freehold.snowflake.registry.setup import render_setup

_DEFAULT_ROLE = "FREEHOLD"


def _parse_registry(schema: str, role: str) -> RegistrySpec:
    database, name = split_in_database(qualified(split(schema)))
    return RegistrySpec.model_validate({"database": database, "schema": name, "role": validate_name(role)})


def role_script(
    role: Annotated[str, typer.Option(help="Name of the role. Case-sensitive.")] = _DEFAULT_ROLE,
    user: Annotated[str | None, typer.Option(help="User that Freehold logs in as. Case-sensitive.")] = None,
    absence: Annotated[
        script.AbsenceProof | None,
        typer.Option(
            help="Privilege used to verify that an object does not exist. The script explains the trade-offs. "
            "Defaults to resolve-all, or to none with --tenant."
        ),
    ] = None,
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
    warehouse: Annotated[
        list[str] | None,
        typer.Option(
            metavar="WAREHOUSE", help="Warehouse that the ProviderConfig uses. Can be repeated with --tenant."
        ),
    ] = None,
    tenant: Annotated[
        bool, typer.Option("--tenant", help="Limit the role to the given databases, schemas and warehouses.")
    ] = False,
    create: Annotated[
        list[script.TenantObject] | None,
        typer.Option(
            metavar=f"<{'|'.join(script.TenantObject)}>",
            help="With --tenant, a type of object that the team creates itself. Can be repeated.",
        ),
    ] = None,
    registry: Annotated[
        str | None,
        typer.Option(metavar="DATABASE.SCHEMA", help="Print only the SQL that creates this schema as the registry."),
    ] = None,
    registry_role: Annotated[str, typer.Option(help="Role of the registry. Case-sensitive.")] = "FREEHOLD_REGISTRY",
) -> None:
    """Print SQL that creates Freehold's least-privilege role."""
    try:
        role_name = validate_name(role)
        databases = [split(each)[0] for each in database or ()]
        schemas = [split_in_database(qualified(split(each))) for each in schema or ()]
        warehouses = [split(each)[0] for each in warehouse or ()]
        setup = list(render_setup(_parse_registry(registry, registry_role), user)) if registry else []
    except InvalidName as error:
        raise console.fail(str(error), console.EXIT_USAGE) from error
    kinds = [parse_kind(each) for each in kind] if kind else list(KINDS.values())
    paths = [(outer, inner) for outer, inner in schemas]
    if tenant and registry:
        raise console.fail("--registry cannot be used with --tenant, which must not have its role", console.EXIT_USAGE)
    if create and not tenant:
        raise console.fail("--create can be used only with --tenant", console.EXIT_USAGE)
    if setup:
        # The role of an existing installation must not gain the privileges of all kinds.
        console.out.print("\n".join(setup), markup=False)
        return
    if tenant:
        creates = create or ()
        # RESOLVE ALL would show the objects of other teams, with the SQL of their tasks and views.
        absence = absence or script.AbsenceProof.NONE
        _check_tenant_options(
            role_name, absence, has_container=bool(databases or paths or script.TenantObject.DATABASE in creates)
        )
        statements = script.tenant_grants(
            kinds, role_name, absence, databases=databases, schemas=paths, warehouses=warehouses, creates=creates
        )
        console.out.print("\n".join(f"-- {line}" for line in script.tenant_notes(creates)), markup=False)
    elif len(warehouses) > 1:
        raise console.fail("--warehouse can be repeated only with --tenant", console.EXIT_USAGE)
    else:
        absence = absence or script.AbsenceProof.RESOLVE_ALL
        statements = script.required_grants(
            kinds, role_name, absence, databases=databases, schemas=paths, warehouse=next(iter(warehouses), None)
        )
    for line in (*script.render_script(statements, role_name, absence, user), *script.system_role_notes(kinds)):
        console.out.print(line, markup=False)


def _check_tenant_options(role: str, absence: script.AbsenceProof, *, has_container: bool) -> None:
    if role == _DEFAULT_ROLE:
        raise console.fail(f"--tenant needs its own role; set --role, for example to {role}_SALES", console.EXIT_USAGE)
    if absence is script.AbsenceProof.MANAGE_GRANTS:
        message = "--absence manage-grants gives access to every object; with --tenant, use none or resolve-all"
        raise console.fail(message, console.EXIT_USAGE)
    if not has_container:
        raise console.fail("--tenant needs --database, --schema or --create database", console.EXIT_USAGE)
