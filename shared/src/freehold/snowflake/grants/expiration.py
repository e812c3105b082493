"""The time at which a user's membership of an account role expires: `until` in a spec, `expires_on` in SHOW GRANTS.

Throughout, None is the expiration of a permanent membership, and is later than any time. Source: "Temporary role grants
to users" on the page "GRANT ROLE" of the Snowflake SQL reference.

`planner/grants/temporary.py` has the effect of these times on a rule.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from contextlib import suppress
from datetime import UTC, datetime
from typing import Any

from freehold.base.identifiers import InvalidName
from freehold.snowflake.grants.grant import Grantee

_TIME = re.compile(r"\d{4}-\d\d-\d\d[T ]\d\d:\d\d(:\d\d(\.\d+)?)? ?(?P<zone>Z|[+-]\d\d:\d\d)?")


def parse_until(text: str) -> datetime:
    """Return the value of an `until` field in UTC. Raises InvalidName unless it is a time with a zone."""
    match = _TIME.fullmatch(text)
    if match and not match["zone"]:
        raise InvalidName(f"{text!r} has no time zone; add Z for UTC, or an offset such as -05:00")
    if match:
        with suppress(ValueError, OverflowError):
            return _to_utc_seconds(datetime.fromisoformat(text))
    raise InvalidName(f"{text!r} is not a time; write the date, the time and the zone, as in 2027-01-08T17:00:00Z")


def _to_utc_seconds(time: datetime) -> datetime:
    """Drop the fraction of a second. UNTIL takes none, but a grant FOR INTERVAL may have one."""
    return time.astimezone(UTC).replace(microsecond=0)


def expires_on(row: Mapping[str, object]) -> datetime | None:
    """Return the expiration in a row of SHOW GRANTS TO USER or SHOW GRANTS OF ROLE."""
    time = row.get("expires_on")
    return _to_utc_seconds(time) if isinstance(time, datetime) else None


def is_later(first: datetime | None, second: datetime | None) -> bool:
    """Return True if the first expiration is after the second."""
    return second is not None and (first is None or first > second)


def has_passed(expiration: datetime | None, now: datetime) -> bool:
    """Return True if a membership with this expiration has ended."""
    return not is_later(expiration, now)


def longest(expirations: Iterable[datetime | None]) -> datetime | None:
    """Return the latest expiration. A user keeps a role while the grant of any grantor lasts."""
    times = []
    for expiration in expirations:
        if expiration is None:
            return None
        times.append(expiration)
    return max(times, default=None)


def declared_until(spec: Mapping[str, Any], grantee: Grantee) -> datetime | None:
    """Return the `until` that a stored spec has for a grantee. Raises InvalidName if it is no time."""
    if grantee.type != "USER":
        return None
    text = spec.get("until")
    for user in _temporary_users(spec):
        if (user.get("name"),) == grantee.parts:
            text = user.get("until")
    return None if text is None else parse_until(text)


def declared_expirations(spec: Mapping[str, Any]) -> dict[str, datetime]:
    """Return the `until` of each user in a stored spec, by the name of the user or of the reference to it.

    Raises InvalidName if one is no time.
    """
    if "until" in spec:
        return {spec.get("toUser") or spec["toUserRef"]["name"]: parse_until(spec["until"])}
    return {user["name"]: parse_until(user["until"]) for user in _temporary_users(spec)}


def _temporary_users(spec: Mapping[str, Any]) -> Iterable[Mapping[str, Any]]:
    return (spec.get("members") or {}).get("temporaryUsers") or ()
