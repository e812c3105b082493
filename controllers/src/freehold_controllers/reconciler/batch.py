from __future__ import annotations

from collections.abc import Awaitable, Callable, Sequence
from dataclasses import replace
from typing import TypeVar

from freehold.lifecycle.reasons import Reason
from freehold.snowflake.errors import LoginFailed, OutcomeUnknown, SnowflakeError
from freehold_controllers.reconciler.outcome import Stopped

T = TypeVar("T")


async def all_of(works: Sequence[Callable[[], Awaitable[T]]]) -> list[T]:
    """Run operations in order and continue after failures.

    One failing binding must not block the others, because it may depend on one of them. A failed login or an unknown
    outcome ends the run immediately.

    Raises:
        ReconcileError, SnowflakeError: The failure that `merge_failures` selects.
    """
    done: list[T] = []
    failures: list[Stopped | SnowflakeError] = []
    for work in works:
        try:
            done.append(await work())
        except (LoginFailed, OutcomeUnknown):
            raise
        except (Stopped, SnowflakeError) as error:
            failures.append(error)
    if failures:
        raise as_one(failures)
    return done


def as_one(failures: Sequence[Stopped | SnowflakeError]) -> Stopped | SnowflakeError:
    """Return the failure to report, with the plans of all failures combined.

    This is the first real error or, if there is none, the first ReadOnly result, preferring one with a plan.
    """
    first = min(failures, key=_weight)
    plan = tuple(each for failure in failures if isinstance(failure, Stopped) for each in failure.stop.plan)
    return Stopped(replace(first.stop, plan=plan)) if isinstance(first, Stopped) else first


def _weight(failure: Stopped | SnowflakeError) -> int:
    if not isinstance(failure, Stopped) or failure.stop.reason is not Reason.READ_ONLY:
        return 0
    return 1 if failure.stop.plan else 2
