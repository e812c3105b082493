"""Tests of the chart's PostgreSQL support."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial

import pytest

from freehold.api.resource import Domain
from freehold.postgres.api.cluster import CLUSTER
from freehold.postgres.api.common import CLUSTER_CLASSES, CLUSTERS, DATABASES, ROLES
from freehold.postgres.api.database import DATABASE
from freehold_devstack.base.processes import wait_until
from tests.harness.chart.manifests import POSTGRES_ENABLED, of_kind
from tests.harness.processes.apiserver import denial_message
from tests.harness.processes.chart import NAMESPACE
from tests.harness.processes.helm_release import GROUPS, READY_SECONDS, Release, service_account
from tests.integration.chart.helpers.rbac import (
    EDIT,
    EVENTS,
    LEASES,
    PODS,
    READ,
    baseline_permissions,
    freehold_verbs,
    peer_lease_permissions,
    permissions,
)

CHILD_PERMISSIONS = {
    (group, resource, verb)
    for group, resource in (
        ("", "secrets"),
        ("", "configmaps"),
        *((path.group, path.plural) for path in (*CLUSTER.child_types, *DATABASE.child_types)),
    )
    for verb in (*READ, "create", "patch", "delete")
} | {
    ("postgresql.cnpg.io", "clusters/status", "patch"),
    ("", "services", "get"),
    ("", "persistentvolumeclaims", "list"),
    ("batch", "jobs", "get"),
    *(("snapshot.storage.k8s.io", "volumesnapshots", verb) for verb in ("list", "delete")),
}
DISCOVERY = {
    *(("", "namespaces", verb) for verb in READ),
    *(("apiextensions.k8s.io", "customresourcedefinitions", verb) for verb in ("list", "watch")),
    *(
        ("apiextensions.k8s.io", f"customresourcedefinitions/{definition}", verb)
        for definition in (
            "claims.freehold.dev",
            *(each.crd_name for each in (CLUSTER_CLASSES, CLUSTERS, DATABASES, ROLES)),
        )
        for verb in READ
    ),
}


@pytest.fixture(scope="module")
def enabled(release: Release) -> Iterator[Release]:
    """Upgrade the release with the postgres controller, bound in the namespace `default`."""
    release.install(POSTGRES_ENABLED)
    yield release
    release.install()


def test_postgres_controller_has_exact_permissions(enabled: Release) -> None:
    expected = {
        NAMESPACE: EVENTS | LEASES | PODS | DISCOVERY,
        "kube-system": EVENTS | DISCOVERY,
        "default": EVENTS | CHILD_PERMISSIONS | DISCOVERY,
    }
    for namespace, expected_permissions in expected.items():
        granted = permissions(enabled, service_account("postgres"), namespace) - baseline_permissions(
            enabled, namespace
        )
        assert {each for each in granted if each[0] not in GROUPS} == expected_permissions | peer_lease_permissions(
            Domain.POSTGRES
        )
        freehold_granted = {(name, verb) for group, name, verb in granted if group in GROUPS}
        assert freehold_granted == {
            *(("claims", verb) for verb in (*READ, "create", "update", "delete")),
            *(
                (path.plural, verb)
                for path in (CLUSTER_CLASSES, CLUSTERS, DATABASES, ROLES)
                for verb in (*READ, "patch")
            ),
            *((f"{path.plural}/status", "patch") for path in (CLUSTER_CLASSES, CLUSTERS, DATABASES, ROLES)),
            *((f"{path.plural}/finalizers", "update") for path in (CLUSTERS, DATABASES, ROLES)),
        }


def test_postgres_controller_cannot_read_secrets_of_other_namespaces(enabled: Release) -> None:
    api = enabled.api(service_account("postgres"))
    wait_until(
        lambda: not denial_message(partial(api.get, "/api/v1/namespaces/default/secrets")), READY_SECONDS, "RBAC"
    )
    for path in "secrets", "namespaces/kube-system/secrets", f"namespaces/{NAMESPACE}/secrets/freehold-webhook":
        assert "is forbidden: User" in denial_message(partial(api.get, f"/api/v1/{path}"))


@pytest.mark.parametrize("component", ["account", "schema", "postgres", "webhook"])
def test_process_cannot_request_tokens_run_pods_or_change_rbac_and_admission(enabled: Release, component: str) -> None:
    admission = "/apis/admissionregistration.k8s.io/v1"
    for method, path in (
        ("POST", "/api/v1/namespaces/default/serviceaccounts/default/token"),
        ("POST", f"/api/v1/namespaces/{NAMESPACE}/serviceaccounts/freehold-account/token"),
        ("POST", "/api/v1/namespaces/kube-system/secrets"),
        ("POST", "/api/v1/namespaces/default/pods"),
        ("POST", "/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings"),
        ("PUT", f"{admission}/validatingwebhookconfigurations/other"),
        ("DELETE", f"{admission}/validatingadmissionpolicybindings/freehold-children"),
    ):
        request = partial(enabled.api(service_account(component)).request, method, path, {}, dryRun="All")
        assert "is forbidden: User" in denial_message(request), path


def test_editing_classes_requires_dedicated_role(enabled: Release) -> None:
    user = "platform"
    role = "freehold-postgresclusterclasses-edit"
    enabled.bind(user, role, user)
    assert freehold_verbs(permissions(enabled, user, "default"), CLUSTER_CLASSES.plural) == EDIT
    roles = of_kind(enabled.manifests(), "ClusterRole")
    for name in ("freehold-admin", "freehold-edit", "freehold-view"):
        [cluster_role] = (each for each in roles if each["metadata"]["name"] == name)
        verbs = {
            verb
            for rule in cluster_role["rules"]
            if CLUSTER_CLASSES.plural in rule["resources"]
            for verb in rule["verbs"]
        }
        assert verbs == READ


def test_service_binding_controller_can_discover_and_read_databases(enabled: Release) -> None:
    labels = enabled.get("crd", DATABASES.crd_name)["metadata"]["labels"]
    assert (labels["servicebinding.io/provisioned-service"], labels["app.kubernetes.io/name"]) == ("true", "freehold")
    role = enabled.get("clusterrole", "freehold-service-binding")
    assert role["metadata"]["labels"]["servicebinding.io/controller"] == "true"
    (rule,) = role["rules"]
    assert (rule["apiGroups"], rule["resources"], set(rule["verbs"])) == (
        [DATABASES.group],
        [DATABASES.plural, ROLES.plural],
        READ,
    )
