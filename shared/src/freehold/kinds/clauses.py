from __future__ import annotations

from collections.abc import Callable
from typing import Any

from pydantic import Field

from freehold.kinds.property import KEEP, UNSET, Change, ClausePosition, FieldReader, Property
from freehold.kinds.spec_fields import INFERRED
from freehold.kinds.values import Codec
from freehold.sql import Sql


def clause(
    keyword: str = "",
    *,
    render: Callable[[Any], Sql | None] | None = None,
    change: Change = Change.CREATE_OR_ALTER,
    observe: FieldReader | None = None,
    source: str = "",
    codec: Codec | None = None,
    server_default: Any = None,
    position: ClausePosition = ClausePosition.PROPERTIES,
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
    metadata = Property(
        sql=keyword,
        codec=codec if codec is not None else INFERRED,
        observe=observe,
        source=source,
        reset=UNSET if change is Change.CREATE_OR_ALTER else KEEP,
        change=change,
        server_default=server_default,
        position=position,
        clause=render,
        details=details,
        check=check,
        derived=derived,
        secret=secret,
    )
    default = ... if required else None
    return Field(default=default, alias=alias, json_schema_extra=metadata, repr=not secret, **constraints)
