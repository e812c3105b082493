"""PROCEDURE: https://docs.snowflake.com/en/sql-reference/sql/create-procedure and related pages."""

from freehold_devstack.snowflake.catalog.grammar import CustomClause, PropertyValues
from freehold_devstack.snowflake.catalog.model import AccessRules, LifecycleHooks, ObjectType, ShowGrammar
from freehold_devstack.snowflake.objects.routines.definition import (
    BLOCK,
    CLAUSES,
    MODIFIERS,
    PARAMETERS,
    after_rename,
    keyword_action,
    normalize_routine,
    parse_body,
    routine_properties,
)
from freehold_devstack.snowflake.objects.routines.description import always_no_column, describe, routine_show_columns
from freehold_devstack.snowflake.objects.routines.signature import overload_key, parse_procedure_arguments
from freehold_devstack.snowflake.sql.parser import Parser

_EXECUTE_AS_OPTIONS = ("OWNER", "CALLER", "RESTRICTED CALLER")


def _parse_execute_as(parser: Parser) -> PropertyValues:
    for rights in _EXECUTE_AS_OPTIONS:
        if parser.accept_phrase(rights):
            return {"EXECUTE_AS": rights}
    raise parser.unexpected()


def _parse_body(parser: Parser) -> PropertyValues:
    """Parse a string or a Snowflake Scripting block. Either one ends the statement."""
    if parser.at("BEGIN") or parser.at("DECLARE"):
        return {BLOCK: parser.rest()}
    return parse_body(parser)


TYPE = ObjectType(
    kind="PROCEDURE",
    plural="PROCEDURES",
    container="SCHEMA",
    overload=overload_key,
    modifiers=MODIFIERS,
    signature=parse_procedure_arguments,
    clauses=(
        *CLAUSES,
        CustomClause("EXECUTE AS", _parse_execute_as, {"EXECUTE_AS": "OWNER"}),
        CustomClause("AS", _parse_body, {"BODY": None}),
    ),
    required=("RETURNS",),
    properties=routine_properties("user-defined procedure"),
    parameters=(*PARAMETERS, "AUTO_EVENT_LOGGING"),
    parameters_in_create=False,
    if_not_exists=False,
    or_alter=True,
    copies_grants=True,
    access=AccessRules(
        grantable=frozenset({"USAGE"}),
        describe="USAGE",
        shown_to=frozenset({"USAGE"}),
    ),
    actions=tuple(keyword_action(f"EXECUTE AS {rights}", "EXECUTE_AS", rights) for rights in _EXECUTE_AS_OPTIONS),
    show=ShowGrammar(
        routine_show_columns(always_no_column("is_aggregate")),
        names_missing_scope=True,
        truncates=True,
        subsets=(("USER", lambda _: True),),
    ),
    describe=describe,
    lifecycle=LifecycleHooks(
        normalize=normalize_routine,
        after_rename=after_rename,
    ),
)
