"""The parts that all categories of integrations share, and the INTEGRATION keyword that matches any of them.

Integrations of all categories share one namespace. See https://docs.snowflake.com/en/sql-reference/sql/create-integration
"""

import hashlib
import uuid
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace

from freehold_devstack.snowflake.catalog.grammar import ObjectProperty, PropertyValues, UnsetForbidden
from freehold_devstack.snowflake.catalog.model import (
    AccessRules,
    Context,
    LifecycleHooks,
    ObjectType,
    ShowColumn,
    ShowGrammar,
)
from freehold_devstack.snowflake.catalog.show_columns import CREATED_ON, NAME
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_strings
from freehold_devstack.snowflake.objects.secrets.secret import usable_secret
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import format_name
from freehold_devstack.snowflake.sql.results import ResultSet, text
from freehold_devstack.snowflake.sql.values import Boolean, Scalar, Text, Value

INTEGRATION = "INTEGRATION"
CANNOT_UNSET = UnsetForbidden("Cannot unset property '{property}' on integration '{name}'")
ENABLED = ObjectProperty("ENABLED", Boolean(), False, unset=False)
COMMENT = ObjectProperty("COMMENT", Text(), "", unset="")

ValueGetter = Callable[[Context, CatalogObject], Scalar]
Normalizer = Callable[[Context, CatalogObject, frozenset[str]], CatalogObject]


@dataclass(frozen=True)
class Row:
    """A row of DESCRIBE.

    Attributes:
        type, default: The columns property_type and property_default.
        value: Returns the value. None prints the property of the same name, with commas between the items of a list.
        optional: Whether the row is omitted if its value is empty.
    """

    name: str
    type: str = "String"
    default: str = ""
    value: ValueGetter | None = None
    optional: bool = False


ENABLED_ROW = Row("ENABLED", "Boolean", "false")
COMMENT_ROW = Row("COMMENT")


@dataclass(frozen=True)
class Variant:
    """One form of an integration, such as a storage provider.

    Attributes:
        rows: All rows of DESCRIBE, in order.
        properties: The properties that it accepts, among those that not all variants accept.
        required: The properties that its CREATE requires, besides those that all variants require.
        shown_type: The `type` column of SHOW. Defaults to the TYPE property.
    """

    rows: Sequence[Row]
    properties: frozenset[str] = frozenset()
    required: tuple[str, ...] = ()
    shown_type: str = ""


def integration_type(
    category: str,
    *,
    properties: Sequence[ObjectProperty],
    variants: Sequence[Variant],
    variant_of: Callable[[PropertyValues], Variant] | None = None,
    required: Sequence[str] = ("TYPE", "ENABLED"),
    normalize: Normalizer = lambda _context, draft, _given: draft,
) -> ObjectType:
    """Return the type `<category> INTEGRATION`. Use `dataclasses.replace` to add actions or other hooks.

    Args:
        properties: The properties of all variants. ENABLED and COMMENT are added unless they are listed.
        variant_of: Returns the variant for the stored properties. It can raise `SqlError`. None selects the first.
        required: The properties that every CREATE requires. They are checked before `variant_of` is called.
        normalize: Runs after the checks of the variant. The draft lacks the properties of other variants.
    """
    kind = f"{category} {INTEGRATION}"
    select = variant_of or (lambda _: variants[0])
    specific = frozenset[str]().union(*(variant.properties for variant in variants))

    def check(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
        is_new = context.catalog.get(draft.id) is None
        if is_new:
            require_given(given, required)
        variant = select(draft.properties)
        if is_new:
            require_given(given, variant.required)
        foreign = specific - variant.properties
        for name in sorted(given & foreign):
            raise errors.invalid_property(name, kind)
        kept = {name: value for name, value in draft.properties.items() if name not in foreign}
        return normalize(context, replace(draft, properties=kept), given)

    def shown_type(_context: Context, integration: CatalogObject) -> Scalar:
        return select(integration.properties).shown_type or str(integration.properties["TYPE"])

    return replace(
        TYPE,
        kind=kind,
        plural=f"{kind}S",
        abstract=False,
        properties=tuple({each.name: each for each in (ENABLED, *properties, COMMENT)}.values()),
        access=replace(TYPE.access, create="CREATE INTEGRATION"),
        show=_show(shown_type),
        describe=lambda context, integration: describe_rows(context, integration, select(integration.properties).rows),
        lifecycle=LifecycleHooks(normalize=check),
    )


def require_given(given: frozenset[str], names: Sequence[str]) -> None:
    """Raise 002029 unless the statement sets all of these properties."""
    if missing := [name for name in names if name not in given]:
        raise errors.missing_options(missing)


# --- Secrets ---


def resolve_secret(context: Context, name: Value, *, generic: bool) -> Value:
    """Return the ID of a secret, or its name if the seed provides it. `generic` requires the type GENERIC_STRING."""
    parts = tuple(as_strings(name))
    if ("SECRET", parts) in context.identity.provided:
        return format_name(parts)
    secret = usable_secret(context, parts)
    if generic and secret.properties["TYPE"] != "GENERIC_STRING":
        raise errors.unnumbered(f"Secret '{secret.name}' is not of type GENERIC_STRING.")
    return secret.id


def secret_name(context: Context, stored: Value) -> str:
    """Return the qualified name for a result of `resolve_secret`. It is empty for None."""
    return context.format_path(context.catalog[stored]) if isinstance(stored, int) else str(stored or "")


# --- Server-generated values ---


def digest(*parts: object) -> str:
    """Return 64 hexadecimal digits that depend only on the parts."""
    return hashlib.sha256(" ".join(map(str, parts)).encode()).hexdigest()


def iam_user(context: Context, _obj: CatalogObject) -> str:
    """Return the ARN of the IAM user, which all integrations of an account share."""
    account = digest("aws", context.identity.locator)
    return f"arn:aws:iam::{int(account[:12], 16) % 10**12:012d}:user/{account[12:16]}0000-s"


def external_id(context: Context, obj: CatalogObject) -> str:
    """Return an AWS external ID that is stable for the object's lifetime."""
    return f"{context.identity.locator}_SFCRole=2_{digest('id', obj.id, obj.created_on)[:24]}="


def service_account(context: Context, _obj: CatalogObject) -> str:
    """Return the account's Google Cloud service account."""
    return f"{digest('gcp', context.identity.locator)[:12]}@gcpeuropewest3-1234.iam.gserviceaccount.com"


def consent_url(context: Context, obj: CatalogObject) -> str:
    """Return the Microsoft consent URL for the object's AZURE_TENANT_ID."""
    client = uuid.UUID(digest("azure", context.identity.locator)[:32])
    tenant = obj.properties["AZURE_TENANT_ID"]
    return f"https://login.microsoftonline.com/{tenant}/oauth2/authorize?client_id={client}&response_type=code"


def azure_app_name(context: Context, _obj: CatalogObject) -> str:
    """Return the name of the account's application in Microsoft Entra ID."""
    number = int(digest("azure", context.identity.locator)[32:44], 16)
    return f"{context.identity.locator.lower()}snowflakepacint_{number % 10**13:013d}"


AZURE_ROWS = (
    Row("AZURE_TENANT_ID"),
    Row("AZURE_CONSENT_URL", value=consent_url),
    Row("AZURE_MULTI_TENANT_APP_NAME", value=azure_app_name),
)


# --- SHOW and DESCRIBE ---


def format_map(values: Mapping[str, object]) -> str:
    """Return a map as DESCRIBE prints it: `{a=1, b=2}`."""
    return "{" + ", ".join(f"{name}={value}" for name, value in values.items()) + "}"


def _printed(integration: CatalogObject, row: Row) -> str:
    value = integration.properties.get(row.name)
    if row.type == "Boolean":
        return str(bool(value)).lower()
    if isinstance(value, str | int):
        return str(value)
    return ",".join(as_strings(value))


def describe_rows(context: Context, integration: CatalogObject, rows: Sequence[Row]) -> ResultSet:
    """Return the result of DESCRIBE."""
    values = ((row, row.value(context, integration) if row.value else _printed(integration, row)) for row in rows)
    return ResultSet(
        tuple(map(text, ("property", "property_type", "property_value", "property_default"))),
        [(row.name, row.type, value, row.default) for row, value in values if value or not row.optional],
    )


def _show(shown_type: ValueGetter) -> ShowGrammar:
    columns = (
        NAME,
        ShowColumn(text("type"), shown_type),
        ShowColumn(text("category"), lambda _, obj: obj.kind.removesuffix(f" {INTEGRATION}").replace(" ", "_")),
        ShowColumn(text("enabled"), lambda _, obj: _printed(obj, ENABLED_ROW)),
        ShowColumn(text("comment"), lambda _, obj: str(obj.properties["COMMENT"]) or None),
        CREATED_ON,
    )
    return ShowGrammar(columns, scoped=False)


def _type_in_category(context: Context, integration: CatalogObject) -> Scalar:
    columns = context.types[integration.kind].show.columns
    return next(each for each in columns if each.column.name == "type").value(context, integration)


TYPE = ObjectType(
    kind=INTEGRATION,
    plural="INTEGRATIONS",
    abstract=True,
    namespace=INTEGRATION,
    granted_as=INTEGRATION,
    noun=INTEGRATION,
    title="Integration",
    properties=(ENABLED, COMMENT),
    renames=False,
    tagged_at_creation=False,
    access=AccessRules(grantable=frozenset({"USAGE", "USE_ANY_ROLE"}), describe="USAGE"),
    show=_show(_type_in_category),
    # DESCRIBE uses the implementation of the object's own type.
    describe=lambda context, integration: describe_rows(context, integration, ()),
)
