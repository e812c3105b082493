from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from freehold.postgres.api.cluster import MajorUpgradeStatus
from freehold.postgres.api.versions import MajorVersionChange

MAX_UPGRADE_HISTORY = 10
"""Maximum number of major upgrades kept in the status."""


def update_upgrade_history(
    before: Sequence[MajorUpgradeStatus], upgrade: MajorVersionChange | None, major: int | None, now: datetime
) -> tuple[MajorUpgradeStatus, ...]:
    """Return the major upgrade history after an observation.

    Args:
        before: Recorded upgrades, oldest first.
        upgrade: The pending upgrade, or None if the major version is unchanged.
        major: Major version of the data, or None if unknown.
    """
    *earlier, last = before or (None,)
    kept = tuple(each for each in earlier if each)
    if upgrade is not None:
        return (*kept, *_latest_upgrade_entries(last, upgrade, now))[-MAX_UPGRADE_HISTORY:]
    if last is None or last.phase == "Held":
        # A blocked upgrade is no longer requested.
        return kept
    if last.phase == "Upgrading" and str(major) == last.target_pg_version:
        last = last.model_copy(update={"phase": "Completed", "completed_at": now})
    return (*kept, last)


def _latest_upgrade_entries(
    last: MajorUpgradeStatus | None, upgrade: MajorVersionChange, now: datetime
) -> tuple[MajorUpgradeStatus, ...]:
    version_pair = (str(upgrade.from_), str(upgrade.to))
    same = last is not None and (last.source_pg_version, last.target_pg_version) == version_pair
    phase = "Held" if upgrade.blocker else "Upgrading"
    if last is not None and same and last.phase == phase:
        return (last,)
    new = MajorUpgradeStatus.model_validate(
        {
            "phase": phase,
            "sourcePgVersion": version_pair[0],
            "targetPgVersion": version_pair[1],
            "startedAt": None if upgrade.blocker else now,
        }
    )
    return (new,) if last is None or last.phase == "Held" else (last, new)
