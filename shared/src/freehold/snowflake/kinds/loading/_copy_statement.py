"""Validation and comparison of the COPY INTO statement of a pipe."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

from freehold.base import sql
from freehold.base.identifiers import qualified_as_needed
from freehold.snowflake.model.codecs import CanonicalSql
from freehold.snowflake.model.composite_fields import SqlFragment
from freehold.snowflake.model.observation import UNKNOWN, Observation
from freehold.snowflake.sql import lexer
from freehold.snowflake.sql.lexer import InvalidBody, Tokens

_TABLE = 2
"""Index of the token after COPY INTO."""
_PART = r'(?:[A-Za-z_][\w$]*+|"(?:[^"]|"")++")'
_NAME = re.compile(rf"(?:({_PART})\.)?(?:({_PART}|(?<=\.))\.)?%?{_PART}(?!\.)")
"""A name with its qualifiers. % marks the stage of a table. Pipes cannot load from a user stage."""


class CopyStatementCodec(SqlFragment):
    """Codec that ignores whitespace, comments and case, except for the case of stage paths and JSON keys."""

    def canonical(self, value: Any) -> str:
        text = lexer.strip_semicolon(str(value).replace("\r\n", "\n"))
        try:
            return CanonicalSql.of(" ".join(_canonical_tokens(lexer.tokenize(text))), text)
        except InvalidBody:
            return text.strip()


def _canonical_tokens(tokens: Tokens) -> Iterator[str]:
    in_location = in_path = in_keys = False
    for index, (normal, written) in enumerate(
        zip(lexer.normalize_tokens(tokens.texts), tokens.as_written(), strict=True)
    ):
        in_location = normal == "@" or (in_location and tokens.starts[index] == tokens.ends[index - 1])
        in_path = in_location and (in_path or normal == "/")
        before, previous = tokens.at(index - 2), tokens.at(index - 1)
        if previous == ".":
            in_keys = in_keys or before.startswith(("$", "]", ")"))
        elif normal != ".":
            in_keys = previous == ":" and before != ":"
        yield written if in_path or in_keys else normal


def observe_copy_statement(observation: Observation) -> object:
    """Observe the statement with fully qualified names.

    Snowflake keeps the text as it was written, and not the schema of that session. The pipe's own schema is assumed.
    """
    row = observation.row
    text = row.get("definition", UNKNOWN)
    if not isinstance(text, str):
        return text
    try:
        tokens = lexer.tokenize(text)
    except InvalidBody:
        return text
    pieces, end = [], 0
    for index, name in _names(tokens):
        if name is None or name[2]:
            continue
        offset, missing = _missing_qualifiers(name, str(row["database_name"]), str(row["schema_name"]))
        if tokens.texts[index].startswith("'"):
            offset, missing = tokens.starts[index] + offset, sql.literal(missing).text[1:-1]
        pieces += [text[end:offset], missing]
        end = offset
    return "".join((*pieces, text[end:]))


def _missing_qualifiers(name: re.Match[str], database: str, schema: str) -> tuple[int, str]:
    """Return the offset and the text to insert in `T`, `S.T` or `D..T`."""
    if name[2] is not None:
        return name.start(2), "PUBLIC"
    return name.start(), qualified_as_needed((database,) if name[1] else (database, schema)) + "."


def _names(tokens: Tokens) -> Iterator[tuple[int, re.Match[str] | None]]:
    """Yield the token index and the name of the table, each stage and each file format. None is an invalid name."""
    yield _TABLE, _name_at(tokens, _TABLE, "")
    for index in tokens.find("@", "FROM", "FORMAT_NAME", "FILE_FORMAT"):
        keyword, following = tokens.texts[index], tokens.at(index + 1)
        if keyword == "@":
            yield index, _name_at(tokens, index, "@")
        elif keyword == "FROM" and following.startswith("'@"):
            yield index + 1, _name_at(tokens, index + 1, "@")
        elif keyword != "FROM" and following == "=" and tokens.at(index - 1) not in (".", ":", "/"):
            value = index + 3 if tokens.at(index + 2) == ">" else index + 2
            if tokens.at(value) not in ("", "("):
                yield value, _name_at(tokens, value, "")


def _name_at(tokens: Tokens, index: int, prefix: str) -> re.Match[str] | None:
    """Match the name after the prefix of a token. A name in a string is matched in that token alone."""
    if not (token := tokens.at(index)):
        return None
    if token.startswith("'"):
        return _NAME.match(token, 1 + len(prefix))
    return _NAME.match(tokens.source, tokens.starts[index] + len(prefix))


def check_copy_statement(text: str) -> None:
    """Validate the statement of a pipe. Names must be fully qualified, because sessions have no current schema.

    Raises:
        InvalidBody: The SQL is not exactly one COPY INTO <table> statement, or has an unqualified name or a secret.
    """
    lexer.check_statement(text)
    tokens = lexer.tokenize(text)
    if tokens.texts[:2] != ("COPY", "INTO"):
        raise InvalidBody("must start with COPY INTO")
    for index, name in _names(tokens):
        if name is None or not name[2]:
            raise InvalidBody(_unqualified_message(tokens, index))
    _check_source(tokens)
    _check_no_credentials(tokens)


def _unqualified_message(tokens: Tokens, index: int) -> str:
    if index == _TABLE:
        return "COPY INTO must be followed by a fully qualified table name, such as DB.SCHEMA.TABLE"
    if tokens.texts[index].startswith(("@", "'@")):
        return f"the stage in line {tokens.line(index)} must be fully qualified, such as @DB.SCHEMA.STAGE"
    return f"FORMAT_NAME or FILE_FORMAT in line {tokens.line(index)} must be fully qualified, such as DB.SCHEMA.FORMAT"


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
