"""Tests that each process and user role has exactly the required permissions, as reported by the API server."""

from __future__ import annotations

from functools import partial
from itertools import product

import pytest

from freehold.kinds.kind import Domain
from freehold.kinds.resources import DECLARED_KINDS, RESOURCES
from freehold.postgres.common import POSTGRES_GROUP
from freehold_devstack.processes import until
from tests.harness.apiserver import refusal
from tests.harness.chart import NAMESPACE
from tests.integration.chart.release import CLAIMS, GROUPS, Release, service_account

READ = {"get", "list", "watch"}
EDIT = {"create", "update", "patch", "delete", "deletecollection"}
NAMESPACE_LABELS = {("", "namespaces", "get")}
NAMESPACES = {("", "namespaces", verb) for verb in READ}
EVENTS = {("events.k8s.io", "events", verb) for verb in ("create", "patch")}
LEASES = {("coordination.k8s.io", "leases", verb) for verb in ("get", "list", "watch", "create", "update", "delete")}
SECRETS = {("", "secrets", verb) for verb in (*READ, "patch")} | {
    ("rbac.authorization.k8s.io", "rolebindings/freehold-secrets", verb) for verb in ("get", "patch")
}
OWN_CONFIGURATION = {("admissionregistration.k8s.io", "validatingwebhookconfigurations/freehold", "get")}

DECLARABLE = {each.path.plural for each in RESOURCES} - {"claims"}

AGGREGATED_SECONDS = 30.0

Permission = tuple[str, str, str]
"""API group, resource (`resource/name` if the rule names an object) and verb."""


def definitions(domain: Domain) -> set[Permission]:
    """Return a controller's permissions on Freehold's CRDs.

    A controller watches the CRDs to avoid drops while one is being deleted and to notice when it is recreated.
    """
    foreign = () if domain is Domain.ACCOUNT else (POSTGRES_GROUP,)
    return {
        ("apiextensions.k8s.io", f"customresourcedefinitions/{resource.path.crd_name}", verb)
        for resource in RESOURCES
        for verb in READ
        if resource.path.group not in foreign
    }


def elsewhere_leased(domain: Domain) -> set[Permission]:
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


def of_ours(granted: set[Permission], resource: str) -> set[str]:
    """Return the verbs granted on a resource in Freehold's API groups."""
    return {verb for group, name, verb in granted if group in GROUPS and name == resource}


def on_our_kinds(release: Release, user: str, namespace: str) -> set[tuple[str, str]]:
    """Return a user's (resource, verb) pairs in Freehold's API groups."""
    return {(name, verb) for group, name, verb in permissions(release, user, namespace) if group in GROUPS}


def anybodys(release: Release, namespace: str) -> set[Permission]:
    """Return the permissions that every service account has."""
    return permissions(release, f"system:serviceaccount:{NAMESPACE}:default", namespace)


@pytest.mark.parametrize(
    ("component", "here", "elsewhere"),
    [
        ("webhook", NAMESPACE_LABELS | OWN_CONFIGURATION, NAMESPACE_LABELS | OWN_CONFIGURATION),
        *(
            (
                domain.value,
                NAMESPACES | EVENTS | LEASES | SECRETS | definitions(domain) | elsewhere_leased(domain),
                NAMESPACES | EVENTS | definitions(domain) | elsewhere_leased(domain),
            )
            for domain in (Domain.ACCOUNT, Domain.SCHEMA)
        ),
    ],
)
def test_process_has_exact_permissions_outside_freehold_groups(
    release: Release, component: str, here: set[Permission], elsewhere: set[Permission]
) -> None:
    for namespace, expected in ((NAMESPACE, here), ("default", elsewhere)):
        granted = permissions(release, service_account(component), namespace) - anybodys(release, namespace)
        assert {each for each in granted if each[0] not in GROUPS} == expected


@pytest.mark.parametrize(
    ("component", "resource", "expected"),
    [
        ("webhook", "claims", {"get", "create", "update", "delete"}),
        ("webhook", "databases", READ),
        ("webhook", "databases/status", set()),
        ("account", "claims", READ | {"create", "update", "delete"}),
        ("account", "databases", READ | {"patch"}),
        ("account", "databases/status", {"patch"}),
        ("account", "providerconfigs/status", {"patch"}),
        ("account", "schemas", READ),
        ("account", "schemas/status", set()),
        ("schema", "schemas", READ | {"patch"}),
        ("schema", "schemas/status", {"patch"}),
        ("schema", "warehouses", READ),
        ("schema", "warehouses/status", set()),
        ("schema", "providerconfigs/status", {"patch"}),
        ("account", "postgresclusters", READ),
        ("schema", "postgresclusters", set()),
        ("webhook", "postgresclusterclasses", {"get"}),
    ],
)
def test_process_has_exact_permissions_on_freehold_resources(
    release: Release, component: str, resource: str, expected: set[str]
) -> None:
    assert of_ours(permissions(release, service_account(component), "default"), resource) == expected


@pytest.mark.parametrize("component", ["webhook", "account", "schema"])
def test_process_can_only_write_claims_and_its_own_domain(release: Release, component: str) -> None:
    own = {each.resource.path.plural for each in DECLARED_KINDS.values() if each.domain.value == component}
    shared = {
        "webhook": (),
        "account": ("providerconfigs", "providerconfigs/status"),
        "schema": ("providerconfigs/status",),
    }
    patched = {*own, *(f"{each}/status" for each in own), *shared[component]}
    beyond_reading = on_our_kinds(release, service_account(component), NAMESPACE).difference(
        product({*DECLARABLE, "claims"}, READ)
    )
    assert beyond_reading == {*product(patched, ["patch"]), *product(["claims"], ["create", "update", "delete"])}
    for path in "/api/v1/namespaces/kube-system/secrets", "/metrics":
        assert "forbidden: User" in refusal(partial(release.api(service_account(component)).get, path))


def test_role_binding_grants_secret_access_in_namespace(release: Release) -> None:
    release.create("v1", "Namespace", "tenant")
    release.bind("freehold-secrets", "freehold-secrets", service_account("account"), "tenant")
    assert permissions(release, service_account("account"), "tenant") >= SECRETS


TEAM = "team"


@pytest.fixture(scope="module")
def team(release: Release) -> Release:
    """Create a namespace with the users `view`, `edit` and `admin`, each bound to the built-in role of that name."""
    release.create("v1", "Namespace", TEAM)
    for role in ("view", "edit", "admin"):
        release.bind(role, role, role, TEAM)

    def aggregated() -> bool:
        """Return whether the controller manager has aggregated Freehold's rules into the built-in roles."""
        least = {"view": READ, "edit": EDIT, "admin": EDIT}
        return all(of_ours(permissions(release, user, TEAM), "databases") >= verbs for user, verbs in least.items())

    until(aggregated, AGGREGATED_SECONDS, "our rules to be part of the built-in roles")
    return release


@pytest.mark.parametrize("role", ["view", "edit", "admin"])
def test_builtin_and_freehold_roles_grant_exact_permissions_in_namespace(team: Release, role: str) -> None:
    ours = f"freehold-{role}"
    team.bind(ours, ours, ours, TEAM)
    edited = set() if role == "view" else DECLARABLE - {"sqlstatements", "postgresclusterclasses"}
    for user in role, ours:
        assert on_our_kinds(team, user, TEAM) == {*product(DECLARABLE, READ), *product(edited, EDIT)}
        assert not on_our_kinds(team, user, "default")


@pytest.mark.parametrize("user", ["view", "edit", "admin"])
@pytest.mark.parametrize("resource", ["claims", "databases/status", "providerconfigs/status"])
def test_namespace_roles_cannot_access_claims_or_status(team: Release, user: str, resource: str) -> None:
    assert not of_ours(permissions(team, user, TEAM), resource)


def test_editor_can_write_and_viewer_can_only_read(team: Release) -> None:
    database = {
        "apiVersion": "snowflake.freehold.dev/v1alpha1",
        "kind": "Database",
        "metadata": {"name": "edited", "namespace": TEAM},
        "spec": {"name": "EDITED"},
    }
    editor, viewer = team.api("edit"), team.api("view")
    databases = f"/apis/{database['apiVersion']}/namespaces/{TEAM}/databases"
    editor.create(database)
    assert "edited" in [each["metadata"]["name"] for each in viewer.items(databases)]
    path, label = f"{databases}/edited", {"metadata": {"labels": {"seen": "yes"}}}
    refusals = [
        refusal(lambda: viewer.patch(path, label)),
        refusal(lambda: editor.patch(f"{path}/status", {"status": {"observedGeneration": 1}})),
        refusal(lambda: editor.items(CLAIMS)),
    ]
    assert all("is forbidden: User" in refused for refused in refusals)
    editor.patch(path, label)
    editor.delete(path)


@pytest.mark.parametrize(("role", "expected"), [("claims-view", READ), ("claims-admin", READ | {"delete"})])
def test_claim_roles_grant_exact_verbs(release: Release, role: str, expected: set[str]) -> None:
    release.bind(role, f"freehold-{role}", role)
    assert of_ours(permissions(release, role, "default"), "claims") == expected
