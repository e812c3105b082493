from __future__ import annotations

from datetime import datetime, timedelta

from freehold import confirmation
from freehold.kinds.account.providerconfig import CONFIRMED_UNTIL, DeletionSettings
from freehold.kube.objects import Object
from freehold.lifecycle.decision import Blocked
from freehold.lifecycle.reasons import Reason

_HOUR = timedelta(hours=1)


def hourly_drop_limit(config: Object) -> int | None:
    """Return the maximum number of drops per hour of objects that hold data, or None for no limit."""
    return DeletionSettings.model_validate(config.spec.get("deletion") or {}).max_per_hour


def check_drop_limit(config: Object, now: datetime, *, pending: int = 0) -> Blocked | None:
    """Return a blocker if the ProviderConfig's hourly drop limit is reached and not overridden, or None.

    Args:
        now: The API server's time.
        pending: Number of planned drops that precede this one.
    """
    limit, until = hourly_drop_limit(config), confirmation.deletions_confirmed_until(config.annotations)
    if limit is None or len(recent_drops(config, now)) + pending < limit or (until is not None and now < until):
        return None
    invalid_note = f" (it is {text!r} now)" if (text := confirmation.invalid_confirmation(config.annotations)) else ""
    rule = (
        f"no more than {limit} of the objects that hold data be dropped in an hour, and that many were. It goes on by "
        "itself when the hour has room again; to go on at once"
        if limit
        else "no object that holds data be dropped without a confirmation. To go on"
    )
    return Blocked(
        Reason.DELETE_BLOCKED,
        f"ProviderConfig {config.namespace}/{config.name} lets {rule}, set the annotation {CONFIRMED_UNTIL} of the "
        f"ProviderConfig to a time to come, as {confirmation.EXAMPLE_TIMESTAMP}{invalid_note}",
        retryable=True,
    )


def recent_drops(config: Object, now: datetime) -> list[datetime]:
    """Return the times of the drops in the past hour, oldest first."""
    times = map(datetime.fromisoformat, config.status.get("recentDrops") or ())
    return [each for each in times if now - each < _HOUR]
