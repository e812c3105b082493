"""Field constructors for spec models.

A spec is a Pydantic model whose field defaults come from the functions in this module:

    auto_suspend: int | None = prop("AUTO_SUSPEND", show="auto_suspend", reset=set_to(600), ge=0)

Each function attaches a `Property` that records the field's SQL keyword and how it is observed, reset and changed. The
CRD, the documentation, SQL statements and drift detection are all derived from it.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from pydantic import BaseModel, Field

from freehold.base import sql
from freehold.base.identifiers import split_in_database
from freehold.base.sql import Sql
from freehold.snowflake.model.codecs import Boolean, Codec, Comment
from freehold.snowflake.model.observation import UNKNOWN, FieldReader, column, option, parameter_value
from freehold.snowflake.model.property import (
    INFERRED,
    KEEP,
    UNSET,
    AlterBuilder,
    Change,
    ClausePosition,
    DiffFunction,
    IgnoredError,
    Property,
    Reset,
)


def _field(metadata: Property, *, alias: str | None = None, required: bool = False, **constraints: Any) -> Any:
    default = ... if required else constraints.pop("default", None)
    return Field(default=default, alias=alias, json_schema_extra=metadata, repr=not metadata.secret, **constraints)


def prop(
    keyword: str,
    *,
    operator: str = " = ",
    show: str | None = None,
    missing: object = UNKNOWN,
    observe: FieldReader | None = None,
    source: str = "",
    codec: Codec | None = None,
    reset: Reset = UNSET,
    create: bool = True,
    create_only: bool = False,
    separate_statement: bool = False,
    clause: Callable[[Any], Sql | None] | None = None,
    recreate_when: Callable[[Any, Any], bool] | None = None,
    position: ClausePosition = ClausePosition.PROPERTIES,
    details: tuple[str, ...] = (),
    check: Callable[[Any], object] | None = None,
    secret: bool = False,
    on_change: bool = False,
    ignored_error: IgnoredError | None = None,
    shared: bool = False,
    alias: str | None = None,
    required: bool = False,
    **constraints: Any,
) -> Any:
    """Declare a property that is written as `KEYWORD = value` and read from a SHOW column.

    See `Property` for the other arguments.

    Args:
        keyword: Name of the property in Snowflake.
        show: SHOW column that holds the value. Without it and `observe`, the value is sent only when the spec changes.
        missing: Value to use if the account has no such column.
        observe: Custom reader, for values that need more than a column lookup.
        source: Origin of the observed value, for the field reference. Ignored if `show` is set.
        codec: Inferred from the annotation by default.
        alias: Manifest name, if it is not the camelCase form of the attribute.
        constraints: Pydantic constraints, such as `ge`, `le` or `max_length`.
    """
    metadata = Property(
        sql=keyword,
        operator=operator,
        codec=codec if codec is not None else INFERRED,
        observe=observe if observe or not show else column(show, missing=missing),
        source=f"show.{show}" if show else source,
        reset=reset,
        create=create,
        create_only=create_only,
        separate_statement=separate_statement,
        clause=clause,
        recreate_when=recreate_when,
        position=position,
        details=details,
        check=check,
        secret=secret,
        on_change=on_change,
        ignored_error=ignored_error,
        shared=shared,
    )
    return _field(metadata, alias=alias, required=required, **constraints)


def parameter(
    key: str,
    *,
    codec: Codec | None = None,
    create: bool = True,
    or_alter: bool | None = None,
    separate_statement: bool = False,
    position: ClausePosition = ClausePosition.PROPERTIES,
    check: Callable[[Any], object] | None = None,
    alias: str | None = None,
    **constraints: Any,
) -> Any:
    """Declare an object parameter, which is inherited unless set, read by SHOW PARAMETERS and reset by UNSET.

    `key` is the parameter's name in Snowflake. See `prop` and `Property` for the other arguments.
    """
    metadata = Property(
        sql=key,
        codec=codec if codec is not None else INFERRED,
        observe=parameter_value(key),
        source=f"parameters.{key}",
        create=create,
        or_alter=or_alter,
        separate_statement=separate_statement,
        position=position,
        check=check,
    )
    return _field(metadata, alias=alias, **constraints)


def keyword(
    word: str, *, position: ClausePosition, observe: FieldReader | None = None, source: str = "show.options"
) -> Any:
    """Declare a flag that adds a keyword to CREATE and that ALTER cannot change.

    By default the flag is observed in the `options` column of SHOW.
    """
    metadata = Property(
        sql=word,
        codec=Boolean(),
        observe=observe or option(word),
        source=source,
        change=Change.RECREATE,
        server_default=False,
        reset=KEEP,
        position=position,
        clause=lambda value: sql.keywords(word) if value else None,
    )
    return _field(metadata)


def custom(
    *,
    alter: AlterBuilder,
    observe: FieldReader | None = None,
    source: str = "",
    clause: Callable[[Any], Sql | None] | None = None,
    codec: Codec | None = None,
    position: ClausePosition = ClausePosition.PROPERTIES,
    details: tuple[str, ...] = (),
    reset: Reset = UNSET,
    recreate_when: Callable[[Any, Any], bool] | None = None,
    check: Callable[[Any], object] | None = None,
    or_alter: bool | None = None,
    shared: bool = False,
    alias: str | None = None,
    required: bool = False,
    **constraints: Any,
) -> Any:
    """Declare a field with its own ALTER statements. Without `clause`, it is set right after CREATE."""
    metadata = Property(
        codec=codec or Codec(),
        observe=observe,
        source=source,
        create=clause is not None,
        clause=clause,
        alter=alter,
        separate_statement=True,
        position=position,
        details=details,
        reset=reset,
        recreate_when=recreate_when,
        check=check,
        or_alter=or_alter,
        shared=shared,
    )
    return _field(metadata, alias=alias, required=required, **constraints)


def items(
    model: type[BaseModel | str],
    *,
    diff: DiffFunction,
    codec: Codec,
    observe: FieldReader,
    source: str,
    details: tuple[str, ...],
    clause: Callable[[Any], Sql | None] | None = None,
    create_or_alter_clause: Callable[[Any], Sql | None] | None = None,
    change: Change = Change.ALTER,
    server_default: Any = None,
    **constraints: Any,
) -> Any:
    """Declare a list that is compared item by item. With `clause`, the items go inside the parentheses of CREATE.

    See `Property` for the other arguments.

    Args:
        model: Item model, which must have a `name` field, or `str` for a list of names.
        change: The minimum operation that a change to any item requires.
        constraints: Pydantic constraints.
    """
    metadata = Property(
        codec=codec,
        observe=observe,
        source=source,
        create=clause is not None,
        clause=clause,
        create_or_alter_clause=create_or_alter_clause,
        position=ClausePosition.ELEMENTS,
        items=model,
        diff=diff,
        details=details,
        change=change,
        server_default=server_default,
    )
    return Field(json_schema_extra=metadata, **constraints)


def attribute(
    *,
    reset: Reset = UNSET,
    change: Change = Change.ALTER,
    codec: Codec | None = None,
    details: tuple[str, ...] = (),
    check: Callable[[Any], object] | None = None,
    shared: bool = False,
    **constraints: Any,
) -> Any:
    """Declare an attribute of a list item. A resettable attribute is tracked per item once it has been applied.

    See `Property` for the other arguments.

    Args:
        reset: Whether the attribute is reset when removed. The list's diff function decides how.
        details: Detail queries that are needed while any item sets the attribute.
        constraints: Pydantic constraints.
    """
    metadata = Property(
        reset=reset,
        change=change,
        codec=codec or Codec(),
        details=details,
        check=check,
        shared=shared,
        item=True,
    )
    return _field(metadata, **constraints)


def object_name() -> Any:
    """Declare the object's name in Snowflake, which is required and immutable."""
    return Field(json_schema_extra=Property(change=Change.IDENTITY))


def immutable(*, required: bool = False, **constraints: Any) -> Any:
    """Declare a field that is part of the object's identity, such as its database name."""
    return _field(Property(change=Change.IDENTITY), required=required, **constraints)


def qualified_name(split: Callable[[str], tuple[str, ...]] = split_in_database) -> Any:
    """Declare an identity field that holds a qualified name in SQL syntax, such as `DB.ROLE` or `"my db".ROLE`.

    Args:
        split: Parser for the name: `split_in_database`, or `split_in_schema` for a schema object.
    """
    return _field(Property(change=Change.IDENTITY, check=split), min_length=1, max_length=1024)


def checked(check: Callable[[Any], object], **constraints: Any) -> Any:
    """Declare a string that `check` validates and that is not a property itself, such as an argument's data type."""
    return Field(json_schema_extra=Property(check=check), **constraints)


def ref(
    kind: str,
    *,
    resolves_to: str,
    parent: bool = False,
    qualified: bool = False,
    container_fields: tuple[str, ...] = (),
    weak: bool = False,
    same_schema: bool = False,
    **constraints: Any,
) -> Any:
    """Declare a reference to another resource, or a list of references, as an alternative to a plain name.

    See `Property` for the other arguments.

    Args:
        kind: Kind of the referenced resource.
        resolves_to: Attribute that receives the resolved name.
        parent: The reference names the object's container and is therefore part of its identity.
        constraints: Pydantic constraints.
    """
    change = Change.IDENTITY if parent else Change.ALTER
    metadata = Property(
        reference=kind,
        resolves_to=resolves_to,
        change=change,
        qualified=qualified,
        container_fields=container_fields,
        weak=weak,
        same_schema=same_schema,
    )
    return _field(metadata, **constraints)


def action(*, alias: str | None = None) -> Any:
    """Declare a flag that takes effect once, at creation, through a statement that the kind provides."""
    return _field(Property(create_only=True, create=False), alias=alias)


def unsupported(reason: str, **constraints: Any) -> Any:
    """Declare a field that exists for manifest compatibility and that this release rejects with `reason`."""
    return _field(Property(unsupported=reason), **constraints)


def comment(*, reset: Reset = UNSET, separate_statement: bool = False) -> Any:
    """Declare the COMMENT property."""
    return prop(
        "COMMENT",
        show="comment",
        codec=Comment(),
        reset=reset,
        separate_statement=separate_statement,
        max_length=1_000_000,
    )


def tags() -> Any:
    """Declare the unsupported `tags` field. Tag values are managed by TagAssociation."""
    return unsupported("declare a TagAssociation for each tag value, so that each has one owner")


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
