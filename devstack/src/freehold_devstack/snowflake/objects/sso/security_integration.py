"""SECURITY INTEGRATION: https://docs.snowflake.com/en/sql-reference/sql/create-security-integration and related pages.

The other modules of this package declare the forms of each TYPE.
"""

import json
import secrets
from collections.abc import Sequence
from dataclasses import replace

from freehold_devstack.snowflake.auth.access_token import hash_secret
from freehold_devstack.snowflake.catalog.access import OWNERSHIP
from freehold_devstack.snowflake.catalog.grammar import ObjectProperty, PropertyValues
from freehold_devstack.snowflake.catalog.model import AlterAction, AlterHandler, Context
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_strings
from freehold_devstack.snowflake.objects.integrations.common import CANNOT_UNSET, describe_rows, integration_type
from freehold_devstack.snowflake.objects.sso import api_authentication, external_oauth, forms, oauth, saml2, scim
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.datatypes import data_type
from freehold_devstack.snowflake.sql.parser import Parser
from freehold_devstack.snowflake.sql.results import Cell, ResultSet
from freehold_devstack.snowflake.sql.values import Boolean, Text, Value, choice
from freehold_devstack.snowflake.statements.functions import ScalarFunction, register

_MODULES = (saml2, scim, oauth, external_oauth, api_authentication)
_FORMS: dict[str, forms.Form] = {shown: form for module in _MODULES for shown, form in module.FORMS.items()}
"""The forms, by the `type` column of SHOW."""
_SUBTYPES = {"SCIM": "SCIM_CLIENT", "OAUTH": "OAUTH_CLIENT", "EXTERNAL_OAUTH": "EXTERNAL_OAUTH_TYPE"}

# UNSET stores None, so that each form can decide whether to accept it.
_PROPERTIES: dict[str, ObjectProperty] = {
    each.name: each
    for each in (
        ObjectProperty("TYPE", choice("SAML2", "API_AUTHENTICATION", *_SUBTYPES), only="CREATE"),
        ObjectProperty("ENABLED", Boolean()),
        *(each for module in _MODULES for each in module.PROPERTIES),
        ObjectProperty("COMMENT", Text()),
    )
}


def _form(properties: PropertyValues) -> forms.Form:
    type_ = str(properties["TYPE"])
    if type_ not in _SUBTYPES:
        return _FORMS[type_]
    if (subtype := properties[_SUBTYPES[type_]]) is None:
        raise errors.missing_options([_SUBTYPES[type_]])
    return _FORMS[f"{type_} - {subtype}"]


def _normalize(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    form, changes = _form(draft.properties), dict[str, Value]()
    for name in sorted(given & _PROPERTIES.keys()):
        if (value := draft.properties[name]) is not None:
            changes[name] = _with_ids(context, name, value)
        elif name not in form.unsettable:
            raise errors.unset_forbidden(CANNOT_UNSET.text, name, draft.name)
    # ENABLED defaults to TRUE since behavior change 2166.
    defaults = {"ENABLED": True, "COMMENT": "", **form.defaults}
    changes |= {name: value for name, value in defaults.items() if draft.properties[name] is None}
    draft = draft.with_properties(changes)
    form.check(context, draft, given)
    secret = api_authentication.SECRET
    return draft.with_properties({secret: hash_secret(str(changes[secret]))}) if secret in given else draft


def _with_ids(context: Context, name: str, value: Value) -> Value:
    """Return the IDs of the objects that a property names, or the value of any other property."""
    if name == forms.NETWORK_POLICY.name:
        return (context.resolve(context.types["NETWORK POLICY"], (str(value),), "ALTER").id,)
    if _PROPERTIES[name].type not in (forms.ROLE, forms.ROLES):
        return value
    ids = []
    for each in (value,) if isinstance(value, str) else as_strings(value):
        role = context.catalog.find("ROLE", each)
        # Snowflake's SCIM guides grant the role to the creating role first. Without that it is reported as missing:
        # https://github.com/snowflakedb/terraform-provider-snowflake/issues/1698
        if role is None or (name == "RUN_AS_ROLE" and role.id not in context.authorizer.primary_roles):
            raise errors.invalid_parameter_value(each, name)
        ids.append(role.id)
    return tuple(ids)


# --- Generated secrets ---


def _parse_refresh(parser: Parser) -> AlterHandler:
    name = parser.expect_one_of(saml2.PRIVATE_KEY, *oauth.CLIENT_SECRETS)

    def refresh(context: Context, integration: CatalogObject) -> None:
        if integration.properties["TYPE"] != ("SAML2" if name == saml2.PRIVATE_KEY else "OAUTH"):
            raise errors.invalid_property(name, "INTEGRATION")
        count = f"{name}_REFRESHES"
        context.catalog.set_properties(integration, {count: int(str(integration.properties.get(count, 0))) + 1})

    return refresh


def _owned_integration(context: Context, name: object, type_: str) -> CatalogObject:
    """Resolve the argument of a system function, which is the exact name."""
    integration = context.resolve(TYPE, (str(name),), "SELECT")
    context.require(OWNERSHIP, integration)
    if integration.properties["TYPE"] != type_:
        raise errors.unnumbered(f"Integration {integration.name} is not of type {type_}.")
    return integration


def _show_client_secrets(context: Context, arguments: Sequence[Cell]) -> Cell:
    integration = _owned_integration(context, arguments[0], "OAUTH")
    values = {**oauth.client_secrets(integration), "OAUTH_CLIENT_ID": oauth.client_id(context, integration)}
    return json.dumps(values, separators=(",", ":"))


def _generate_scim_token(context: Context, arguments: Sequence[Cell]) -> Cell:
    """Return a new token. Earlier tokens stay valid until the integration is dropped."""
    integration = _owned_integration(context, arguments[0], "SCIM")
    count = int(str(integration.properties.get("ACCESS_TOKENS", 0))) + 1
    context.catalog.set_properties(integration, {"ACCESS_TOKENS": count})
    return f"ver:1-hint:{integration.id}-{secrets.token_urlsafe(48)}"


_GENERIC = integration_type(
    "SECURITY",
    properties=(),
    variants=[form.variant for form in _FORMS.values()],
    variant_of=lambda properties: _form(properties).variant,
    required=("TYPE",),
    normalize=_normalize,
)


def _describe(context: Context, integration: CatalogObject) -> ResultSet:
    """USAGE is enough only for API_AUTHENTICATION: https://docs.snowflake.com/en/sql-reference/sql/desc-integration."""
    if integration.properties["TYPE"] != "API_AUTHENTICATION":
        context.require(OWNERSHIP, integration)
    return describe_rows(context, integration, _form(integration.properties).variant.rows)


TYPE = replace(
    _GENERIC,
    describe=_describe,
    properties=tuple(_PROPERTIES.values()),
    actions=(AlterAction("REFRESH", _parse_refresh),),
)

_VARCHAR = data_type("VARCHAR")
register(
    ScalarFunction("SYSTEM$SHOW_OAUTH_CLIENT_SECRETS", _VARCHAR, _show_client_secrets, min_args=1, max_args=1),
    ScalarFunction(
        "SYSTEM$GENERATE_SCIM_ACCESS_TOKEN",
        _VARCHAR,
        _generate_scim_token,
        min_args=1,
        max_args=1,
        has_side_effects=True,
    ),
)
