"""The ExternalFunction kind. See CREATE EXTERNAL FUNCTION and ALTER FUNCTION in the Snowflake SQL reference.

Only CREATE has the keyword EXTERNAL. ALTER FUNCTION sets one property at a time. DESCRIBE does not report the API
integration, and is not documented to report the translators, so these are sent when the spec changes.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import partial
from typing import Annotated, Any, Literal

import orjson
from pydantic import Field

from freehold.api.common import Name, Reference
from freehold.api.messages import field_error
from freehold.api.model import Model
from freehold.api.resource import Domain, at_most_one, exactly_one
from freehold.api.text import Names, Text
from freehold.base import sql
from freehold.base.identifiers import repeated, split_exact, split_in_schema, unquote
from freehold.base.sql import Sql
from freehold.snowflake.kinds.common.argument_names import with_exact_names
from freehold.snowflake.kinds.common.unverified import NEEDS_CLOUD_ACCOUNT
from freehold.snowflake.kinds.risks import READER, SAFEGUARD
from freehold.snowflake.kinds.routines import common
from freehold.snowflake.kinds.routines.common import ROUTINE_COLUMNS
from freehold.snowflake.model.capabilities import DESCRIBE, CreateOptions, Health, ImportOptions, StatusOptions
from freehold.snowflake.model.codecs import Boolean, Choice, Codec, Identifier, Number, QualifiedName
from freehold.snowflake.model.fields import custom, described, prop, ref
from freehold.snowflake.model.kind import ObjectKind
from freehold.snowflake.model.observation import UNKNOWN, Observation, column, describe_property, null_as
from freehold.snowflake.model.property import KEEP, Change, ClausePosition
from freehold.snowflake.model.spec import IN_SCHEMA_RULES, InSchemaSpec, RenamableSpec
from freehold.snowflake.sql import lexer

_MAX_HEADER_BYTES = 8192
"""Maximum combined size of the names and values of the headers."""

ContextFunction = Literal[
    "CURRENT_ACCOUNT", "CURRENT_CLIENT", "CURRENT_DATABASE", "CURRENT_DATE", "CURRENT_IP_ADDRESS", "CURRENT_REGION",
    "CURRENT_ROLE", "CURRENT_SCHEMA", "CURRENT_SCHEMAS", "CURRENT_SESSION", "CURRENT_STATEMENT", "CURRENT_TIME",
    "CURRENT_TIMESTAMP", "CURRENT_TRANSACTION", "CURRENT_USER", "CURRENT_VERSION", "CURRENT_WAREHOUSE", "LAST_QUERY_ID",
    "LAST_TRANSACTION", "LOCALTIME", "LOCALTIMESTAMP",
]  # fmt: skip
Translator = Annotated[
    str, Field(min_length=1, max_length=1024), Names("FUNCTION", "use", split_exact, arguments=("OBJECT",))
]


class Header(Model):
    """An HTTP header."""

    name: Annotated[Text, Field(min_length=1, max_length=256, pattern=r"^[A-Za-z0-9!#$%&'*+.^`|~-]+$")]
    """Name of the header, without underscores. Snowflake adds the prefix sf-custom-."""
    value: Annotated[Text, Field(max_length=_MAX_HEADER_BYTES)]
    """Value of the header."""


def _pairs(headers: Iterable[Header | tuple[str, str]]) -> Iterator[tuple[str, str]]:
    return (each if isinstance(each, tuple) else (each.name, each.value) for each in headers)


class _HeadersCodec(Codec):
    """Codec for headers, which Snowflake prints as a JSON object. The values may hold keys, so they are masked."""

    def render(self, value: Sequence[Header | tuple[str, str]]) -> Sql:
        headers = (
            sql.sql("{name} = {text}", name=sql.literal(name), text=sql.masked(sql.literal(text), text))
            for name, text in _pairs(value)
        )
        return sql.sql("({all})", all=sql.join(headers, ", "))

    def canonical(self, value: Iterable[Header | tuple[str, str]]) -> tuple[tuple[str, str], ...]:
        return tuple(sorted(_pairs(value)))

    def read(self, raw: object) -> object:
        printed = orjson.loads(str(raw))
        return self.canonical(printed.items()) if isinstance(printed, dict) else UNKNOWN


class _ContextHeadersCodec(Codec):
    """Codec for a set of context functions, which Snowflake prints as a JSON array."""

    def render(self, value: Sequence[str]) -> Sql:
        return sql.sql("({all})", all=sql.join(map(sql.keywords, dict.fromkeys(value)), ", "))

    def canonical(self, value: Iterable[str]) -> tuple[str, ...]:
        return tuple(sorted({each.upper() for each in value}))

    def read(self, raw: object) -> object:
        printed = orjson.loads(str(raw))
        return self.canonical(map(str, printed)) if isinstance(printed, list) else UNKNOWN


class _BatchRowsCodec(Number):
    def read(self, raw: object) -> Any:
        return None if raw == "not set" else super().read(raw)


_described = partial(described, separate_statement=True)
_translator = partial(prop, codec=QualifiedName(), check=split_in_schema, separate_statement=True)
_translator_ref = partial(ref, "FunctionJavascript", qualified=True)


class ExternalFunctionSpec(RenamableSpec, InSchemaSpec):
    """A Snowflake external function, which calls a remote service through an API integration."""

    args: list[common.Argument] | None = common.arguments_field(lambda spec: with_exact_names(spec.args, ""))
    """Arguments, in order. Defaults to none. Different argument types require a separate resource."""
    return_type: Text = common.returns_field(Change.RECREATE)
    """Data type of the result."""
    return_null_values: bool | None = common.not_null_field(Change.RECREATE, when=False)
    """Allows the result to be NULL. Defaults to true."""
    null_input_behavior: common.NullInputBehavior | None = common.null_input_field()
    """Behavior if an argument is NULL: call the service anyway, or return NULL immediately."""
    return_behavior: common.Volatility | None = common.volatility_field()
    """VOLATILE if the same arguments can produce different results, and otherwise IMMUTABLE."""
    # SECURE must precede EXTERNAL, so the modifier of CREATE renders it.
    secure: bool | None = custom(
        alter=common.alter_secure_if_changed,
        observe=column("is_secure"),
        source="show.is_secure",
        clause=lambda _value: None,
        codec=Boolean(),
        risk=SAFEGUARD,
    )
    """Hides the URL and the headers from all roles except the owner."""
    comment: Text | None = common.comment_field("function", ClausePosition.PROPERTIES)
    """Comment on the function."""
    api_integration_name: Annotated[Name, Names("INTEGRATION", "use")] | None = prop(
        "API_INTEGRATION", codec=Identifier(), reset=KEEP, separate_statement=True
    )
    """Name of the API integration, which must allow the URL. Drift is not detected."""
    api_integration_ref: Reference | None = ref("APIIntegration", resolves_to="api_integration_name")
    """Reference to an APIIntegration resource. Alternative to apiIntegrationName."""
    headers: list[Header] | None = _described(
        "HEADERS",
        observe=null_as("{}", describe_property("headers")),
        codec=_HeadersCodec(),
        secret=True,
        min_length=1,
        max_length=100,
    )
    """Headers to send with each request."""
    context_headers: list[ContextFunction] | None = _described(
        "CONTEXT_HEADERS",
        observe=null_as("[]", describe_property("context_headers")),
        codec=_ContextHeadersCodec(),
        min_length=1,
        max_length=32,
    )
    """Context functions whose results are sent as headers."""
    max_batch_rows: int | None = _described(
        "MAX_BATCH_ROWS", observe=describe_property("max_batch_rows"), codec=_BatchRowsCodec(), ge=1, le=2**31 - 1
    )
    """Maximum number of rows in a request. By default, Snowflake estimates it."""
    compression: Literal["AUTO", "GZIP", "DEFLATE", "NONE"] | None = _described(
        "COMPRESSION", observe=describe_property("compression"), codec=Choice(quoted=False), server_default="AUTO"
    )
    """Compression of requests and responses. Defaults to AUTO."""
    request_translator: Translator | None = _translator("REQUEST_TRANSLATOR")
    """Fully qualified name of a JavaScript function that converts requests. Drift is not detected."""
    request_translator_ref: Reference | None = _translator_ref(resolves_to="request_translator")
    """Reference to a FunctionJavascript resource. Alternative to requestTranslator."""
    response_translator: Translator | None = _translator("RESPONSE_TRANSLATOR")
    """Fully qualified name of a JavaScript function that converts responses. Drift is not detected."""
    response_translator_ref: Reference | None = _translator_ref(resolves_to="response_translator")
    """Reference to a FunctionJavascript resource. Alternative to responseTranslator."""
    url: Text = common.described_clause(
        "AS",
        "body",
        operator=" ",
        change=Change.RECREATE,
        position=ClausePosition.END,
        secret=True,
        required=True,
        pattern=r"^https://\S+$",
        max_length=4096,
    )
    """URL of the proxy service and resource."""


def _validate(spec: ExternalFunctionSpec) -> Iterator[str]:
    signature = common.Signature(spec.name, spec.args or (), spec.return_type, "args", "returnType")
    yield from signature.errors("an external function", {"GEOGRAPHY": "VARCHAR or OBJECT"})
    yield from signature.scalar_errors("an external function")
    for index, name in repeated(each.name.lower() for each in spec.headers or ()):
        yield field_error(f"spec.headers[{index}].name", f"duplicate header name {name} (case-insensitive)")
    if (size := sum(len(f"{each.name}{each.value}".encode()) for each in spec.headers or ())) > _MAX_HEADER_BYTES:
        yield field_error("spec.headers", f"the names and values total {size} bytes; the limit is {_MAX_HEADER_BYTES}")


def _imported(observation: Observation, _values: Mapping[str, Any]) -> Mapping[str, object]:
    tokens = [each for row in common.DDL.rows(observation) for each in lexer.canonical_tokens(str(row["ddl"]))]
    names = (
        name
        for key, sign, name in zip(tokens, tokens[1:], tokens[2:], strict=False)
        if (key, sign) == ("API_INTEGRATION", "=")
    )
    if (name := next(names, None)) is None:
        raise ValueError("GET_DDL does not return its API integration")
    return {**common.imported_arguments(observation, "args"), "apiIntegrationName": unquote(name)}


EXTERNAL_FUNCTION = ObjectKind(
    spec=ExternalFunctionSpec,
    irrelevant=ROUTINE_COLUMNS,
    domain=Domain.SCHEMA,
    type=common.FUNCTION_TYPE,
    health=Health.unchecked(
        "Snowflake keeps no state for it. A failure of the remote service shows only in the statement that uses it."
    ),
    risk=READER,
    holds_data=False,
    recreation_cost="its grants are lost",
    short_names=("fext",),
    signature=lambda spec: [each.type for each in spec.args or ()],
    queries=(DESCRIBE,),
    show=common.ROUTINE_SHOW,
    status=StatusOptions(sensitive={"url", "headers"}),
    create=CreateOptions(modifier=lambda spec: sql.keywords("SECURE EXTERNAL" if spec.secure else "EXTERNAL")),
    adoption=common.adopts_language("EXTERNAL"),
    rules=(
        *IN_SCHEMA_RULES,
        exactly_one("apiIntegrationName", "apiIntegrationRef"),
        at_most_one("requestTranslator", "requestTranslatorRef"),
        at_most_one("responseTranslator", "responseTranslatorRef"),
    ),
    validate=_validate,
    imports=ImportOptions(adjust=_imported, queries=(common.DDL,), on_request=True),
    sql_reference="sql/create-external-function",
    verify=NEEDS_CLOUD_ACCOUNT,
)
