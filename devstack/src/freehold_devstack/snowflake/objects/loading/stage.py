"""STAGE: https://docs.snowflake.com/en/sql-reference/sql/create-stage and related pages."""

import json
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import UTC

from freehold_devstack.snowflake.catalog.access import OWNERSHIP
from freehold_devstack.snowflake.catalog.grammar import (
    UNSET_FORBIDDEN,
    Clause,
    CustomClause,
    ObjectProperty,
    unsupported_syntax,
)
from freehold_devstack.snowflake.catalog.model import (
    AccessRules,
    AlterAction,
    AlterHandler,
    CloneRules,
    Context,
    LifecycleHooks,
    ObjectType,
    ShowColumn,
    ShowGrammar,
    Statement,
    StatementForm,
    TypeRegistry,
)
from freehold_devstack.snowflake.catalog.show_columns import (
    COMMENT,
    CREATED_ON,
    DATABASE_NAME,
    NAME,
    OWNER,
    OWNER_ROLE_TYPE,
    SCHEMA_NAME,
    format_time,
    property_getter,
)
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_mapping
from freehold_devstack.snowflake.objects.integrations import locations
from freehold_devstack.snowflake.objects.integrations.notification_integration import require_queue
from freehold_devstack.snowflake.objects.integrations.storage_integration import allows_location
from freehold_devstack.snowflake.objects.loading import format_options
from freehold_devstack.snowflake.objects.loading.format_options import OptionRow
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Name, Parser, name_from_string
from freehold_devstack.snowflake.sql.results import ResultSet, number, text
from freehold_devstack.snowflake.sql.values import (
    AssignmentGroup,
    Boolean,
    ObjectReference,
    Scalar,
    SecretText,
    Text,
    Value,
    choice,
    read_value,
)
from freehold_devstack.snowflake.statements.create import TEMPORARY

URL, ENDPOINT, ACCESS_POINT = "URL", "ENDPOINT", "AWS_ACCESS_POINT_ARN"
INTEGRATION, CREDENTIALS, ENCRYPTION = "STORAGE_INTEGRATION", "CREDENTIALS", "ENCRYPTION"
PRIVATELINK, DIRECTORY, FORMAT, LAST_REFRESHED_ON = (
    "USE_PRIVATELINK_ENDPOINT",
    "DIRECTORY",
    "FILE_FORMAT",
    "LAST_REFRESHED_ON",
)
EXTERNAL_ONLY = frozenset({URL, ENDPOINT, ACCESS_POINT, INTEGRATION, CREDENTIALS, PRIVATELINK})
"""Properties that only external stages have."""

INTERNAL_ENCRYPTIONS = ("SNOWFLAKE_FULL", "SNOWFLAKE_SSE")
STORAGE_INTEGRATION = "STORAGE INTEGRATION"


def has_directory(stage: CatalogObject) -> bool:
    """Return True if the stage's directory table is enabled."""
    return bool(as_mapping(stage.properties[DIRECTORY]).get("ENABLE"))


def is_external(stage: CatalogObject) -> bool:
    return bool(stage.properties[URL])


def storage_of(stage: CatalogObject) -> locations.StorageService:
    """Return the storage provider of an external stage."""
    return locations.storage_for_url(str(stage.properties[URL]))


def integration_name(context: Context, stage: CatalogObject) -> Scalar:
    """Return the name of the stage's integration, even if it was dropped, or None."""
    integration = stage.properties[INTEGRATION]
    return context.catalog[integration].name if isinstance(integration, int) else None


def with_directory(
    context: Context, old: CatalogObject | None, draft: CatalogObject, given: frozenset[str]
) -> CatalogObject:
    """Validate the directory table options and record the last refresh time."""
    directory = dict(as_mapping(draft.properties[DIRECTORY]))
    if DIRECTORY in given:
        _check_directory(context, draft, directory)
    elif old is not None and old.properties[URL] != draft.properties[URL]:
        # ALTER STAGE … SET URL disables the directory table. SET DIRECTORY enables it again.
        directory = {}
    refresh_on_create = directory.pop("REFRESH_ON_CREATE", None)
    if old is not None:
        if refresh_on_create is not None:
            raise errors.unsupported("CREATE OR ALTER STAGE REFRESH_ON_CREATE")
        refreshed_on = draft.properties.get(LAST_REFRESHED_ON) if directory.get("ENABLE") else None
    else:
        refreshed_on = context.now if directory.get("ENABLE") and refresh_on_create is not False else None
    return draft.with_properties({DIRECTORY: directory or None, LAST_REFRESHED_ON: refreshed_on})


def _check_directory(context: Context, stage: CatalogObject, directory: Mapping[str, Value]) -> None:
    external = is_external(stage)
    if not directory["ENABLE"] and len(directory) > 1:
        raise errors.unnumbered("Directory table options require ENABLE = TRUE.")
    applicable = {
        "REFRESH_ON_CREATE": external,
        "AWS_SNS_TOPIC": external and storage_of(stage).provider.startswith("S3"),
        "NOTIFICATION_INTEGRATION": external and storage_of(stage).provider in {"GCS", "AZURE"},
    }
    for name in (name for name in directory if not applicable.get(name, True)):
        raise errors.unnumbered(f"{name} doesn't fit the directory table of this stage.")
    notification_integration = directory.get("NOTIFICATION_INTEGRATION")
    if notification_integration is not None:
        (name,) = name_from_string(str(notification_integration), parts=1)
        require_queue(context, name, "INBOUND", storage_of(stage).cloud)
    elif directory.get("AUTO_REFRESH") and applicable["NOTIFICATION_INTEGRATION"]:
        raise errors.unnumbered("AUTO_REFRESH requires a NOTIFICATION_INTEGRATION.")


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
        context.catalog.set_properties(stage, {DIRECTORY: directory})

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
        context.catalog.set_properties(stage, {LAST_REFRESHED_ON: context.now})
        return ResultSet(_REFRESH_COLUMNS, [])

    return act


def _check_integration(context: Context, stage: CatalogObject) -> None:
    """Reject using a stage whose integration was dropped."""
    integration = stage.properties[INTEGRATION]
    if isinstance(integration, int) and not context.catalog.is_live(context.catalog[integration]):
        name = context.catalog[integration].name
        raise errors.unnumbered(f"Integration '{name}' associated with the stage '{stage.name}' cannot be found.")


def normalize_stage(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    """Validate a new or changed stage and resolve its references."""
    old = context.catalog.get(draft.id)
    if URL in given and not is_external(draft):
        raise errors.url_prefix("")
    if old is not None:
        _check_immutable_properties(old, draft)
    draft = _resolve_file_format(context, draft, given)
    draft = with_directory(context, old, draft, given)
    if is_external(draft):
        return _normalize_external(context, draft, given)
    if given & EXTERNAL_ONLY:
        raise errors.stage_location_missing(draft.name) if old is None else errors.internal_stage()
    encryption = as_mapping(draft.properties[ENCRYPTION])
    if encryption and (encryption.get("TYPE") not in INTERNAL_ENCRYPTIONS or len(encryption) > 1):
        raise errors.internal_stage()
    return draft


def _check_immutable_properties(old: CatalogObject, draft: CatalogObject) -> None:
    """Reject changes that neither ALTER nor CREATE OR ALTER allows."""
    if not is_external(old):
        if is_external(draft) or old.properties[ENCRYPTION] != draft.properties[ENCRYPTION]:
            raise errors.internal_stage()
    elif not is_external(draft):
        raise errors.stage_location_missing(draft.name)
    elif storage_of(old) is not storage_of(draft):
        raise errors.unnumbered("The storage provider of a stage can't be changed.")


def _resolve_file_format(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    """Store a named file format by FQN, so that the stage picks up a recreated format."""
    name = as_mapping(draft.properties[FORMAT]).get(format_options.FORMAT_NAME)
    if FORMAT not in given or not isinstance(name, tuple):
        return draft
    file_format = context.resolve_reference("FILE FORMAT", name, "CREATE")
    context.require("USAGE", file_format, primary_only=True)
    reference: Value = {format_options.FORMAT_NAME: context.catalog.path(file_format)}
    return draft.with_properties({FORMAT: reference})


def _normalize_external(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    storage, properties = storage_of(draft), dict(draft.properties)
    if {INTEGRATION, CREDENTIALS} <= given:
        raise errors.unnumbered(f"{INTEGRATION} and {CREDENTIALS} can't be given together.")
    if INTEGRATION in given:
        properties |= {INTEGRATION: _resolve_integration(context, str(properties[INTEGRATION])).id, CREDENTIALS: None}
    if CREDENTIALS in given:
        properties[INTEGRATION] = None
    _check_credentials(storage, as_mapping(properties[CREDENTIALS]))
    properties[ENCRYPTION] = _normalize_encryption(storage, as_mapping(properties[ENCRYPTION]))
    _check_location(context, storage, properties, given)
    return replace(draft, properties=properties)


def _resolve_integration(context: Context, name: str) -> CatalogObject:
    integration = context.resolve_reference(STORAGE_INTEGRATION, (name,), "CREATE")
    if not integration.properties["ENABLED"]:
        raise errors.unnumbered(f"Integration '{integration.name}' is not enabled.")
    return integration


def _check_credentials(storage: locations.StorageService, credentials: Mapping[str, Value]) -> None:
    if credentials and not any(
        required <= credentials.keys() <= required | allowed for required, allowed in storage.credentials
    ):
        raise errors.unnumbered(
            f"Credentials {', '.join(sorted(credentials))} are not valid for {storage.label} storage."
        )


def _normalize_encryption(storage: locations.StorageService, encryption: Mapping[str, Value]) -> Value:
    if not encryption:
        return None
    implied = "AWS_CSE" if "AWS_CSE" in storage.encryption and "MASTER_KEY" in encryption else None
    complete = {**({"TYPE": implied} if implied else {}), **encryption}
    key_rules = storage.encryption.get(str(complete.get("TYPE")))
    if key_rules is None:
        raise errors.unnumbered(f"Encryption {complete.get('TYPE')} is not valid for {storage.label} storage.")
    required, allowed = key_rules
    if not required <= complete.keys() - {"TYPE"} <= required | allowed:
        raise errors.unnumbered(
            f"Encryption {complete['TYPE']} takes {', '.join(sorted(required | allowed)) or 'nothing'}."
        )
    return complete


def _check_location(
    context: Context, storage: locations.StorageService, properties: Mapping[str, Value], given: frozenset[str]
) -> None:
    url = str(properties[URL])
    if bool(properties[ENDPOINT]) != url.startswith("s3compat://"):
        raise errors.unnumbered(f"{ENDPOINT} is required for S3-compatible storage, and not allowed for other storage.")
    if properties[ACCESS_POINT] and (storage.cloud != "AWS" or properties[ENDPOINT]):
        raise errors.unnumbered(f"{ACCESS_POINT} is valid only for Amazon S3.")
    integration = properties[INTEGRATION]
    if isinstance(integration, int):
        integration_obj = context.catalog[integration]
        if given & {URL, INTEGRATION} and not allows_location(integration_obj, url):
            raise errors.location_not_allowed(url, integration_obj.name)
    if properties[PRIVATELINK]:
        if integration is not None:
            raise errors.unnumbered(
                "Integration based stages are not allowed to be altered to use privatelink endpoint. "
                "Please alter the storage integration instead"
            )
        locations.check_private_connectivity(context, storage)


_COPY_OPTIONS = (
    ("ON_ERROR", "String", "ABORT_STATEMENT"),
    ("SIZE_LIMIT", "Long", ""),
    ("PURGE", "Boolean", "false"),
    ("RETURN_FAILED_ONLY", "Boolean", "false"),
    ("ENFORCE_LENGTH", "Boolean", "true"),
    ("TRUNCATECOLUMNS", "Boolean", "false"),
    ("FORCE", "Boolean", "false"),
)


def describe(context: Context, stage: CatalogObject) -> ResultSet:
    columns = ("parent_property", "property", "property_type", "property_value", "property_default")
    groups: Mapping[str, Iterator[OptionRow]] = {
        "STAGE_FILE_FORMAT": _format_rows(stage),
        "STAGE_COPY_OPTIONS": ((name, type_, value, value) for name, type_, value in _COPY_OPTIONS),
        "STAGE_LOCATION": _location_rows(stage),
        "STAGE_INTEGRATION": _integration_rows(context, stage),
        "STAGE_CREDENTIALS": _credential_rows(stage),
        "DIRECTORY": _directory_rows(stage),
        "PRIVATELINK": _privatelink_rows(stage),
    }
    return ResultSet(tuple(map(text, columns)), [(parent, *row) for parent, rows in groups.items() for row in rows])


def _format_rows(stage: CatalogObject) -> Iterator[OptionRow]:
    file_format = as_mapping(stage.properties[FORMAT]) or {format_options.TYPE: "CSV"}
    name = file_format.get(format_options.FORMAT_NAME)
    if isinstance(name, list | tuple):
        quoted = ".".join('"{}"'.format(str(part).replace('"', '""')) for part in name)
        yield format_options.FORMAT_NAME, "String", format_options.format_option_value(quoted), ""
        return
    yield from format_options.describe_rows(str(file_format[format_options.TYPE]), file_format)


def _location_rows(stage: CatalogObject) -> Iterator[OptionRow]:
    url = json.dumps([stage.properties[URL]], ensure_ascii=False) if is_external(stage) else ""
    yield URL, "String", url, ""
    if is_external(stage) and storage_of(stage).cloud == "AWS":
        yield ACCESS_POINT, "String", str(stage.properties[ACCESS_POINT] or ""), ""


def _integration_rows(context: Context, stage: CatalogObject) -> Iterator[OptionRow]:
    if (name := integration_name(context, stage)) is not None:
        yield INTEGRATION, "String", str(name), ""


def _credential_rows(stage: CatalogObject) -> Iterator[OptionRow]:
    if stage.properties[INTEGRATION] is None and (not is_external(stage) or storage_of(stage).cloud == "AWS"):
        yield "AWS_KEY_ID", "String", str(as_mapping(stage.properties[CREDENTIALS]).get("AWS_KEY_ID", "")), ""


def _directory_rows(stage: CatalogObject) -> Iterator[OptionRow]:
    directory, refreshed = as_mapping(stage.properties[DIRECTORY]), stage.properties[LAST_REFRESHED_ON]
    if directory.get("ENABLE"):
        moment = format_time(refreshed, UTC) if isinstance(refreshed, int) else ""
        yield LAST_REFRESHED_ON, "Timestamp", moment, ""
    for name in ("ENABLE", "AUTO_REFRESH"):
        yield name, "Boolean", str(bool(directory.get(name))).lower(), "false"
    if "AWS_SNS_TOPIC" in directory:
        yield "AWS_SNS_TOPIC", "String", str(directory["AWS_SNS_TOPIC"]), ""


def _privatelink_rows(stage: CatalogObject) -> Iterator[OptionRow]:
    if is_external(stage):
        yield PRIVATELINK, "Boolean", str(bool(stage.properties[PRIVATELINK])).lower(), "false"


_ENCRYPTION_TYPES = (
    *INTERNAL_ENCRYPTIONS,
    *dict.fromkeys(name for storage in locations.STORAGE_SERVICES.values() for name in storage.encryption),
)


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
                    **dict.fromkeys(("AWS_SECRET_KEY", "AWS_TOKEN", "AZURE_SAS_TOKEN"), SecretText()),
                }
            ),
            unset=UNSET_FORBIDDEN,
        ),
        ObjectProperty(
            ENCRYPTION,
            AssignmentGroup({"TYPE": choice(*_ENCRYPTION_TYPES), "MASTER_KEY": SecretText(), "KMS_KEY_ID": _NOT_EMPTY}),
            unset=UNSET_FORBIDDEN,
        ),
        ObjectProperty(PRIVATELINK, Boolean(), unset=UNSET_FORBIDDEN),
        ObjectProperty(DIRECTORY, OPTIONS, only="CREATE"),
        ObjectProperty(FORMAT, format_options.FileFormatValue(), unset=UNSET_FORBIDDEN),
        ObjectProperty("COMMENT", Text(), default="", unset=UNSET_FORBIDDEN),
    ),
    access=AccessRules(
        grantable=frozenset({"USAGE", "READ", "WRITE"}),
        describe=None,
    ),
    actions=(
        AlterAction("SET DIRECTORY", set_directory),
        AlterAction("REFRESH", refresh, privilege=None),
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


_LIST_COLUMNS = (text("name"), number("size"), text("md5"), text("last_modified"))


@dataclass(frozen=True)
class ListFiles:
    """{ LIST | LS } @<stage> [PATTERN = '<regular expression>']."""

    stage: Name

    @property
    def form(self) -> StatementForm:
        return StatementForm("LIST", "STAGE", self.stage)

    def execute(self, context: Context) -> ResultSet:
        stage = context.resolve(context.types["STAGE"], self.stage, "LIST")
        if is_external(stage):
            raise errors.unsupported("LIST of an external stage")
        context.require("READ", stage)
        # The emulator does not support uploads, so stages are always empty.
        return ResultSet(_LIST_COLUMNS, [])


def parse_list(parser: Parser, _types: TypeRegistry) -> Statement:
    parser.expect("@")
    if parser.at("~") or parser.at("%"):
        raise errors.unsupported("LIST of the stage of a user or table")
    stage = parser.name(parts=3)
    if parser.at("/"):
        raise errors.unsupported("LIST of a path")
    if parser.accept("PATTERN"):
        parser.expect("=")
        parser.string()
    return ListFiles(stage)
