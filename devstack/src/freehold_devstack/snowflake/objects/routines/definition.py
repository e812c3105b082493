"""Clauses, properties and validation of CREATE and ALTER for functions and procedures."""

from dataclasses import replace

from freehold_devstack.snowflake.catalog.grammar import Clause, CustomClause, ObjectProperty, PropertyValues
from freehold_devstack.snowflake.catalog.model import AlterAction, Context
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.objects.integrations.external_access import (
    INTEGRATIONS,
    SECRETS,
    SecretMap,
    resolve_external_access,
)
from freehold_devstack.snowflake.objects.routines import external
from freehold_devstack.snowflake.objects.routines.languages import (
    JAVASCRIPT,
    PYTHON,
    SQL,
    RuntimeVersion,
    check_allowed_properties,
    check_names,
    check_properties,
    check_types,
    parse_language,
)
from freehold_devstack.snowflake.objects.routines.python import check_handler
from freehold_devstack.snowflake.objects.routines.signature import (
    ReturnType,
    SignatureArgument,
    arguments_of,
    call_signatures,
    parse_returns,
    returns_of,
)
from freehold_devstack.snowflake.objects.routines.sql_bodies import check_function_body
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Parser
from freehold_devstack.snowflake.sql.scripting import check_block
from freehold_devstack.snowflake.sql.values import ListOf, ObjectReference, QualifiedName, Scalar, Text, Value
from freehold_devstack.snowflake.statements.create import TEMPORARY

_MAX_ARGUMENTS = 500
"""https://docs.snowflake.com/en/developer-guide/udf-stored-procedure-arguments"""
_MAX_SIGNATURE_BYTES = 9_800
"""https://docs.snowflake.com/en/release-notes/bcr-bundles/2026_04/bcr-2303"""
_MAX_BODY_BYTES = 1_048_576

_CALLED_ON_NULL = "CALLED ON NULL INPUT"
_NULL_ON_NULL = "RETURNS NULL ON NULL INPUT"

_IMMUTABLE_PROPERTIES = ("LANGUAGE", "HANDLER", "VOLATILITY", "NULL_HANDLING", "ARGUMENTS", "AGGREGATE", "TARGET_PATH")
"""Properties that CREATE OR ALTER cannot change."""


# --- Clauses ---


def _keyword_clause(keywords: str, name: str, value: Scalar, default: Scalar) -> CustomClause:
    """Return a clause whose keywords set a property to `value`. Without the clause it is `default`."""
    return CustomClause(keywords, lambda _: {name: value}, {name: default})


def parse_body(parser: Parser) -> PropertyValues:
    """Parse the body string, which ends the statement."""
    body = parser.string()
    parser.expect_end()
    return {"BODY": body}


BLOCK = "BLOCK"
"""Temporary property that holds an unquoted body until the language is known."""

MODIFIERS = (
    Clause("SECURE", "SECURE", alterable=True),
    Clause("TEMPORARY", "TRANSIENT", TEMPORARY),
    Clause("TEMP", "TRANSIENT", TEMPORARY),
)

CLAUSES: tuple[Clause | CustomClause, ...] = (
    CustomClause("RETURNS", parse_returns),
    CustomClause("LANGUAGE", parse_language, {"LANGUAGE": SQL}),
    _keyword_clause(_CALLED_ON_NULL, "NULL_HANDLING", _CALLED_ON_NULL, default=_CALLED_ON_NULL),
    _keyword_clause(_NULL_ON_NULL, "NULL_HANDLING", _NULL_ON_NULL, default=_CALLED_ON_NULL),
    _keyword_clause("STRICT", "NULL_HANDLING", _NULL_ON_NULL, default=_CALLED_ON_NULL),
    _keyword_clause("VOLATILE", "VOLATILITY", "VOLATILE", default="VOLATILE"),
    _keyword_clause("IMMUTABLE", "VOLATILITY", "IMMUTABLE", default="VOLATILE"),
)


def routine_properties(default_comment: str) -> tuple[ObjectProperty, ...]:
    """Return the properties shared by functions and procedures."""
    return (
        ObjectProperty("COMMENT", Text(), default_comment, unset=default_comment),
        ObjectProperty("RUNTIME_VERSION", RuntimeVersion(), only="CREATE"),
        ObjectProperty("HANDLER", Text(), only="CREATE"),
        ObjectProperty("IMPORTS", ListOf(Text()), only="CREATE"),
        ObjectProperty("PACKAGES", ListOf(Text()), only="CREATE"),
        ObjectProperty("ARTIFACT_REPOSITORY", QualifiedName(), only="CREATE"),
        ObjectProperty("TARGET_PATH", Text(), only="CREATE"),
        ObjectProperty(INTEGRATIONS, ListOf(ObjectReference("INTEGRATION"))),
        ObjectProperty(SECRETS, SecretMap()),
    )


PARAMETERS = ("ENABLE_CONSOLE_OUTPUT", "LOG_EVENT_LEVEL", "LOG_LEVEL", "METRIC_LEVEL", "TRACE_LEVEL")


def keyword_action(keywords: str, name: str, value: Value) -> AlterAction:
    """Return an ALTER action whose keywords set a property to a fixed value."""

    def act(context: Context, routine: CatalogObject) -> None:
        context.catalog.set_properties(routine, {name: value})

    return AlterAction(keywords, lambda _: act)


# --- Validation ---


def normalize_routine(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    """Validate a new or changed routine against the rules of its language and kind."""
    if "AUTO_EVENT_LOGGING" in given and draft.properties["LANGUAGE"] != SQL:
        raise errors.invalid_property("AUTO_EVENT_LOGGING", draft.kind)
    if draft.properties.get("EXTERNAL"):
        draft = external.normalize(context, draft, given)
    else:
        for name in sorted(given & {each.name for each in external.PROPERTIES}):
            raise errors.invalid_property(name, draft.kind)
    if "RETURNS" not in given:
        return _normalize_altered(context, draft, given)
    routine = _use_block_as_body(draft)
    check_allowed_properties(routine, given)
    routine = resolve_external_access(context, routine, given)
    _check_definition(context, routine, given)
    return routine


def _normalize_altered(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    check_allowed_properties(draft, given)
    if SECRETS in given and draft.properties[SECRETS] is None:
        raise errors.invalid_property(SECRETS, draft.kind)
    if INTEGRATIONS in given and draft.properties[INTEGRATIONS] is None:
        # UNSET also removes the secrets from DESCRIBE.
        return draft.with_properties({SECRETS: None})
    return resolve_external_access(context, draft, given)


def _use_block_as_body(draft: CatalogObject) -> CatalogObject:
    """Move an unquoted block into the BODY property. Only SQL routines may have one."""
    values = dict(draft.properties)
    block = values.pop(BLOCK, None)
    if block is None:
        return draft
    if values["LANGUAGE"] != SQL:
        raise errors.unsupported(f"a {values['LANGUAGE']} body outside of a string")
    return replace(draft, properties={**values, "BODY": block})


def after_rename(context: Context, _old: CatalogObject, new: CatalogObject) -> None:
    """Reject a new name that would make calls ambiguous between overloads."""
    _check_overloads(context, new)


def _check_definition(context: Context, routine: CatalogObject, given: frozenset[str]) -> None:
    language, body = str(routine.properties["LANGUAGE"]), routine.properties["BODY"]
    arguments, returns = arguments_of(routine.properties), returns_of(routine.properties)
    _check_immutable_properties(context, routine)
    check_properties(context, routine)
    if routine.kind == "FUNCTION" and language == PYTHON:
        _check_python_function(routine, arguments, returns)
    _check_signature(routine, arguments, returns)
    _check_supported_features(routine, arguments, returns, given)
    check_types(language, arguments, returns)
    check_names(language, routine.name, arguments)
    _check_overloads(context, routine)
    if isinstance(body, str):
        _check_body(context, routine, body, arguments, returns)


def _check_immutable_properties(context: Context, routine: CatalogObject) -> None:
    old = context.catalog.get(routine.id)
    if old is None:
        return
    for name in _IMMUTABLE_PROPERTIES:
        if old.properties.get(name) != routine.properties.get(name):
            raise errors.unsupported(f"CREATE OR ALTER {routine.kind} with another {name}")


def _check_overloads(context: Context, routine: CatalogObject) -> None:
    """Reject an ambiguous overload, and a temporary routine that would shadow a permanent one."""
    overloads = [
        each
        for each in context.catalog.members(routine.kind, routine.parent)
        if each.name == routine.name and each.id != routine.id
    ]
    if routine.namespace != routine.kind and any(each.namespace == routine.kind for each in overloads):
        raise errors.already_exists(routine.name)
    if any(
        call_signatures(routine) & call_signatures(each) for each in overloads if each.namespace == routine.namespace
    ):
        raise errors.ambiguous_overloading(routine.kind, routine.name)


def _check_python_function(
    function: CatalogObject, arguments: tuple[SignatureArgument, ...], returns: ReturnType
) -> None:
    handler, body = str(function.properties["HANDLER"]), function.properties["BODY"]
    source = None if body is None else str(body)
    is_aggregate = bool(function.properties["AGGREGATE"])
    check_handler(function.name, handler, source, arguments, returns, aggregate=is_aggregate)


def _check_signature(routine: CatalogObject, arguments: tuple[SignatureArgument, ...], returns: ReturnType) -> None:
    if duplicate := _first_duplicate([argument.name for argument in arguments]):
        raise errors.unnumbered(f"Argument '{duplicate}' repeats in the function signature.", prefix="")
    if duplicate := _first_duplicate([name for name, _ in returns.columns]):
        raise errors.unnumbered(f"Return signature contains a duplicate column name '{duplicate}'.", prefix="")
    optional = [argument.default is not None for argument in arguments]
    if optional != sorted(optional):
        raise errors.unnumbered("A required argument can't follow an optional one.")
    if routine.kind == "FUNCTION" and not returns.is_table and len(arguments) > _MAX_ARGUMENTS:
        raise errors.unnumbered(f"A function can have at most {_MAX_ARGUMENTS} arguments.")
    described = ", ".join(argument.describe_text for argument in arguments)
    if len(f"{routine.name}({described}){returns.describe_text}".encode()) > _MAX_SIGNATURE_BYTES:
        raise errors.signature_too_long()


def _first_duplicate(names: list[str]) -> str | None:
    return next((name for index, name in enumerate(names) if name in names[:index]), None)


def _check_supported_features(
    routine: CatalogObject, arguments: tuple[SignatureArgument, ...], returns: ReturnType, given: frozenset[str]
) -> None:
    language = routine.properties["LANGUAGE"]
    if routine.kind == "PROCEDURE":
        if language == JAVASCRIPT and returns.is_table:
            raise errors.unsupported("RETURNS TABLE of a JavaScript procedure")
        if language != SQL and any(argument.is_output for argument in arguments):
            raise errors.unsupported(f"output arguments of a {language} procedure")
        return
    if language == SQL and "NULL_HANDLING" in given:
        raise errors.unsupported(f"{routine.properties['NULL_HANDLING']} of a SQL function")
    if routine.properties["MEMOIZABLE"]:
        _check_memoizable(str(language), arguments, returns)
    if routine.properties["AGGREGATE"]:
        _check_aggregate(routine, returns)


def _check_memoizable(language: str, arguments: tuple[SignatureArgument, ...], returns: ReturnType) -> None:
    if language != SQL:
        raise errors.unnumbered("Memoizable function supports only SQL language.")
    if returns.type is None:
        raise errors.unnumbered("Memoizable keyword only supports Scalar SQL UDF with zero arguments.")
    if returns.type.base in {"VARIANT", "OBJECT"}:
        raise errors.unnumbered(f"Memoizable function does not support {returns.type.base} return type.")
    for argument in arguments:
        if argument.type.base in {"VARIANT", "OBJECT", "ARRAY"}:
            raise errors.unsupported_data_type(argument.type.base)


def _check_aggregate(function: CatalogObject, returns: ReturnType) -> None:
    if function.properties["LANGUAGE"] != PYTHON:
        raise errors.unsupported(f"AGGREGATE FUNCTION in {function.properties['LANGUAGE']}")
    if returns.is_table:
        raise errors.unsupported("RETURNS TABLE of an AGGREGATE FUNCTION")
    if function.properties["VOLATILITY"] == "IMMUTABLE":
        raise errors.unsupported("IMMUTABLE AGGREGATE FUNCTION")


def _check_body(
    context: Context, routine: CatalogObject, body: str, arguments: tuple[SignatureArgument, ...], returns: ReturnType
) -> None:
    if len(body.encode()) > _MAX_BODY_BYTES:
        raise errors.unnumbered(f"The definition of {routine.name} is longer than {_MAX_BODY_BYTES:,} bytes.")
    if routine.properties["LANGUAGE"] != SQL:
        return
    if routine.kind == "FUNCTION":
        check_function_body(context, routine, body, arguments, returns)
    else:
        # The statements inside the block are checked only by CALL.
        check_block(body)
