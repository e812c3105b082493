"""Directory tables of stages: their options and the ALTER actions that change and refresh them."""

from collections.abc import Mapping
from dataclasses import replace

from freehold_devstack.snowflake.catalog.access import OWNERSHIP
from freehold_devstack.snowflake.catalog.context import Context
from freehold_devstack.snowflake.catalog.grammar import AlterHandler
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_mapping
from freehold_devstack.snowflake.objects.loading._stage_properties import (
    DIRECTORY,
    INTEGRATION,
    LAST_REFRESHED_ON,
    has_directory,
    is_external,
    storage_of,
)
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Parser
from freehold_devstack.snowflake.sql.results import ResultSet, text
from freehold_devstack.snowflake.sql.values import AssignmentGroup, Boolean, Text, Value, read_value


def with_directory(
    context: Context, old: CatalogObject | None, draft: CatalogObject, given: frozenset[str]
) -> CatalogObject:
    """Validate the directory table options and record the last refresh time."""
    directory = dict(as_mapping(draft.properties[DIRECTORY]))
    if DIRECTORY in given:
        _check_directory(context, draft, directory)
    refresh_on_create = directory.pop("REFRESH_ON_CREATE", None)
    if old is not None:
        if refresh_on_create is not None:
            raise errors.unsupported("CREATE OR ALTER STAGE REFRESH_ON_CREATE")
        refreshed_on = draft.properties.get(LAST_REFRESHED_ON) if directory.get("ENABLE") else None
    else:
        refreshed_on = context.now if directory.get("ENABLE") and refresh_on_create is not False else None
    return replace(
        draft, properties={**draft.properties, DIRECTORY: directory or None, LAST_REFRESHED_ON: refreshed_on}
    )


def _check_directory(context: Context, stage: CatalogObject, directory: Mapping[str, Value]) -> None:
    external = is_external(stage)
    if not directory["ENABLE"] and len(directory) > 1:
        raise errors.unnumbered("A directory table takes options only with ENABLE = TRUE.")
    applicable = {
        "REFRESH_ON_CREATE": external,
        "AWS_SNS_TOPIC": external and storage_of(stage).provider.startswith("S3"),
        "NOTIFICATION_INTEGRATION": external and storage_of(stage).provider in {"GCS", "AZURE"},
    }
    for name in (name for name in directory if not applicable.get(name, True)):
        raise errors.unnumbered(f"{name} doesn't fit the directory table of this stage.")
    notification_integration = directory.get("NOTIFICATION_INTEGRATION")
    if notification_integration is not None:
        context.require_provided("INTEGRATION", (str(notification_integration),))
    elif directory.get("AUTO_REFRESH") and applicable["NOTIFICATION_INTEGRATION"]:
        raise errors.unnumbered("AUTO_REFRESH takes a NOTIFICATION_INTEGRATION.")


OPTIONS = AssignmentGroup(
    {
        "ENABLE": Boolean(),
        "AUTO_REFRESH": Boolean(),
        "REFRESH_ON_CREATE": Boolean(),
        "AWS_SNS_TOPIC": Text(check=lambda arn: arn.startswith("arn:")),
        "NOTIFICATION_INTEGRATION": Text(check=bool),
    },
    required=frozenset({"ENABLE"}),
)


_ENABLE = AssignmentGroup({"ENABLE": Boolean()}, required=frozenset({"ENABLE"}))


def set_directory(parser: Parser) -> AlterHandler:
    """Parse ALTER STAGE … SET DIRECTORY = (ENABLE = …), which cannot be combined with other properties."""
    parser.expect("=")
    literal = parser.literal()

    def act(context: Context, stage: CatalogObject) -> None:
        enable = read_value(DIRECTORY, _ENABLE, literal)
        # Keep only the topic. AUTO_REFRESH reverts to its default.
        kept = {name: arn for name, arn in as_mapping(stage.properties[DIRECTORY]).items() if name == "AWS_SNS_TOPIC"}
        directory: Value = {**as_mapping(enable), **kept}
        context.catalog.update(stage, replace(stage, properties={**stage.properties, DIRECTORY: directory}))

    return act


_REFRESH_COLUMNS = tuple(map(text, ("file", "status", "description")))


def refresh(parser: Parser) -> AlterHandler:
    """Parse ALTER STAGE … REFRESH [SUBPATH = '<path>']. The result is empty, as emulated stages have no files."""
    if parser.accept("SUBPATH"):
        parser.expect("=")
        parser.string()

    def act(context: Context, stage: CatalogObject) -> ResultSet:
        context.require(OWNERSHIP if is_external(stage) else "WRITE", stage)
        if not has_directory(stage):
            raise errors.unnumbered(f"Stage '{stage.name}' has no directory table.")
        _check_integration(context, stage)
        context.catalog.update(stage, replace(stage, properties={**stage.properties, LAST_REFRESHED_ON: context.now}))
        return ResultSet(_REFRESH_COLUMNS, [])

    return act


def _check_integration(context: Context, stage: CatalogObject) -> None:
    """Reject using a stage whose integration was dropped."""
    integration = stage.properties[INTEGRATION]
    if isinstance(integration, int) and not context.catalog.is_live(context.catalog[integration]):
        name = context.catalog[integration].name
        raise errors.unnumbered(f"Integration '{name}' associated with the stage '{stage.name}' cannot be found.")
