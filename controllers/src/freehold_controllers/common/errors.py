"""The error that ends a reconcile, or one step of it, and is reported in the resource's status."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Self

from freehold.api.reasons import Blocked


class ReconcileError(Blocked, Exception):
    """A `Blocked` that can be raised. Pure code returns `Blocked`, and the controllers raise this."""

    def __str__(self) -> str:
        return self.message

    @classmethod
    def of(cls, blocked: Blocked) -> Self:
        """Return the error that reports `blocked`."""
        return cls(**vars(blocked))

    @classmethod
    def combine(cls, errors: Sequence[ReconcileError]) -> Self:
        """Merge several errors into one with the reason of the first."""
        retryable, waiting = any(each.retryable for each in errors), all(each.waiting for each in errors)
        return cls(errors[0].reason, "; ".join(map(str, errors)), retryable=retryable, waiting=waiting)


def raise_if_blocked(blocked: Blocked | None) -> None:
    """Raise `ReconcileError` unless `blocked` is None."""
    if blocked is not None:
        raise ReconcileError.of(blocked)
