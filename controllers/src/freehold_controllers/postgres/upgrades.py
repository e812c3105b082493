from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from freehold.postgres.cluster_status import MajorUpgradeStatus
from freehold.postgres.versions import Upgrade

LONGEST = 10
"""Maximum number of major upgrades kept in the status."""


def history(
    before: Sequence[MajorUpgradeStatus], change: Upgrade | None, major: int | None, now: datetime
) -> tuple[MajorUpgradeStatus, ...]:
    """Return the major upgrade history after an observation.

    Args:
        before: Recorded upgrades, oldest first.
        upgrade: The pending upgrade, or None if the major version is unchanged.
        major: Major version of the data, or None if unknown.
    """
    *done, last = before or (None,)
    kept = tuple(each for each in done if each)
    if change is not None:
        return (*kept, *_going(last, change, now))[-LONGEST:]
    if last is None or last.phase == "Held":
        # A blocked upgrade is no longer requested.
        return kept
    if last.phase == "Upgrading" and str(major) == last.target_pg_version:
        last = last.model_copy(update={"phase": "Completed", "completed_at": now})
    return (*kept, last)


def _going(last: MajorUpgradeStatus | None, change: Upgrade, now: datetime) -> tuple[MajorUpgradeStatus, ...]:
    versions = (str(change.from_), str(change.to))
    same = last is not None and (last.source_pg_version, last.target_pg_version) == versions
    phase = "Held" if change.hold else "Upgrading"
    if last is not None and same and last.phase == phase:
        return (last,)
    new = MajorUpgradeStatus.model_validate(
        {
            "phase": phase,
            "sourcePgVersion": versions[0],
            "targetPgVersion": versions[1],
            "startedAt": None if change.hold else now,
        }
    )
    return (new,) if last is None or last.phase == "Held" else (last, new)
