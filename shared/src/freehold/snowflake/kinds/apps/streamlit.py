"""The Streamlit kind.

Sources: CREATE STREAMLIT, ALTER STREAMLIT and DESCRIBE STREAMLIT in the Snowflake SQL reference.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Annotated, Any

from freehold.api.access import Operation
from freehold.api.common import Reference
from freehold.api.resource import Domain, Rule, at_most_one, only_when
from freehold.api.risks import COST, DATA, EVERYTHING, HARMLESS, KindRisk
from freehold.api.text import Names, Text
from freehold.base import sql
from freehold.base.identifiers import InvalidName, qualified_as_needed, split, split_exact
from freehold.base.sql import Sql
from freehold.snowflake.kinds.apps import _fields
from freehold.snowflake.kinds.apps._fields import APP_COLUMNS
from freehold.snowflake.kinds.common import handlers
from freehold.snowflake.model.capabilities import (
    AlterOptions,
    CreateOptions,
    Health,
    ImportOptions,
    ObjectType,
    Query,
    StatusOptions,
)
from freehold.snowflake.model.codecs import Choice, Codec, Comment, Identifier
from freehold.snowflake.model.fields import comment, custom, prop, ref
from freehold.snowflake.model.kind import ObjectKind
from freehold.snowflake.model.observation import DESCRIBE_QUERY, UNKNOWN, Observation
from freehold.snowflake.model.property import KEEP, Target, set_to
from freehold.snowflake.model.spec import IN_SCHEMA_RULES, InSchemaSpec, RenamableSpec
from freehold.snowflake.sql.securables import Scope

# --- File locations ---


def _with_at_sign(text: str) -> str:
    """Add the leading `@`, which a resolved stage reference lacks."""
    return f"@{text.removeprefix('@')}"


def _parse_directory(text: str, split_name: handlers.NameParser = split_exact) -> handlers.StagePath:
    parsed = handlers.parse_stage_path(_with_at_sign(text), split_name)
    if parsed is None or len(parsed[0]) != Scope.SCHEMA.value:
        raise InvalidName(f"invalid stage directory {text!r}; use @<database>.<schema>.<stage>/<path>")
    stage, path = parsed
    return stage, path.strip("/")


class _DirectoryCodec(Codec):
    def render(self, value: Any) -> Sql:
        return sql.literal(handlers.stage_path_sql(value if isinstance(value, tuple) else _with_at_sign(value)))

    def canonical(self, value: str) -> handlers.StagePath:
        return _parse_directory(value)

    def read(self, raw: object) -> object:
        return None if raw is None else _parse_directory(str(raw), split)

    def spec_value(self, observed: Any, /) -> object:
        return handlers.format_stage_path(observed, qualified_as_needed)


class _SourceDirectoryCodec(_DirectoryCodec):
    """Codec for the FROM directory, which Snowflake does not report after creation.

    The observed value is the root location for a legacy app. For any other, it is True if the app has a live version.
    """

    def read(self, raw: object) -> object:
        return raw

    def matches(self, _desired: Any, observed: Any) -> bool:
        return observed is True

    def spec_value(self, _observed: Any, /) -> object:
        return None


def _observe_root_location(observation: Observation) -> object:
    """Return the root location, or None if the app stores its own files under `snow://`."""
    # DESCRIBE has either this column or those of the versions.
    has_versions = _fields.described_column("live_version_location_uri")(observation) is not UNKNOWN
    location = _fields.described_column("root_location", missing=None if has_versions else UNKNOWN)(observation)
    return location if location is UNKNOWN or str(location).startswith("@") else None


def _observe_source(observation: Observation) -> object:
    root = _observe_root_location(observation)
    if root is not None:
        return root
    location = _fields.described_column("live_version_location_uri")(observation)
    return UNKNOWN if location is UNKNOWN else location is not None


def _not_shown(observation: Observation) -> Iterator[str]:
    """An app without a root location has its own copy of its files, and does not show their source."""
    if _observe_root_location(observation) is None:
        yield "from"


def _add_live_version(target: Target, _desired: str | None, _observed: object) -> Sequence[Sql]:
    return (target.alter(sql.keywords("ADD LIVE VERSION FROM LAST")),)


# --- Kind ---


_WAREHOUSE_RUNTIME = "SYSTEM$WAREHOUSE_RUNTIME"

_StageDirectory = Annotated[str, Names("STAGE", "use", lambda text: _parse_directory(text)[0])]


class StreamlitSpec(RenamableSpec, InSchemaSpec):
    """A Streamlit app: a Python application that users open in Snowsight."""

    from_: _StageDirectory | None = custom(
        alter=_add_live_version,
        observe=_observe_source,
        source="describe.live_version_location_uri",
        codec=_SourceDirectoryCodec(),
        clause=lambda value: sql.sql("FROM {directory}", directory=_SourceDirectoryCodec().render(value)),
        details=(DESCRIBE_QUERY,),
        reset=KEEP,
        # A missing live version is the only difference that ALTER can correct.
        recreate_when=lambda old, _new: old is not False,
        check=_parse_directory,
        alias="from",
        min_length=1,
        max_length=2048,
    )
    """Stage directory from which the app's files are copied at creation, such as @DB.SCHEMA.STAGE/app. Later changes to
    these files have no effect. Freehold also adds a live version, without which only the owner can open the app.
    """
    stage_ref: Reference | None = ref("InternalStage", resolves_to="from_", qualified=True)
    """Reference to an InternalStage resource that has the files at its root. Alternative to from."""
    root_location: _StageDirectory | None = _fields.column_prop(
        "ROOT_LOCATION",
        observe=_observe_root_location,
        codec=_DirectoryCodec(),
        reset=KEEP,
        recreate_when=lambda old, _new: old is None,
        check=_parse_directory,
        min_length=1,
        max_length=2048,
    )
    """Stage directory from which the app reads its files. This is Snowflake's legacy deployment method."""
    main_file: Text | None = _fields.column_prop(
        "MAIN_FILE",
        reset=set_to("streamlit_app.py"),
        min_length=1,
        max_length=1024,
    )
    """Entry point file of the app. Defaults to streamlit_app.py."""
    warehouse_name: _fields.WarehouseName | None = prop(
        "QUERY_WAREHOUSE", show="query_warehouse", codec=Identifier(), check=_fields.check_uppercase, risk=COST
    )
    """Warehouse that runs the app. The name must be uppercase. Without a warehouse, the app is created but cannot run.
    """
    warehouse_ref: Reference | None = ref("Warehouse", resolves_to="warehouse_name")
    """Reference to a Warehouse resource. Alternative to warehouseName."""
    runtime_name: Text | None = _fields.column_prop(
        "RUNTIME_NAME",
        codec=Choice(spellings={"SYSTEM$ST_WAREHOUSE_RUNTIME_PY3_11": _WAREHOUSE_RUNTIME}),
        reset=set_to(_WAREHOUSE_RUNTIME),
        min_length=1,
        max_length=256,
    )
    """Runtime of the app: SYSTEM$WAREHOUSE_RUNTIME (the default) or a container runtime such as
    SYSTEM$ST_CONTAINER_RUNTIME_PY3_11.
    """
    compute_pool: _fields.PoolName | None = _fields.column_prop(
        "COMPUTE_POOL", codec=Identifier(), reset=KEEP, initial="SYSTEM_COMPUTE_POOL_CPU", risk=COST
    )
    """Compute pool that runs the app's container."""
    compute_pool_ref: Reference | None = ref("ComputePool", resolves_to="compute_pool")
    """Reference to a ComputePool resource. Alternative to computePool."""
    external_access_integrations: _fields.IntegrationNames | None = _fields.external_access_integrations()
    """External access integrations that allow the app to reach hosts outside Snowflake."""
    external_access_integration_refs: list[Reference] | None = _fields.integration_refs()
    """References to ExternalAccessIntegration resources. Alternative to externalAccessIntegrations."""
    secrets: list[handlers.SecretUse] | None = _fields.secrets()
    """Snowflake secrets that the app can read. Each must be allowed by one of the externalAccessIntegrations."""
    imports: list[handlers.Import] | None = _fields.column_prop(
        "IMPORTS",
        "import_urls",
        observe=handlers.with_qualified_stages(_fields.described_column("import_urls", empty=""), "database_name"),
        codec=handlers.StagedFilesCodec(),
        reset=set_to(()),
        check=handlers.parse_staged_file,
        max_length=500,
    )
    """Staged files and directories that the app can import, such as @DB.SCHEMA.STAGE/code.zip. Not supported with a
    container runtime.
    """
    title: Text | None = prop("TITLE", show="title", codec=Comment(), max_length=1024, risk=HARMLESS)
    """Display name of the app."""
    comment: Text | None = comment()
    """Comment on the app."""


_IS_CONTAINER_RUNTIME = "has(self.runtimeName) && self.runtimeName.contains('CONTAINER')"


def _warnings(spec: StreamlitSpec) -> tuple[str, ...]:
    warnings = list(handlers.secret_warnings(spec))
    if not (spec.from_ or spec.stage_ref or spec.root_location):
        warnings.append("the app will be Snowflake's example, without a live version; set from or rootLocation")
    if not (spec.warehouse_name or spec.warehouse_ref):
        warnings.append("the app cannot run without a warehouse; set warehouseName or warehouseRef")
    return tuple(warnings)


STREAMLIT = ObjectKind(
    spec=StreamlitSpec,
    irrelevant=APP_COLUMNS,
    operation=Operation.RUN_SQL,
    domain=Domain.SCHEMA,
    type=ObjectType("STREAMLIT", Scope.SCHEMA),
    health=Health.unchecked("It runs only while a user has it open."),
    risk=KindRisk(EVERYTHING, drop=DATA, rename=HARMLESS),
    # Edits made in Snowsight are stored only in the app.
    holds_data=True,
    recreation_cost="the edits made in Snowsight are lost, and its URL changes",
    short_names=("slt",),
    write_only={"from": (lambda spec: spec.from_ and handlers.format_stage_path(_parse_directory(spec.from_)), None)},
    queries=(Query(DESCRIBE_QUERY, Target.describe),),
    create=CreateOptions(initial_values={"from": False}),
    status=StatusOptions(outputs={"urlID": lambda observation: observation.row.get("url_id")}),
    alter=AlterOptions(
        separator=" ",
        # A container runtime requires a compute pool in the same statement.
        set_together={"runtimeName": ("computePool",)},
    ),
    rules=(
        *IN_SCHEMA_RULES,
        at_most_one("from", "stageRef", "rootLocation"),
        at_most_one("warehouseName", "warehouseRef"),
        only_when(("rootLocation",), "has(self.mainFile)", "rootLocation requires mainFile"),
        at_most_one("computePool", "computePoolRef"),
        _fields.EXTERNAL_ACCESS_RULE,
        only_when(
            ("computePool", "computePoolRef"),
            _IS_CONTAINER_RUNTIME,
            "computePool requires a container runtime in runtimeName",
        ),
        only_when(
            ("rootLocation",),
            "!has(self.runtimeName) && !has(self.secrets)",
            "rootLocation cannot be combined with runtimeName or secrets; use from instead",
        ),
        Rule(
            "!has(self.mainFile) || !self.mainFile.contains('/') || "
            f"has(self.rootLocation) || ({_IS_CONTAINER_RUNTIME})",
            "mainFile can include a directory only with a container runtime or rootLocation",
            "mainFile",
        ),
    ),
    validate=lambda spec: handlers.secret_errors(spec.secrets or ()),
    warnings=_warnings,
    imports=ImportOptions(not_shown=_not_shown),
)
