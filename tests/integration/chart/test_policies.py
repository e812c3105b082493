"""Tests of the admission policies that protect claims, verified accounts and Leases regardless of RBAC."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import partial
from typing import Any

import pytest

from freehold.kinds.kind import Domain
from freehold_devstack.api import Api, Manifest
from freehold_devstack.processes import until
from tests.harness.apiserver import refusal
from tests.integration.chart.release import CLAIMS, RBAC, READY_SECONDS, WITH_CRDS, Release, service_account

ADMINISTRATOR = "alice"
EDITOR = "eve"
BACKUP = "system:serviceaccount:velero:velero"
COLLECTOR = "system:serviceaccount:kube-system:generic-garbage-collector"
WEBHOOK = service_account("webhook")
ACCOUNT = service_account("account")
SCHEMA = service_account("schema")
OTHER_ACCOUNT = "system:serviceaccount:other:other-freehold-account"

EVIDENCE = {"how": "created", "createdOn": "2026-01-01T00:00:00.000Z", "role": "R", "time": "2026-01-01T00:00:00Z"}
PARTS = {
    "evidence": EVIDENCE,
    "mark": {"attempt": 1, "outcome": "sent", "since": "2026-01-01T00:00:00Z"},
    "intent": {"statement": "DROP", "createdOn": "2026-01-01T00:00:00.000Z"},
}
HOLDER = {"group": "snowflake.freehold.dev", "kind": "Database", "namespace": "a", "name": "raw", "uid": "1"}
OTHER = HOLDER | {"namespace": "b", "since": "2026-01-01T00:00:00Z"}

ALONE = "claims are written by Freehold alone"
CLAIM = f"{CLAIMS}/{'a' * 52}"
PROVIDERS = "/apis/snowflake.freehold.dev/v1alpha1/namespaces/default/providerconfigs"
PROVEN = f"{PROVIDERS}/proven"


def claim(**parts: object) -> dict[str, Any]:
    identity = {"account": {"key": "R.L", "name": "O.A"}, "namespaceClass": "DATABASE", "fqn": '"RAW"'}
    return {
        "apiVersion": "freehold.dev/v1alpha1",
        "kind": "Claim",
        "metadata": {"name": "a" * 52},
        "spec": {"identity": identity, "holder": HOLDER, **parts},
    }


@pytest.fixture(autouse=True, scope="module")
def users(release: Release) -> None:
    """Create a cluster administrator and a user who can create and edit any resource."""
    release.bind(ADMINISTRATOR, "cluster-admin", ADMINISTRATOR)
    rule = {"apiGroups": ["*"], "resources": ["*"], "verbs": ["get", "list", "watch", "create", "update", "patch"]}
    release.create(f"{RBAC}/v1", "ClusterRole", "edit-everything", rules=[rule])
    release.bind(EDITOR, "edit-everything", EDITOR)
    dry_run = partial(release.api(ADMINISTRATOR).create, claim(), dryRun="All")
    until(lambda: bool(refusal(dry_run)), READY_SECONDS, "the policies to take effect")


@pytest.fixture
def clean(release: Release) -> Iterator[None]:
    yield
    release.api().delete(CLAIMS)


def created(release: Release, user: str, manifest: Manifest, **query: str) -> str:
    """Create an object as `user`. Like all helpers here, return the denial message or an empty string."""
    return refusal(lambda: release.api(user).create(manifest, **query))


def patched(release: Release, user: str, changes: Manifest, path: str = CLAIM) -> str:
    return refusal(lambda: release.api(user).patch(path, changes))


def replaced(release: Release, user: str, change: dict[str, Any], path: str = CLAIM) -> str:
    """Replace an object with changed spec fields. A value of None removes the field."""
    manifest = release.api().request("GET", path).json()
    manifest["spec"] = {key: value for key, value in (manifest["spec"] | change).items() if value is not None}
    return refusal(lambda: release.api(user).request("PUT", path, manifest, fieldValidation="Strict"))


@pytest.mark.usefixtures("clean")
@pytest.mark.parametrize("user", [ADMINISTRATOR, EDITOR])
@pytest.mark.parametrize("verb", [Api.create, Api.apply])
def test_users_cannot_create_claims(release: Release, user: str, verb: Callable[[Api, Manifest], object]) -> None:
    assert ALONE in refusal(lambda: verb(release.api(user), claim()))


@pytest.mark.usefixtures("clean")
@pytest.mark.parametrize("user", [ADMINISTRATOR, EDITOR])
@pytest.mark.parametrize(
    "change", [*({part: PARTS[part]} for part in PARTS), {"holder": OTHER}], ids=[*PARTS, "holder"]
)
def test_users_cannot_modify_claims(release: Release, user: str, change: dict[str, Any]) -> None:
    assert not created(release, ACCOUNT, claim())
    assert ALONE in replaced(release, user, change)
    assert ALONE in patched(release, user, {"spec": change})


@pytest.mark.usefixtures("clean")
@pytest.mark.parametrize("metadata", [{"labels": {"freehold.dev/holder": "x"}}, {"finalizers": ["example.com/hold"]}])
def test_users_cannot_set_claim_labels_or_finalizers(release: Release, metadata: Manifest) -> None:
    assert not created(release, ACCOUNT, claim())
    assert ALONE in patched(release, EDITOR, {"metadata": metadata})


def test_foreground_deletion_of_claim_completes(release: Release) -> None:
    assert not created(release, ACCOUNT, claim(**PARTS))
    release.api(ADMINISTRATOR).delete(CLAIM, propagationPolicy="Foreground")
    until(lambda: release.api().get(CLAIM) is None, 60, "the claim to be gone")


@pytest.mark.usefixtures("clean")
def test_garbage_collector_cannot_change_claim_spec(release: Release) -> None:
    assert not created(release, ACCOUNT, claim())
    release.bind("collector", "cluster-admin", COLLECTOR)
    try:
        assert not replaced(release, COLLECTOR, {})
        assert ALONE in replaced(release, COLLECTOR, {"evidence": EVIDENCE})
    finally:
        release.api().delete(f"/apis/{RBAC}/v1/clusterrolebindings/collector")


@pytest.mark.usefixtures("clean")
def test_claim_restorer_can_create_but_not_modify_claims(release: Release) -> None:
    release.bind("velero", "cluster-admin", BACKUP)
    assert ALONE in created(release, BACKUP, claim(**PARTS))
    release.install(f"claimRestorers={{{BACKUP}}}")
    try:
        until(lambda: not created(release, BACKUP, claim(**PARTS)), 15.0, "claims to be restorable")
        assert ALONE in replaced(release, BACKUP, {"holder": OTHER})
        assert not patched(release, BACKUP, {"metadata": {"managedFields": [{}]}})
        assert ALONE in patched(release, BACKUP, {"metadata": {"labels": {"a": "b"}}})
    finally:
        release.install()


@pytest.mark.parametrize("domain", Domain)
def test_tenant_cannot_write_release_lease(release: Release, domain: Domain) -> None:
    def lease(name: str) -> dict[str, Any]:
        metadata = {"name": name, "namespace": "default"}
        return {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": metadata}

    tenant, taken = f"tenant-of-{domain.value}", lease(f"freehold-{domain.value}")
    rule = {"apiGroups": ["coordination.k8s.io"], "resources": ["leases"], "verbs": ["*"]}
    release.create(f"{RBAC}/v1", "ClusterRole", tenant, rules=[rule])
    release.bind(tenant, tenant, tenant, "default")
    assert not created(release, tenant, lease("own"), dryRun="All")
    assert "would stop Freehold" in created(release, tenant, taken)
    assert not created(release, ADMINISTRATOR, taken)
    path = f"/apis/coordination.k8s.io/v1/namespaces/default/leases/freehold-{domain.value}"
    assert "would stop Freehold" in replaced(release, tenant, {"holderIdentity": "x"}, path)
    release.api(tenant).delete(path)


@pytest.mark.usefixtures("clean")
def test_administrator_can_delete_claim(release: Release) -> None:
    assert not created(release, ACCOUNT, claim(**PARTS))
    release.api(ADMINISTRATOR).delete(CLAIM)


@pytest.mark.usefixtures("clean")
def test_releases_listed_in_other_releases_share_claims(release: Release) -> None:
    other = replace(release, name="other", namespace="other")
    release.install(WITH_CRDS, "otherReleases={other/other-freehold}")
    other.install("watchNamespaces={team-a}", "otherReleases={freehold/freehold}")
    try:
        until(
            lambda: not created(release, OTHER_ACCOUNT, claim(**PARTS)),
            15.0,
            "a claim of the other",
        )
        assert not replaced(release, SCHEMA, {"intent": None})
        assert ALONE in replaced(release, ADMINISTRATOR, {"evidence": None})
    finally:
        other.uninstall()
        release.install()


@pytest.mark.usefixtures("clean")
@pytest.mark.parametrize("controller", [ACCOUNT, SCHEMA])
def test_controller_can_set_and_clear_protected_fields(release: Release, controller: str) -> None:
    assert not created(release, controller, claim())
    assert not replaced(release, controller, PARTS)
    assert not replaced(release, controller, dict.fromkeys(PARTS))


@pytest.mark.usefixtures("clean")
@pytest.mark.parametrize("part", PARTS)
def test_webhook_cannot_create_claim_with_protected_fields(release: Release, part: str) -> None:
    assert created(release, WEBHOOK, claim(**{part: PARTS[part]}))
    assert not created(release, WEBHOOK, claim())


@pytest.mark.usefixtures("clean")
@pytest.mark.parametrize("part", PARTS)
def test_webhook_cannot_change_protected_fields_for_same_holder(release: Release, part: str) -> None:
    assert not created(release, ACCOUNT, claim(**{part: PARTS[part]}))
    assert replaced(release, WEBHOOK, {part: None})
    assert replaced(release, WEBHOOK, {part: None, "holder": HOLDER | {"uid": "2"}})
    assert replaced(release, WEBHOOK, PARTS)
    assert not replaced(release, WEBHOOK, {"holder": HOLDER | {"uid": "2", "since": "2026-01-01T00:00:00Z"}})


@pytest.mark.usefixtures("clean")
@pytest.mark.parametrize("part", PARTS)
def test_webhook_must_clear_protected_fields_when_changing_holder(release: Release, part: str) -> None:
    assert not created(release, ACCOUNT, claim(**{part: PARTS[part]}))
    assert replaced(release, WEBHOOK, {"holder": OTHER})
    assert not replaced(release, WEBHOOK, {"holder": OTHER, part: None})


@pytest.mark.usefixtures("clean")
@pytest.mark.parametrize("part", PARTS)
def test_webhook_cannot_delete_claim_that_ever_had_protected_fields(release: Release, part: str) -> None:
    assert not created(release, ACCOUNT, claim(**{part: PARTS[part]}))
    assert "only gives back a claim as it was created" in given_back(release)
    assert not replaced(release, WEBHOOK, {"holder": OTHER, part: None})
    assert "only gives back a claim as it was created" in given_back(release)


def test_webhook_can_delete_unmodified_claim(release: Release) -> None:
    assert not created(release, WEBHOOK, claim())
    assert not given_back(release)


def given_back(release: Release) -> str:
    """Delete the claim as the webhook, which cannot list claims. Return the denial message, if any."""
    return refusal(lambda: release.api(WEBHOOK).delete(CLAIM))


@pytest.mark.usefixtures("clean")
@pytest.mark.parametrize("user", [ACCOUNT, WEBHOOK])
def test_claim_identity_is_immutable(release: Release, user: str) -> None:
    assert not created(release, user, claim())
    moved = {"identity": claim()["spec"]["identity"] | {"fqn": '"OTHER"'}}
    assert "identity can't be changed" in replaced(release, user, moved)


@pytest.fixture
def provider_config(release: Release) -> Iterator[None]:
    manifest = {
        "apiVersion": "snowflake.freehold.dev/v1alpha1",
        "kind": "ProviderConfig",
        "metadata": {"name": "proven", "namespace": "default"},
        "spec": {
            "account": "O-A",
            "user": "U",
            "authenticationType": "KeyPair",
            "credentials": {"secretRef": {"name": "s", "key": "k"}},
        },
    }
    release.api().create(manifest)
    yield
    release.api().delete(PROVEN)


def report(release: Release, user: str, **status: object) -> str:
    """Apply status fields to the ProviderConfig as a controller does."""
    manifest = {
        "apiVersion": "snowflake.freehold.dev/v1alpha1",
        "kind": "ProviderConfig",
        "metadata": {"name": "proven", "namespace": "default"},
        "status": status,
    }
    apply = partial(release.api(user).request, "PATCH", f"{PROVEN}/status", manifest, "application/apply-patch+yaml")
    return refusal(lambda: apply(fieldManager=user.rpartition(":")[2], force="true", fieldValidation="Strict"))


@pytest.mark.usefixtures("provider_config")
@pytest.mark.parametrize("user", [ADMINISTRATOR, EDITOR])
def test_users_cannot_forge_verified_account(release: Release, user: str) -> None:
    forged = {"status": {"account": {"key": "R.L", "name": "O.A", "region": "R", "locator": "L"}}}
    assert "account controller alone writes it" in patched(release, user, forged, f"{PROVEN}/status")
    api = release.api(user)
    whole = api.patch(PROVEN, forged)
    assert "account" not in whole.get("status", {})
    api.request("PUT", PROVEN, whole | forged)
    api.create({**whole, "metadata": {"name": "copy", "namespace": "default"}, **forged})
    for name in ("proven", "copy"):
        assert "account" not in api.request("GET", f"{PROVIDERS}/{name}").json().get("status", {})
    release.api().delete(f"{PROVIDERS}/copy")


@pytest.mark.usefixtures("provider_config")
def test_only_account_controller_can_write_verified_account(release: Release) -> None:
    proven = {"key": "R.L", "name": "O.A", "region": "R", "locator": "L"}
    assert "account controller alone writes it" in report(release, ADMINISTRATOR, account=proven)
    assert report(release, SCHEMA, account=proven)
    assert not report(release, ACCOUNT, account=proven)
    assert report(release, ADMINISTRATOR, account=proven | {"key": "R.OTHER"})
    assert not report(release, ADMINISTRATOR, role="R")


@pytest.mark.usefixtures("provider_config")
@pytest.mark.parametrize("other", [{}, {"role": "OTHER"}, {"heldSecret": "mine"}])
def test_other_controllers_can_only_write_recent_drops_in_provider_status(
    release: Release, other: dict[str, str]
) -> None:
    assert not report(release, ACCOUNT, role="R", version="1")
    told = report(release, SCHEMA, recentDrops=["2026-01-01T00:00:00Z"], **other)
    assert ("write recentDrops alone" in told) == bool(other)


@pytest.mark.parametrize(
    ("user", "path", "schema"),
    [
        (WEBHOOK, "/apis/freehold.dev/v1alpha1/claims", "freehold-claims"),
        (WEBHOOK, "/apis/snowflake.freehold.dev/v1alpha1/namespaces/a/databases", "freehold-claims"),
        (ACCOUNT, "/apis/freehold.dev/v1alpha1/claims", "freehold-claims"),
        (SCHEMA, "/apis/coordination.k8s.io/v1/namespaces/freehold/leases/x", "freehold-leases"),
        (ACCOUNT, "/apis/snowflake.freehold.dev/v1alpha1/databases", "service-accounts"),
    ],
)
def test_claims_and_leases_have_dedicated_flow_schemas(release: Release, user: str, path: str, schema: str) -> None:
    said = release.kubectl("get", "--raw", path, "-v=8", user=user, check=False).stderr
    found = release.api().request("GET", f"/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas/{schema}").json()
    assert f"X-Kubernetes-Pf-Flowschema-Uid: {found['metadata']['uid']}" in said
