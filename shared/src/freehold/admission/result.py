"""Findings of the admission checks, and the result of a request."""

from __future__ import annotations

from dataclasses import dataclass, replace
from enum import Enum, StrEnum


class Outcome(Enum):
    """Outcome of an admission request."""

    ALLOWED = "allowed"
    DENIED = "denied"
    UNDECIDED = "undecided"
    """A check could not be completed. The installation decides whether this admits or denies the request."""


class Cause(StrEnum):
    """Machine-readable reason why a request was denied or left undecided.

    Allowlist violations use the reasons from the allowlist checks. All reasons mean the same as in conditions.
    """

    NONE = ""
    CONFLICT = "ConflictDetected"
    IDENTITY_CHANGED = "IdentityChanged"
    IMMUTABLE_FIELD = "ImmutableField"
    INVALID = "ValidationFailed"
    DISABLED = "NotSupported"
    HOST = "HostNotAllowed"
    WORKLOAD_IDENTITY = "WorkloadIdentityNotAllowed"
    DEPENDENCY = "DependencyNotReady"
    UNREADABLE_SPEC = "UnreadableSpec"
    NO_ANSWER = "NoAnswer"
    FAULT = "InternalError"


@dataclass(frozen=True, slots=True)
class AdmissionResult:
    """Result of an admission review.

    Attributes:
        cause: A `Cause`, or the reason from an allowlist check.
        message: Reason for the denial, or a description of the incomplete check.
    """

    outcome: Outcome
    cause: str = Cause.NONE
    message: str = ""
    warnings: tuple[str, ...] = ()

    def with_warnings(self, *warnings: str) -> AdmissionResult:
        """Return a copy with additional warnings, without duplicates."""
        return replace(self, warnings=tuple(dict.fromkeys((*self.warnings, *warnings)))) if warnings else self


ALLOWED = AdmissionResult(Outcome.ALLOWED)


def denied(cause: str, message: str) -> AdmissionResult:
    return AdmissionResult(Outcome.DENIED, cause, message)


def undecided(cause: str, message: str) -> AdmissionResult:
    return AdmissionResult(Outcome.UNDECIDED, cause, message)
