"""The integrations and secrets that the code of a routine or an app uses.

See https://docs.snowflake.com/en/developer-guide/external-network-access/creating-using-external-network-access
"""

import json
from dataclasses import dataclass

from freehold_devstack.snowflake.catalog.model import Context
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_mapping, as_strings
from freehold_devstack.snowflake.objects.integrations.external_access_integration import TYPE, allows_secret
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Literal, format_name, parser_for
from freehold_devstack.snowflake.sql.tokens import TokenKind
from freehold_devstack.snowflake.sql.values import LiteralTypeError, Value

INTEGRATIONS, SECRETS = "EXTERNAL_ACCESS_INTEGRATIONS", "SECRETS"


@dataclass(frozen=True)
class SecretMap:
    """`('<variable>' = <secret> [, …])`."""

    sql_name: str = "STRING"

    def read(self, literal: Literal) -> Value:
        group = literal.group or ()
        if literal.kind is not TokenKind.OPERATOR or literal.items:
            raise LiteralTypeError
        if not all(name.startswith("'") and secret.name for name, secret in group):
            raise LiteralTypeError
        return {parser_for(name).string(): secret.name for name, secret in group}


def resolve_external_access(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    """Check the integrations and secrets if the statement sets one of them, and store each secret by its ID.

    An integration that the seed provides allows all secrets, and every integration allows a secret of the seed.

    Raises:
        SqlError: 002003 for a missing object, 003001 without USAGE on an integration or READ on a secret, 999999 for a
            secret that no integration allows.
    """
    if given.isdisjoint({INTEGRATIONS, SECRETS}):
        return draft
    integrations = [_integration(context, name) for name in as_strings(draft.properties[INTEGRATIONS])]
    secrets = {variable: _secret(context, each) for variable, each in as_mapping(draft.properties.get(SECRETS)).items()}
    if secrets and not integrations:
        raise errors.unnumbered("Using secrets requires a valid external access integration.")
    for secret in (context.catalog[each] for each in secrets.values() if isinstance(each, int)):
        if not any(each is None or allows_secret(each, secret) for each in integrations):
            raise errors.unnumbered(f"Integrations do not allow secret '{context.format_path(secret)}'.")
    return draft.with_properties({SECRETS: secrets}) if secrets else draft


def _integration(context: Context, name: str) -> CatalogObject | None:
    """Return the integration, or None if the seed provides it."""
    if ("INTEGRATION", (name,)) in context.identity.provided:
        return None
    integration = context.resolve(TYPE, (name,), "SET")
    context.require("USAGE", integration, primary_only=True)
    return integration


def _secret(context: Context, value: Value) -> Value:
    if isinstance(value, int) or ("SECRET", as_strings(value)) in context.identity.provided:
        return value
    secret = context.resolve_reference("SECRET", as_strings(value), "SET")
    context.require("READ", secret, primary_only=True)
    return secret.id


def format_secrets(context: Context, obj: CatalogObject) -> str:
    """Return the secrets as DESCRIBE prints them: a JSON object of qualified names by variable."""
    return json.dumps(
        {
            variable: format_name(
                context.catalog.path(context.catalog[secret]) if isinstance(secret, int) else as_strings(secret)
            )
            for variable, secret in as_mapping(obj.properties[SECRETS]).items()
        }
    )
