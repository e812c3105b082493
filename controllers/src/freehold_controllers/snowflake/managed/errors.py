"""Mapping of Snowflake and configuration errors to reasons."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from freehold.api.reasons import RETRYABLE, Blocked, Reason
from freehold.snowflake.client.error_codes import ErrorClass
from freehold.snowflake.client.errors import ConfigurationError, LoginFailed, RoleNotGranted, SnowflakeError
from freehold_controllers.common.status import DELETE_BLOCKED

_REASON_BY_ERROR_CLASS: Mapping[ErrorClass, Reason] = {
    ErrorClass.TERMINAL: Reason.TERMINAL_ERROR,
    ErrorClass.SYNTAX: Reason.TERMINAL_ERROR,
    ErrorClass.UNSUPPORTED: Reason.TERMINAL_ERROR,
    ErrorClass.MISSING: Reason.DEPENDENCY_NOT_READY,
    ErrorClass.EXISTS: Reason.RESOURCE_ALREADY_EXISTS,
}
"""All other error classes map to the retryable reason ReconcileError."""

_BLOCKS_DELETION = frozenset(
    {
        *(ErrorClass.TERMINAL, ErrorClass.SYNTAX, ErrorClass.UNSUPPORTED),
        *(ErrorClass.PERMISSION, ErrorClass.EXISTS, ErrorClass.CONFLICT),
    }
)
"""Error classes that block a DROP until a user intervenes."""

_KEEPS_READY = frozenset({ErrorClass.SESSION, ErrorClass.THROTTLED, ErrorClass.TRANSIENT})
"""Error classes that reveal nothing about the object, so the resource stays Ready."""

_DELAYS_FIRST_RETRY = frozenset({ErrorClass.THROTTLED, ErrorClass.UNKNOWN})
"""Error classes for which an immediate retry does not help."""


def blocked_by_error(
    error: SnowflakeError | ConfigurationError, subject: object, cross_namespace_provider: str | None = None
) -> Blocked:
    """Convert an error to the reason and message for a resource's status.

    Args:
        subject: The object, as named in the message.
        cross_namespace_provider: Name of the ProviderConfig if it is in another namespace. Login details such as its
            user and Secret are then hidden.
    """
    error_class, trace = (error.error_class, error.trace) if isinstance(error, SnowflakeError) else (None, "")
    if isinstance(error, LoginFailed | ConfigurationError):
        reason, message = Reason(error.reason), str(error)
        if cross_namespace_provider:
            message, trace = f"ProviderConfig {cross_namespace_provider} can't be used now: ask who runs it", ""
    else:
        reason = _REASON_BY_ERROR_CLASS.get(error.error_class, Reason.RECONCILE_ERROR)
        message = f"{subject}: Snowflake says {error}"
    return Blocked(
        reason,
        message,
        keeps_ready=error_class in _KEEPS_READY,
        # Role grants in Snowflake cannot be watched, so retry.
        retryable=isinstance(error, RoleNotGranted),
        delay_first_retry=error_class in _DELAYS_FIRST_RETRY,
        trace=trace,
    )


def deletion_blocked_by_error(
    error: SnowflakeError | ConfigurationError, subject: object, cross_namespace_provider: str | None = None
) -> Blocked:
    """Convert an error as `blocked_by_error` does, for a resource that is being deleted."""
    blocks = isinstance(error, SnowflakeError) and error.error_class in _BLOCKS_DELETION
    reason = Reason.DELETE_BLOCKED if blocks else Reason.DELETING
    blocked = blocked_by_error(error, subject, cross_namespace_provider)
    return replace(blocked, reason=reason, retryable=blocked.retryable or blocked.reason in RETRYABLE)


def deletion_blocked(blocked: Blocked, *, read_only: bool) -> Blocked:
    """Mark a failure as blocking deletion, and add a hint on how to abandon the object.

    The hint is omitted in ReadOnly mode, where finalizers are never removed.
    """
    message = f"not dropped yet: {blocked.message}"
    if not read_only:
        message = (
            f"{message.removesuffix('.')}. To delete the resource and leave the object behind, set the annotation "
            'freehold.dev/abandon-on-delete: "true"'
        )
    return replace(blocked, message=message, keeps_ready=False, condition=DELETE_BLOCKED)
