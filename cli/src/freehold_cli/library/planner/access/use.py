"""Adds the recorded use of the nightly file to the losses of a plan. It sends no statement."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date
from functools import cache

from freehold_cli.library.account.nightly import Nightly
from freehold_cli.library.dry_run.changes import ObjectName
from freehold_cli.library.planner.access.grants import ChangedGrants
from freehold_cli.library.planning.lost_use import UseIndex, to_lost_uses
from freehold_cli.library.planning.output import AccessChange, LostUse, Risk


def with_uses(
    lines: Iterable[AccessChange], grants: ChangedGrants, nightly: Nightly, today: date
) -> list[AccessChange]:
    """Return the lines of one account with their uses. The record has the names before the plan's renames."""
    usage = nightly.file.usage if nightly.file else None
    if usage is None:
        return list(lines)
    users = (principal for principal in grants.affected if principal.type == "USER")
    recorded_names = {grants.display_principal(user).name: user.parts[0] for user in users}

    @cache
    def find_uses(user: str) -> list[LostUse]:
        found: list[LostUse] = []
        for use in usage.of_user(recorded_names[user]):
            current = grants.changes.to_current(ObjectName("SCHEMA", use.parts))
            found += to_lost_uses(user, current.parts if current else use.parts, use, today)
        return found

    @cache
    def index_uses(users: tuple[str, ...]) -> UseIndex:
        return UseIndex(use for user in users for use in find_uses(user))

    def add_uses(line: AccessChange) -> AccessChange:
        return replace(line, uses=index_uses(line.users).select(line.changed))

    return [add_uses(line) if line.risk is Risk.LOSES_ACCESS else line for line in lines]


def describe_unknown_use(lines: Sequence[AccessChange], nightly: Nightly) -> Iterator[str]:
    """Yield a warning for the losses whose use a valid file lacks. They must not look like unused access."""
    if nightly.file is None:
        return
    usage = nightly.file.usage
    lacking = usage.unknown if usage else "the nightly file was written without `--usage`"
    accounts = {line.account for line in lines if line.risk is Risk.LOSES_ACCESS and line.changed}
    for reason in sorted({nightly.of_account(key).problem or lacking for key in accounts} - {""}):
        yield f"the use of the access that is lost is not known: {reason}"
