from __future__ import annotations

from collections.abc import Callable
from typing import Any

from pydantic import Field

from freehold.kinds.property import KEEP, UNSET, Change, Observe, Place, Property
from freehold.kinds.spec_fields import INFERRED
from freehold.kinds.values import Codec
from freehold.sql import Sql


def clause(
    words: str = "",
    *,
    write: Callable[[Any], Sql | None] | None = None,
    change: Change = Change.REDEFINE,
    observe: Observe | None = None,
    source: str = "",
    codec: Codec | None = None,
    unset: Any = None,
    place: Place = Place.PROPERTIES,
    details: tuple[str, ...] = (),
    check: Callable[[Any], object] | None = None,
    derived: Callable[[Any], Any] | None = None,
    secret: bool = False,
    alias: str | None = None,
    required: bool = False,
    **constraints: Any,
) -> Any:
    """Declare a CREATE clause that ALTER cannot change, such as a function body or a view query.

    Removing a field that requires recreation leaves the object unchanged. See `Property` for the other arguments.

    Args:
        render: Renders the clause if it is not `KEYWORD = value`. Returns None if the value needs no clause.
        change: `Change.CREATE_OR_ALTER` or `Change.RECREATE`.
        codec: Inferred from the annotation by default.
        alias: Manifest name, if it is not the camelCase form of the attribute.
        constraints: Pydantic constraints, such as `max_length`.
    """
    facts = Property(
        sql=words,
        codec=codec if codec is not None else INFERRED,
        observe=observe,
        source=source,
        reset=UNSET if change is Change.REDEFINE else KEEP,
        change=change,
        unset=unset,
        place=place,
        clause=write,
        details=details,
        check=check,
        derived=derived,
        secret=secret,
    )
    default = ... if required else None
    return Field(default=default, alias=alias, json_schema_extra=facts, repr=not secret, **constraints)
