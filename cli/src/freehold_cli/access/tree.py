"""A tree for the terminal. Unlike that of rich, it never wraps a line, and prints thousands of lines quickly."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field

import typer
from rich.text import Text

from freehold_cli import console

Label = tuple[tuple[str, str], ...]
"""Pieces of text with their styles. Empty pieces are left out."""


@dataclass
class Node:
    """One line and the lines below it."""

    label: Label
    children: list[Node] = field(default_factory=list)

    def add(self, *label: tuple[str, str]) -> Node:
        """Append a child and return it."""
        self.children.append(child := Node(label))
        return child

    def print(self) -> None:
        """Print the tree to standard output."""
        lines = list(self._lines())
        for guide, label in lines:
            pieces = [Text(console.escape_unprintable(text), style) for text, style in label if text]
            line = Text.assemble((guide, "dim"), Text("  ").join(pieces))
            if console.out.is_terminal and len(lines) <= console.MAX_STYLED_ROWS:
                console.out.print(line)
            else:
                typer.echo(line.plain)

    def _lines(self) -> Iterator[tuple[str, Label]]:
        stack = [("", "", self)]
        while stack:
            guide, indent, node = stack.pop()
            yield guide, node.label
            for index, child in enumerate(reversed(node.children)):
                branch, trunk = ("├── ", "│   ") if index else ("└── ", "    ")
                stack.append((indent + branch, indent + trunk, child))
