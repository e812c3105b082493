"""Extracts code examples from the documentation."""

from __future__ import annotations

import re
from pathlib import Path
from textwrap import dedent


def fenced_blocks(page: Path) -> list[tuple[str, str]]:
    """Return the language and text of each fenced block, including blocks inside lists."""
    matches = re.findall(r"^ *```(\w*)\n(.*?)^ *```", page.read_text(), re.MULTILINE | re.DOTALL)
    return [(language, dedent(text)) for language, text in matches]


def code_blocks(page: Path, language: str) -> list[str]:
    """Return the text of each fenced block in one language."""
    return [text for each, text in fenced_blocks(page) if each == language]
