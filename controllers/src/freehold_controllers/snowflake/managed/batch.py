from __future__ import annotations

from collections.abc import Awaitable, Callable, Sequence
from dataclasses import replace
from typing import TypeVar

from freehold.api.reasons import Reason
from freehold.snowflake.client.errors import LoginFailed, OutcomeUnknown, SnowflakeError
from freehold_controllers.common.errors import ReconcileError

T = TypeVar("T")


async def run_all(operations: Sequence[Callable[[], Awaitable[T]]]) -> list[T]:
    """Run operations in order and continue after failures.

    One failing binding must not block the others, because it may depend on one of them. A failed login or an unknown
    outcome ends the run immediately.

    Raises:
        ReconcileError, SnowflakeError: The failure that `merge_failures` selects.
    """
    results: list[T] = []
    failures: list[ReconcileError | SnowflakeError] = []
    for operation in operations:
        try:
            results.append(await operation())
        except (LoginFailed, OutcomeUnknown):
            raise
        except (ReconcileError, SnowflakeError) as error:
            failures.append(error)
    if failures:
        raise merge_failures(failures)
    return results


def merge_failures(failures: Sequence[ReconcileError | SnowflakeError]) -> ReconcileError | SnowflakeError:
    """Return the failure to report, with the plans of all failures combined.

    This is the first real error or, if there is none, the first ReadOnly result, preferring one with a plan.
    """
    first = min(failures, key=_failure_rank)
    plan = tuple(each for failure in failures if isinstance(failure, ReconcileError) for each in failure.plan)
    return replace(first, plan=plan) if isinstance(first, ReconcileError) else first


def _failure_rank(failure: ReconcileError | SnowflakeError) -> int:
    if not isinstance(failure, ReconcileError) or failure.reason is not Reason.READ_ONLY:
        return 0
    return 1 if failure.plan else 2
