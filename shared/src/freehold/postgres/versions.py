"""PostgreSQL versions, image references and the rules for major version upgrades."""

from __future__ import annotations

from dataclasses import dataclass
from enum import Enum

OLDEST = 14
"""Oldest major version that CloudNativePG supports."""


def parse(version: str) -> tuple[int, ...]:
    """Return (major,) or (major, minor)."""
    return tuple(int(each) for each in version.split("."))


def major(version: str) -> int:
    """Return the major version."""
    return parse(version)[0]


def fault(version: str) -> str | None:
    """Return an error if the version is unsupported, otherwise None."""
    if major(version) < OLDEST:
        return f"{version} is older than what CloudNativePG runs: use {OLDEST} or newer"
    return None


class Hold(Enum):
    """Reason a major version change is blocked. The values are condition reasons."""

    DOWNGRADE = "MajorDowngradeUnsupported"
    NOT_ALLOWED = "MajorUpgradeConfigRequired"
    TOO_FAR = "MajorUpgradeTooFar"


@dataclass(frozen=True, slots=True)
class Upgrade:
    """A requested change of the major version.

    Attributes:
        from_: Major version of the data.
        to: Major version in the spec.
        blocker: Reason the change is blocked, or None if it proceeds.
    """

    from_: int
    to: int
    hold: Hold | None

    def __str__(self) -> str:
        match self.hold:
            case None:
                return f"PostgreSQL {self.from_} is upgraded to {self.to}; all servers stop meanwhile"
            case Hold.DOWNGRADE:
                remedy = f"set postgresVersion to {self.from_} or newer; data can't go back"
            case Hold.NOT_ALLOWED:
                remedy = "set postgresMajorUpgradeConfig.allow to true, which stops all servers for the upgrade"
            case Hold.TOO_FAR:
                remedy = f"set postgresVersion to {self.from_ + 1} first; one major version at a time"
        return f"PostgreSQL stays at {self.from_}, and isn't made {self.to}: {remedy}"


def upgrade(live: int | None, wanted: int, *, allowed: bool) -> Upgrade | None:
    """Return the major version change, or None if the version is unchanged or there is no data yet.

    Args:
        current: Major version of the data, or None if there is no data.
        allowed: True if the spec allows major upgrades.
    """
    if live is None or live == wanted:
        return None
    if wanted < live:
        return Upgrade(live, wanted, Hold.DOWNGRADE)
    if not allowed:
        return Upgrade(live, wanted, Hold.NOT_ALLOWED)
    return Upgrade(live, wanted, Hold.TOO_FAR if wanted > live + 1 else None)
