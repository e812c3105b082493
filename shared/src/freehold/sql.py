"""Build SQL statements from safely quoted fragments.

A `Sql` is composed of templates written in code, quoted identifiers and escaped literals. No other module concatenates
SQL. Each fragment also has a redacted form in which secrets are masked.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import dataclass, field, replace
from typing import LiteralString

from freehold import redaction
from freehold.identifiers import qualified
from freehold.identity import Name, Slot

MASK = "'***'"


@dataclass(frozen=True, slots=True)
class Sql:
    """A SQL fragment or statement.

    Attributes:
        text: SQL that is sent to the server.
        redacted: SQL for logs, Events and conditions. Equal to `text` unless that contains a secret.
        secrets: Values that are masked in `redacted`.
        sensitive_sources: User-written code that may contain secrets. It is masked where the server quotes it.
    """

    text: str = field(repr=False)
    shown: str
    secrets: tuple[str, ...] = field(default=(), repr=False)
    unquotable: tuple[str, ...] = field(default=(), repr=False)

    def __str__(self) -> str:
        return self.shown

    def redact(self, message: str) -> str:
        """Remove this statement's secrets from a server message, which may quote them in full or truncated."""
        message = redaction.without_parts(
            message, {form for value in self.secrets for form in (value, _escaped(value))}
        )
        return redaction.without_quotations(message, self.unquotable)


def words(text: LiteralString | str) -> Sql:
    """Return unescaped SQL, such as keywords, operators or property names. The text must come from code."""
    return Sql(text, text)


def identifier(*parts: str) -> Sql:
    """Return a double-quoted name from its parts, outermost first."""
    return words(qualified(parts))


def named(name: Name | Slot) -> Sql:
    """Return the SQL form of an identity's name or binding, with all names double-quoted."""
    return words(str(name))


def literal(value: str, *, secret: bool = False) -> Sql:
    """Return a single-quoted string literal. Snowflake treats backslashes in it as escapes ("String constants")."""
    text = f"'{_escaped(value)}'"
    return Sql(text, MASK, (value,) if value else ()) if secret else words(text)


def literal_in_line(value: str) -> Sql:
    """Return a string literal with line breaks and tabs written as escape sequences."""
    text = literal(value).text
    return words(text.replace("\r", r"\r").replace("\n", r"\n").replace("\t", r"\t"))


def dollar_quoted(value: str) -> Sql:
    """Return a $$-quoted string literal, which has no escapes.

    Raises:
        ValueError: The value would end the literal early.
    """
    if "$$" in value or value.endswith("$"):
        raise ValueError("a text in $$ can't hold $$")
    return words(f"$${value}$$")


def source(text: str) -> Sql:
    """Return the body of a function or procedure as a literal. It is masked, because users put secrets in code."""
    ends = "$$" in text or text.startswith("$") or text.endswith("$")
    return Sql((literal(text) if ends else dollar_quoted(text)).text, MASK, unquotable=(text,))


def unquotable(fragment: Sql, *, shown: bool = True) -> Sql:
    """Mark a user-written fragment so that it is masked where the server quotes it.

    Args:
        visible: False to mask the fragment in the redacted form too.
    """
    return replace(fragment, shown=fragment.shown if shown else MASK, unquotable=(fragment.text,))


def masked(fragment: Sql, value: str) -> Sql:
    """Mark a fragment as containing the secret `value`, and mask the whole fragment."""
    return Sql(fragment.text, MASK, (value,) if value else ())


def like(name: str) -> Sql:
    """Return a SHOW ... LIKE pattern for an exact name. It may match other names, so callers must filter the rows."""
    # A backslash may or may not be an escape in SHOW ... LIKE. "_" matches it either way.
    return literal(name.replace("\\", "_"))


def number(value: int) -> Sql:
    return words(str(value))


def boolean(value: bool) -> Sql:
    return words("TRUE" if value else "FALSE")


def join(parts: Iterable[Sql], separator: LiteralString | str = " ") -> Sql:
    """Concatenate fragments with a separator."""
    pieces = tuple(parts)
    text, shown = separator.join([p.text for p in pieces]), separator.join([p.shown for p in pieces])
    return Sql(text, shown, *_withheld(pieces))


def sql(template: LiteralString, **parts: Sql) -> Sql:
    """Fill a template written in code: `sql("DROP {type} {name}", type=keywords("TABLE"), name=identifier("T"))`."""
    return Sql(
        template.format(**{key: part.text for key, part in parts.items()}),
        template.format(**{key: part.shown for key, part in parts.items()}),
        *_withheld(parts.values()),
    )


def _escaped(value: str) -> str:
    return value.replace("\\", "\\\\").replace("'", "''")


def _withheld(parts: Collection[Sql]) -> tuple[tuple[str, ...], tuple[str, ...]]:
    secrets = tuple(value for part in parts for value in part.secrets)
    return secrets, tuple(text for part in parts for text in part.unquotable)
