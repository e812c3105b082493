"""SEQUENCE: https://docs.snowflake.com/en/sql-reference/sql/create-sequence and related pages."""

import re
from dataclasses import replace
from functools import partial

from freehold_devstack.snowflake.catalog.grammar import Clause, CustomClause, ObjectProperty, PropertyValues
from freehold_devstack.snowflake.catalog.model import (
    AccessRules,
    AlterAction,
    AlterHandler,
    CloneRules,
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
    describe_from_show,
    property_getter,
)
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Parser
from freehold_devstack.snowflake.sql.results import number, text
from freehold_devstack.snowflake.sql.tokens import TokenKind
from freehold_devstack.snowflake.sql.values import Text

_INT64_MIN, _INT64_MAX = -(2**63), 2**63 - 1

# --- Parsing ---


def _parse_with(parser: Parser) -> PropertyValues:
    """Skip the optional WITH before the first clause."""
    if parser.at("WITH", "TAG") or not parser.accept("WITH"):
        return {}
    if not any(parser.at(word) for word in ("START", "INCREMENT", "ORDER", "NOORDER", "COMMENT")):
        raise parser.unexpected()
    return {}


def _parse_number(name: str, preposition: str, parser: Parser) -> PropertyValues:
    """Parse `[<preposition>] [=] <number>`."""
    parser.accept(preposition)
    parser.accept("=")
    first = parser.token
    literal = parser.literal()
    if literal.kind is not TokenKind.NUMBER or not re.fullmatch(r"-?\d+", literal.value):
        raise parser.unexpected(first)
    value = int(literal.value)
    if not _INT64_MIN <= value <= _INT64_MAX:
        raise errors.unnumbered(f"{name} of a sequence must be a 64-bit integer: {literal.value}")
    if name == "INCREMENT" and value == 0:
        raise errors.unnumbered("INCREMENT of a sequence can't be 0.")
    return {name: value}


_parse_increment = partial(_parse_number, "INCREMENT", "BY")


def _update_action(given: PropertyValues) -> AlterHandler:
    def act(context: Context, sequence: CatalogObject) -> None:
        changed = sequence.with_properties(given)
        context.catalog.update(sequence, _normalize(context, changed, frozenset(given)))

    return act


def _parse_order(parser: Parser, *, ordered: bool) -> AlterHandler:
    given: PropertyValues = {"ORDERED": ordered}
    if parser.accept("COMMENT"):
        parser.expect("=")
        given = {**given, "COMMENT": parser.string()}
    return _update_action(given)


def _reject_unset(parser: Parser) -> AlterHandler:
    """Raise a syntax error as Snowflake does, although UNSET COMMENT is documented."""
    raise parser.unexpected()


# --- Validation ---


def _normalize(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    """Initialize a new sequence. An existing one cannot change START or switch from NOORDER to ORDER."""
    properties = dict(draft.properties)
    old = context.catalog.get(draft.id)
    if old is None:
        # A clone continues from its source's next value.
        properties.setdefault("NEXT_VALUE", properties["START"])
        if "ORDERED" not in given and properties["ORDERED"] is False:
            properties["ORDERED"] = not context.session_parameter("NOORDER_SEQUENCE_AS_DEFAULT").value
        return replace(draft, properties=properties)
    if "START" in given and properties["START"] != old.properties["START"]:
        raise errors.unnumbered(f"START of sequence '{draft.name}' can't be changed.")
    if properties["ORDERED"] and not old.properties["ORDERED"]:
        raise errors.unnumbered(f"Sequence '{draft.name}' can't be changed from NOORDER to ORDER.")
    return replace(draft, properties={**properties, "START": old.properties["START"]})


# --- Type declaration ---

_COLUMNS = (
    NAME,
    DATABASE_NAME,
    SCHEMA_NAME,
    ShowColumn(number("next_value"), property_getter("NEXT_VALUE")),
    ShowColumn(number("interval"), property_getter("INCREMENT")),
    CREATED_ON,
    OWNER,
    COMMENT,
    OWNER_ROLE_TYPE,
    ShowColumn(text("ordered"), lambda _, obj: "Y" if obj.properties["ORDERED"] else "N"),
)

TYPE = ObjectType(
    kind="SEQUENCE",
    plural="SEQUENCES",
    container="SCHEMA",
    signature=_parse_with,
    clauses=(
        CustomClause("START", partial(_parse_number, "START", "WITH"), defaults={"START": 1}),
        CustomClause("INCREMENT", _parse_increment, defaults={"INCREMENT": 1}),
        Clause("ORDER", "ORDERED", value=True),
        Clause("NOORDER", "ORDERED", value=False),
    ),
    properties=(ObjectProperty("COMMENT", Text(), default="", unset=""),),
    access=AccessRules(
        grantable=frozenset({"USAGE"}),
        describe="USAGE",
    ),
    actions=(
        AlterAction("INCREMENT", lambda parser: _update_action(_parse_increment(parser))),
        AlterAction("SET INCREMENT", lambda parser: _update_action(_parse_increment(parser))),
        AlterAction("SET ORDER", partial(_parse_order, ordered=True)),
        AlterAction("SET NOORDER", partial(_parse_order, ordered=False)),
        AlterAction("UNSET", _reject_unset),
    ),
    show=ShowGrammar(_COLUMNS, names_missing_scope=True, truncates=True),
    describe=describe_from_show(_COLUMNS),
    or_alter=True,
    cascades=True,
    taggable=False,
    cloning=CloneRules(
        clone_privilege="USAGE",
    ),
    lifecycle=LifecycleHooks(
        normalize=_normalize,
    ),
)
