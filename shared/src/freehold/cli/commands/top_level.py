"""The commands that have no subcommands."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated, Any

import typer
from typer.core import TyperCommand

from freehold.base.option_groups import with_option_groups
from freehold.cli.options import (
    DEFAULT_ROLE,
    AccessFormat,
    AccountOption,
    AllowedHostsOption,
    ClassOption,
    ContextOption,
    LoginOptions,
    NamespaceOption,
    OutputFormat,
    OutputOption,
    PlanFormat,
    Subject,
    VerifyOptions,
)
from freehold.snowflake.planner.role_options import AbsenceProof, TenantObject
from freehold.snowflake.provider.hosts import DEFAULT_ALLOWED_HOSTS

app = typer.Typer()


@app.command()
@with_option_groups
def access(
    subject: Annotated[
        Subject,
        typer.Argument(
            metavar="role|user|table",
            case_sensitive=False,
            help="role and user show what they can reach. table shows who can read a table or view.",
        ),
    ],
    name: Annotated[
        str, typer.Argument(metavar="NAME", help="Name in Snowflake. Unquoted parts are uppercased, as in SQL.")
    ],
    *,
    login: LoginOptions,
    output: Annotated[AccessFormat, typer.Option("--output", "-o", help="Output format.")] = AccessFormat.TREE,
    expand: Annotated[
        bool,
        typer.Option("--all", help="List every object, and for a table also the grants on its database and schema."),
    ] = False,
    provider_config: Annotated[
        str | None, typer.Option(metavar="[NAMESPACE/]NAME", help="Log in with this ProviderConfig.")
    ] = None,
    namespace: Annotated[str | None, typer.Option("--namespace", "-n", help="Namespace of the ProviderConfig.")] = None,
) -> None:
    """Show what a role or user can reach, or who can read a table, with the resource that gives each grant.

    Exits with 1 if the object is not found or the answer is incomplete.
    """
    from freehold.cli.access.command import show_access

    show_access(
        subject=subject,
        name=name,
        login=login,
        output=output,
        expand=expand,
        provider_config=provider_config,
        namespace=namespace,
    )


@app.command()
def doctor(
    namespace: Annotated[
        str | None, typer.Option("--namespace", "-n", help="Namespace of the installation. Detected by default.")
    ] = None,
    provider: Annotated[
        str | None, typer.Option(metavar="NAMESPACE/NAME", help="Log in to Snowflake with only this ProviderConfig.")
    ] = None,
    output: OutputOption = OutputFormat.TABLE,
    context: ContextOption = None,
) -> None:
    """Check a running installation and suggest fixes.

    Makes no changes. Exits with 1 if a check finds an error, and with 2 if no installation can be reached.
    """
    from freehold.cli.doctor.command import check_installation

    check_installation(namespace=namespace, provider=provider, output=output, context=context)


@app.command()
def kinds() -> None:
    """List the Snowflake kinds and their short names."""
    from freehold.cli.kinds import print_kinds

    print_kinds()


class PlanCommand(TyperCommand):
    """A command that exits with 1 on usage errors, because a pipeline would interpret 2 as pending changes."""

    def parse_args(self, *arguments: Any) -> Any:
        """Parse the arguments, replacing the exit code of usage errors."""
        try:
            return super().parse_args(*arguments)
        except Exception as error:
            if getattr(error, "exit_code", None) == 2:
                setattr(error, "exit_code", 1)  # noqa: B010  # The class is private to typer.
            raise


@app.command(cls=PlanCommand)
def plan(
    files: Annotated[
        list[Path] | None,
        typer.Option(
            "--filename",
            "-f",
            metavar="<path>",
            help="File or directory of manifests. Use - for standard input. Can be repeated.",
        ),
    ] = None,
    kustomizations: Annotated[
        list[Path] | None,
        typer.Option(
            "--kustomize", "-k", metavar="<directory>", help="Directory with a kustomization.yaml. Can be repeated."
        ),
    ] = None,
    recursive: Annotated[
        bool, typer.Option("--recursive", "-R", help="Also read the subdirectories of --filename.")
    ] = False,
    namespace: NamespaceOption = None,
    output: Annotated[PlanFormat, typer.Option("--output", "-o", help="Output format.")] = PlanFormat.TEXT,
    prune: Annotated[
        bool,
        typer.Option(
            "--prune", help="Also plan the deletion of resources in the manifests' namespaces that have no manifest."
        ),
    ] = False,
    selector: Annotated[
        str | None,
        typer.Option(
            "--selector", "-l", help="Label selector for --prune. Without --namespace, it covers all namespaces."
        ),
    ] = None,
    offline: Annotated[
        bool,
        typer.Option(
            "--offline", help="Print the SQL that creates all objects, without connecting to a cluster or account."
        ),
    ] = False,
    allowed_hosts: AllowedHostsOption = DEFAULT_ALLOWED_HOSTS,
    context: ContextOption = None,
) -> None:
    """Preview the changes that applying manifests would make.

    Only reads from the cluster and, for Snowflake kinds, from the account. A role that can see the objects is
    sufficient.

    Exits with 0 if there are no changes, 2 if there are changes, and 1 if a resource is denied or cannot be planned.
    With --offline, it exits with 0 instead of 2.
    """
    from freehold.cli.plan.command import plan_manifests

    plan_manifests(
        files=files,
        kustomizations=kustomizations,
        recursive=recursive,
        namespace=namespace,
        output=output,
        prune=prune,
        selector=selector,
        offline=offline,
        allowed_hosts=allowed_hosts,
        context=context,
    )


@app.command()
def role_script(
    role: Annotated[str, typer.Option(help="Name of the role. Case-sensitive.")] = DEFAULT_ROLE,
    user: Annotated[str | None, typer.Option(help="User that Freehold logs in as. Case-sensitive.")] = None,
    absence: Annotated[
        AbsenceProof | None,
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
        list[TenantObject] | None,
        typer.Option(
            metavar=f"<{'|'.join(TenantObject)}>",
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
    from freehold.cli.role_script import print_role_script

    print_role_script(
        role=role,
        user=user,
        absence=absence,
        kind=kind,
        database=database,
        schema=schema,
        warehouse=warehouse,
        tenant=tenant,
        create=create,
        registry=registry,
        registry_role=registry_role,
    )


@app.command()
@with_option_groups
def verify(options: VerifyOptions, login: LoginOptions) -> None:
    """Test Freehold against a Snowflake account, with temporary objects.

    Takes the sample of each kind through create, idle, change, rename, drift, adopt and delete, and checks the
    assumptions that ownership rests on. Needs the package freehold-controllers, but no cluster. Exits with 1 if a kind
    fails, an assumption does not hold or an object cannot be dropped.
    """
    from freehold.cli.verify import run_verify

    run_verify(options=options, login=login)


@app.command()
def whoowns(
    name: Annotated[
        str,
        typer.Argument(
            metavar="OBJECT",
            help="Object name, such as DB.SCHEMA.TABLE or 'DB.S.F(INT)'. Unquoted parts are uppercased, as in SQL.",
        ),
    ],
    account: AccountOption = None,
    namespace_class: ClassOption = None,
    output: OutputOption = OutputFormat.TABLE,
    context: ContextOption = None,
) -> None:
    """Show which resource owns an object. Searches all accounts and object classes by default."""
    from freehold.cli.whoowns import print_owners

    print_owners(name=name, account=account, namespace_class=namespace_class, output=output, context=context)
