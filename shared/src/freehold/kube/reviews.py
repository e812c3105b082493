from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from freehold.kinds.resource import GroupResource
from freehold.kube.client import Kube

TOKEN_REVIEWS = GroupResource("authentication.k8s.io", "v1", "tokenreviews", "TokenReview", namespaced=False)
ACCESS_REVIEWS = GroupResource(
    "authorization.k8s.io", "v1", "subjectaccessreviews", "SubjectAccessReview", namespaced=False
)

Subject = Mapping[str, Any]
"""The user, groups, uid and extra fields of a SubjectAccessReview."""


def service_account(namespace: str, name: str) -> Subject:
    """Return the subject of a service account. See "Authenticating" in the Kubernetes documentation."""
    groups = ["system:serviceaccounts", f"system:serviceaccounts:{namespace}", "system:authenticated"]
    return {"user": f"system:serviceaccount:{namespace}:{name}", "groups": groups}


async def bearer(kube: Kube, token: str) -> Subject | None:
    """Return the subject that a bearer token belongs to, or None if the token is invalid.

    Raises:
        ApiError: The TokenReview failed.
    """
    status = await _review(kube, TOKEN_REVIEWS, {"token": token})
    if not status.get("authenticated"):
        return None
    return {"user" if key == "username" else key: value for key, value in status["user"].items()}


async def may(kube: Kube, subject: Subject, **request: str) -> bool:
    """Return True if the subject is authorized to make a request.

    Args:
        request: The verb, and either the path or the group, resource, subresource, namespace and name.

    Raises:
        ApiError: The SubjectAccessReview failed.
    """
    field = "nonResourceAttributes" if "path" in request else "resourceAttributes"
    return bool((await _review(kube, ACCESS_REVIEWS, {**subject, field: request})).get("allowed"))


async def _review(kube: Kube, path: GroupResource, spec: Mapping[str, Any]) -> Mapping[str, Any]:
    return (await kube.create(path, {"apiVersion": path.api_version, "kind": path.kind, "spec": spec})).status
