"""SECRET: https://docs.snowflake.com/en/sql-reference/sql/create-secret and related pages."""

from collections.abc import Mapping
from dataclasses import dataclass, replace

from freehold_devstack.snowflake.catalog.grammar import UNSET_FORBIDDEN, ObjectProperty
from freehold_devstack.snowflake.catalog.model import (
    AccessRules,
    Context,
    LifecycleHooks,
    ObjectType,
    ShowColumn,
    ShowGrammar,
)
from freehold_devstack.snowflake.catalog.show_columns import (
    CREATED_ON,
    DATABASE_NAME,
    NAME,
    OWNER,
    OWNER_ROLE_TYPE,
    SCHEMA_NAME,
    describe_from_show,
    property_getter,
)
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_strings
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.conversions import convert
from freehold_devstack.snowflake.sql.datatypes import parse_data_type
from freehold_devstack.snowflake.sql.parser import Literal, Name, parser_for
from freehold_devstack.snowflake.sql.results import text, timestamp
from freehold_devstack.snowflake.sql.values import (
    Boolean,
    InvalidValueError,
    ListOf,
    ObjectReference,
    Scalar,
    SecretText,
    Text,
    choice,
)

_INTEGRATION, _SCOPES = "API_AUTHENTICATION", "OAUTH_SCOPES"
_TOKEN, _EXPIRY = "OAUTH_REFRESH_TOKEN", "OAUTH_REFRESH_TOKEN_EXPIRY_TIME"

_PROPERTIES_BY_TYPE: Mapping[str, tuple[tuple[str, ...], tuple[str, ...]]] = {
    "OAUTH2": ((_INTEGRATION,), (_SCOPES, _TOKEN, _EXPIRY)),
    "PASSWORD": (("USERNAME", "PASSWORD"), ()),
    "GENERIC_STRING": (("SECRET_STRING",), ()),
    "SYMMETRIC_KEY": (("ALGORITHM",), ()),
    "CLOUD_PROVIDER_TOKEN": ((_INTEGRATION,), ("ENABLED",)),
}
"""The required and the optional properties of each type of secret."""

_SPECIFIC = frozenset(name for groups in _PROPERTIES_BY_TYPE.values() for group in groups for name in group)


@dataclass(frozen=True)
class _ExpiryTime:
    """A timestamp in a string, stored in milliseconds. Without an offset it is UTC, whatever the session's zone."""

    sql_name: str = "STRING"

    def read(self, literal: Literal) -> Scalar:
        source, target = (parse_data_type(parser_for(each)) for each in ("VARCHAR", "TIMESTAMP_LTZ(3)"))
        try:
            return int(str(convert(Text().read(literal), source, target, "UTC")))
        except errors.SqlError:
            raise InvalidValueError from None


def usable_secret(context: Context, name: Name) -> CatalogObject:
    """Return a secret that another object refers to.

    Raises:
        SqlError: 002003 if it is missing, 003001 without USAGE on it.
    """
    secret = context.resolve(TYPE, name, "SET")
    context.require("USAGE", secret)
    return secret


def authentication_integration(context: Context, name: str) -> CatalogObject:
    """Return a security integration for API authentication.

    Raises:
        SqlError: 002003 if it is missing, 003001 without USAGE on it, 999999 for another type of integration.
    """
    integration = context.resolve(context.types["INTEGRATION"], (name,), "SET")
    context.require("USAGE", integration)
    if integration.properties.get("TYPE") != _INTEGRATION:
        raise errors.unnumbered(f"Integration {name} is not a security integration of type {_INTEGRATION}.")
    return integration


def _normalize(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    if draft.properties["TYPE"] is None:
        raise errors.missing_options(["TYPE"])
    required, optional = _PROPERTIES_BY_TYPE[str(draft.properties["TYPE"])]
    foreign = _SPECIFIC.difference(required, optional)
    for name in sorted(given & foreign):
        raise errors.invalid_property(name, "SECRET")
    if missing := [name for name in required if draft.properties[name] is None]:
        raise errors.missing_options(missing)
    if given & {_INTEGRATION, _SCOPES}:
        _check_scopes(authentication_integration(context, str(draft.properties[_INTEGRATION])), draft)
    if draft.properties.get(_SCOPES) and draft.properties.get(_TOKEN):
        raise errors.unnumbered(f"{_SCOPES} and {_TOKEN} belong to different OAuth flows.")
    return replace(draft, properties={name: value for name, value in draft.properties.items() if name not in foreign})


def _check_scopes(integration: CatalogObject, secret: CatalogObject) -> None:
    allowed = as_strings(integration.properties.get("OAUTH_ALLOWED_SCOPES"))
    for scope in as_strings(secret.properties.get(_SCOPES)):
        if allowed and scope not in allowed:
            raise errors.unnumbered(f"The scope '{scope}' is not allowed by integration {integration.name}.")


def _scopes(_context: Context, secret: CatalogObject) -> Scalar:
    scopes = as_strings(secret.properties.get(_SCOPES))
    return f"[{', '.join(scopes)}]" if scopes else None


_COMMON_COLUMNS = (
    CREATED_ON,
    NAME,
    SCHEMA_NAME,
    DATABASE_NAME,
    OWNER,
    ShowColumn(text("comment"), property_getter("COMMENT")),
    ShowColumn(text("secret_type"), property_getter("TYPE")),
)
_SCOPES_COLUMN = ShowColumn(text("oauth_scopes"), _scopes)

TYPE = ObjectType(
    kind="SECRET",
    plural="SECRETS",
    container="SCHEMA",
    properties=(
        ObjectProperty("TYPE", choice(*_PROPERTIES_BY_TYPE), only="CREATE"),
        ObjectProperty(_INTEGRATION, ObjectReference(""), only="CREATE"),
        ObjectProperty(_SCOPES, ListOf(Text(check=bool)), unset=UNSET_FORBIDDEN),
        ObjectProperty(_TOKEN, SecretText(), unset=UNSET_FORBIDDEN),
        ObjectProperty(_EXPIRY, _ExpiryTime(), unset=UNSET_FORBIDDEN),
        ObjectProperty("USERNAME", Text(), unset=UNSET_FORBIDDEN),
        ObjectProperty("PASSWORD", SecretText(empty=True), unset=UNSET_FORBIDDEN),
        ObjectProperty("SECRET_STRING", SecretText(empty=True), unset=UNSET_FORBIDDEN),
        ObjectProperty("ALGORITHM", choice("GENERIC"), only="CREATE"),
        ObjectProperty("ENABLED", Boolean(), only="CREATE"),
        ObjectProperty("COMMENT", Text()),
    ),
    renames=False,
    tagged_at_creation=False,
    access=AccessRules(grantable=frozenset({"MODIFY", "READ", "USAGE"}), alter="MODIFY", describe=None),
    show=ShowGrammar((*_COMMON_COLUMNS, _SCOPES_COLUMN, OWNER_ROLE_TYPE), names_missing_scope=True),
    describe=describe_from_show(
        (
            *_COMMON_COLUMNS,
            ShowColumn(text("username"), property_getter("USERNAME")),
            ShowColumn(timestamp("oauth_access_token_expiry_time"), lambda *_: None),
            ShowColumn(timestamp("oauth_refresh_token_expiry_time"), property_getter(_EXPIRY)),
            _SCOPES_COLUMN,
            ShowColumn(text("integration_name"), property_getter(_INTEGRATION)),
        )
    ),
    lifecycle=LifecycleHooks(normalize=_normalize),
)
