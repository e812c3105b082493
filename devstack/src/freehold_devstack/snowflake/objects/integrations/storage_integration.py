"""STORAGE INTEGRATION: https://docs.snowflake.com/en/sql-reference/sql/create-storage-integration and related pages."""

import hashlib
import uuid
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace

from freehold_devstack.snowflake.catalog.grammar import ObjectProperty, UnsetForbidden
from freehold_devstack.snowflake.catalog.model import (
    AccessRules,
    Context,
    LifecycleHooks,
    ObjectType,
    ShowColumn,
    ShowGrammar,
)
from freehold_devstack.snowflake.catalog.show_columns import CREATED_ON, NAME, property_getter
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_strings
from freehold_devstack.snowflake.objects.integrations import locations
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.results import ResultSet, text
from freehold_devstack.snowflake.sql.values import Boolean, ListOf, Scalar, Text, choice

_CANNOT_UNSET = UnsetForbidden("Cannot unset property '{property}' on integration '{name}'")
_ALLOWED_LOCATIONS, _BLOCKED_LOCATIONS, _PRIVATELINK = (
    "STORAGE_ALLOWED_LOCATIONS",
    "STORAGE_BLOCKED_LOCATIONS",
    "USE_PRIVATELINK_ENDPOINT",
)
_PROVIDER, _EXTERNAL_ID, _ACL = "STORAGE_PROVIDER", "STORAGE_AWS_EXTERNAL_ID", "STORAGE_AWS_OBJECT_ACL"
_ROLE_ARN, _TENANT = "STORAGE_AWS_ROLE_ARN", "AZURE_TENANT_ID"

_AWS_PROPERTIES = frozenset({_ROLE_ARN, _EXTERNAL_ID, _ACL, _PRIVATELINK})
_PROVIDER_PROPERTIES: Mapping[str, frozenset[str]] = {
    **dict.fromkeys(("S3", "S3GOV", "S3CHINA"), _AWS_PROPERTIES),
    "GCS": frozenset(),
    "AZURE": frozenset({_TENANT, _PRIVATELINK}),
}
"""Properties that only some providers accept, by provider."""

_REQUIRED_BY_PROVIDER: Mapping[str, tuple[str, ...]] = {
    **dict.fromkeys(("S3", "S3GOV", "S3CHINA"), (_ROLE_ARN,)),
    "AZURE": (_TENANT,),
}


# --- Validation ---


def _normalize(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    properties = draft.properties
    if context.catalog.get(draft.id) is None:
        _check_required(given, str(properties[_PROVIDER]))
    provider = str(properties[_PROVIDER])
    for name in sorted(given & (_AWS_PROPERTIES | {_TENANT}) - _PROVIDER_PROPERTIES[provider]):
        raise errors.invalid_property(name, "STORAGE INTEGRATION")
    for name in (_ALLOWED_LOCATIONS, _BLOCKED_LOCATIONS):
        _check_locations(provider, name, as_strings(properties[name]))
    if _PRIVATELINK in given and properties[_PRIVATELINK]:
        locations.check_private_connectivity(context, _storage(provider))
    kept = {
        name: value
        for name, value in properties.items()
        if name in _PROVIDER_PROPERTIES[provider] or name not in _AWS_PROPERTIES | {_TENANT}
    }
    return replace(draft, properties=kept)


def _check_required(given: frozenset[str], provider: str) -> None:
    required = ("TYPE", _PROVIDER, "ENABLED", _ALLOWED_LOCATIONS)
    missing = [name for name in (*required, *_REQUIRED_BY_PROVIDER.get(provider, ())) if name not in given]
    if missing:
        raise errors.missing_options(missing)


def _storage(provider: str) -> locations.StorageService:
    return next(storage for storage in locations.STORAGE_SERVICES.values() if storage.provider == provider)


def _check_locations(provider: str, name: str, urls: Sequence[str]) -> None:
    for url in urls:
        if url == locations.ANY_LOCATION and name == _ALLOWED_LOCATIONS and len(urls) == 1:
            continue
        if locations.storage_for_url(url).provider != provider:
            raise errors.url_prefix(url)


def allows_location(integration: CatalogObject, url: str) -> bool:
    """Return True if the integration allows stages at this URL."""
    properties = integration.properties
    allowed, blocked = (as_strings(properties[name]) for name in (_ALLOWED_LOCATIONS, _BLOCKED_LOCATIONS))
    return (
        locations.storage_for_url(url).provider == properties[_PROVIDER]
        and locations.is_within(url, allowed)
        and not locations.is_within(url, blocked)
    )


# --- Server-generated values ---


def _digest(*parts: object) -> str:
    return hashlib.sha256(" ".join(map(str, parts)).encode()).hexdigest()


def _iam_user(context: Context, _integration: CatalogObject) -> str:
    """Return the IAM user ARN, which all integrations of an account share."""
    account = _digest("aws", context.identity.locator)
    return f"arn:aws:iam::{int(account[:12], 16) % 10**12:012d}:user/{account[12:16]}0000-s"


def _external_id(context: Context, integration: CatalogObject) -> str:
    """Return the configured external ID, or a generated one that is stable for the integration's lifetime."""
    configured = integration.properties[_EXTERNAL_ID]
    return str(
        configured
        or f"{context.identity.locator}_SFCRole=2_{_digest('id', integration.id, integration.created_on)[:24]}="
    )


def _service_account(context: Context, _integration: CatalogObject) -> str:
    return f"{_digest('gcp', context.identity.locator)[:12]}@gcpeuropewest3-1234.iam.gserviceaccount.com"


def _consent_url(context: Context, integration: CatalogObject) -> str:
    client = uuid.UUID(_digest("azure", context.identity.locator)[:32])
    tenant = integration.properties[_TENANT]
    return f"https://login.microsoftonline.com/{tenant}/oauth2/authorize?client_id={client}&response_type=code"


def _azure_app_name(context: Context, _integration: CatalogObject) -> str:
    number = int(_digest("azure", context.identity.locator)[32:44], 16)
    return f"{context.identity.locator.lower()}snowflakepacint_{number % 10**13:013d}"


# --- DESCRIBE ---

_ValueGetter = Callable[[Context, CatalogObject], str]


def _property_getter(name: str) -> _ValueGetter:
    def get_value(_context: Context, integration: CatalogObject) -> str:
        value = integration.properties.get(name)
        if isinstance(value, bool):
            return str(value).lower()
        return ",".join(as_strings(value)) if name in {_ALLOWED_LOCATIONS, _BLOCKED_LOCATIONS} else str(value or "")

    return get_value


def _describe_rows(provider: str) -> Sequence[tuple[str, str, _ValueGetter, str]]:
    """Return (name, type, value getter, default) for each DESCRIBE row of a provider."""
    return (
        ("ENABLED", "Boolean", _property_getter("ENABLED"), "false"),
        (_PROVIDER, "String", _property_getter(_PROVIDER), ""),
        (_ALLOWED_LOCATIONS, "List", _property_getter(_ALLOWED_LOCATIONS), "[]"),
        (_BLOCKED_LOCATIONS, "List", _property_getter(_BLOCKED_LOCATIONS), "[]"),
        *_ROWS_BY_PROVIDER.get(provider, _AWS_ROWS),
        (_PRIVATELINK, "Boolean", lambda _, obj: str(bool(obj.properties.get(_PRIVATELINK))).lower(), "false"),
        ("COMMENT", "String", _property_getter("COMMENT"), ""),
    )


_AWS_ROWS: Sequence[tuple[str, str, _ValueGetter, str]] = (
    ("STORAGE_AWS_IAM_USER_ARN", "String", _iam_user, ""),
    (_ROLE_ARN, "String", _property_getter(_ROLE_ARN), ""),
    (_ACL, "String", _property_getter(_ACL), ""),
    (_EXTERNAL_ID, "String", _external_id, ""),
)
_ROWS_BY_PROVIDER: Mapping[str, Sequence[tuple[str, str, _ValueGetter, str]]] = {
    "GCS": (("STORAGE_GCP_SERVICE_ACCOUNT", "String", _service_account, ""),),
    "AZURE": (
        (_TENANT, "String", _property_getter(_TENANT), ""),
        ("AZURE_CONSENT_URL", "String", _consent_url, ""),
        ("AZURE_MULTI_TENANT_APP_NAME", "String", _azure_app_name, ""),
    ),
}


def _describe(context: Context, integration: CatalogObject) -> ResultSet:
    rows: list[tuple[Scalar, ...]] = []
    for name, type_, get_value, default in _describe_rows(str(integration.properties[_PROVIDER])):
        value = get_value(context, integration)
        if value or name != _ACL:
            rows.append((name, type_, value, default))
    return ResultSet(tuple(map(text, ("property", "property_type", "property_value", "property_default"))), rows)


# --- Type declaration ---

_COLUMNS = (
    NAME,
    ShowColumn(text("type"), property_getter("TYPE")),
    ShowColumn(text("category"), lambda *_: "STORAGE"),
    ShowColumn(text("enabled"), _property_getter("ENABLED")),
    ShowColumn(text("comment"), lambda _, obj: str(obj.properties["COMMENT"]) or None),
    CREATED_ON,
)

TYPE = ObjectType(
    kind="STORAGE INTEGRATION",
    plural="STORAGE INTEGRATIONS",
    aliases=(("INTEGRATION", "INTEGRATIONS"),),
    namespace="INTEGRATION",
    granted_as="INTEGRATION",
    noun="INTEGRATION",
    title="Integration",
    properties=(
        ObjectProperty("TYPE", choice("EXTERNAL_STAGE"), only="CREATE"),
        ObjectProperty(_PROVIDER, choice("S3", "S3GOV", "S3CHINA", "GCS", "AZURE"), only="CREATE"),
        ObjectProperty("ENABLED", Boolean(), unset=False),
        ObjectProperty(_ALLOWED_LOCATIONS, ListOf(Text(), low=1), unset=_CANNOT_UNSET),
        ObjectProperty(_BLOCKED_LOCATIONS, ListOf(Text()), (), unset=()),
        ObjectProperty(_ROLE_ARN, Text(check=lambda arn: arn.startswith("arn:")), unset=_CANNOT_UNSET),
        ObjectProperty(_EXTERNAL_ID, Text(check=bool)),
        ObjectProperty(_ACL, choice("bucket-owner-full-control")),
        ObjectProperty(_TENANT, Text(check=bool), unset=_CANNOT_UNSET),
        ObjectProperty(_PRIVATELINK, Boolean(), False, unset=_CANNOT_UNSET),
        ObjectProperty("COMMENT", Text(), "", unset=""),
    ),
    renames=False,
    tagged_at_creation=False,
    access=AccessRules(
        grantable=frozenset({"USAGE", "USE_ANY_ROLE"}),
        create="CREATE INTEGRATION",
        describe="USAGE",
    ),
    show=ShowGrammar(_COLUMNS, scoped=False),
    describe=_describe,
    lifecycle=LifecycleHooks(
        normalize=_normalize,
    ),
)
