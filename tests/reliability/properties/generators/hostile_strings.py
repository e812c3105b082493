"""Strings that try to escape their quoting, and SQL fragments that contain such strings."""

from __future__ import annotations

import random
from collections.abc import Callable, Mapping
from functools import partial

from freehold.snowflake.kinds.iceberg._columns import parse_type
from freehold.snowflake.kinds.tables.table_columns import parse_column_type
from freehold.snowflake.sql import datatypes, lexer, returns

MAX_NAME_LENGTH = 255

_FRAGMENTS = (
    "'", "''", '"', '""', "\\", "\\'", "\\\\", "$$", "$", ";", "--", "//", "/*", "*/", "\n", "\r\n", "\t", " ", ".",
    ",", "(", ")", "=", "%", "_", "{", "}", "{name}", "{{", "?", ":1", "&x", "<%", "@", "\u202e", "\u200b", "\u2028",
    "\x1b[2J", "\x7f", "é", "e\u0301", "\u05d0\u05d1", "\u0661", "\U0001f600", "\U0001f468\u200d\U0001f469", "ﬁ", "ß",
    "; DROP DATABASE X", "' OR 1=1 --", '"; DROP ROLE "R', "NULL", "DEFAULT", "COMMENT = 'x'", "x", "A", "0",
)  # fmt: skip


def hostile_string(rng: random.Random, *, longest: int = MAX_NAME_LENGTH, shortest: int = 1) -> str:
    """Return a string of fragments that are special to some parser. The length limits are in characters."""
    if rng.random() < 0.03:  # maximum length
        return (rng.choice(_FRAGMENTS) * MAX_NAME_LENGTH)[: min(longest, MAX_NAME_LENGTH)].ljust(shortest, "x")
    text = "".join(rng.choices(_FRAGMENTS, k=rng.randint(1, 6)))
    return text[:longest].ljust(shortest, "x")


EXPRESSIONS = (
    "1", "-1.5e3", "'it''s; -- no comment'", r"'\\ \' \n'", "$$it's \"; */ /* -- x$$", "CURRENT_ROLE()", "TRUE",
    "CASE WHEN CURRENT_ROLE() IN ('R', $$S;$$) THEN 1 ELSE 2 END", "(1 + 2) * 3 /* ; ' */", "1 -- ; it's over",
    "'a' || $$b'$$", "IFF(1 = 1, 'x', 'y')", "(SELECT 1)", "'\u202e\U0001f600'",
)  # fmt: skip
QUERIES = (
    "SELECT 1 AS A", "SELECT 'it''s; --' AS \"a;b\"", "SELECT $$ ; ' -- \" $$ AS A", "SELECT 1 AS A /* ; */ -- '",
    "SELECT 1 AS A;", "WITH X AS (SELECT 1 AS A) SELECT A FROM X", "SELECT '\u202e\U0001f600' AS A",
)  # fmt: skip
STATEMENTS = (
    *QUERIES, "CALL P('x;', $$y'$$)", "BEGIN SELECT 1; SELECT ';'; END", "INSERT INTO T VALUES ('a;', 1)",
)  # fmt: skip
DATA_TYPES = (
    "NUMBER(38, 0)", "int", "VARCHAR(16777216)", "text", "BOOLEAN", "TIMESTAMP_NTZ(9)", "VARIANT", "DATE", "FLOAT",
    "BINARY(10)", "ARRAY", "OBJECT", "TIME(0)", "decimal(10,2)", " varchar ( 5 ) ", "double precision",
)  # fmt: skip
OTHER_VALUES = (
    # Names.
    "DB.S.N", '"d;b"."s.--"."n""\'"', "DB.R", '"d\'$$"."r\\"', "N", '"\u202e\U0001f600"."$$"."/*"',
    # Schedules, addresses, characters and JSON documents.
    "10 MINUTES", "1 HOUR", "30 SECONDS", "USING CRON 0 9-17/2 * JAN MON,5L Europe/Berlin", "192.0.2.0/24",
    "198.51.100.7", "|", "'", "\\", ",", '"', "\t", "NONE", '{"a": "it\'s; -- $$"}', "{}", "AUTO",
)  # fmt: skip

_SQL_CANDIDATES: Mapping[Callable[..., object], tuple[str, ...]] = {
    lexer.check_expression: EXPRESSIONS,
    lexer.check_query: QUERIES,
    lexer.check_statement: STATEMENTS,
    datatypes.parse_without_collation: DATA_TYPES,
    parse_column_type: DATA_TYPES,
    parse_type: ("int", " long ", "string", "decimal(10,2)", "TIME", "double precision", 'OBJECT("a)" INT)'),
    returns.parse: DATA_TYPES,
}


def candidates_for(check: Callable[[str], object]) -> tuple[str, ...]:
    """Return candidate strings for a field with this validator. The validator may reject some of them."""
    while isinstance(check, partial):
        check = check.func
    return _SQL_CANDIDATES.get(check, OTHER_VALUES)


def is_sql(check: Callable[[str], object]) -> bool:
    """Return True if the validator is for SQL or a data type. Such validators check only the structure."""
    return candidates_for(check) is not OTHER_VALUES
