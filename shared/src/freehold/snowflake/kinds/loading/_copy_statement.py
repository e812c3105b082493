"""Validation and comparison of the COPY INTO statement of a pipe."""

from __future__ import annotations

import re
from typing import Any

from freehold.snowflake.model.codecs import CanonicalSql
from freehold.snowflake.model.composite_fields import SqlFragment
from freehold.snowflake.sql import lexer
from freehold.snowflake.sql.lexer import InvalidBody, Tokens

_PART = r'(?:[A-Za-z_][\w$]*+|"(?:[^"]|"")++")'
_QUALIFIED_NAME = re.compile(rf"{_PART}\.{_PART}\.{_PART}(?!\.)")
_QUALIFIED_STAGE = re.compile(rf"@{_PART}\.{_PART}\.%?{_PART}(?!\.)")
"""A named stage, or with % the stage of a table. Pipes cannot load from a user stage."""


class CopyStatementCodec(SqlFragment):
    """Codec that ignores whitespace and comments. It keeps case, which matters in stage paths and JSON keys."""

    def canonical(self, value: Any) -> str:
        text = lexer.strip_semicolon(str(value).replace("\r\n", "\n"))
        try:
            return CanonicalSql.of(" ".join(lexer.tokenize(text).as_written()), text)
        except InvalidBody:
            return text.strip()


def check_copy_statement(text: str) -> None:
    """Validate the statement of a pipe. Names must be fully qualified, because sessions have no current schema.

    Raises:
        InvalidBody: The SQL is not exactly one COPY INTO <table> statement, or has an unqualified name or a secret.
    """
    lexer.check_statement(text)
    tokens = lexer.tokenize(text)
    if tokens.texts[:2] != ("COPY", "INTO"):
        raise InvalidBody("must start with COPY INTO")
    if not tokens.at(2) or not _QUALIFIED_NAME.match(text, tokens.starts[2]):
        raise InvalidBody("COPY INTO must be followed by a fully qualified table name, such as DB.SCHEMA.TABLE")
    _check_source(tokens)
    _check_no_credentials(tokens)
    for index in tokens.find("@", "FROM", "FORMAT_NAME"):
        keyword, following = tokens.texts[index], tokens.at(index + 1)
        if keyword == "@":
            _check_stage(tokens, index)
        elif keyword == "FROM" and following.startswith("'@"):
            _check_stage(tokens, index + 1)
        elif (keyword, following) == ("FORMAT_NAME", "=") and tokens.at(index + 2):
            _check_format_name(tokens, index)


def _check_source(tokens: Tokens) -> None:
    source = next((tokens.at(index + 1) for index in tokens.find_outside_brackets("FROM")), "")
    if source not in ("@", "(", "TABLE") and not source.startswith("'@"):
        raise InvalidBody("must load FROM a stage, such as @DB.SCHEMA.STAGE, or from a query in parentheses")


def _check_no_credentials(tokens: Tokens) -> None:
    """Reject secrets, because SHOW PIPES returns the statement and the status repeats it."""
    for index in tokens.find("CREDENTIALS", "MASTER_KEY"):
        if tokens.at(index - 1) not in (".", ":", "/") and tokens.at(index + 1) == "=":
            raise InvalidBody(
                f"{tokens.texts[index]} in line {tokens.line(index)} would be visible in the pipe's definition; "
                "configure credentials and encryption on the stage instead"
            )


def _check_stage(tokens: Tokens, index: int) -> None:
    if not _QUALIFIED_STAGE.match(*_name_position(tokens, index)):
        raise InvalidBody(f"the stage in line {tokens.line(index)} must be fully qualified, such as @DB.SCHEMA.STAGE")


def _check_format_name(tokens: Tokens, keyword: int) -> None:
    if not _QUALIFIED_NAME.match(*_name_position(tokens, keyword + 2)):
        raise InvalidBody(
            f"FORMAT_NAME in line {tokens.line(keyword)} must be fully qualified, such as DB.SCHEMA.FORMAT"
        )


def _name_position(tokens: Tokens, index: int) -> tuple[str, int]:
    """Return the text and offset of the name at a token. In a string, the name cannot extend beyond it."""
    token = tokens.texts[index]
    return (token, 1) if token.startswith("'") else (tokens.source, tokens.starts[index])
