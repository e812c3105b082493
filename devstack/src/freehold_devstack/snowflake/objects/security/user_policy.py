"""The declaration that authentication, password and session policies share."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial

from freehold_devstack.snowflake.catalog.grammar import ObjectProperty
from freehold_devstack.snowflake.catalog.model import (
    AccessRules,
    Context,
    LifecycleHooks,
    ObjectType,
    ShowColumn,
    ShowGrammar,
)
from freehold_devstack.snowflake.catalog.show_columns import (
    COMMENT,
    CREATED_ON,
    DATABASE_NAME,
    NAME,
    OWNER,
    OWNER_ROLE_TYPE,
    SCHEMA_NAME,
)
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.catalog.user_policies import all_attachments
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Literal, plural_of
from freehold_devstack.snowflake.sql.results import ResultSet, text
from freehold_devstack.snowflake.sql.tokens import TokenKind
from freehold_devstack.snowflake.sql.values import InvalidValueError, ListOf, ObjectReference, Text, Value, ValueType
from freehold_devstack.snowflake.statements.policy_attachments import parse_show_attached

ALL = "ALL"


def setting(name: str, type_: ValueType, default: Value) -> ObjectProperty:
    """Declare a property that UNSET returns to its default."""
    return ObjectProperty(name, type_, default, unset=default)


@dataclass(frozen=True)
class ListOrAll:
    """A list in which 'ALL' can only be the single item. By default, the items are names."""

    item: ValueType = ObjectReference("")  # noqa: RUF009 - value types are immutable
    low: int = 1
    sql_name: str = "STRING"

    def read(self, literal: Literal) -> Value:
        if not any(each.value.upper() == ALL and each.kind is not TokenKind.QUOTED for each in literal.items):
            return ListOf(self.item, low=self.low).read(literal)
        if len(literal.items) > 1:
            raise InvalidValueError
        return (ALL,)


def _format_value(value: Value) -> str:
    """Format a value as DESCRIBE does, such as `{ALLOWED_METHODS=[TOTP, DUO], DAYS=1}`."""
    if isinstance(value, Mapping):
        return "{" + ", ".join(f"{key}={_format_value(each)}" for key, each in value.items()) + "}"
    if isinstance(value, Sequence) and not isinstance(value, str):
        return f"[{', '.join(map(_format_value, value))}]"
    return "null" if value in (None, "") else str(value).lower() if isinstance(value, bool) else str(value)


def _describe(settings: Sequence[ObjectProperty], context: Context, policy: CatalogObject) -> ResultSet:
    values: list[tuple[str, Value, Value]] = [("NAME", policy.name, None), ("OWNER", context.owner_name(policy), None)]
    values += [(each.name, policy.properties[each.name], each.default) for each in settings]
    rows = [(name, _format_value(value), _format_value(default), "") for name, value, default in values]
    return ResultSet(tuple(map(text, ("property", "value", "default", "description"))), rows)


def _before_drop(context: Context, policy: CatalogObject) -> None:
    if any(each.policy.id == policy.id for each in all_attachments(context.catalog)):
        raise errors.policy_in_use(policy.name)


def declare(
    kind: str,
    settings: Sequence[ObjectProperty],
    normalize: Callable[[Context, CatalogObject, frozenset[str]], CatalogObject],
    *,
    or_alter: bool = False,
) -> ObjectType:
    """Declare a policy type with the given properties and a comment."""
    properties = (setting("COMMENT", Text(), ""), *settings)
    kind_column = ShowColumn(text("kind"), lambda _context, _policy: kind.replace(" ", "_"))
    options = ShowColumn(text("options"), lambda _context, _policy: "")
    return ObjectType(
        kind=kind,
        plural=plural_of(kind),
        container="SCHEMA",
        properties=properties,
        access=AccessRules(
            grantable=frozenset({"APPLY"}),
            describe="APPLY",
            described_with=(f"APPLY {kind}",),
            implied={f"APPLY {kind}": frozenset({"APPLY"})},
            visible_with=(f"APPLY {kind}",),
        ),
        show=ShowGrammar(
            (CREATED_ON, NAME, DATABASE_NAME, SCHEMA_NAME, kind_column, OWNER, COMMENT, OWNER_ROLE_TYPE, options),
            starts_with=True,
            limit=True,
            names_missing_scope=True,
        ),
        extra_shows=((f"{plural_of(kind)} ON", partial(parse_show_attached, kind)),),
        describe=partial(_describe, properties),
        or_alter=or_alter,
        tagged_at_creation=False,
        lifecycle=LifecycleHooks(normalize=normalize, before_drop=_before_drop),
    )
