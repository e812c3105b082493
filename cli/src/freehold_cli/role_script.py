"""`freehold role-script`: print the SQL that creates Freehold's Snowflake role."""

from __future__ import annotations

from freehold.base.identifiers import InvalidName, qualified, split, split_in_database, validate_name
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.planner import role_script as script
from freehold.snowflake.planner.role_options import AbsenceProof, TenantObject
from freehold.snowflake.provider.config import RegistrySpec
from freehold.snowflake.registry.setup import render_setup
from freehold_cli import console
from freehold_cli.kinds import parse_kind
from freehold_cli.options import DEFAULT_ROLE, RoleScriptOptions


def _parse_registry(schema: str, role: str) -> RegistrySpec:
    database, name = split_in_database(qualified(split(schema)))
    return RegistrySpec.model_validate({"database": database, "schema": name, "role": validate_name(role)})


def print_role_script(options: RoleScriptOptions) -> None:
    """Print the script, or exit with 2 if the options contradict each other."""
    try:
        role_name = validate_name(options.role)
        databases = [split(each)[0] for each in options.database or ()]
        schemas = [split_in_database(qualified(split(each))) for each in options.schema or ()]
        warehouses = [split(each)[0] for each in options.warehouse or ()]
        registry = _parse_registry(options.registry, options.registry_role) if options.registry else None
        setup = list(render_setup(registry, options.user)) if registry else []
    except InvalidName as error:
        raise console.fail(str(error), console.EXIT_USAGE) from error
    kinds = [parse_kind(each) for each in options.kind] if options.kind else list(KINDS.values())
    paths = [(outer, inner) for outer, inner in schemas]
    if options.tenant and registry:
        raise console.fail("--registry cannot be used with --tenant, which must not have its role", console.EXIT_USAGE)
    if options.create and not options.tenant:
        raise console.fail("--create can be used only with --tenant", console.EXIT_USAGE)
    if setup:
        # The role of an existing installation must not gain the privileges of all kinds.
        console.out.print("\n".join(setup), markup=False)
        return
    if options.tenant:
        creates = options.create or ()
        # RESOLVE ALL would show the objects of other teams, with the SQL of their tasks and views.
        absence = options.absence or AbsenceProof.NONE
        _check_tenant_options(
            role_name, absence, has_container=bool(databases or paths or TenantObject.DATABASE in creates)
        )
        statements = script.tenant_grants(
            kinds, role_name, absence, databases=databases, schemas=paths, warehouses=warehouses, creates=creates
        )
        console.out.print("\n".join(f"-- {line}" for line in script.tenant_notes(creates)), markup=False)
    elif len(warehouses) > 1:
        raise console.fail("--warehouse can be repeated only with --tenant", console.EXIT_USAGE)
    else:
        absence = options.absence or AbsenceProof.RESOLVE_ALL
        statements = script.required_grants(
            kinds, role_name, absence, databases=databases, schemas=paths, warehouse=next(iter(warehouses), None)
        )
    for line in (*script.render_script(statements, role_name, absence, options.user), *script.system_role_notes(kinds)):
        console.out.print(line, markup=False)


def _check_tenant_options(role: str, absence: AbsenceProof, *, has_container: bool) -> None:
    if role == DEFAULT_ROLE:
        raise console.fail(f"--tenant needs its own role; set --role, for example to {role}_SALES", console.EXIT_USAGE)
    if absence is AbsenceProof.MANAGE_GRANTS:
        message = "--absence manage-grants gives access to every object; with --tenant, use none or resolve-all"
        raise console.fail(message, console.EXIT_USAGE)
    if not has_container:
        raise console.fail("--tenant needs --database, --schema or --create database", console.EXIT_USAGE)
