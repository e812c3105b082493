"""RESOURCE MONITOR: https://docs.snowflake.com/en/sql-reference/sql/create-resource-monitor and related pages."""

import re
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from zoneinfo import ZoneInfo

from freehold_devstack.snowflake.catalog.grammar import UNSET_FORBIDDEN, CustomClause, ObjectProperty, PropertyValues
from freehold_devstack.snowflake.catalog.model import (
    AccessRules,
    Context,
    LifecycleHooks,
    ObjectType,
    ShowColumn,
    ShowGrammar,
)
from freehold_devstack.snowflake.catalog.show_columns import CREATED_ON, NAME, OWNER, format_time, property_getter
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_strings, as_tuple
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Literal, Parser
from freehold_devstack.snowflake.sql.results import text
from freehold_devstack.snowflake.sql.tokens import TokenKind
from freehold_devstack.snowflake.sql.values import Integer, ListOf, ObjectReference, Scalar, Value, choice

_MAX_TRIGGERS: Mapping[str, int] = {"SUSPEND": 1, "SUSPEND_IMMEDIATE": 1, "NOTIFY": 5}
_MAX_NOTIFY_USERS = 5
"""Administrators do not count toward this limit."""

_DATE_PATTERN = re.compile(r"\d{4}-\d{2}-\d{2}")
_DATETIME_PATTERN = re.compile(r"\d{4}-\d{2}-\d{2}[ T]\d{2}:\d{2}(:\d{2}(\.\d{1,3})?)?( ?(Z|[+-]\d{2}:?\d{2}))?")


# --- Timestamps ---


@dataclass(frozen=True)
class _Timestamp:
    """A date string with optional time and zone, or a keyword such as IMMEDIATELY."""

    keyword: str
    sql_name: str = "STRING"

    def read(self, literal: Literal) -> Scalar:
        if literal.kind in {TokenKind.WORD, TokenKind.STRING} and literal.value.upper() == self.keyword:
            return self.keyword
        if literal.kind is TokenKind.STRING and (
            _DATE_PATTERN.fullmatch(literal.value) or _parse_datetime(literal.value) is not None
        ):
            return literal.value
        raise errors.unnumbered("Invalid date/time format string")


def _parse_datetime(value: str) -> datetime | None:
    """Parse a date and time, or return None if it is invalid. The default zone is UTC."""
    if not _DATETIME_PATTERN.fullmatch(value):
        return None
    try:
        parsed = datetime.fromisoformat(re.sub(r" (?=[Z+-])", "", value))
    except ValueError:
        return None
    return parsed if parsed.tzinfo else parsed.replace(tzinfo=UTC)


def _to_epoch_ms(value: str, now: int) -> int:
    """Convert to epoch milliseconds. A date without a time gets the current time of day."""
    if _DATE_PATTERN.fullmatch(value):
        value = f"{value} {datetime.fromtimestamp(now / 1000, UTC):%H:%M:%S}"
    parsed = _parse_datetime(value)
    if parsed is None:
        raise errors.unnumbered("Invalid date/time format string")
    return int(parsed.timestamp() * 1000)


# --- Validation ---


def _normalize(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    is_new = context.catalog.get(draft.id) is None
    if is_new and given == {"TRIGGERS"}:
        raise errors.unnumbered("A resource monitor can't be created with triggers alone.")
    properties = {**draft.properties, **_resolve_schedule(context, draft.properties, given, is_new=is_new)}
    if "NOTIFY_USERS" in given:
        properties["NOTIFY_USERS"] = _resolve_notify_users(context, as_strings(draft.properties["NOTIFY_USERS"]))
    if properties["NOTIFY_USERS"] and draft.name == context.catalog.account.properties.get("RESOURCE_MONITOR"):
        raise errors.account_monitor_notifies(draft.name)
    _check_triggers(properties["TRIGGERS"])
    return replace(draft, properties=properties)


def _resolve_schedule(
    context: Context, properties: Mapping[str, Value], given: frozenset[str], *, is_new: bool
) -> Mapping[str, Value]:
    """Return the validated start and end timestamps in epoch milliseconds."""
    if len(given & {"FREQUENCY", "START_TIMESTAMP"}) == 1:
        raise errors.unnumbered("FREQUENCY and START_TIMESTAMP have to be set together.")
    start, end = properties["START_TIMESTAMP"], properties["END_TIMESTAMP"]
    if "START_TIMESTAMP" in given or is_new:
        start = context.now if start in {None, "IMMEDIATELY"} else _to_epoch_ms(str(start), context.now)
        if start < context.now:
            raise errors.start_time_in_past()
    if "END_TIMESTAMP" in given:
        end = None if end == "NULL" else _to_epoch_ms(str(end), context.now)
    if isinstance(start, int) and isinstance(end, int) and end <= start:
        raise errors.unnumbered("END_TIMESTAMP has to be later than START_TIMESTAMP.")
    return {"START_TIMESTAMP": start, "END_TIMESTAMP": end}


def _resolve_notify_users(context: Context, names: Sequence[str]) -> tuple[int, ...]:
    """Resolve NOTIFY_USERS to user IDs. Each user must have an email address."""
    users = []
    for name in names:
        user = context.catalog.find("USER", name)
        if user is None:
            raise errors.notified_user_missing(name)
        if not user.properties.get("EMAIL"):
            raise errors.unnumbered(f"The e-mail address of user {name} is not verified.")
        if user.id in users:
            raise errors.unnumbered(f"User {name} is listed twice in NOTIFY_USERS.")
        users.append(user.id)
    accountadmin = context.catalog.find("ROLE", "ACCOUNTADMIN")
    non_admins = [
        user for user in users if accountadmin is None or accountadmin.id not in context.catalog.inherited_roles(user)
    ]
    if len(non_admins) > _MAX_NOTIFY_USERS:
        raise errors.unnumbered(f"At most {_MAX_NOTIFY_USERS} non-administrator users can be notified.")
    return tuple(users)


def _check_triggers(value: Value) -> None:
    triggers = _triggers(value)
    for (threshold, action), count in Counter(triggers).items():
        if threshold < 1 or count > 1:
            raise errors.unnumbered(f"Invalid trigger: ON {threshold} PERCENT DO {action}.")
    for action, count in Counter(action for _, action in triggers).items():
        if count > _MAX_TRIGGERS[action]:
            limit = "one" if _MAX_TRIGGERS[action] == 1 else str(_MAX_TRIGGERS[action])
            plural = "" if limit == "one" else "s"
            raise errors.unnumbered(f"A resource monitor can have at most {limit} {action.lower()} trigger{plural}.")


def _triggers(value: Value) -> list[tuple[int, str]]:
    """Return (threshold in percent, action) pairs."""
    return [(int(threshold), action) for threshold, action in map(as_strings, as_tuple(value))]


# --- Assignment ---


def _monitored_objects(context: Context, monitor: CatalogObject) -> list[CatalogObject]:
    """Return the account and warehouses that the monitor is assigned to."""
    candidates = [context.catalog.account, *context.catalog.members("WAREHOUSE")]
    return [target for target in candidates if target.properties.get("RESOURCE_MONITOR") == monitor.name]


def _before_drop(context: Context, monitor: CatalogObject) -> None:
    """Unassign the monitor from the account and warehouses."""
    for target in _monitored_objects(context, monitor):
        context.catalog.set_properties(target, {"RESOURCE_MONITOR": None})


# --- Parsing ---


def _parse_with(parser: Parser) -> PropertyValues:
    if parser.accept("WITH") and parser.at_end():
        raise parser.unexpected()
    return {}


def _parse_triggers(parser: Parser) -> PropertyValues:
    triggers: list[tuple[int, str]] = []
    while not triggers or not parser.at_end():
        parser.expect("ON")
        threshold = parser.integer()
        parser.expect("PERCENT", "DO")
        triggers.append((threshold, parser.expect_one_of(*_MAX_TRIGGERS)))
    return {"TRIGGERS": tuple(triggers)}


# --- Type declaration ---


def _quota(monitor: CatalogObject) -> int | None:
    quota = monitor.properties["CREDIT_QUOTA"]
    return quota if isinstance(quota, int) else None


def _used_credits(context: Context, monitor: CatalogObject) -> float:
    """Return simulated credit usage, which fluctuates while the monitor is assigned and reaches no threshold."""
    monitored = _monitored_objects(context, monitor)
    return context.simulated_metric(monitor, "credits", _quota(monitor) or 100) / 100 if monitored else 0


def _credit_quota(_context: Context, monitor: CatalogObject) -> Scalar:
    quota = _quota(monitor)
    return None if quota is None else f"{quota:.2f}"


def _remaining_credits(context: Context, monitor: CatalogObject) -> Scalar:
    quota = _quota(monitor)
    return None if quota is None else f"{quota - _used_credits(context, monitor):.2f}"


def _level(context: Context, monitor: CatalogObject) -> Scalar:
    return next((target.kind for target in _monitored_objects(context, monitor)), None)


def _time_getter(name: str) -> Callable[[Context, CatalogObject], Scalar]:
    def value(context: Context, monitor: CatalogObject) -> Scalar:
        milliseconds = monitor.properties[name]
        if not isinstance(milliseconds, int):
            return None
        zone = ZoneInfo(str(context.session_parameter("TIMEZONE").value))
        return format_time(milliseconds, zone)

    return value


def _thresholds_getter(action: str) -> Callable[[Context, CatalogObject], Scalar]:
    def value(_context: Context, monitor: CatalogObject) -> Scalar:
        triggers = _triggers(monitor.properties["TRIGGERS"])
        return ",".join(f"{threshold}%" for threshold, trigger_action in triggers if trigger_action == action) or None

    return value


def _notify_user_names(context: Context, monitor: CatalogObject) -> Scalar:
    users = [context.catalog[int(user)] for user in as_strings(monitor.properties["NOTIFY_USERS"])]
    return ", ".join(user.name for user in users if user.dropped_on is None) or None


TYPE = ObjectType(
    kind="RESOURCE MONITOR",
    plural="RESOURCE MONITORS",
    signature=_parse_with,
    clauses=(CustomClause("TRIGGERS", _parse_triggers, defaults={"TRIGGERS": ()}),),
    alter_parts=(CustomClause("TRIGGERS", _parse_triggers),),
    properties=(
        ObjectProperty("CREDIT_QUOTA", Integer(1, null=True), unset=UNSET_FORBIDDEN),
        ObjectProperty(
            "FREQUENCY", choice("MONTHLY", "DAILY", "WEEKLY", "YEARLY", "NEVER"), "MONTHLY", unset=UNSET_FORBIDDEN
        ),
        ObjectProperty("START_TIMESTAMP", _Timestamp("IMMEDIATELY"), unset=UNSET_FORBIDDEN),
        ObjectProperty("END_TIMESTAMP", _Timestamp("NULL"), unset=UNSET_FORBIDDEN),
        ObjectProperty("NOTIFY_USERS", ListOf(ObjectReference("")), (), unset=UNSET_FORBIDDEN),
    ),
    show=ShowGrammar(
        (
            NAME,
            ShowColumn(text("credit_quota"), _credit_quota),
            ShowColumn(text("used_credits"), lambda context, obj: f"{_used_credits(context, obj):.2f}"),
            ShowColumn(text("remaining_credits"), _remaining_credits),
            ShowColumn(text("level"), _level),
            ShowColumn(text("frequency"), property_getter("FREQUENCY")),
            ShowColumn(text("start_time"), _time_getter("START_TIMESTAMP")),
            ShowColumn(text("end_time"), _time_getter("END_TIMESTAMP")),
            ShowColumn(text("notify_at"), _thresholds_getter("NOTIFY")),
            ShowColumn(text("suspend_at"), _thresholds_getter("SUSPEND")),
            ShowColumn(text("suspend_immediately_at"), _thresholds_getter("SUSPEND_IMMEDIATE")),
            CREATED_ON,
            OWNER,
            ShowColumn(text("comment"), lambda *_: ""),
            ShowColumn(text("notify_users"), _notify_user_names),
        ),
        truncates=True,
    ),
    renames=False,
    taggable=False,
    access=AccessRules(
        create_role="ACCOUNTADMIN",
        grantable=frozenset({"MODIFY", "MONITOR"}),
        alter="MODIFY",
        shown_to=frozenset({"MODIFY", "MONITOR"}),
    ),
    lifecycle=LifecycleHooks(
        normalize=_normalize,
        before_drop=_before_drop,
    ),
)
