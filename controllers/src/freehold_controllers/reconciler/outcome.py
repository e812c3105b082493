"""The error that ends a reconcile early, and the mapping of Snowflake and configuration errors to reasons."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from freehold.lifecycle.decision import Stop
from freehold.lifecycle.reasons import PASSING, Reason
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import ConfigurationError, LoginFailed, RoleNotGranted, SnowflakeError
from freehold_controllers.reconciler.status import DELETE_BLOCKED


class Stopped(Exception):
    """A reconcile cannot continue.

    Attributes:
        blocked: The reason and message to report in the status.
    """

    def __init__(self, stop: Stop) -> None:
        super().__init__(stop.message)
        self.stop = stop


def require(stop: Stop | None) -> None:
    """Raise `ReconcileError` unless `blocked` is None."""
    if stop is not None:
        raise Stopped(stop)


_REASONS: Mapping[ErrorClass, Reason] = {
    ErrorClass.TERMINAL: Reason.TERMINAL_ERROR,
    ErrorClass.SYNTAX: Reason.TERMINAL_ERROR,
    ErrorClass.UNSUPPORTED: Reason.TERMINAL_ERROR,
    ErrorClass.MISSING: Reason.DEPENDENCY_NOT_READY,
    ErrorClass.EXISTS: Reason.RESOURCE_ALREADY_EXISTS,
}
"""All other error classes map to the retryable reason ReconcileError."""

_BLOCKING = frozenset(
    {
        *(ErrorClass.TERMINAL, ErrorClass.SYNTAX, ErrorClass.UNSUPPORTED),
        *(ErrorClass.PERMISSION, ErrorClass.EXISTS, ErrorClass.CONFLICT),
    }
)
"""Error classes that block a DROP until a user intervenes."""

_PASSING = frozenset({ErrorClass.SESSION, ErrorClass.THROTTLED, ErrorClass.TRANSIENT})
"""Error classes that reveal nothing about the object, so the resource stays Ready."""

_SLOW = frozenset({ErrorClass.THROTTLED, ErrorClass.UNKNOWN})
"""Error classes for which an immediate retry does not help."""


def stop_for(error: SnowflakeError | ConfigurationError, subject: object, foreign: str | None = None) -> Stop:
    """Convert an error to the reason and message for a resource's status.

    Args:
        subject: The object, as named in the message.
        cross_namespace_provider: Name of the ProviderConfig if it is in another namespace. Login details such as its
            user and Secret are then hidden.
    """
    kind, trace = (error.error_class, error.trace) if isinstance(error, SnowflakeError) else (None, "")
    if isinstance(error, LoginFailed | ConfigurationError):
        reason, message = Reason(error.reason), str(error)
        if foreign:
            message, trace = f"ProviderConfig {foreign} can't be used now: ask who runs it", ""
    else:
        reason = _REASONS.get(error.error_class, Reason.RECONCILE_ERROR)
        message = f"{subject}: Snowflake says {error}"
    return Stop(
        reason,
        message,
        passing=kind in _PASSING,
        # Role grants in Snowflake cannot be watched, so retry.
        soon=isinstance(error, RoleNotGranted),
        slowly=kind in _SLOW,
        trace=trace,
    )


def deletion_stop_for(error: SnowflakeError | ConfigurationError, subject: object, foreign: str | None = None) -> Stop:
    """Convert an error as `blocked_by_error` does, for a resource that is being deleted."""
    blocks = isinstance(error, SnowflakeError) and error.error_class in _BLOCKING
    reason = Reason.DELETE_BLOCKED if blocks else Reason.DELETING
    stop = stop_for(error, subject, foreign)
    return replace(stop, reason=reason, soon=stop.soon or stop.reason in PASSING)


def undeletable(stop: Stop, *, read_only: bool) -> Stop:
    """Mark a failure as blocking deletion, and add a hint on how to abandon the object.

    The hint is omitted in ReadOnly mode, where finalizers are never removed.
    """
    message = f"not dropped yet: {stop.message}"
    if not read_only:
        message = (
            f"{message.removesuffix('.')}. To delete the resource and leave the object behind, set the annotation "
            'freehold.dev/abandon-on-delete: "true"'
        )
    return replace(stop, message=message, passing=False, condition=DELETE_BLOCKED)
