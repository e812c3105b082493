"""Generate the reference pages for the CLI, Snowflake errors, metrics and condition reasons.

Metrics are collected by importing each process in a fresh interpreter. For that purpose, running this module with a
module name imports it and prints the registered metrics as JSON.
"""

from __future__ import annotations

from collections.abc import Iterator
from enum import EnumType
from inspect import cleandoc
from typing import Any

from typer.main import get_command

from freehold.cli import app


def cli_commands() -> dict[str, Any]:
    """Return every runnable command by its full command line."""
    return dict(_leaf_commands("freehold", get_command(app)))


def _leaf_commands(invocation: str, command: Any) -> Iterator[tuple[str, Any]]:
    children = getattr(command, "commands", {})
    if not children:
        yield invocation, command
    for name in sorted(children):
        yield from _leaf_commands(f"{invocation} {name}", children[name])


def cli_page() -> str:
    """Return the CLI reference in Markdown, built from the help of each command."""
    lines = ["# Command line", "", "For installation and examples, see [Using the command line](../guides/cli.md).", ""]
    for invocation, command in cli_commands().items():
        lines += [f"## {invocation}", "", cleandoc(command.help), ""]
        if rows := [_parameter_row(each) for each in command.params if not each.hidden]:
            lines += ["| Argument or option | Default | Description |", "| --- | --- | --- |", *rows, ""]
    return "\n".join(lines)


def _parameter_row(parameter: Any) -> str:
    names = ", ".join(f"`{each if each.startswith('-') else each.upper()}`" for each in parameter.opts)
    default = "required" if parameter.required else f"`{parameter.default}`" if parameter.default else ""
    text = [parameter.help or ""]
    if isinstance(choices := parameter.type_descriptor.annotation, EnumType):
        text.append(f"One of {', '.join(map('`{}`'.format, choices))}.")
    if parameter.multiple and "several times" not in text[0]:
        text.append("Can be repeated.")
    return f"| {names} | {default} | {' '.join(text)} |"
