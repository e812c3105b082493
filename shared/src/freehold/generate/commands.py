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


def commands() -> dict[str, Any]:
    """Return every runnable command by its full command line."""
    return dict(_leaves("freehold", get_command(app)))


def _leaves(words: str, command: Any) -> Iterator[tuple[str, Any]]:
    children = getattr(command, "commands", {})
    if not children:
        yield words, command
    for name in sorted(children):
        yield from _leaves(f"{words} {name}", children[name])


def page() -> str:
    """Return the CLI reference in Markdown, built from the help of each command."""
    lines = ["# Command line", "", "For installation and examples, see [Using the command line](../guides/cli.md).", ""]
    for words, command in commands().items():
        lines += [f"## {words}", "", cleandoc(command.help), ""]
        if rows := [_row(each) for each in command.params if not each.hidden]:
            lines += ["| Argument or option | Default | Description |", "| --- | --- | --- |", *rows, ""]
    return "\n".join(lines)


def _row(parameter: Any) -> str:
    spelt = ", ".join(f"`{each if each.startswith('-') else each.upper()}`" for each in parameter.opts)
    default = "required" if parameter.required else f"`{parameter.default}`" if parameter.default else ""
    text = [parameter.help or ""]
    if isinstance(choices := parameter.type_descriptor.annotation, EnumType):
        text.append(f"One of {', '.join(map('`{}`'.format, choices))}.")
    if parameter.multiple and "several times" not in text[0]:
        text.append("Can be repeated.")
    return f"| {spelt} | {default} | {' '.join(text)} |"
