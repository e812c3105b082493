"""NOTIFICATION INTEGRATION for queues, email and webhooks.

https://docs.snowflake.com/en/sql-reference/sql/create-notification-integration and related pages.
"""

import re
from dataclasses import dataclass, replace

from freehold_devstack.snowflake.catalog.grammar import ObjectProperty, PropertyValues
from freehold_devstack.snowflake.catalog.model import Context
from freehold_devstack.snowflake.catalog.store import ACCOUNT_ID, CatalogObject, as_mapping, as_strings
from freehold_devstack.snowflake.objects.integrations import common
from freehold_devstack.snowflake.objects.integrations.common import CANNOT_UNSET, Row, Variant
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Literal, parser_for
from freehold_devstack.snowflake.sql.values import (
    Boolean,
    ListOf,
    LiteralTypeError,
    QualifiedName,
    Text,
    Value,
    choice,
)

_PROVIDER, _DIRECTION = "NOTIFICATION_PROVIDER", "DIRECTION"
_SNS_TOPIC, _SNS_ROLE = "AWS_SNS_TOPIC_ARN", "AWS_SNS_ROLE_ARN"
_GCP_TOPIC, _GCP_SUBSCRIPTION = "GCP_PUBSUB_TOPIC_NAME", "GCP_PUBSUB_SUBSCRIPTION_NAME"
_AZURE_QUEUE, _AZURE_TOPIC = "AZURE_STORAGE_QUEUE_PRIMARY_URI", "AZURE_EVENT_GRID_TOPIC_ENDPOINT"
_TENANT = "AZURE_TENANT_ID"
_ALLOWED, _DEFAULT, _SUBJECT = "ALLOWED_RECIPIENTS", "DEFAULT_RECIPIENTS", "DEFAULT_SUBJECT"
_URL, _SECRET, _TEMPLATE, _HEADERS = "WEBHOOK_URL", "WEBHOOK_SECRET", "WEBHOOK_BODY_TEMPLATE", "WEBHOOK_HEADERS"

_MAX_RECIPIENTS = 50
_MAX_EMAIL_INTEGRATIONS = 10
_WEBHOOK_URL = re.compile(
    r"https://(hooks\.slack\.com/services/|events\.pagerduty\.com/v2/enqueue"
    r"|api-private\.atlassian\.com/automation/webhooks/jira/"
    r"|[\w.-]+\.(webhook\.office\.com|logic\.azure\.com|environment\.api\.powerplatform\.com|service-now\.com)/)"
)


@dataclass(frozen=True)
class _Headers:
    """`('<name>' = '<value>' [, ...])`."""

    sql_name: str = "STRING"

    def read(self, literal: Literal) -> Value:
        if not literal.group or not all(name.startswith("'") for name, _ in literal.group):
            raise LiteralTypeError
        return {parser_for(name).string(): Text().read(value) for name, value in literal.group}


# --- Variants ---


def _variant(*rows: Row, required: tuple[str, ...] = (), optional: tuple[str, ...] = ()) -> Variant:
    enabled = replace(common.ENABLED_ROW, default="true")
    return Variant((enabled, *rows, common.COMMENT_ROW), frozenset({*required, *optional}), required)


def _queue(provider: str, required: tuple[str, ...], *rows: Row) -> Variant:
    variant = _variant(*rows, required=required, optional=(_PROVIDER, _DIRECTION))
    return replace(variant, shown_type=f"QUEUE - {provider}")


_OUTBOUND_ROWS = (Row(_PROVIDER), Row(_DIRECTION))
_SERVICE_ACCOUNT = Row("GCP_PUBSUB_SERVICE_ACCOUNT", value=common.service_account)
_SNS_ROWS = (Row("SF_AWS_IAM_USER_ARN", value=common.iam_user), Row("SF_AWS_EXTERNAL_ID", value=common.external_id))
_QUEUES = {
    (provider, direction): _queue(provider, required, *rows)
    for provider, direction, required, rows in (
        (
            "AWS_SNS",
            "OUTBOUND",
            (_SNS_TOPIC, _SNS_ROLE),
            (*_OUTBOUND_ROWS, Row(_SNS_TOPIC), Row(_SNS_ROLE), *_SNS_ROWS),
        ),
        ("GCP_PUBSUB", "INBOUND", (_GCP_SUBSCRIPTION,), (Row(_DIRECTION), Row(_GCP_SUBSCRIPTION), _SERVICE_ACCOUNT)),
        ("GCP_PUBSUB", "OUTBOUND", (_GCP_TOPIC,), (*_OUTBOUND_ROWS, Row(_GCP_TOPIC), _SERVICE_ACCOUNT)),
        ("AZURE_STORAGE_QUEUE", "INBOUND", (_AZURE_QUEUE, _TENANT), (Row(_AZURE_QUEUE), *common.AZURE_ROWS)),
        (
            "AZURE_EVENT_GRID",
            "OUTBOUND",
            (_AZURE_TOPIC, _TENANT),
            (*_OUTBOUND_ROWS, Row(_AZURE_TOPIC), *common.AZURE_ROWS),
        ),
    )
}
_EMAIL = _variant(
    Row(_ALLOWED, "List", "[]"), Row(_DEFAULT, "List", "[]"), Row(_SUBJECT), optional=(_ALLOWED, _DEFAULT, _SUBJECT)
)
_WEBHOOK = _variant(
    Row(_URL),
    Row(_SECRET, value=lambda context, integration: common.secret_name(context, integration.properties[_SECRET])),
    Row(_TEMPLATE),
    Row(_HEADERS, "Map", "{}", lambda _, integration: common.format_map(as_mapping(integration.properties[_HEADERS]))),
    required=(_URL,),
    optional=(_SECRET, _TEMPLATE, _HEADERS),
)


def _variant_of(properties: PropertyValues) -> Variant:
    if properties["TYPE"] != "QUEUE":
        return _EMAIL if properties["TYPE"] == "EMAIL" else _WEBHOOK
    if properties[_PROVIDER] is None:
        raise errors.missing_options([_PROVIDER])
    if (variant := _QUEUES.get((str(properties[_PROVIDER]), str(properties[_DIRECTION])))) is None:
        raise errors.invalid_property_value(str(properties[_DIRECTION]), "Direction")
    return variant


# --- Validation ---


def _cloud(queue: CatalogObject) -> str:
    return str(queue.properties[_PROVIDER]).partition("_")[0]


def _check_queue(context: Context, draft: CatalogObject, given: frozenset[str]) -> None:
    if given & {_SNS_TOPIC, _SNS_ROLE}:
        common.require_given(given, (_SNS_TOPIC, _SNS_ROLE))
    # Snowflake sends notifications only to the cloud that hosts the account.
    if draft.properties[_DIRECTION] == "OUTBOUND" and not context.identity.region.startswith(_cloud(draft)):
        if _cloud(draft) == "GCP":
            raise errors.invalid_property_value("OUTBOUND", "Direction")
        raise errors.invalid_parameter_value(_variant_of(draft.properties).shown_type, "Integration Type")


def _check_email(context: Context, draft: CatalogObject, given: frozenset[str]) -> None:
    integrations = context.catalog.members(draft.kind, ACCOUNT_ID)
    if (
        sum(each.properties["TYPE"] == "EMAIL" and each.id != draft.id for each in integrations)
        >= _MAX_EMAIL_INTEGRATIONS
    ):
        raise errors.unnumbered(f"An account can have at most {_MAX_EMAIL_INTEGRATIONS} email integrations.")
    # The emulator treats the address of every user as verified.
    verified = {str(user.properties.get("EMAIL")).lower() for user in context.catalog.members("USER", ACCOUNT_ID)}
    allowed, default = ([each.lower() for each in as_strings(draft.properties[name])] for name in (_ALLOWED, _DEFAULT))
    for name, addresses in ((_ALLOWED, allowed), (_DEFAULT, default)):
        if name in given and (unknown := [index for index, each in enumerate(addresses, 1) if each not in verified]):
            raise errors.recipients_not_allowed(unknown)
    if allowed and not {*default} <= {*allowed}:
        raise errors.unnumbered(f"{_DEFAULT} must be among the {_ALLOWED}.")


def _normalize(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    match draft.properties["TYPE"]:
        case "QUEUE":
            _check_queue(context, draft, given)
        case "EMAIL":
            _check_email(context, draft, given)
        case _ if _SECRET in given and (name := draft.properties[_SECRET]):
            return draft.with_properties({_SECRET: common.resolve_secret(context, name, generic=True)})
    return draft


def _before_unset(_context: Context, integration: CatalogObject) -> None:
    if integration.properties["TYPE"] == "QUEUE":
        raise errors.unsupported("UNSET")


# --- Use by other objects ---


def require_queue(context: Context, name: Value, direction: str, cloud: str | None = None) -> CatalogObject | None:
    """Return the queue integration with this exact name, or None if the seed provides it.

    Args:
        direction: INBOUND for the events of cloud storage, OUTBOUND for the notifications of tasks and pipes.
        cloud: The cloud of the storage: AWS, AZURE or GCP. None accepts any.

    Raises:
        SqlError: It is missing, the role lacks USAGE, or it has another type, direction or cloud.
    """
    if (common.INTEGRATION, (name,)) in context.identity.provided:
        return None
    queue = context.resolve(TYPE, (str(name),), "CREATE")
    context.require("USAGE", queue)
    if queue.properties.get(_DIRECTION) != direction:
        raise errors.unnumbered(f"Integration '{queue.name}' is not an {direction} queue integration.")
    if cloud not in {None, _cloud(queue)}:
        raise errors.unnumbered(f"Integration '{queue.name}' is not in the cloud of the stage.")
    return queue


def channel(queue: CatalogObject) -> str:
    """Return the subscription or queue from which an inbound integration reads."""
    return str(queue.properties.get(_GCP_SUBSCRIPTION) or queue.properties[_AZURE_QUEUE])


_ARN = Text(check=lambda arn: arn.startswith("arn:"))
_BASE = common.integration_type(
    "NOTIFICATION",
    properties=(
        ObjectProperty("TYPE", choice("QUEUE", "EMAIL", "WEBHOOK"), only="CREATE"),
        ObjectProperty("ENABLED", Boolean(), unset=True),
        ObjectProperty(_PROVIDER, choice(*(provider for provider, _ in _QUEUES)), only="CREATE"),
        ObjectProperty(_DIRECTION, choice("INBOUND", "OUTBOUND"), "INBOUND", only="CREATE"),
        *(ObjectProperty(name, _ARN) for name in (_SNS_TOPIC, _SNS_ROLE)),
        *(
            ObjectProperty(name, Text(check=bool), only="CREATE")
            for name in (_GCP_TOPIC, _GCP_SUBSCRIPTION, _AZURE_QUEUE, _AZURE_TOPIC, _TENANT)
        ),
        *(ObjectProperty(name, ListOf(Text(), low=1, high=_MAX_RECIPIENTS)) for name in (_ALLOWED, _DEFAULT)),
        ObjectProperty(_SUBJECT, Text(max_length=256)),
        ObjectProperty(_URL, Text(check=lambda url: bool(_WEBHOOK_URL.match(url))), unset=CANNOT_UNSET),
        ObjectProperty(_SECRET, QualifiedName()),
        ObjectProperty(_TEMPLATE, Text(check=lambda template: "SNOWFLAKE_WEBHOOK_MESSAGE" in template)),
        ObjectProperty(_HEADERS, _Headers()),
    ),
    variants=(*_QUEUES.values(), _EMAIL, _WEBHOOK),
    variant_of=_variant_of,
    normalize=_normalize,
)
TYPE = replace(_BASE, lifecycle=replace(_BASE.lifecycle, before_unset=_before_unset))
