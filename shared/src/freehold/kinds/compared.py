from __future__ import annotations

from collections.abc import Callable
from typing import Any

from pydantic import Field

from freehold.kinds.property import ClausePosition, DiffFunction, FieldReader, Property
from freehold.kinds.values import Codec
from freehold.sql import Sql


def diffed(
    diff: DiffFunction,
    *,
    codec: Codec,
    observe: FieldReader,
    source: str,
    clause: Callable[[Any], Sql | None] | None = None,
    position: ClausePosition = ClausePosition.PROPERTIES,
    details: tuple[str, ...] = (),
    check: Callable[[Any], object] | None = None,
    **constraints: Any,
) -> Any:
    """Declare a field with its own diff function, which receives the whole spec.

    Use it for a field that depends on other fields, or whose items are updated individually but not tracked
    individually. See `Property` for the arguments. `constraints` are passed to Pydantic.
    """
    metadata = Property(
        codec=codec,
        observe=observe,
        source=source,
        create=clause is not None,
        clause=clause,
        position=position,
        diff=diff,
        details=details,
        check=check,
    )
    return Field(default=None, json_schema_extra=metadata, **constraints)
