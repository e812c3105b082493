"""The parts that the types of security integrations share.

An integration stores the roles and the network policy that it names by ID, so that it follows their renames.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field

from freehold_devstack.snowflake.auth import jws
from freehold_devstack.snowflake.auth.key_pair import decode_key
from freehold_devstack.snowflake.auth.oauth import PRIVILEGED_ROLES, named_objects
from freehold_devstack.snowflake.catalog.grammar import ObjectProperty
from freehold_devstack.snowflake.catalog.model import Context
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_strings
from freehold_devstack.snowflake.objects.integrations.common import Row, Variant
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.errors import SqlError
from freehold_devstack.snowflake.sql.values import ListOf, ObjectReference, Text, Value

KIND = "SECURITY INTEGRATION"
ENABLED_ROW = Row("ENABLED", "Boolean", "true")
URL = Text(check=lambda url: url.startswith(("http://", "https://")))
ROLE = ObjectReference("")
ROLES = ListOf(ROLE)
"""Roles are resolved when the integration is stored, because an unknown one has its own error."""
NETWORK_POLICY = ObjectProperty("NETWORK_POLICY", ObjectReference("NETWORK POLICY", privilege=None))

Check = Callable[[Context, CatalogObject, frozenset[str]], None]


@dataclass(frozen=True)
class Form:
    """One form of a security integration, such as a SCIM integration for Okta.

    Attributes:
        unsettable: The properties that UNSET accepts.
        defaults: Values of the properties that are omitted or unset.
        check: Validates the record. It receives the names of the properties in the statement.
    """

    variant: Variant
    unsettable: frozenset[str]
    defaults: Mapping[str, Value] = field(default_factory=dict)
    check: Check = lambda _context, _draft, _given: None


def names(properties: Sequence[ObjectProperty]) -> frozenset[str]:
    return frozenset(each.name for each in properties)


def others(context: Context, integration: CatalogObject) -> list[CatalogObject]:
    """Return the account's other security integrations."""
    return [each for each in context.catalog.members(KIND) if each.id != integration.id]


def check_unique_issuer(context: Context, draft: CatalogObject, name: str) -> None:
    """Raise 003524 if another integration has the same value of this property."""
    if any(each.properties.get(name) == draft.properties[name] for each in others(context, draft)):
        text = "An integration with the given issuer already exists for this account"
        raise SqlError(3524, "22023", f"{errors.EXECUTION}{text}")


def is_public_key(key: str) -> bool:
    """Return whether the text is the base64 body of a public key, without the PEM header and footer."""
    try:
        jws.read_der(decode_key(key))
    except ValueError:
        return False
    return True


def account_urls(context: Context) -> tuple[str, ...]:
    """Return the URLs of the account. The first has the organization and the account name."""
    identity = context.identity
    region = identity.region.partition("_")[2].replace("_", "-")
    hosts = (f"{identity.organization}-{identity.name}", *sorted(identity.names), f"{identity.locator}.{region}")
    return tuple(dict.fromkeys(f"https://{host.lower()}.snowflakecomputing.com" for host in hosts))


# --- DESCRIBE ---


def bracketed_row(name: str) -> Row:
    """Return a row that prints a list as `[a, b]`, or nothing if it is empty."""

    def value(_context: Context, integration: CatalogObject) -> str:
        items = as_strings(integration.properties[name])
        return f"[{', '.join(items)}]" if items else ""

    return Row(name, "List", "[]", value)


def object_row(name: str, type_: str = "String", default: str = "") -> Row:
    """Return a row that prints the current names of stored objects."""
    return Row(name, type_, default, lambda context, obj: ",".join(named_objects(context.catalog, obj, name)))


def blocked_roles_row(name: str, parameter: str) -> Row:
    """Return a row of blocked roles. It includes the privileged roles unless the account parameter is false."""

    def value(context: Context, integration: CatalogObject) -> str:
        added = PRIVILEGED_ROLES if context.catalog.account.parameters.get(parameter, True) else ()
        return ",".join(dict.fromkeys((*added, *named_objects(context.catalog, integration, name))))

    return Row(name, "List", "[]", value)
