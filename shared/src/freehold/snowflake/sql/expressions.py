"""The expressions in a table definition, such as column defaults and virtual columns.

Snowflake evaluates them with the rights of the table's owner, and they may call a function or use a sequence in any
database ("CREATE TABLE" in the SQL reference). It shows them compiled, in a form that it does not document.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from freehold.snowflake.sql import datatypes
from freehold.snowflake.sql.lexer import InvalidBody, canonical_tokens, is_word, tokenize

_FUNCTIONS = frozenset({
    "ABS", "ARRAY_CONSTRUCT", "CAST", "CEIL", "COALESCE", "CONCAT", "CONCAT_WS", "CONTAINS", "CONVERT_TIMEZONE",
    "CURRENT_DATE", "CURRENT_ROLE", "CURRENT_TIME", "CURRENT_TIMESTAMP", "CURRENT_USER", "DATE", "DATEADD", "DATEDIFF",
    "DATE_FROM_PARTS", "DATE_PART", "DATE_TRUNC", "DAY", "DECODE", "ENDSWITH", "EXTRACT", "FLOOR", "GET", "GET_PATH",
    "GETDATE", "GREATEST", "HASH", "HOUR", "IFF", "IFNULL", "LEAST", "LEFT", "LEN", "LENGTH", "LOCALTIMESTAMP", "LOWER",
    "LPAD", "LTRIM", "MD5", "MOD", "MONTH", "NULLIF", "NVL", "OBJECT_CONSTRUCT", "PARSE_JSON", "REGEXP_LIKE",
    "REGEXP_REPLACE", "REGEXP_SUBSTR", "REPLACE", "RIGHT", "ROUND", "RPAD", "RTRIM", "SHA1", "SHA2", "SPLIT_PART",
    "STARTSWITH", "SUBSTR", "SUBSTRING", "SYSDATE", "TO_BOOLEAN", "TO_CHAR", "TO_DATE", "TO_DECIMAL", "TO_DOUBLE",
    "TO_NUMBER", "TO_TIME", "TO_TIMESTAMP", "TO_TIMESTAMP_LTZ", "TO_TIMESTAMP_NTZ", "TO_TIMESTAMP_TZ", "TO_VARCHAR",
    "TO_VARIANT", "TRIM", "TRUNC", "TRY_CAST", "TRY_PARSE_JSON", "TRY_TO_DATE", "TRY_TO_NUMBER", "TRY_TO_TIMESTAMP",
    "UPPER", "UUID_STRING", "YEAR",
})  # fmt: skip
"""Built-in functions that take no name of an object. A user-defined function cannot hide a built-in one."""
_BEFORE_PARENTHESES = _FUNCTIONS | {
    # Operators
    "AND", "BETWEEN", "CASE", "ELSE", "IN", "NOT", "OR", "THEN", "WHEN",
    # Data types
    "BINARY", "CHAR", "DECIMAL", "NUMBER", "NUMERIC", "STRING", "TEXT", "TIME", "TIMESTAMP", "TIMESTAMP_LTZ",
    "TIMESTAMP_NTZ", "TIMESTAMP_TZ", "VARCHAR",
    # Clustering keys, search methods and partition transforms
    "BUCKET", "EQUALITY", "FULL_TEXT", "GEO", "LINEAR", "TRUNCATE",
}  # fmt: skip
_OTHER_OBJECTS = frozenset({"SELECT", "NEXTVAL", '"NEXTVAL"', "FORMAT_NAME"})


def reads_only_its_row(text: str) -> bool:
    """Return True if an expression has no query, sequence or stage, and calls only common built-in functions."""
    try:
        tokens = tokenize(text)
    except InvalidBody:
        return False
    if any(each in _OTHER_OBJECTS or each.startswith("@") for each in tokens.texts):
        return False
    for index in tokens.find("("):
        called = tokens.at(index - 1)
        is_name = called.startswith('"') or (bool(called) and is_word(called))
        if is_name and (called not in _BEFORE_PARENTHESES or tokens.at(index - 2) in (".", "!")):
            return False
    return True


# --- The compiled form ---

_EXPANSIONS = {
    "GETDATE": ("CURRENT_TIMESTAMP",),
    "SYSTIMESTAMP": ("CURRENT_TIMESTAMP",),
    "SYSDATE": canonical_tokens("CONVERT_TIMEZONE('UTC', CURRENT_TIMESTAMP::TIMESTAMP_TZ)::TIMESTAMP_NTZ(9)"),
}
"""The functions that DESCRIBE TABLE is known to show as others."""


@dataclass(frozen=True, slots=True)
class Outline:
    """An expression without the spellings that compilation changes.

    Snowflake adds parentheses, so all are left out. `(A + B) * C` therefore has the same outline as `A + B * C`.

    Attributes:
        tokens: The tokens without casts and parentheses.
        casts: The sorted types of the casts.
    """

    tokens: tuple[str, ...]
    casts: tuple[str, ...]

    def is_shown_as(self, shown: Outline) -> bool:
        """Return True if `shown` differs at most by more casts. Snowflake writes out the implicit ones."""
        return self.tokens == shown.tokens and not Counter(self.casts) - Counter(shown.casts)


def outline(text: str) -> Outline:
    """Return the outline of an expression."""
    tokens = [part for token in canonical_tokens(text) for part in _EXPANSIONS.get(token, (token,))]
    kept: list[str] = []
    casts = []
    position = 0
    while position < len(tokens):
        word = tokens[position]
        position += 1
        if word == ":" and tokens[position : position + 1] == [":"]:
            continue
        if word == "AS" or tokens[position - 2 : position] == [":", ":"]:
            end = _end_of_type(tokens, position)
            data_type = datatypes.parse_observed("".join(tokens[position:end]))
            # Only the scale of a number changes a value that fits.
            casts.append(str(data_type) if data_type.base == "NUMBER" else data_type.base)
            position = end
        elif word not in ("CAST", "(", ")"):
            kept.append(word)
    return Outline(tuple(kept), tuple(sorted(casts)))


def _end_of_type(tokens: Sequence[str], start: int) -> int:
    """Return the position after a type such as DATE or NUMBER(10, 2)."""
    end = start + 1
    while tokens[start + 1 : start + 2] == ["("] and end < len(tokens) and tokens[end - 1] != ")":
        end += 1
    return end


def may_expand_to(declared: str, shown: str) -> bool:
    """Return True if `shown` could be the compiled form: it has more calls, and reads no other column.

    For example, `V:city::STRING` becomes `TO_CHAR(GET_PATH(V, 'city'))`. Another function or column in the place of
    the declared one is a real difference.
    """
    declared_tokens = canonical_tokens(declared)
    shown_tokens = canonical_tokens(shown)
    if len(list(_calls(shown_tokens))) <= len(list(_calls(declared_tokens))):
        return False
    names = {token for token in outline(shown).tokens if is_word(token) or token.startswith('"')}
    return names.difference(_calls(shown_tokens)) <= set(declared_tokens)


def _calls(tokens: Sequence[str]) -> Iterator[str]:
    """Yield the name of each function that is called. Casts and their types are not calls."""
    for before, name, following in zip(("", *tokens), tokens, tokens[1:], strict=False):
        if following == "(" and is_word(name) and name != "CAST" and before not in ("AS", ":"):
            yield name
