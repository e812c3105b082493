"""Errors of requests to the Kubernetes API server."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import orjson


class ApiError(Exception):
    """A failed API request, with the reason and details of its Status object.

    `status` is the HTTP status code, or 0 if there was no response. `retry_after` is in seconds.
    """

    def __init__(
        self,
        status: int,
        reason: str,
        message: str,
        details: Mapping[str, Any] | None = None,
        retry_after: float | None = None,
    ) -> None:
        super().__init__(message)
        self.status = status
        self.reason = reason
        self.message = message
        self.details = details or {}
        self.retry_after = retry_after

    def __str__(self) -> str:
        return f"{self.message} ({self.status} {self.reason})" if self.status else self.message


class Unauthorized(ApiError):
    """401: The credentials are invalid or expired."""


class Forbidden(ApiError):
    """403: RBAC or an admission policy denied the request."""


class NotFound(ApiError):
    """404: The object does not exist."""


class NotServed(ApiError):
    """404: The resource type is not currently served. Its objects may still exist."""


class AlreadyExists(ApiError):
    """409: An object with this name already exists."""


class Conflict(ApiError):
    """409: The object changed after it was read, or a precondition failed."""


class Gone(ApiError):
    """410: The resourceVersion or continue token is too old. List again."""


class Invalid(ApiError):
    """422: The object violates the schema or a validation rule."""


class TooManyRequests(ApiError):
    """429: The server throttled the request and did not process it."""


class Unavailable(ApiError):
    """No response, or a 5xx status. `unsent` is True if the request certainly did not reach the server."""

    unsent: bool = False


_ERROR_BY_STATUS: Mapping[int, type[ApiError]] = {
    401: Unauthorized,
    403: Forbidden,
    404: NotFound,
    409: Conflict,
    410: Gone,
    422: Invalid,
    429: TooManyRequests,
}


def error_from_response(status: int, body: bytes, retry_after: str | None = None) -> ApiError:
    """Return the exception for an error response, whose body is a Status object as JSON or any text."""
    status_object = _parse_status(body)
    message = status_object.get("message") or body[:1024].decode(errors="replace").strip() or f"HTTP status {status}"
    return _error_class(status, status_object)(
        status,
        status_object.get("reason") or "",
        message,
        status_object.get("details"),
        float(retry_after) if retry_after and retry_after.isdecimal() else None,
    )


def connection_error(cause: Exception, *, unsent: bool = False) -> Unavailable:
    """Return the exception for a request without a response. `unsent` means that it never reached the server."""
    error = Unavailable(0, "", f"cannot reach the API server: {str(cause) or type(cause).__name__}")
    error.unsent = unsent
    return error


def _error_class(status: int, status_object: Mapping[str, Any]) -> type[ApiError]:
    if status == 404 and not status_object:
        return NotServed
    if status == 409 and status_object.get("reason") == "AlreadyExists":
        return AlreadyExists
    if status >= 500:
        return Unavailable
    return _ERROR_BY_STATUS.get(status, ApiError)


def _parse_status(body: bytes) -> Mapping[str, Any]:
    try:
        status_object = orjson.loads(body)
    except orjson.JSONDecodeError:
        return {}
    return status_object if isinstance(status_object, dict) and status_object.get("kind") == "Status" else {}
