"""`freehold access`."""

from __future__ import annotations

from typing import Annotated

import typer

from freehold.base.option_groups import with_option_groups
from freehold_cli.commands.access.options import AccessOptions, Subject
from freehold_cli.library.help_pages import examples
from freehold_cli.library.options import LoginOptions

app = typer.Typer()


@app.command(
    epilog=examples(
        "freehold access user jane@example.com -n data",
        "freehold access table SALES.RAW.ORDERS --connection prod",
        "freehold access role ANALYST -n data -o mermaid",
        "freehold access schema HR.PAY --snapshot snapshot.json",
        "freehold access postgres kvstore",
    )
)
@with_option_groups
def access(
    subject: Annotated[
        Subject,
        typer.Argument(
            metavar="role|user|application|table|schema|database|postgres",
            case_sensitive=False,
            help="role, user and application show what they can reach. table shows who can read a table or view. "
            "schema and database show who reaches them, and how many of their tables each can read. postgres shows "
            "the logins of a PostgreSQL database with their levels, from Kubernetes alone.",
        ),
    ],
    name: Annotated[
        str,
        typer.Argument(
            metavar="NAME",
            help="Name in Snowflake. Unquoted parts are uppercased, as in SQL. "
            "For postgres, the exact name of the database.",
        ),
    ],
    *,
    login: LoginOptions,
    options: AccessOptions,
) -> None:
    """Show what a role or user reaches, or who reaches an object.

    Each grant is shown with the resource that selects it, and in a repository with its line in platform.yaml and that
    line's commit. For an object, the answer also has all others whom a rule on it would find, such as those who can
    give themselves access. Views need a warehouse.

    Exits with 1 if the object is not found or the answer is incomplete.
    """
    if subject is Subject.POSTGRES:
        from freehold_cli.commands.access.postgres import show_logins

        show_logins(name, login.context, options)
        return
    from freehold_cli.commands.access.command import show_access

    show_access(subject, name, login, options)
