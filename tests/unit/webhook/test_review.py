"""Tests for parsing and serializing AdmissionReview."""

from __future__ import annotations

from typing import Any

import orjson
import pytest

from freehold.admission.result import ALLOWED, AdmissionResult, Cause, denied, undecided
from freehold_webhook.review import MAX_MESSAGE_BYTES, AdmissionRequest, MalformedReview, build_response, parse_review
from tests.harness.fakes.admission_review import review_body


def response_for(result: AdmissionResult, *, strict: bool = False) -> dict[str, Any]:
    body = orjson.loads(build_response(parse_review(review_body()), result, strict=strict))
    assert (body["apiVersion"], body["kind"]) == ("admission.k8s.io/v1", "AdmissionReview")
    response: dict[str, Any] = body["response"]
    assert response["uid"] == "7"
    return response


def test_request_is_parsed() -> None:
    request = parse_review(review_body(dryRun=True))
    assert isinstance(request, AdmissionRequest)
    assert request.object is not None
    assert (request.operation, request.kind, request.namespace, request.object.name) == (
        "CREATE",
        "Database",
        "a",
        "analytics",
    )
    assert (request.user, request.dry_run, request.old) == ("jane", True, None)


@pytest.mark.parametrize(
    "body",
    [
        b"",
        b"{",
        b"[]",
        b"null",
        b"{}",
        orjson.dumps({"apiVersion": "admission.k8s.io/v1beta1", "kind": "AdmissionReview", "request": {}}),
        orjson.dumps({"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview"}),
        review_body(object="no object"),
        review_body(kind="Database"),
        review_body(kind={"group": 1, "kind": "Database"}),
        review_body(uid=7),
        review_body(operation="PATCH"),
        review_body(dryRun="no"),
        review_body(userInfo=[]),
        review_body(object=[]),
        review_body(object={"metadata": []}),
        review_body(object={"metadata": {"name": 1}}),
        review_body(object={"metadata": {"name": "x"}, "spec": "text"}),
        review_body(oldObject={"metadata": {"name": "x"}, "spec": [1]}),
        review_body().replace(b"analytics", rb"\ud800"),
    ],
)
def test_malformed_review_is_rejected(body: bytes) -> None:
    with pytest.raises(MalformedReview):
        parse_review(body)


def test_allowed_response_includes_warnings() -> None:
    assert response_for(ALLOWED.with_warnings("mind\nthe gap")) == {
        "uid": "7",
        "allowed": True,
        "warnings": ["mind the gap"],
    }


def test_denial_message_is_one_line() -> None:
    assert response_for(denied(Cause.CONFLICT, "no,\nnever")) == {
        "uid": "7",
        "allowed": False,
        "status": {"code": 403, "reason": "Forbidden", "message": "no, never"},
    }


def test_message_is_escaped_and_truncated() -> None:
    message = response_for(denied(Cause.INVALID, "no\0\x1b[31m\n" + "x" * 10_000))["status"]["message"]
    assert message.startswith("no\\x00\\x1b[31m xxx")
    assert len(message.encode()) <= MAX_MESSAGE_BYTES


def test_undecided_is_allowed_with_warning() -> None:
    response = response_for(undecided(Cause.API_SERVER_UNAVAILABLE, "not checked"))
    assert response["allowed"] is True
    assert response["warnings"] == ["not checked. The controller will check again; see the Ready condition."]


def test_undecided_is_denied_in_strict_mode() -> None:
    response = response_for(undecided(Cause.API_SERVER_UNAVAILABLE, "not checked"), strict=True)
    assert response["allowed"] is False
    assert response["status"]["message"].startswith(
        "not checked. Strict admission denies requests that cannot be checked"
    )


@pytest.mark.parametrize("strict", [False, True])
def test_strict_mode_does_not_change_definite_results(*, strict: bool) -> None:
    assert response_for(ALLOWED, strict=strict)["allowed"] is True
    assert response_for(denied(Cause.CONFLICT, "no"), strict=strict)["allowed"] is False
