from __future__ import annotations

from typing import Any

from freehold import bodies, sql
from freehold.kinds.clauses import clause
from freehold.kinds.described import DESCRIBE_QUERY, owner_only_property
from freehold.kinds.property import ClausePosition
from freehold.kinds.values import Codec

_MAX_BODY_LENGTH = 1_000_000
"""Maximum length in characters. Snowflake limits a statement to 1 MB."""


class BodyCodec(Codec):
    """Codec for a routine body. It is compared exactly, except for line endings and whitespace at the end."""

    def canonical(self, value: Any) -> str:
        return str(value).replace("\r\n", "\n").rstrip()


def body_field(*, required: bool = True) -> Any:
    """Declare the body field."""
    return clause(
        "AS",
        render=lambda value: sql.sql("AS {source}", source=sql.source_literal(value)),
        codec=BodyCodec(),
        observe=owner_only_property("body"),
        source="describe.body",
        details=(DESCRIBE_QUERY,),
        position=ClausePosition.END,
        check=bodies.check_source,
        secret=True,
        required=required,
        min_length=1,
        max_length=_MAX_BODY_LENGTH,
    )
