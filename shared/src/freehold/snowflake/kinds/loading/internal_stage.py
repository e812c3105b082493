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
from freehold.snowflake.kinds.loading._stages import (
    STAGE,
    Directory,
    FileFormatUse,
    adoption_check,
    directory,
    directory_rule,
    file_format,
    format_errors,
)
from freehold.snowflake.model.capabilities import (
    DESCRIBE,
    Adoption,
    AlterOptions,
    DropBlocker,
    DropOptions,
    ShowOptions,
)
from freehold.snowflake.model.composite_fields import PropertyGroup
from freehold.snowflake.model.fields import comment, prop
from freehold.snowflake.model.kind import ObjectKind
from freehold.snowflake.model.observation import UNKNOWN, Observation
from freehold.snowflake.model.property import KEEP, Target, set_to
from freehold.snowflake.model.spec import IN_SCHEMA_RULES, InSchemaSpec


class InternalEncryption(Model):
    """How the files are encrypted."""

    type: Literal["SNOWFLAKE_FULL", "SNOWFLAKE_SSE"] = prop("TYPE", recreate_when=operator.ne, required=True)
    """By the client and by the server (SNOWFLAKE_FULL), which is the default, or by the server alone (SNOWFLAKE_SSE),
    which files need that are read by pre-signed URLs."""


_ENCRYPTION_CODEC = PropertyGroup(InternalEncryption)


def _observe_encryption(observation: Observation) -> object:
    stage_type = observation.row.get("type")
    return {"TYPE": "SNOWFLAKE_SSE" if "NO CSE" in str(stage_type) else "SNOWFLAKE_FULL"} if stage_type else UNKNOWN


class InternalDirectory(Directory):
    """Settings of the directory table of an internal stage."""

    model_config = ConfigDict(json_schema_extra=with_cel_rules(directory_rule("autoRefresh", "refreshOnCreate")))

    refresh_on_create: bool | None = prop("REFRESH_ON_CREATE", create_only=True)
    """Whether it is filled at creation. Snowflake took it in the past, and may refuse it."""
    auto_refresh: bool | None = prop("AUTO_REFRESH", recreate_when=operator.ne)
    """Whether it is refreshed when files change. No change leads from one to the other."""


class InternalStageSpec(InSchemaSpec):
    """A place for files in Snowflake's own storage."""

    encryption: InternalEncryption | None = prop(
        "ENCRYPTION",
        show="type",
        observe=_observe_encryption,
        codec=_ENCRYPTION_CODEC,
        reset=KEEP,
        recreate_when=_ENCRYPTION_CODEC.requires_recreate,
    )
    """How the files are encrypted. It can't be changed: another stage would be without the files."""
    directory: InternalDirectory | None = directory(InternalDirectory)
    """The directory table, which lists the files."""
    file_format: FileFormatUse | None = file_format()
    """How the files are read."""
    comment: Text | None = comment(reset=set_to(""))
    """A note for people."""


def _list_files(target: Target) -> Sql:
    return sql.sql("LIST @{name}", name=target.name)


INTERNAL_STAGE = ObjectKind(
    spec=InternalStageSpec,
    domain=Domain.SCHEMA,
    type=STAGE,
    holds_data=True,
    short_names=("istg",),
    queries=(DESCRIBE,),
    show=ShowOptions(paginated=False),
    alter=AlterOptions(separator=" ", create_or_alter=True),
    drop=DropOptions(
        # Dropping an internal stage deletes its files immediately and irrecoverably.
        blockers=(
            DropBlocker(
                query=_list_files,
                name=lambda row: str(row["name"]),
                remedy="a DROP deletes the files for good, so move or remove them",
                complete=True,
            ),
        )
    ),
    adoption=Adoption(check=adoption_check("INTERNAL", "ExternalStage")),
    rules=IN_SCHEMA_RULES,
    validate=format_errors,
)
