from __future__ import annotations

from collections.abc import Callable
from typing import Any

from pydantic import Field

from freehold.kinds.property import Differ, Observe, Place, Property
from freehold.kinds.values import Codec
from freehold.sql import Sql


def compared(
    differ: Differ,
    *,
    codec: Codec,
    observe: Observe,
    source: str,
    clause: Callable[[Any], Sql | None] | None = None,
    place: Place = Place.PROPERTIES,
    details: tuple[str, ...] = (),
    check: Callable[[Any], object] | None = None,
    **constraints: Any,
) -> Any:
    """Declare a field with its own diff function, which receives the whole spec.

    Use it for a field that depends on other fields, or whose items are updated individually but not tracked
    individually. See `Property` for the arguments. `constraints` are passed to Pydantic.
    """
    facts = Property(
        codec=codec,
        observe=observe,
        source=source,
        create=clause is not None,
        clause=clause,
        place=place,
        differ=differ,
        details=details,
        check=check,
    )
    return Field(default=None, json_schema_extra=facts, **constraints)
