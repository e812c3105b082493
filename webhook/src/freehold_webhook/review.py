"""Parse AdmissionReview requests (admission.k8s.io/v1) and build the responses."""

from __future__ import annotations

from dataclasses import dataclass, replace
from enum import Enum, StrEnum
from typing import Annotated, Any, Literal

import orjson
from pydantic import BaseModel, ConfigDict, Field, PlainValidator, ValidationError

from freehold.kube.objects import Object
from freehold.kube.text import shortened
from freehold.resolve import describe

API_VERSION = "admission.k8s.io/v1"

LONGEST = 1024
"""Size limit of a message or warning. The API server drops oversized warnings, and long messages go unread."""

Operation = Literal["CREATE", "UPDATE", "DELETE", "CONNECT"]


class MalformedReview(ValueError):
    """The body is not an AdmissionReview. An API server never sends such a request."""


@dataclass(frozen=True, slots=True)
class Request:
    """The request under review.

    Attributes:
        uid: UID of the review.
        sub_resource: Empty for the object itself.
        user: Name of the user who sent the request to the API server.
        dry_run: True if the webhook must not write anything.
        object: The object as it would be stored. None on DELETE.
        old: The currently stored object. None on CREATE.
    """

    uid: str
    operation: Operation
    group: str
    kind: str
    namespace: str
    sub_resource: str
    user: str
    dry_run: bool
    object: Object | None
    old: Object | None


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
class Verdict:
    """Result of an admission review.

    Attributes:
        cause: A `Cause`, or the reason from an allowlist check.
        message: Reason for the denial, or a description of the incomplete check.
    """

    outcome: Outcome
    cause: str = Cause.NONE
    message: str = ""
    warnings: tuple[str, ...] = ()

    def warn(self, *warnings: str) -> Verdict:
        """Return a copy with additional warnings, without duplicates."""
        return replace(self, warnings=tuple(dict.fromkeys((*self.warnings, *warnings)))) if warnings else self


ALLOWED = Verdict(Outcome.ALLOWED)


def denied(cause: str, message: str) -> Verdict:
    return Verdict(Outcome.DENIED, cause, message)


def undecided(cause: str, message: str) -> Verdict:
    return Verdict(Outcome.UNDECIDED, cause, message)


class _Wire(BaseModel):
    """Base of the wire models. Declared fields are checked strictly and all others are ignored."""

    model_config = ConfigDict(strict=True)


class _Metadata(_Wire):
    name: str = ""
    uid: str = ""
    annotations: dict[str, str] | None = None


class _Resource(_Wire):
    metadata: _Metadata = _Metadata()
    spec: dict[str, Any] | None = None


class _Kind(_Wire):
    group: str
    kind: str


class _User(_Wire):
    username: str = ""


def _stored(raw: Any) -> Object:
    _Resource.model_validate(raw)
    return Object(raw)


_Stored = Annotated[Object, PlainValidator(_stored)]
"""An object that is validated but kept as received, without copying."""


class _Request(_Wire):
    uid: str
    kind: _Kind
    operation: Operation
    namespace: str = ""
    sub_resource: str = Field(default="", alias="subResource")
    user: _User | None = Field(default=None, alias="userInfo")
    dry_run: bool | None = Field(default=None, alias="dryRun")
    object: _Stored | None = None
    old: _Stored | None = Field(default=None, alias="oldObject")


class _Review(_Wire):
    api_version: Literal["admission.k8s.io/v1"] = Field(alias="apiVersion")
    kind: Literal["AdmissionReview"]
    request: _Request


def read(body: bytes) -> Request:
    """Parse the request in an AdmissionReview.

    Raises:
        MalformedReview: The body is not an AdmissionReview.
    """
    try:
        request = _Review.model_validate(orjson.loads(body)).request
    except orjson.JSONDecodeError as error:
        raise MalformedReview(f"not JSON: {error}") from error
    except ValidationError as error:
        raise MalformedReview(f"not an AdmissionReview of {API_VERSION}: {describe(error)}") from error
    return Request(
        uid=request.uid,
        operation=request.operation,
        group=request.kind.group,
        kind=request.kind.kind,
        namespace=request.namespace,
        sub_resource=request.sub_resource,
        user=request.user.username if request.user else "",
        dry_run=bool(request.dry_run),
        object=request.object,
        old=request.old,
    )


def answer(request: Request, verdict: Verdict, *, strict: bool) -> bytes:
    """Return the AdmissionReview response as JSON. If `strict` is true, an undecided request is denied."""
    refusals, warnings = [], list(verdict.warnings)
    match verdict.outcome, strict:
        case Outcome.DENIED, _:
            refusals.append(verdict.message)
        case Outcome.UNDECIDED, True:
            refusals.append(f"{verdict.message}. This installation denies what can't be checked: try again")
        case Outcome.UNDECIDED, False:
            warnings.append(f"{verdict.message}. Freehold decides later: see the condition Ready")
    response: dict[str, Any] = {"uid": request.uid, "allowed": not refusals}
    if refusals:
        # Use 403, like RBAC. kubectl would retry a 409 and print a 422 as a schema violation.
        response["status"] = {"code": 403, "reason": "Forbidden", "message": _line(refusals[0])}
    if warnings:
        response["warnings"] = [_line(warning) for warning in warnings]
    return orjson.dumps({"apiVersion": API_VERSION, "kind": "AdmissionReview", "response": response})


def _line(text: str) -> str:
    """Reduce a string to one printable line. Warnings are sent in HTTP headers, and names may contain anything."""
    line = " ".join(text.split())
    printable = line if line.isprintable() else "".join(c if c.isprintable() else ascii(c)[1:-1] for c in line)
    return shortened(printable, LONGEST)
