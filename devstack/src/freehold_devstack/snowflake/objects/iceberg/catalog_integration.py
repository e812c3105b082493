"""CATALOG INTEGRATION: https://docs.snowflake.com/en/sql-reference/sql/create-catalog-integration and related pages."""

from dataclasses import replace

from freehold_devstack.snowflake.catalog.grammar import ObjectProperty, PropertyValues
from freehold_devstack.snowflake.catalog.model import Context
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_mapping, as_strings
from freehold_devstack.snowflake.objects.iceberg.usage import require_unused
from freehold_devstack.snowflake.objects.integrations.common import (
    CANNOT_UNSET,
    COMMENT_ROW,
    ENABLED_ROW,
    Row,
    Variant,
    external_id,
    format_map,
    iam_user,
    integration_type,
    require_given,
)
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import phrases
from freehold_devstack.snowflake.sql.values import AssignmentGroup, Integer, ListOf, Text, Value, choice

_CONFIG, _AUTHENTICATION = "REST_CONFIG", "REST_AUTHENTICATION"
_REGION = "us-west-2"
_SECRETS = frozenset({"OAUTH_CLIENT_SECRET", "BEARER_TOKEN"})
_AUTHENTICATION_TYPES = {
    "OAUTH": (phrases("OAUTH_CLIENT_ID, OAUTH_CLIENT_SECRET, OAUTH_ALLOWED_SCOPES"), ("OAUTH_TOKEN_URI",)),
    "BEARER": (("BEARER_TOKEN",), ()),
    "SIGV4": (("SIGV4_IAM_ROLE",), ("SIGV4_SIGNING_REGION", "SIGV4_EXTERNAL_ID")),
}
"""The required and the optional properties of each type of authentication."""
_API_TYPES = phrases("PUBLIC, PRIVATE, AWS_API_GATEWAY, AWS_PRIVATE_API_GATEWAY, AWS_GLUE, AWS_PRIVATE_GLUE")


def _invalid_option(name: str) -> errors.SqlError:
    return errors.SqlError(4101, "42601", f"{errors.COMPILATION}Invalid option {name} on catalog integration.")


def _check_rest(source: Value, config: PropertyValues, authentication: PropertyValues) -> None:
    require_given(frozenset(authentication), ["TYPE"])
    required, optional = _AUTHENTICATION_TYPES[str(authentication["TYPE"])]
    for name in sorted(authentication.keys() - {"TYPE", *required, *optional}):
        raise _invalid_option(name)
    require_given(frozenset(authentication), required)
    if source == "POLARIS":
        require_given(frozenset(config), ["CATALOG_NAME"])
        if authentication["TYPE"] != "OAUTH":
            raise errors.invalid_property_value(str(authentication["TYPE"]), "TYPE")
        if (api_type := str(config.get("CATALOG_API_TYPE", ""))).startswith("AWS_"):
            raise errors.invalid_property_value(api_type, "CATALOG_API_TYPE")
        if "PREFIX" in config:
            raise _invalid_option("PREFIX")


def _normalize(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    source, existing = draft.properties["CATALOG_SOURCE"], context.catalog.get(draft.id)
    if source != "OBJECT_STORE" and draft.properties["TABLE_FORMAT"] != "ICEBERG":
        raise errors.invalid_property_value(str(draft.properties["TABLE_FORMAT"]), "TABLE_FORMAT")
    if _AUTHENTICATION not in given:
        return draft
    authentication = as_mapping(draft.properties[_AUTHENTICATION])
    if _CONFIG not in draft.properties:
        raise _invalid_option(_AUTHENTICATION)
    if existing is not None:
        # ALTER replaces only the secret.
        for name in sorted(authentication.keys() - _SECRETS):
            raise _invalid_option(name)
        authentication = {**as_mapping(existing.properties[_AUTHENTICATION]), **authentication}
    _check_rest(source, as_mapping(draft.properties[_CONFIG]), authentication)
    return draft.with_properties({_AUTHENTICATION: authentication})


# --- DESCRIBE ---


def _format_map(values: PropertyValues) -> str:
    return format_map({name: _format_value(value) for name, value in values.items()})


def _format_value(value: Value) -> str:
    return "null" if value is None else value if isinstance(value, str) else f"[{', '.join(as_strings(value))}]"


def _printed_config(_context: Context, integration: CatalogObject) -> str:
    prefix = {} if integration.properties["CATALOG_SOURCE"] == "POLARIS" else {"PREFIX": None}
    defaults = {
        "CATALOG_URI": None,
        **prefix,
        "CATALOG_API_TYPE": "PUBLIC",
        "CATALOG_NAME": None,
        "ACCESS_DELEGATION_MODE": "EXTERNAL_VOLUME_CREDENTIALS",
    }
    return _format_map({**defaults, **as_mapping(integration.properties[_CONFIG])})


def _printed_authentication(_context: Context, integration: CatalogObject) -> str:
    values = dict(as_mapping(integration.properties[_AUTHENTICATION]))
    if values["TYPE"] == "OAUTH":
        values.setdefault(
            "OAUTH_TOKEN_URI", f"{as_mapping(integration.properties[_CONFIG])['CATALOG_URI']}/v1/oauth/tokens"
        )
    elif values["TYPE"] == "SIGV4":
        values.setdefault("SIGV4_SIGNING_REGION", _REGION)
    return _format_map({name: each for name, each in values.items() if name not in {*_SECRETS, "SIGV4_EXTERNAL_ID"}})


def _signing_user(context: Context, integration: CatalogObject) -> str:
    return (
        iam_user(context, integration) if as_mapping(integration.properties[_AUTHENTICATION])["TYPE"] == "SIGV4" else ""
    )


def _signing_id(context: Context, integration: CatalogObject) -> str:
    declared = as_mapping(integration.properties[_AUTHENTICATION]).get("SIGV4_EXTERNAL_ID")
    return _signing_user(context, integration) and str(declared or external_id(context, integration))


def _variant(*rows: Row, required: tuple[str, ...] = (), optional: tuple[str, ...] = ()) -> Variant:
    common = (ENABLED_ROW, Row("CATALOG_SOURCE"), Row("TABLE_FORMAT"), Row("REFRESH_INTERVAL_SECONDS", "Integer", "30"))
    return Variant((*common, *rows, COMMENT_ROW), frozenset({*required, *optional}), required, shown_type="CATALOG")


_REST = _variant(
    Row("CATALOG_NAMESPACE"),
    Row(_CONFIG, "EnumMap", value=_printed_config),
    Row(_AUTHENTICATION, "EnumMap", value=_printed_authentication),
    Row("API_AWS_IAM_USER_ARN", value=_signing_user, optional=True),
    Row("API_AWS_EXTERNAL_ID", value=_signing_id, optional=True),
    required=(_CONFIG,),
    optional=("CATALOG_NAMESPACE",),
)
_VARIANTS = {
    "GLUE": _variant(
        *map(Row, phrases("CATALOG_NAMESPACE, GLUE_AWS_ROLE_ARN, GLUE_CATALOG_ID, GLUE_REGION")),
        Row("GLUE_AWS_IAM_USER_ARN", value=iam_user),
        Row("GLUE_AWS_EXTERNAL_ID", value=external_id),
        required=("GLUE_AWS_ROLE_ARN", "GLUE_CATALOG_ID"),
        optional=("CATALOG_NAMESPACE", "GLUE_REGION"),
    ),
    "OBJECT_STORE": _variant(),
    **dict.fromkeys(("POLARIS", "ICEBERG_REST"), replace(_REST, required=(_CONFIG, _AUTHENTICATION))),
}

_REST_CONFIG = AssignmentGroup(
    {
        "CATALOG_URI": Text(check=lambda uri: uri.startswith("https://")),
        "PREFIX": Text(),
        "CATALOG_NAME": Text(),
        "CATALOG_API_TYPE": choice(*_API_TYPES),
        "ACCESS_DELEGATION_MODE": choice("VENDED_CREDENTIALS", "EXTERNAL_VOLUME_CREDENTIALS"),
    },
    frozenset({"CATALOG_URI"}),
)
_REST_AUTHENTICATION = AssignmentGroup(
    {
        **{name: Text() for groups in _AUTHENTICATION_TYPES.values() for group in groups for name in group},
        "TYPE": choice(*_AUTHENTICATION_TYPES),
        "OAUTH_ALLOWED_SCOPES": ListOf(Text(), low=1),
    }
)

_BASE = integration_type(
    "CATALOG",
    properties=(
        ObjectProperty("CATALOG_SOURCE", choice(*_VARIANTS), only="CREATE"),
        ObjectProperty("TABLE_FORMAT", choice("ICEBERG", "DELTA"), only="CREATE"),
        ObjectProperty("CATALOG_NAMESPACE", Text(), only="CREATE"),
        ObjectProperty("GLUE_AWS_ROLE_ARN", Text(check=lambda arn: arn.startswith("arn:")), only="CREATE"),
        ObjectProperty("GLUE_CATALOG_ID", Text(), only="CREATE"),
        ObjectProperty("GLUE_REGION", Text(), _REGION, only="CREATE"),
        ObjectProperty(_CONFIG, _REST_CONFIG, only="CREATE"),
        ObjectProperty(_AUTHENTICATION, _REST_AUTHENTICATION, unset=CANNOT_UNSET),
        ObjectProperty("REFRESH_INTERVAL_SECONDS", Integer(30, 86_400), 30, unset=CANNOT_UNSET),
    ),
    variants=tuple(_VARIANTS.values()),
    variant_of=lambda properties: _VARIANTS[str(properties["CATALOG_SOURCE"])],
    required=("CATALOG_SOURCE", "TABLE_FORMAT", "ENABLED"),
    normalize=_normalize,
)

TYPE = replace(
    _BASE,
    properties=tuple(replace(each, unset=CANNOT_UNSET) for each in _BASE.properties),
    lifecycle=replace(
        _BASE.lifecycle,
        before_drop=require_unused("Catalog Integration", "dropped", 4145),
        before_replace=require_unused("Catalog Integration", "replaced"),
    ),
)
