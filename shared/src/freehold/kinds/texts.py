from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from pydantic import Field

from freehold import bodies, sql
from freehold.kinds.property import KEEP, UNSET, Change, ClausePosition, FieldReader, Property, Target
from freehold.kinds.values import Codec
from freehold.observation import UNKNOWN, Observation
from freehold.sql import Sql

MAX_SQL_LENGTH = 1_000_000
"""Maximum length of embedded SQL, in characters. Snowflake limits a statement to 1 MB ("Query size limits")."""


class SqlFragment(Codec):
    """Codec for a SQL fragment. Snowflake never stores an empty one, so an empty result reads as UNKNOWN."""

    def __init__(self, *, secret: bool = False, quotable: bool = True) -> None:
        self._secret = secret
        self._quotable = quotable and not secret

    def render(self, value: Any) -> Sql:
        fragment = bodies.to_sql(bodies.strip_semicolon(str(value)))
        return fragment if self._quotable else sql.mark_sensitive(fragment, visible=not self._secret)

    def canonical(self, value: Any) -> str:
        return " ".join(bodies.canonical_tokens(bodies.strip_semicolon(str(value))))

    def read(self, raw: object) -> Any:
        return None if raw is None else self.canonical(str(raw)) if str(raw).strip() else UNKNOWN


class OptionalSqlFragment(SqlFragment):
    """Codec for an optional SQL fragment. NULL and an empty string mean unset."""

    def read(self, raw: object) -> str | None:
        return self.canonical(str(raw)) if raw and str(raw).strip() else None


def sql_fragment(
    keyword: str,
    *,
    check: Callable[[str], object],
    observe: FieldReader,
    source: str,
    alter: str = "",
    remove: str = "",
    position: ClausePosition = ClausePosition.PROPERTIES,
    details: tuple[str, ...] = (),
    change: Change = Change.ALTER,
    required: bool = False,
    secret: bool = False,
    quotable: bool = True,
    max_length: int = MAX_SQL_LENGTH,
) -> Any:
    """Declare a field that holds a SQL fragment.

    Args:
        keyword: Precedes the fragment in CREATE, such as `AS`, `->` or `WHEN`.
        check: Verifies that the fragment is self-contained: `check_query`, `check_expression` or `check_statement`.
        source: Origin of the observed value, for the field reference.
        alter: Precedes the fragment in ALTER, such as `MODIFY AS`. Empty if ALTER cannot change it.
        remove: ALTER clause that removes the fragment, such as `REMOVE WHEN`. Empty if there is none.
        details: Detail queries needed to observe the field.
        secret: Never display the fragment, because it may contain credentials.
        quotable: Keep the parts of the fragment that Snowflake quotes in errors, such as an invalid name. Ignored if
            `secret` is set.
        max_length: Limit in characters.
    """
    codec: SqlFragment = (OptionalSqlFragment if remove else SqlFragment)(secret=secret, quotable=quotable)

    def build_statements(target: Target, desired: str | None, observed: object) -> Sequence[Sql]:
        if desired is not None:
            return (target.alter(_with_keyword(alter, codec.render(desired))),)
        return (target.alter(sql.keywords(remove)),) if remove and observed is not None else ()

    metadata = Property(
        sql=keyword,
        codec=codec,
        observe=observe,
        source=source,
        clause=lambda value: _with_keyword(keyword, codec.render(value)),
        alter=build_statements if alter else None,
        separate_statement=True,
        reset=UNSET if remove else KEEP,
        position=position,
        details=details,
        change=change,
        check=check,
        secret=secret,
    )
    return Field(
        default=... if required else None,
        json_schema_extra=metadata,
        repr=not secret,
        min_length=1,
        max_length=max_length,
    )


def ddl_body(column: str) -> FieldReader:
    """Return a reader for the body of a CREATE statement in the given (lowercase) SHOW column.

    The body follows the AS that ends the header. The header is ignored because ALTER does not update it. An empty
    column reads as UNKNOWN, as it does for a secure view owned by another role.
    """

    def read(observation: Observation) -> object:
        body = bodies.extract_body(str(observation.row.get(column) or ""))
        return UNKNOWN if body is None else body

    return read


def detail_column(query: str, column: str) -> FieldReader:
    """Return a reader for a (lowercase) column of a single-row detail query, such as DESCRIBE of a policy."""

    def read(observation: Observation) -> object:
        rows = (observation.details or {}).get(query)
        return rows[0].get(column, UNKNOWN) if rows else UNKNOWN

    return read


def _with_keyword(keyword: str, fragment: Sql) -> Sql:
    return sql.sql("{words} {piece}", words=sql.keywords(keyword), piece=fragment)
