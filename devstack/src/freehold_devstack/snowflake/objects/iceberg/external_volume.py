"""EXTERNAL VOLUME: https://docs.snowflake.com/en/sql-reference/sql/create-external-volume and related pages."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from freehold_devstack.snowflake.catalog.grammar import UNSET_FORBIDDEN, ObjectProperty, PropertyValues
from freehold_devstack.snowflake.catalog.model import (
    AccessRules,
    AlterAction,
    AlterHandler,
    Context,
    LifecycleHooks,
    ObjectType,
    ShowColumn,
    ShowGrammar,
)
from freehold_devstack.snowflake.catalog.show_columns import NAME
from freehold_devstack.snowflake.catalog.store import OWNED_SINCE, CatalogObject, as_mapping, as_tuple
from freehold_devstack.snowflake.objects.iceberg.usage import is_managed, require_unused, tables_using
from freehold_devstack.snowflake.objects.integrations import common
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Parser, phrases
from freehold_devstack.snowflake.sql.results import ResultSet, text
from freehold_devstack.snowflake.sql.values import AssignmentGroup, Boolean, ListOf, Text, Value, choice, read_value

_KIND, _LOCATIONS, _ACTIVE = "EXTERNAL VOLUME", "STORAGE_LOCATIONS", "ACTIVE"
_COMMON = frozenset({"NAME", "STORAGE_PROVIDER", "STORAGE_BASE_URL"})


@dataclass(frozen=True)
class _Provider:
    """The URL scheme of a storage provider, its properties besides the common ones, and its types of encryption."""

    scheme: str
    required: tuple[str, ...] = ()
    optional: tuple[str, ...] = ()
    encryption: tuple[str, ...] = ()


_S3 = (
    ("STORAGE_AWS_ROLE_ARN",),
    phrases("STORAGE_AWS_EXTERNAL_ID, STORAGE_AWS_ACCESS_POINT_ARN, USE_PRIVATELINK_ENDPOINT, ENCRYPTION"),
    ("AWS_SSE_S3", "AWS_SSE_KMS"),
)
_PROVIDERS = {
    "S3": _Provider("s3://", *_S3),
    "S3GOV": _Provider("s3gov://", *_S3),
    "GCS": _Provider("gcs://", optional=("ENCRYPTION",), encryption=("GCS_SSE_KMS",)),
    "AZURE": _Provider("azure://", ("AZURE_TENANT_ID",), ("USE_PRIVATELINK_ENDPOINT",)),
    "S3COMPAT": _Provider("s3compat://", ("STORAGE_ENDPOINT", "CREDENTIALS")),
}

_CREDENTIALS = AssignmentGroup(
    {"AWS_KEY_ID": Text(), "AWS_SECRET_KEY": Text()}, frozenset({"AWS_KEY_ID", "AWS_SECRET_KEY"})
)
_LOCATION = AssignmentGroup(
    {
        **dict.fromkeys(phrases("NAME, STORAGE_BASE_URL, STORAGE_ENDPOINT, AZURE_TENANT_ID"), Text(check=bool)),
        **dict.fromkeys(phrases("STORAGE_AWS_ROLE_ARN, STORAGE_AWS_EXTERNAL_ID, STORAGE_AWS_ACCESS_POINT_ARN"), Text()),
        "STORAGE_PROVIDER": choice(*_PROVIDERS),
        "USE_PRIVATELINK_ENDPOINT": Boolean(),
        "ENCRYPTION": AssignmentGroup(
            {"TYPE": choice("AWS_SSE_S3", "AWS_SSE_KMS", "GCS_SSE_KMS", "NONE"), "KMS_KEY_ID": Text()}
        ),
        "CREDENTIALS": _CREDENTIALS,
    },
    _COMMON,
)


def _locations(volume: CatalogObject) -> list[PropertyValues]:
    return [as_mapping(each) for each in as_tuple(volume.properties[_LOCATIONS])]


def _check_location(location: PropertyValues) -> None:
    provider = _PROVIDERS[str(location["STORAGE_PROVIDER"])]
    common.require_given(frozenset(location), provider.required)
    for name in sorted(location.keys() - {*_COMMON, *provider.required, *provider.optional}):
        raise errors.invalid_property(name, _KIND)
    if not (url := str(location["STORAGE_BASE_URL"])).startswith(provider.scheme):
        raise errors.url_prefix(url)
    encryption = as_mapping(location.get("ENCRYPTION"))
    if (encryption_type := str(encryption.get("TYPE", "NONE"))) not in ("NONE", *provider.encryption):
        raise errors.invalid_property_value(encryption_type, "TYPE")
    if "KMS_KEY_ID" in encryption and not encryption_type.endswith("_KMS"):
        raise errors.invalid_property("KMS_KEY_ID", _KIND)


def _with_locations(volume: CatalogObject, locations: Sequence[PropertyValues]) -> CatalogObject:
    for location in locations:
        _check_location(location)
    if not locations:
        raise errors.unnumbered(f"External volume {volume.name} must have at least one storage location.")
    if len({each["NAME"] for each in locations}) < len(locations):
        raise errors.unnumbered(f"The names of the storage locations of external volume {volume.name} must be unique.")
    if len({each["AZURE_TENANT_ID"] for each in locations if "AZURE_TENANT_ID" in each}) > 1:
        raise errors.unnumbered("All Azure storage locations of an external volume must have the same tenant ID.")
    return volume.with_properties({_LOCATIONS: tuple(locations)})


def _normalize(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    if context.catalog.get(draft.id) is None:
        common.require_given(given, [_LOCATIONS])
    elif not draft.properties["ALLOW_WRITES"] and any(map(is_managed, tables_using(context, draft))):
        raise errors.unnumbered(f"External volume {draft.name} must allow writes for its Snowflake-managed tables.")
    return _with_locations(draft, _locations(draft))


def activate(context: Context, volume: CatalogObject) -> None:
    """Make the first location active when the first table is created. Regions are not emulated."""
    if not volume.properties.get(_ACTIVE):
        context.catalog.set_properties(volume, {_ACTIVE: _locations(volume)[0]["NAME"]})


# --- ALTER ---


def _find(volume: CatalogObject, name: str) -> PropertyValues:
    for location in _locations(volume):
        if location["NAME"] == name:
            return location
    raise errors.unnumbered(f"Storage location {name} does not exist on external volume {volume.name}.")


def _parse_add(parser: Parser) -> AlterHandler:
    parser.expect("=")
    location = as_mapping(read_value("STORAGE_LOCATION", _LOCATION, parser.literal()))

    def act(context: Context, volume: CatalogObject) -> None:
        context.catalog.update(volume, _with_locations(volume, [*_locations(volume), location]))

    return act


def _parse_remove(parser: Parser) -> AlterHandler:
    name = parser.string()

    def act(context: Context, volume: CatalogObject) -> None:
        removed = _find(volume, name)
        if name == volume.properties.get(_ACTIVE):
            message = f"The active storage location {name} cannot be removed on external volume {volume.name}."
            raise errors.SqlError(393926, "42601", message)
        context.catalog.update(
            volume, _with_locations(volume, [each for each in _locations(volume) if each != removed])
        )

    return act


def _parse_update(parser: Parser) -> AlterHandler:
    parser.accept("=")
    name = parser.string()
    parser.expect("CREDENTIALS", "=")
    credentials = read_value("CREDENTIALS", _CREDENTIALS, parser.literal())

    def act(context: Context, volume: CatalogObject) -> None:
        old = _find(volume, name)
        locations = [{**each, "CREDENTIALS": credentials} if each == old else each for each in _locations(volume)]
        context.catalog.update(volume, _with_locations(volume, locations))

    return act


# --- DESCRIBE and SHOW ---


def _printed(context: Context, volume: CatalogObject, location: PropertyValues) -> Mapping[str, Value]:
    """Return the JSON object of a location. Secret keys are omitted."""
    url, provider = str(location["STORAGE_BASE_URL"]).removesuffix("/") + "/", str(location["STORAGE_PROVIDER"])
    printed: dict[str, Value] = {name: each for name, each in location.items() if not isinstance(each, Mapping)}
    printed |= {"STORAGE_BASE_URL": url, "STORAGE_ALLOWED_LOCATIONS": [f"{url}*"]}
    if provider == "GCS":
        printed["STORAGE_GCP_SERVICE_ACCOUNT"] = common.service_account(context, volume)
    elif provider == "AZURE":
        printed["AZURE_MULTI_TENANT_APP_NAME"] = common.azure_app_name(context, volume)
        printed["AZURE_CONSENT_URL"] = common.consent_url(context, volume.with_properties(location))
    elif provider == "S3COMPAT":
        printed["ENDPOINT"] = printed.pop("STORAGE_ENDPOINT")
        printed["AWS_ACCESS_KEY_ID"] = as_mapping(location["CREDENTIALS"])["AWS_KEY_ID"]
    else:
        printed["STORAGE_AWS_IAM_USER_ARN"] = common.iam_user(context, volume)
        printed.setdefault("STORAGE_AWS_EXTERNAL_ID", common.external_id(context, volume))
    encryption = as_mapping(location.get("ENCRYPTION"))
    return printed | {
        "ENCRYPTION_TYPE": encryption.get("TYPE", "NONE"),
        "ENCRYPTION_KMS_KEY_ID": encryption.get("KMS_KEY_ID", ""),
    }


def _allows_writes(_context: Context, volume: CatalogObject) -> str:
    return str(volume.properties["ALLOW_WRITES"]).lower()


def _describe(context: Context, volume: CatalogObject) -> ResultSet:
    comment = str(volume.properties["COMMENT"])
    locations = (json.dumps(_printed(context, volume, each), separators=(",", ":")) for each in _locations(volume))
    return ResultSet(
        tuple(map(text, phrases("parent_property, property, property_type, property_value, property_default"))),
        [
            ("", "ALLOW_WRITES", "Boolean", _allows_writes(context, volume), "true"),
            *([("", "COMMENT", "String", comment, "")] if comment else []),
            *((_LOCATIONS, f"STORAGE_LOCATION_{n}", "String", each, "") for n, each in enumerate(locations, 1)),
            (_LOCATIONS, _ACTIVE, "String", str(volume.properties.get(_ACTIVE, "")), ""),
        ],
    )


TYPE = ObjectType(
    kind=_KIND,
    plural="EXTERNAL VOLUMES",
    granted_as="VOLUME",
    properties=(
        ObjectProperty(_LOCATIONS, ListOf(_LOCATION, low=1), only="CREATE"),
        ObjectProperty("ALLOW_WRITES", Boolean(), default=True, unset=UNSET_FORBIDDEN),
        ObjectProperty("COMMENT", Text(), default="", unset=UNSET_FORBIDDEN),
    ),
    actions=(
        AlterAction("ADD STORAGE_LOCATION", _parse_add),
        AlterAction("REMOVE STORAGE_LOCATION", _parse_remove),
        AlterAction("UPDATE STORAGE_LOCATION", _parse_update),
    ),
    renames=False,
    taggable=False,
    access=AccessRules(grantable=frozenset({"USAGE"}), describe="USAGE"),
    show=ShowGrammar(
        (
            NAME,
            ShowColumn(text("allow_writes"), _allows_writes),
            ShowColumn(text("comment"), lambda _, volume: str(volume.properties["COMMENT"]) or None),
        ),
        scoped=False,
    ),
    describe=_describe,
    lifecycle=LifecycleHooks(
        normalize=_normalize,
        before_owner_change=lambda context, volume: volume.with_properties({OWNED_SINCE: context.now}),
        before_drop=require_unused("External volume", "dropped"),
        before_replace=require_unused("External volume", "replaced"),
    ),
)
