"""The risks that several kinds or fields share. See `api/risks.py` for the terms."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import replace
from math import inf
from typing import Any

from freehold.api.risks import (
    ACCESS,
    CHANGES,
    COST,
    DATA,
    EVERYTHING,
    FALLS,
    FIRST_SET,
    GAINS_ITEM,
    HARMLESS,
    IS_SET,
    LIMIT_RISES,
    LOSES_ITEM,
    PROTECTION,
    REPLACED,
    RESUMED,
    TURNED_OFF,
    TURNED_ON,
    WIDENS,
    Direction,
    KindRisk,
    Risks,
    all_covers,
    gains_item,
    loses_item,
    number,
    prefix_covers,
    rises,
)
from freehold.base.schedules import Interval, parse_duration, parse_schedule
from freehold.snowflake.model.composite_fields import SESSION_PARAMETERS
from freehold.snowflake.sql import lexer

# --- Kinds ---

PASSES_ON_DATA = ACCESS.because("so those who can use it may reach other data")
TRUSTS = ACCESS.because("which may let another system log in or receive data")
USES_CREDITS = COST.because("and can use credits")

READER = KindRisk(PASSES_ON_DATA, drop=HARMLESS, rename=HARMLESS)
"""An object that stores nothing and passes on data from a source, such as a view or a function."""

BILLED_READER = KindRisk(PASSES_ON_DATA, create=PASSES_ON_DATA | USES_CREDITS, drop=HARMLESS, rename=HARMLESS)

BILLED_COPY = replace(BILLED_READER, drop=DATA)
"""An object that uses credits to copy data from a source, such as a dynamic table or a pipe."""

CONTAINER = KindRisk(DATA, create=HARMLESS, rename=HARMLESS)
"""An object that holds data and is empty when it is new, such as a table."""

INTEGRATION = KindRisk(TRUSTS, drop=HARMLESS, absence_is_lockout=True)

SCHEDULED_CODE = KindRisk(EVERYTHING, create=EVERYTHING | USES_CREDITS, drop=HARMLESS)
"""An object that runs code by itself, such as a task."""

POLICY_CONTENT = PROTECTION.because("which may protect less")
"""The risk of a policy's content whose direction cannot be known."""


def policy_content(is_stricter: Callable[[Any, Any], bool]) -> Risks:
    """Return the risk of a policy's content, such as its body, that is a lock-out if it passes this test."""
    return PROTECTION.when(replace(CHANGES, is_stricter=is_stricter), "which may protect less", lockout=True)


_KEYWORDS = "CASE|WHEN|THEN|ELSE|END|AND|OR|NOT|IN|IS|NULL|TRUE|FALSE"
_FUNCTIONS = "IFF|SHA2|CURRENT_ROLE|CURRENT_USER|INVOKER_ROLE|IS_ROLE_IN_SESSION|IS_DATABASE_ROLE_IN_SESSION"
_PLAIN_TOKEN = re.compile(rf"'[^'\\]*'|\b(?:{_KEYWORDS})\b|\b(?:{_FUNCTIONS})\s*\(|\b\d+\b", re.IGNORECASE)


def _may_reach_objects(_old: object, spec: Any) -> bool:
    """Return False if the body of a policy has only its arguments, constants, conditions and tests of roles.

    Comments do not count. Any other body may query a table as the policy's owner, or send its arguments to an external
    function.
    """
    body = lexer.one_line(spec.body)
    rest = _PLAIN_TOKEN.sub(" ", body).upper()
    arguments = {argument.name.upper() for argument in getattr(spec, "signature", ())} - {"SELECT", "FROM"}
    has_call = re.search(r"\w\s*\(", _PLAIN_TOKEN.sub(",", body))
    return bool(has_call) or not set(re.findall(r"[^\s(),=<>!]+", rest)) <= arguments


DATA_POLICY = KindRisk(
    POLICY_CONTENT,
    create=ACCESS.when(
        Direction("its body may query or call other objects", _may_reach_objects),
        "and its body can pass on the data that it sees",
    ),
    rename=HARMLESS,
    is_read_with_grants=True,
)
"""A policy with a body, such as a masking policy."""

LOGIN_POLICY = KindRisk(POLICY_CONTENT, create=HARMLESS, rename=HARMLESS)
"""A policy or rule that restricts logins. A new one has no effect until it is attached."""

NETWORK_LISTS = replace(LOGIN_POLICY, is_read_with_grants=True)
"""A network policy or rule."""

OVERRIDES_TAG = "which takes precedence over any policy of a tag"
OVERRIDES_ACCOUNT = "which takes precedence over any policy of the account"

# --- Access and protection ---

CREDENTIAL = ACCESS.when(IS_SET, "so someone else may log in with it", lockout=True, at_creation=True)
"""A password, key or certificate. Removing one restricts."""

STORED_CREDENTIAL = ACCESS.when(IS_SET, "so its users may act as another identity", lockout=True)
"""A credential with which Snowflake logs in to another system."""

ICEBERG_STORAGE = ACCESS.because("so new Iceberg tables may be stored elsewhere")

CLONE = ACCESS.when(IS_SET, "so it has the data of its source", at_creation=True)

SAFEGUARD = PROTECTION.when(TURNED_OFF)
"""A flag that protects while it is true."""

EXEMPTION = PROTECTION.when(TURNED_ON)
"""A flag that protects while it is false."""

ATTACHED_POLICY = PROTECTION.when(REPLACED) | PROTECTION.when(FIRST_SET, OVERRIDES_TAG).if_policy_exists()
"""A policy on a table, view or column. Even a first one can replace the policy that a tag brings."""

NETWORK_POLICY = PROTECTION.when(REPLACED, lockout=True) | PROTECTION.when(
    FIRST_SET, OVERRIDES_ACCOUNT, at_creation=True
)
"""The network policy of a user or an integration."""

ALLOWS = ACCESS | PROTECTION
"""The risks of the allow-list or block list of an integration."""
ALLOWED_ITEMS = ALLOWS.when(GAINS_ITEM, lockout=True)
ALLOWED_UNLESS_EMPTY = ALLOWS.when(WIDENS, lockout=True)
"""An allow-list that allows everything while it is empty."""
ALLOWED_URLS = ALLOWS.when(gains_item(prefix_covers), lockout=True)
BLOCKED_ITEMS = ALLOWS.when(LOSES_ITEM, lockout=True)
BLOCKED_URLS = ALLOWS.when(loses_item(prefix_covers), lockout=True)


def weaker(direction: Direction) -> Risks:
    """Return the risk of a setting of a security policy that protects less after a change in this direction."""
    return PROTECTION.when(direction, "which protects less", lockout=True)


ALLOWED_OR_ALL = weaker(gains_item(all_covers))
"""An allow-list of a security policy, which can be [ALL]."""

# --- Data and cost ---


def _is_known_to_rise(old: object, new: object) -> bool:
    before = number(old)
    after = number(new)
    return before is not None and after is not None and after > before


RETENTION = DATA.when(FALLS, "so older versions may leave Time Travel") | COST.when(
    Direction("rises", _is_known_to_rise), "which uses more storage"
)

DELETES_ROWS = DATA.because("which archives or deletes rows")

SERVERLESS = COST.when(IS_SET, "which uses serverless credits", at_creation=True)
SUSPENDED = COST.when(RESUMED, "so it is resumed")
"""A flag that suspends an object which only costs while it runs."""
PIPES_PAUSED = COST.when(RESUMED, "so loading is resumed", lockout=True)

IDLE_TIME = COST.when(LIMIT_RISES, lambda _old, new: "so it is never suspended" if new == 0 else "")
COST_LIMIT = COST.when(LIMIT_RISES, lambda _old, new: "which means no limit" if new == 0 else "")
HARDWARE = COST.because("which has another price")


def _refresh_rate(lag: object) -> float:
    seconds = parse_duration(lag) if lag and isinstance(lag, str) else None
    return 1 / seconds if seconds else -inf


def _run_rate(text: object) -> float | None:
    if not text:
        return -inf
    with suppress(ValueError):
        if isinstance(text, str) and isinstance(schedule := parse_schedule(text), Interval):
            return 1 / schedule.seconds
    return None


TARGET_LAG = COST.when(rises(_refresh_rate, "gets shorter"), "so it may be refreshed more often")
SCHEDULE = COST.when(rises(_run_rate, "may get more frequent"), "so it may run more often")

# --- Parameters ---

SAFEGUARD_PARAMETER = PROTECTION.when(replace(TURNED_OFF, is_stricter=lambda value, _: value is True), lockout=True)
"""A security parameter that protects while it is true. An inherited value is not known to be stricter."""

EXEMPTION_PARAMETER = PROTECTION.when(replace(TURNED_ON, is_stricter=lambda value, _: value is False), lockout=True)
"""A security parameter that protects while it is false."""

USER_PARAMETER_RISKS: Mapping[str, Risks] = {
    **dict.fromkeys(SESSION_PARAMETERS, HARMLESS),
    "CLIENT_SESSION_KEEP_ALIVE": EXEMPTION_PARAMETER,
    "ENABLE_UNREDACTED_QUERY_SYNTAX_ERROR": EXEMPTION_PARAMETER,
    "ENABLE_UNREDACTED_SECURE_OBJECT_ERROR": EXEMPTION_PARAMETER,
    "LOG_EVENT_LEVEL": HARMLESS,
    "PREVENT_UNLOAD_TO_INLINE_URL": SAFEGUARD_PARAMETER,
    "PREVENT_UNLOAD_TO_INTERNAL_STAGES": SAFEGUARD_PARAMETER,
    "S3_STAGE_VPCE_DNS_NAME": TRUSTS,
    "SEARCH_PATH": ACCESS.because("so a name in a statement may refer to another object"),
    "SIMULATED_DATA_SHARING_CONSUMER": ACCESS.because("so secure views may return the rows of another account"),
    "STATEMENT_TIMEOUT_IN_SECONDS": COST_LIMIT,
}
"""The risks of the parameters that a user, a task or the account can have."""
