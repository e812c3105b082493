"""Request bodies of AdmissionReviews."""

from __future__ import annotations

from typing import Any

import orjson


def review_body(**request: Any) -> bytes:
    return orjson.dumps(
        {
            "apiVersion": "admission.k8s.io/v1",
            "kind": "AdmissionReview",
            "request": {
                "uid": "7",
                "kind": {"group": "snowflake.freehold.dev", "version": "v1alpha1", "kind": "Database"},
                "operation": "CREATE",
                "namespace": "a",
                "userInfo": {"username": "jane"},
                "object": {"metadata": {"name": "analytics"}},
                "oldObject": None,
                **request,
            },
        }
    )
