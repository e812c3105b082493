"""The expected and the actual permissions of the chart's service accounts."""

from __future__ import annotations

from freehold.api.resource import Domain
from tests.harness.processes.chart import NAMESPACE
from tests.harness.processes.helm_release import GROUPS, Release

READ = {"get", "list", "watch"}
EDIT = {"create", "update", "patch", "delete", "deletecollection"}
EVENTS = {("events.k8s.io", "events", verb) for verb in ("create", "patch")}
LEASES = {("coordination.k8s.io", "leases", verb) for verb in ("get", "list", "watch", "create", "update", "delete")}
PODS = {("", "pods", verb) for verb in ("list", "watch")}

Permission = tuple[str, str, str]
"""API group, resource (`resource/name` if the rule names an object) and verb."""


def peer_lease_permissions(domain: Domain) -> set[Permission]:
    """Return the permission that a controller needs to detect other releases."""
    return {("coordination.k8s.io", f"leases/freehold-{domain.value}", "list")}


def permissions(release: Release, user: str, namespace: str) -> set[Permission]:
    """Return a user's permissions in a namespace, including cluster-wide permissions."""
    return {
        (group, f"{resource}/{name}" if name else resource, verb)
        for rule in release.rules(user, namespace)
        for group in rule["apiGroups"]
        for resource in rule["resources"]
        for name in rule.get("resourceNames") or [""]
        for verb in rule["verbs"]
    }


def freehold_verbs(granted: set[Permission], resource: str) -> set[str]:
    """Return the verbs granted on a resource in Freehold's API groups."""
    return {verb for group, name, verb in granted if group in GROUPS and name == resource}


def baseline_permissions(release: Release, namespace: str) -> set[Permission]:
    """Return the permissions that every service account has."""
    return permissions(release, f"system:serviceaccount:{NAMESPACE}:default", namespace)
