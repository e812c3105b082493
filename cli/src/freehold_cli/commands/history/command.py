"""`freehold history`: check the arguments, search the query history and print the changes."""

from __future__ import annotations

import re
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import typer

from freehold.base.identifiers import InvalidName, is_email_address, split_signature
from freehold.base.text import suggest
from freehold.snowflake.client.errors import ConfigurationError
from freehold_cli.commands.history import output
from freehold_cli.commands.history.changes import Subject
from freehold_cli.commands.history.options import HistoryOptions
from freehold_cli.commands.history.reader import GapReason, History, read_history
from freehold_cli.commands.history.statements import PART_COUNTS
from freehold_cli.library import console
from freehold_cli.library.account.login.run import run_with_login
from freehold_cli.library.account.reader import AccountReader
from freehold_cli.library.account.target import choose_target
from freehold_cli.library.account.users import find_user_name
from freehold_cli.library.manifests.repository import Choice
from freehold_cli.library.options import LoginOptions, OutputFormat

_UNITS = {"s": "seconds", "m": "minutes", "h": "hours", "d": "days"}
_FORMS = {1: "NAME", 2: "DATABASE.NAME", 3: "DATABASE.SCHEMA.NAME"}


def show_history(name: str | None, login: LoginOptions, options: HistoryOptions) -> None:
    """Print the changes. Exit with 1 if a period is not covered, unless the view is merely behind."""
    try:
        subject = _parse_subject(name, options.object_type or "")
        since = _parse_time("--since", options.since or ("365d" if subject.name else "7d"))
        until = _parse_time("--until", options.until or "0s")
    except ConfigurationError as error:
        raise console.fail(str(error), console.EXIT_USAGE) from error
    history = run_with_login(
        lambda session: _read(session.reader, name or "", subject, since, until),
        login,
        provider_config=options.provider_config,
        namespace=options.namespace,
        warehouse=options.warehouse,
        target=choose_target(Choice(options.env, options.namespace)),
    )
    if options.output is OutputFormat.JSON:
        console.print_json(output.to_document(history))
    else:
        output.print_changes(history)
    for each in output.warnings(history):
        console.warning(each)
    if any(each.reason is not GapReason.BEHIND for each in history.gaps):
        raise typer.Exit(console.EXIT_FAILURE)


async def _read(
    reader: AccountReader, name: str, subject: Subject, since: datetime | timedelta, until: datetime | timedelta
) -> History:
    if is_email_address(name) and (subject.type or "USER") == "USER":
        subject = replace(subject, name=(await find_user_name(reader, name),))
    return await read_history(reader, subject, since, until)


def _parse_subject(name: str | None, type_text: str) -> Subject:
    if name is None:
        if type_text:
            raise ConfigurationError("--type is the type of NAME; add the name, or remove the option")
        return Subject(())
    try:
        parts = (name,) if is_email_address(name) else split_signature(name)
    except InvalidName as error:
        raise ConfigurationError(f"{error}; double-quote a part that has special characters") from error
    if len(parts) not in _FORMS:
        raise ConfigurationError(f"name {name!r} has too many parts; for a column, use the name of its table")
    object_type = re.sub("[-_]", " ", type_text.upper())
    if not object_type:
        return Subject(parts)
    if object_type not in PART_COUNTS:
        remedy = suggest(object_type, PART_COUNTS) or "; use a type as in GRANT, such as ROLE or TABLE"
        raise ConfigurationError(f"--type: unknown object type {type_text!r}{remedy}")
    if PART_COUNTS[object_type] != len(parts):
        raise ConfigurationError(f"invalid {object_type.lower()} name {name!r}; use {_FORMS[PART_COUNTS[object_type]]}")
    return Subject(parts, object_type)


def _parse_time(option: str, text: str) -> datetime | timedelta:
    if duration := re.fullmatch("([0-9]{1,5})([smhd])", text):
        return timedelta(**{_UNITS[duration[2]]: int(duration[1])})
    try:
        moment = datetime.fromisoformat(text)
        return moment.replace(tzinfo=moment.tzinfo or UTC).astimezone(UTC)
    except (ValueError, OverflowError) as error:
        raise ConfigurationError(
            f"{option}: invalid time {text!r}; use a duration such as 30m, 12h or 90d, or a time such as "
            "2026-03-01 or 2026-03-01T14:00:00Z"
        ) from error
