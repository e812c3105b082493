"""PIPE: https://docs.snowflake.com/en/sql-reference/sql/create-pipe and related pages."""

import json
from collections.abc import Sequence
from dataclasses import replace

from freehold_devstack.snowflake.catalog.grammar import UNSET_FORBIDDEN, CustomClause, ObjectProperty, PropertyValues
from freehold_devstack.snowflake.catalog.model import (
    AccessRules,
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
from freehold_devstack.snowflake.objects.integrations.notification_integration import channel, require_queue
from freehold_devstack.snowflake.objects.loading.stage import is_external, storage_of
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.datatypes import data_type
from freehold_devstack.snowflake.sql.parser import Name, Parser, name_from_string, parser_for
from freehold_devstack.snowflake.sql.results import Cell, text
from freehold_devstack.snowflake.sql.tokens import TokenKind
from freehold_devstack.snowflake.sql.values import Boolean, ObjectReference, Scalar, Text
from freehold_devstack.snowflake.statements.functions import ScalarFunction, register

_PAUSED = "PIPE_EXECUTION_PAUSED"
_TRANSFERRED = "TRANSFERRED"
"""Property that is true from an ownership transfer until SYSTEM$PIPE_FORCE_RESUME."""
_STAGE_URL = "STAGE URL"
"""Property with the URL that the stage had when the pipe was created."""
_STOPPED_STATES = {"TABLE": "STOPPED_MISSING_TABLE", "STAGE": "STOPPED_STAGE_DROPPED"}
"""Execution states, by the property that holds the ID of the dropped object."""


def _parse_definition(parser: Parser) -> PropertyValues:
    if not parser.at("COPY", "INTO"):
        raise parser.unexpected()
    return {"DEFINITION": parser.rest()}


def _named_stage(parser: Parser) -> Name | None:
    """Return the first stage in the remaining input, or None for a table stage or a streaming source."""
    while not parser.at_end():
        if parser.token.kind is TokenKind.STRING and parser.token.value.startswith("@"):
            return _named_stage(parser_for(parser.token.value.partition("/")[0]))
        if parser.accept("@"):
            name: list[str] = []
            while not parser.at("%"):
                name.append(parser.identifier())
                if not parser.accept("."):
                    return tuple(name)
            return None
        parser.advance()
    return None


def _resolve_definition(context: Context, definition: str) -> PropertyValues:
    """Return the IDs of the table and the stage, after checking the privileges on them."""
    parser = parser_for(definition)
    parser.expect("COPY", "INTO")
    table = context.resolve(context.types["TABLE"], parser.name(parts=3), "CREATE")
    context.require("INSERT", table)
    if (name := _named_stage(parser)) is None:
        return {"TABLE": table.id}
    stage = context.resolve(context.types["STAGE"], name, "CREATE")
    context.require("USAGE" if stage.properties.get("URL") else "READ", stage)
    return {"TABLE": table.id, "STAGE": stage.id, _STAGE_URL: stage.properties.get("URL")}


def _is_paused(context: Context, pipe: CatalogObject) -> bool:
    return bool(context.parameter(pipe, _PAUSED).value)


def _normalize(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    if "ERROR_INTEGRATION" in given and (name := draft.properties["ERROR_INTEGRATION"]):
        require_queue(context, name, "OUTBOUND")
    if context.catalog.get(draft.id) is not None:
        if _PAUSED in given and draft.properties.get(_TRANSFERRED) and not draft.parameters.get(_PAUSED):
            raise errors.unnumbered(f"Pipe {draft.name} cannot be resumed as ownership had changed.")
        return draft
    integration = draft.properties["INTEGRATION"]
    if (integration or draft.properties["AWS_SNS_TOPIC"]) and not draft.properties["AUTO_INGEST"]:
        raise errors.unnumbered("INTEGRATION and AWS_SNS_TOPIC require AUTO_INGEST = TRUE.")
    draft = draft.with_properties(_resolve_definition(context, str(draft.properties["DEFINITION"])))
    return draft.with_properties(_bind_notifications(context, draft)) if draft.properties["AUTO_INGEST"] else draft


def _bind_notifications(context: Context, pipe: CatalogObject) -> PropertyValues:
    """Return the notification channel and the exact name of the integration for a pipe with AUTO_INGEST."""
    stage = context.catalog[stage_id] if isinstance(stage_id := pipe.properties.get("STAGE"), int) else None
    cloud = storage_of(stage).cloud if stage and is_external(stage) else None
    if not (integration := pipe.properties["INTEGRATION"]):
        if cloud in {"AZURE", "GCP"}:
            raise errors.unnumbered("AUTO_INGEST from Azure or Google Cloud Storage requires an INTEGRATION.")
        own_queue = f"arn:aws:sqs:us-west-2:123456789012:sf-snowpipe-{context.identity.locator}"
        return {"CHANNEL": pipe.properties["AWS_SNS_TOPIC"] or own_queue}
    (name,) = name_from_string(str(integration), parts=1)
    queue = require_queue(context, name, "INBOUND", cloud)
    return {"INTEGRATION": name, "CHANNEL": channel(queue) if queue else "projects/devstack/subscriptions/snowpipe"}


def _before_owner_change(context: Context, pipe: CatalogObject) -> CatalogObject:
    if not _is_paused(context, pipe):
        raise errors.unnumbered(f"Pipe {pipe.name} not in paused state.")
    return pipe.with_properties({_TRANSFERRED: True})


def _dropped_dependency(context: Context, pipe: CatalogObject) -> str | None:
    """Return TABLE or STAGE if that object of the definition was dropped, or None."""
    for kind in _STOPPED_STATES:
        if isinstance(object_id := pipe.properties.get(kind), int):
            obj = context.catalog.get(object_id)
            if obj is None or not context.catalog.is_live(obj):
                return kind
    return None


def _stopped(context: Context, pipe: CatalogObject) -> tuple[str, str] | None:
    """Return the execution state of a stopped pipe and the reason, or None."""
    if kind := _dropped_dependency(context, pipe):
        return _STOPPED_STATES[kind], f"The {kind.lower()} of the pipe was dropped."
    stage = pipe.properties.get("STAGE")
    if isinstance(stage, int) and context.catalog[stage].properties.get("URL") != pipe.properties.get(_STAGE_URL):
        return "STOPPED_STAGE_ALTERED", "The location of the stage of the pipe was altered."
    return None


def _invalid_reason(context: Context, pipe: CatalogObject) -> Scalar:
    stopped = _stopped(context, pipe)
    return stopped[1] if stopped else None


def _resolve_argument(context: Context, name: Cell, privilege: str) -> CatalogObject:
    pipe = context.resolve(TYPE, name_from_string(str(name), parts=3), "SELECT")
    context.require(privilege, pipe)
    return pipe


def _status(context: Context, arguments: Sequence[Cell]) -> Cell:
    """SYSTEM$PIPE_STATUS."""
    pipe = _resolve_argument(context, arguments[0], "MONITOR")
    stopped = _stopped(context, pipe)
    state = "PAUSED" if _is_paused(context, pipe) else stopped[0] if stopped else "RUNNING"
    status = {"executionState": state, "pendingFileCount": 0}
    # Only tests set this property, because nothing is loaded.
    if state == "RUNNING" and (error := pipe.properties.get("LOAD ERROR")):
        status |= {"executionState": "STALLED_EXECUTION_ERROR", "error": str(error)}
    return json.dumps(status, separators=(",", ":"))


def _force_resume(context: Context, arguments: Sequence[Cell]) -> Cell:
    """SYSTEM$PIPE_FORCE_RESUME."""
    pipe = _resolve_argument(context, arguments[0], "OPERATE")
    resumed = replace(pipe.with_properties({_TRANSFERRED: False}), parameters={**pipe.parameters, _PAUSED: False})
    context.catalog.update(pipe, resumed)
    return "Pipe resumed."


_COLUMNS = (
    *(CREATED_ON, NAME, DATABASE_NAME, SCHEMA_NAME),
    ShowColumn(text("definition"), property_getter("DEFINITION")),
    OWNER,
    ShowColumn(text("notification_channel"), lambda _, pipe: str(pipe.properties.get("CHANNEL", "")) or None),
    COMMENT,
    *(ShowColumn(text(each), property_getter(each.upper())) for each in ("integration", "pattern")),
    ShowColumn(text("error_integration"), property_getter("ERROR_INTEGRATION")),
    OWNER_ROLE_TYPE,
    ShowColumn(text("invalid_reason"), _invalid_reason),
    ShowColumn(text("kind"), lambda _, pipe: "STREAMING" if "@" not in str(pipe.properties["DEFINITION"]) else "STAGE"),
    ShowColumn(text("is_snowflake_managed"), lambda *_: "false"),
)

TYPE = ObjectType(
    kind="PIPE",
    plural="PIPES",
    container="SCHEMA",
    clauses=(CustomClause("AS", _parse_definition),),
    required=("DEFINITION",),
    properties=(
        ObjectProperty("AUTO_INGEST", Boolean(), False, unset=UNSET_FORBIDDEN, only="CREATE"),
        ObjectProperty("AWS_SNS_TOPIC", Text(), unset=UNSET_FORBIDDEN, only="CREATE"),
        ObjectProperty("INTEGRATION", Text(), unset=UNSET_FORBIDDEN, only="CREATE"),
        ObjectProperty("ERROR_INTEGRATION", ObjectReference("INTEGRATION"), privilege="OWNERSHIP"),
        ObjectProperty("COMMENT", Text(), default="", unset="", privilege="OWNERSHIP"),
    ),
    parameters=(_PAUSED, "LOG_EVENT_LEVEL"),
    parameters_in_create=False,
    access=AccessRules(
        grantable=frozenset({"APPLYBUDGET", "MONITOR", "OPERATE"}),
        alter="OPERATE",
        describe=None,
        shown_to=frozenset({"MONITOR", "OPERATE"}),
    ),
    show=ShowGrammar(_COLUMNS, names_missing_scope=True),
    describe=describe_from_show(_COLUMNS),
    renames=False,
    tagged_at_creation=False,
    cloning=CloneRules(is_clonable=lambda _pipe: False),
    lifecycle=LifecycleHooks(normalize=_normalize, before_owner_change=_before_owner_change),
)

register(
    ScalarFunction("SYSTEM$PIPE_STATUS", data_type("VARCHAR"), _status, min_args=1, max_args=1),
    ScalarFunction(
        "SYSTEM$PIPE_FORCE_RESUME", data_type("VARCHAR"), _force_resume, min_args=1, max_args=2, has_side_effects=True
    ),
)
