"""EXTERNAL ACCESS INTEGRATION: https://docs.snowflake.com/en/sql-reference/sql/create-external-access-integration"""

from dataclasses import dataclass

from freehold_devstack.snowflake.catalog.grammar import ObjectProperty
from freehold_devstack.snowflake.catalog.model import Context
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_strings, as_tuple
from freehold_devstack.snowflake.objects.integrations.common import (
    COMMENT_ROW,
    ENABLED_ROW,
    Row,
    Variant,
    integration_type,
)
from freehold_devstack.snowflake.objects.secrets.secret import authentication_integration, usable_secret
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Literal, Name, format_name
from freehold_devstack.snowflake.sql.tokens import TokenKind
from freehold_devstack.snowflake.sql.values import Boolean, ListOf, QualifiedName, Value

_RULES, _SECRETS = "ALLOWED_NETWORK_RULES", "ALLOWED_AUTHENTICATION_SECRETS"
_INTEGRATIONS = "ALLOWED_API_AUTHENTICATION_INTEGRATIONS"
_ALL = "ALL"


@dataclass(frozen=True)
class _NamesOrKeyword:
    """A list of names, or one of the keywords with or without parentheses. NONE is stored as an empty list."""

    keywords: tuple[str, ...]
    sql_name: str = "STRING"

    def read(self, literal: Literal) -> Value:
        word = literal.items[0] if len(literal.items) == 1 else literal
        if word.kind is TokenKind.WORD and word.value in self.keywords:
            return _ALL if word.value == _ALL else ()
        return ListOf(QualifiedName()).read(literal)


def allows_secret(integration: CatalogObject, secret: CatalogObject) -> bool:
    """Return whether handler code that uses the integration can read the secret."""
    allowed = integration.properties[_SECRETS]
    by_integration = secret.properties.get("API_AUTHENTICATION")
    return (
        allowed == _ALL
        or secret.id in as_tuple(allowed)
        or by_integration in as_strings(integration.properties[_INTEGRATIONS])
    )


def _egress_rule(context: Context, name: Name) -> CatalogObject:
    rule = context.resolve(context.types["NETWORK RULE"], name, "SET")
    if rule.properties["MODE"] != "EGRESS":
        raise errors.unnumbered(f"Network rule {context.format_path(rule)} must have the mode EGRESS.")
    return rule


def _normalize(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    """Replace the names of rules and secrets by their IDs, so that the lists follow a renamed container."""
    resolved: dict[str, Value] = {}
    for name, find in ((_RULES, _egress_rule), (_SECRETS, usable_secret)):
        if name in given and draft.properties[name] != _ALL:
            objects = (find(context, as_strings(each)) for each in as_tuple(draft.properties[name]))
            resolved[name] = tuple(dict.fromkeys(each.id for each in objects))
    if _INTEGRATIONS in given:
        names = (".".join(as_strings(each)) for each in as_tuple(draft.properties[_INTEGRATIONS]))
        resolved[_INTEGRATIONS] = tuple(authentication_integration(context, each).name for each in names)
    return draft.with_properties(resolved)


def _list_row(name: str) -> Row:
    def value(context: Context, integration: CatalogObject) -> str:
        stored = integration.properties[name]
        if name == _INTEGRATIONS:
            names = [format_name((each,)) for each in as_strings(stored)]
        else:
            objects = (context.catalog[each] for each in as_tuple(stored) if isinstance(each, int))
            names = [context.format_path(each) for each in objects if context.catalog.is_live(each)]
        return f"[{_ALL if stored == _ALL else ', '.join(names)}]"

    return Row(name, "List", "[]", value)


TYPE = integration_type(
    "EXTERNAL ACCESS",
    properties=(
        ObjectProperty("ENABLED", Boolean(), True, unset=True),
        ObjectProperty(_RULES, ListOf(QualifiedName()), (), unset=()),
        ObjectProperty(_INTEGRATIONS, _NamesOrKeyword(("NONE",)), (), unset=()),
        ObjectProperty(_SECRETS, _NamesOrKeyword((_ALL, "NONE")), (), unset=()),
    ),
    variants=(
        Variant(
            (ENABLED_ROW, *map(_list_row, (_RULES, _SECRETS, _INTEGRATIONS)), COMMENT_ROW), shown_type="EXTERNAL_ACCESS"
        ),
    ),
    required=(_RULES, "ENABLED"),
    normalize=_normalize,
)
