"""The InternalStage kind."""

from __future__ import annotations

import operator
from typing import Literal

from pydantic import ConfigDict

from freehold.api.model import Model
from freehold.api.resource import Domain, with_cel_rules
from freehold.api.text import Text
from freehold.base import sql
from freehold.base.sql import Sql
from freehold.snowflake.kinds import harms
from freehold.snowflake.kinds.loading._stages import (
    STAGE,
    STAGE_COLUMNS,
    Directory,
    FileFormatUse,
    adoption_check,
    directory,
    directory_rule,
    file_format,
    format_errors,
    needs_directory_options,
)
from freehold.snowflake.kinds.risks import CONTAINER
from freehold.snowflake.model.capabilities import (
    DESCRIBE,
    Adoption,
    AlterOptions,
    DropBlocker,
    DropOptions,
    Health,
    ShowOptions,
    VerifyOptions,
)
from freehold.snowflake.model.composite_fields import PropertyGroup
from freehold.snowflake.model.fields import comment, prop
from freehold.snowflake.model.kind import ObjectKind
from freehold.snowflake.model.observation import UNKNOWN, Observation
from freehold.snowflake.model.property import KEEP, Target, set_to
from freehold.snowflake.model.spec import IN_SCHEMA_RULES, InSchemaSpec, RenamableSpec


class InternalEncryption(Model):
    """Encryption settings of an internal stage."""

    type: Literal["SNOWFLAKE_FULL", "SNOWFLAKE_SSE"] = prop("TYPE", recreate_when=operator.ne, required=True)
    """Type of encryption. SNOWFLAKE_FULL, the default, is client-side and server-side. SNOWFLAKE_SSE is server-side
    only and is required to read files through pre-signed URLs.
    """


_ENCRYPTION_CODEC = PropertyGroup(InternalEncryption)


def _observe_encryption(observation: Observation) -> object:
    stage_type = observation.row.get("type")
    return {"TYPE": "SNOWFLAKE_SSE" if "NO CSE" in str(stage_type) else "SNOWFLAKE_FULL"} if stage_type else UNKNOWN


class InternalDirectory(Directory):
    """Settings of the directory table of an internal stage."""

    model_config = ConfigDict(json_schema_extra=with_cel_rules(directory_rule("autoRefresh", "refreshOnCreate")))

    refresh_on_create: bool | None = prop("REFRESH_ON_CREATE", create_only=True)
    """Refreshes the directory table when the stage is created. Snowflake used to accept this option and may now reject
    it.
    """
    auto_refresh: bool | None = prop("AUTO_REFRESH")
    """Refreshes the directory table when files change."""


class InternalStageSpec(RenamableSpec, InSchemaSpec):
    """A Snowflake internal stage: a location for files in Snowflake-managed storage."""

    encryption: InternalEncryption | None = prop(
        "ENCRYPTION",
        show="type",
        observe=_observe_encryption,
        codec=_ENCRYPTION_CODEC,
        reset=KEEP,
        is_default=lambda observation: observation.row.get("type") == "INTERNAL",
        recreate_when=_ENCRYPTION_CODEC.requires_recreate,
        initial={"type": "SNOWFLAKE_FULL"},
    )
    """Encryption of the files. Cannot be changed in place, and recreating the stage loses its files."""
    directory: InternalDirectory | None = directory(InternalDirectory)
    """Directory table, which lists the files on the stage."""
    file_format: FileFormatUse | None = file_format()
    """File format of the staged files."""
    comment: Text | None = comment(reset=set_to(""))
    """Comment on the stage."""


def _list_files(target: Target) -> Sql:
    return sql.sql("LIST @{name}", name=target.name)


INTERNAL_STAGE = ObjectKind(
    spec=InternalStageSpec,
    irrelevant=STAGE_COLUMNS,
    domain=Domain.SCHEMA,
    type=STAGE,
    health=Health.unchecked("It only stores files, and does not run or expire."),
    risk=CONTAINER,
    holds_data=True,
    harms=harms.INTERNAL_STAGE,
    short_names=("istg",),
    queries=(DESCRIBE,),
    show=ShowOptions(paginated=False),
    alter=AlterOptions(separator=" ", create_or_alter=True, needs_create_or_alter=needs_directory_options),
    drop=DropOptions(
        # Dropping an internal stage deletes its files immediately and irrecoverably.
        blockers=(
            DropBlocker(
                query=_list_files,
                name=lambda row: str(row["name"]),
                remedy="move or remove the files first, because DROP deletes them permanently",
                complete=True,
            ),
        )
    ),
    adoption=Adoption(check=adoption_check("INTERNAL", "ExternalStage")),
    rules=IN_SCHEMA_RULES,
    validate=format_errors,
    verify=VerifyOptions(
        edits=(
            {"fileFormat": {"options": {"type": "JSON"}}},
            {"directory": {"enable": False}, "comment": None},
        )
    ),
)
