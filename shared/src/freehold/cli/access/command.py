"""`freehold access`: show what a user or role can reach, or who can read a table, and through which resources."""

from __future__ import annotations

from enum import StrEnum
from typing import TYPE_CHECKING, Annotated

import typer

from freehold.admission.options import with_option_groups
from freehold.base.identifiers import InvalidName, split
from freehold.cli import console
from freehold.cli.login.options import LoginOptions
from freehold.cli.login.run import run_with_login

if TYPE_CHECKING:
    from freehold.cli.access.answer import Answer
    from freehold.cli.login.session import Login


class Subject(StrEnum):
    """The type of object that a question is about."""

    ROLE = "role"
    USER = "user"
    TABLE = "table"


class AccessFormat(StrEnum):
    """Output format."""

    TREE = "tree"
    JSON = "json"


_FORMS = {
    Subject.ROLE: ((1, 2), "ROLE or DATABASE.ROLE"),
    Subject.USER: ((1,), "USER"),
    Subject.TABLE: ((3,), "DATABASE.SCHEMA.TABLE"),
}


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
    parts = _parse_name(subject, name)

    async def ask(session: Login) -> Answer:
        from freehold.cli.access import answer  # noqa: PLC0415  # It needs the driver, an optional dependency.

        if subject is Subject.TABLE:
            return await answer.for_table(session, parts, expand=expand)
        return await answer.for_principal(session, parts, is_user=subject is Subject.USER, expand=expand)

    result = run_with_login(ask, login, provider_config=provider_config, namespace=namespace)
    if output is AccessFormat.JSON:
        console.print_json(result.document)
    else:
        result.tree.print()
    for problem in result.problems:
        console.error(f"the answer is incomplete: {problem}")
    if result.problems:
        raise typer.Exit(console.EXIT_FAILURE)


def _parse_name(subject: Subject, text: str) -> tuple[str, ...]:
    lengths, form = _FORMS[subject]
    remedy = f"use {form}, and double-quote a part that has lowercase letters or special characters"
    try:
        parts = split(text)
    except InvalidName as error:
        raise console.fail(f"{error}; {remedy}", console.EXIT_USAGE) from error
    if len(parts) not in lengths:
        raise console.fail(f"invalid {subject} name {text!r}; {remedy}", console.EXIT_USAGE)
    return parts
