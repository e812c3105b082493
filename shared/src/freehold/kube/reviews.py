from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from freehold.kinds.resource import ResourceType
from freehold.kube.client import KubeClient

TOKEN_REVIEWS = ResourceType("authentication.k8s.io", "v1", "tokenreviews", "TokenReview", namespaced=False)
ACCESS_REVIEWS = ResourceType(
    "authorization.k8s.io", "v1", "subjectaccessreviews", "SubjectAccessReview", namespaced=False
)

AccessSubject = Mapping[str, Any]
"""The user, groups, uid and extra fields of a SubjectAccessReview."""


def service_account_subject(namespace: str, name: str) -> AccessSubject:
    """Return the subject of a service account. See "Authenticating" in the Kubernetes documentation."""
    groups = ["system:serviceaccounts", f"system:serviceaccounts:{namespace}", "system:authenticated"]
    return {"user": f"system:serviceaccount:{namespace}:{name}", "groups": groups}


async def authenticate_token(kube: KubeClient, token: str) -> AccessSubject | None:
    """Return the subject that a bearer token belongs to, or None if the token is invalid.

    Raises:
        ApiError: The TokenReview failed.
    """
    status = await _create_review(kube, TOKEN_REVIEWS, {"token": token})
    if not status.get("authenticated"):
        return None
    return {"user" if key == "username" else key: value for key, value in status["user"].items()}


async def is_authorized(kube: KubeClient, subject: AccessSubject, **request: str) -> bool:
    """Return True if the subject is authorized to make a request.

    Args:
        request: The verb, and either the path or the group, resource, subresource, namespace and name.

    Raises:
        ApiError: The SubjectAccessReview failed.
    """
    field = "nonResourceAttributes" if "path" in request else "resourceAttributes"
    return bool((await _create_review(kube, ACCESS_REVIEWS, {**subject, field: request})).get("allowed"))


async def _create_review(kube: KubeClient, path: ResourceType, spec: Mapping[str, Any]) -> Mapping[str, Any]:
    return (await kube.create(path, {"apiVersion": path.api_version, "kind": path.kind, "spec": spec})).status
