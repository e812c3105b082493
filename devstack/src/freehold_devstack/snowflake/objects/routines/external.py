"""External functions: https://docs.snowflake.com/en/sql-reference/sql/create-external-function"""

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass

from freehold_devstack.snowflake.catalog.grammar import UNSET_FORBIDDEN, ObjectProperty
from freehold_devstack.snowflake.catalog.model import Context
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_mapping, as_strings
from freehold_devstack.snowflake.objects.integrations import api_integration
from freehold_devstack.snowflake.objects.routines.signature import arguments_of, returns_of
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Literal, parser_for, phrases
from freehold_devstack.snowflake.sql.tokens import TokenKind
from freehold_devstack.snowflake.sql.values import (
    Integer,
    InvalidValueError,
    ListOf,
    LiteralTypeError,
    ObjectReference,
    QualifiedName,
    Scalar,
    Value,
    choice,
)

LANGUAGE = "EXTERNAL"

_INTEGRATION = "API_INTEGRATION"
_TRANSLATORS = ("REQUEST_TRANSLATOR", "RESPONSE_TRANSLATOR")
_HEADER_NAME_PATTERN = re.compile(r"(?:(?![(),/:;<>=\"?@\[\]\\{}_])[!-~])+")
_MAX_HEADER_BYTES = 8192
_CONTEXT_FUNCTIONS = phrases("""
    CURRENT_ACCOUNT, CURRENT_CLIENT, CURRENT_DATABASE, CURRENT_DATE, CURRENT_IP_ADDRESS, CURRENT_REGION, CURRENT_ROLE,
    CURRENT_SCHEMA, CURRENT_SCHEMAS, CURRENT_SESSION, CURRENT_STATEMENT, CURRENT_TIME, CURRENT_TIMESTAMP,
    CURRENT_TRANSACTION, CURRENT_USER, CURRENT_VERSION, CURRENT_WAREHOUSE, LAST_QUERY_ID, LAST_TRANSACTION, LOCALTIME,
    LOCALTIMESTAMP
""")


@dataclass(frozen=True)
class _Headers:
    """`('<name>' = '<value>' [, …])`."""

    sql_name: str = "STRING"

    def read(self, literal: Literal) -> Value:
        group = literal.group or ()
        if literal.kind is not TokenKind.OPERATOR or literal.items:
            raise LiteralTypeError
        if not all(name.startswith("'") and value.kind is TokenKind.STRING for name, value in group):
            raise LiteralTypeError
        headers = {parser_for(name).string(): value.value for name, value in group}
        size = sum(len(f"{name}{value}".encode()) for name, value in headers.items())
        if size > _MAX_HEADER_BYTES or not all(map(_HEADER_NAME_PATTERN.fullmatch, headers)):
            raise InvalidValueError
        return headers


PROPERTIES = (
    ObjectProperty(_INTEGRATION, ObjectReference(""), unset=UNSET_FORBIDDEN),
    ObjectProperty("HEADERS", _Headers()),
    ObjectProperty("CONTEXT_HEADERS", ListOf(choice(*_CONTEXT_FUNCTIONS))),
    ObjectProperty("MAX_BATCH_ROWS", Integer(low=1)),
    ObjectProperty("COMPRESSION", choice("AUTO", "GZIP", "DEFLATE", "NONE"), "AUTO", unset="AUTO"),
    *(ObjectProperty(name, QualifiedName()) for name in _TRANSLATORS),
)
"""Properties that only external functions have."""


def normalize(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    """Check a new or changed external function, and return it with its language.

    Raises:
        SqlError: 002029 without an integration, 002003 for a missing translator, otherwise 000002 or 999999.
    """
    if "RETURNS" in given:
        _check_definition(context, draft, given)
    elif len(assigned := _assigned(draft, given)) > 1:
        raise errors.unnumbered(f"{' and '.join(assigned)} must be set in separate statements.")
    name = str(draft.properties[_INTEGRATION])
    if _INTEGRATION in given and ("INTEGRATION", (name,)) not in context.identity.provided:
        integration = context.resolve(api_integration.TYPE, (name,), "SET")
        context.require("USAGE", integration, primary_only=True)
        api_integration.check_use(integration, str(draft.properties["BODY"]), git=False)
    for translator in (draft.properties[each] for each in _TRANSLATORS if each in given):
        if translator is not None:
            _check_translator(context, draft, as_strings(translator))
    return draft.with_properties({"LANGUAGE": LANGUAGE})


def _assigned(function: CatalogObject, given: frozenset[str]) -> list[str]:
    """Return the properties that ALTER names and leaves at another value than their default."""
    return [each.name for each in PROPERTIES if each.name in given and function.properties[each.name] != each.default]


def _check_definition(context: Context, function: CatalogObject, given: frozenset[str]) -> None:
    properties, returns = function.properties, returns_of(function.properties)
    if _INTEGRATION not in given:
        raise errors.missing_options((_INTEGRATION,))
    for name in sorted(given & {"LANGUAGE", "TRANSIENT"}):
        raise errors.invalid_property(name, "EXTERNAL FUNCTION")
    if not str(properties["BODY"]).startswith("https://"):
        raise errors.unnumbered("The URL of an external function must use HTTPS.")
    if returns.is_table:
        raise errors.unsupported("RETURNS TABLE of an external function")
    if any(argument.default is not None for argument in arguments_of(properties)):
        raise errors.unsupported("default values of the arguments of an external function")
    old = context.catalog.get(function.id)
    if old is not None and any(old.properties[name] != properties[name] for name in ("BODY", "RETURNS")):
        raise errors.unsupported("CREATE OR ALTER EXTERNAL FUNCTION with another URL or return type")


def _check_translator(context: Context, function: CatalogObject, name: tuple[str, ...]) -> None:
    """Check that a translator is a JavaScript function from OBJECT to OBJECT. It defaults to the function's schema."""
    qualified = name if len(name) > 1 else (*context.catalog.path(context.catalog[function.parent or 0]), *name)
    translator = context.resolve(context.types["FUNCTION"], qualified, "SET", "OBJECT")
    if translator.properties["LANGUAGE"] != "JAVASCRIPT" or returns_of(translator.properties).show_text != "OBJECT":
        raise errors.unnumbered(f"Translator {translator.name} must be a JavaScript function that returns OBJECT.")


def describe_rows(function: CatalogObject, *, hidden: bool) -> Iterator[tuple[str, Scalar]]:
    """Yield the rows of DESCRIBE that follow the URL. `hidden` omits the headers."""
    properties = function.properties
    for name, value in (
        ("headers", dict(as_mapping(properties["HEADERS"]))),
        ("context_headers", as_strings(properties["CONTEXT_HEADERS"])),
    ):
        yield name, None if hidden else json.dumps(value or None, separators=(",", ":"))
    yield "max_batch_rows", str(properties["MAX_BATCH_ROWS"] or "not set")
    yield "compression", str(properties["COMPRESSION"])
