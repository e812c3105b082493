"""STAGE: https://docs.snowflake.com/en/sql-reference/sql/create-stage and related pages."""

import hashlib
from dataclasses import dataclass

from freehold_devstack.snowflake.catalog.context import Context
from freehold_devstack.snowflake.catalog.grammar import (
    UNSET_FORBIDDEN,
    AlterAction,
    Clause,
    CustomClause,
    ObjectProperty,
    unsupported_syntax,
)
from freehold_devstack.snowflake.catalog.object_type import (
    AccessRules,
    CloneRules,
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
    property_getter,
)
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_mapping
from freehold_devstack.snowflake.objects.integrations import locations
from freehold_devstack.snowflake.objects.loading import _stage_directory, format_options
from freehold_devstack.snowflake.objects.loading._stage_output import describe
from freehold_devstack.snowflake.objects.loading._stage_properties import (
    ACCESS_POINT,
    CREDENTIALS,
    DIRECTORY,
    ENCRYPTION,
    ENDPOINT,
    FORMAT,
    INTEGRATION,
    INTERNAL_ENCRYPTIONS,
    PRIVATELINK,
    STORAGE_INTEGRATION,
    URL,
    integration_name,
    is_external,
    storage_of,
)
from freehold_devstack.snowflake.objects.loading._stage_rules import normalize_stage
from freehold_devstack.snowflake.sql.parser import Literal
from freehold_devstack.snowflake.sql.results import text
from freehold_devstack.snowflake.sql.values import (
    AssignmentGroup,
    Boolean,
    ObjectReference,
    Scalar,
    Text,
    Value,
    choice,
)
from freehold_devstack.snowflake.statements.create import TEMPORARY

_ENCRYPTION_TYPES = (
    *INTERNAL_ENCRYPTIONS,
    *dict.fromkeys(name for storage in locations.STORAGE_SERVICES.values() for name in storage.encryption),
)


@dataclass(frozen=True)
class _Secret:
    """A secret string. Only its digest is stored, because the value is never used and must not be shown."""

    sql_name: str = "STRING"

    def read(self, literal: Literal) -> Value:
        secret = Text(check=bool).read(literal)
        return hashlib.sha256(str(secret).encode()).hexdigest()


# --- SHOW ---


def _yes_no(value: object) -> str:
    return "Y" if value else "N"


def _has_encryption_key(stage: CatalogObject) -> bool:
    return bool(as_mapping(stage.properties[ENCRYPTION]).keys() & {"MASTER_KEY", "KMS_KEY_ID"})


def _stage_type(_context: Context, stage: CatalogObject) -> Scalar:
    parts = ["EXTERNAL" if is_external(stage) else "INTERNAL"]
    if as_mapping(stage.properties[ENCRYPTION]).get("TYPE") == "SNOWFLAKE_SSE":
        parts.append("NO CSE")
    if stage.properties.get("TRANSIENT") == TEMPORARY:
        parts.append(TEMPORARY)
    return " ".join(parts)


_COLUMNS = (
    CREATED_ON,
    NAME,
    DATABASE_NAME,
    SCHEMA_NAME,
    ShowColumn(text("url"), lambda _, obj: str(obj.properties[URL] or "")),
    ShowColumn(text("has_credentials"), lambda _, obj: _yes_no(obj.properties[CREDENTIALS])),
    ShowColumn(text("has_encryption_key"), lambda _, obj: _yes_no(_has_encryption_key(obj))),
    OWNER,
    COMMENT,
    ShowColumn(text("region"), lambda *_: None),
    ShowColumn(text("type"), _stage_type),
    ShowColumn(text("cloud"), lambda _, obj: storage_of(obj).cloud if is_external(obj) else None),
    ShowColumn(text("notification_channel"), lambda *_: None),
    ShowColumn(text("storage_integration"), integration_name),
    ShowColumn(text("endpoint"), property_getter(ENDPOINT)),
    OWNER_ROLE_TYPE,
    ShowColumn(text("directory_enabled"), lambda _, obj: _yes_no(as_mapping(obj.properties[DIRECTORY]).get("ENABLE"))),
)


# --- Type declaration ---

_NOT_EMPTY = Text(check=bool)

TYPE = ObjectType(
    kind="STAGE",
    plural="STAGES",
    container="SCHEMA",
    title="Stage area",
    modifiers=tuple(Clause(word, "TRANSIENT", TEMPORARY) for word in ("TEMP", "TEMPORARY")),
    clauses=(CustomClause("COPY_OPTIONS", unsupported_syntax("COPY_OPTIONS")),),
    properties=(
        ObjectProperty(URL, Text(), unset=UNSET_FORBIDDEN),
        ObjectProperty(ENDPOINT, _NOT_EMPTY, only="CREATE"),
        ObjectProperty(ACCESS_POINT, Text(check=lambda arn: arn.startswith("arn:")), unset=UNSET_FORBIDDEN),
        ObjectProperty(INTEGRATION, ObjectReference(STORAGE_INTEGRATION), unset=UNSET_FORBIDDEN),
        ObjectProperty(
            CREDENTIALS,
            AssignmentGroup(
                {
                    "AWS_KEY_ID": _NOT_EMPTY,
                    "AWS_ROLE": _NOT_EMPTY,
                    **dict.fromkeys(("AWS_SECRET_KEY", "AWS_TOKEN", "AZURE_SAS_TOKEN"), _Secret()),
                }
            ),
            unset=UNSET_FORBIDDEN,
        ),
        ObjectProperty(
            ENCRYPTION,
            AssignmentGroup({"TYPE": choice(*_ENCRYPTION_TYPES), "MASTER_KEY": _Secret(), "KMS_KEY_ID": _NOT_EMPTY}),
            unset=UNSET_FORBIDDEN,
        ),
        ObjectProperty(PRIVATELINK, Boolean(), unset=UNSET_FORBIDDEN),
        ObjectProperty(DIRECTORY, _stage_directory.OPTIONS, only="CREATE"),
        ObjectProperty(FORMAT, format_options.FileFormatValue(), unset=UNSET_FORBIDDEN),
        ObjectProperty("COMMENT", Text(), default="", unset=UNSET_FORBIDDEN),
    ),
    access=AccessRules(
        grantable=frozenset({"USAGE", "READ", "WRITE"}),
        describe=None,
    ),
    actions=(
        AlterAction("SET DIRECTORY", _stage_directory.set_directory),
        AlterAction("REFRESH", _stage_directory.refresh, privilege=None),
    ),
    or_alter=True,
    cloning=CloneRules(
        clone_privilege="USAGE",
        is_clonable=is_external,
    ),
    show=ShowGrammar(_COLUMNS, truncates=True),
    describe=describe,
    lifecycle=LifecycleHooks(
        normalize=normalize_stage,
    ),
)
