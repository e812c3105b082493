"""What no right of a user reaches: the evidence in claims, the account that a log-in has proved, releases' Leases."""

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
    """Somebody who may do everything that RBAC can allow, and somebody who may edit everything."""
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
    """Create an object as a user. Return the refusal, like all helpers here; empty if there is none."""
    return refusal(lambda: release.api(user).create(manifest, **query))


def patched(release: Release, user: str, changes: Manifest, path: str = CLAIM) -> str:
    return refusal(lambda: release.api(user).patch(path, changes))


def replaced(release: Release, user: str, change: dict[str, Any], path: str = CLAIM) -> str:
    """Replace an object with one that has other spec fields; None removes a field."""
    manifest = release.api().request("GET", path).json()
    manifest["spec"] = {key: value for key, value in (manifest["spec"] | change).items() if value is not None}
    return refusal(lambda: release.api(user).request("PUT", path, manifest, fieldValidation="Strict"))


@pytest.mark.usefixtures("clean")
@pytest.mark.parametrize("user", [ADMINISTRATOR, EDITOR])
@pytest.mark.parametrize("verb", [Api.create, Api.apply])
def test_nobody_else_creates_a_claim(release: Release, user: str, verb: Callable[[Api, Manifest], object]) -> None:
    assert ALONE in refusal(lambda: verb(release.api(user), claim()))


@pytest.mark.usefixtures("clean")
@pytest.mark.parametrize("user", [ADMINISTRATOR, EDITOR])
@pytest.mark.parametrize(
    "change", [*({part: PARTS[part]} for part in PARTS), {"holder": OTHER}], ids=[*PARTS, "holder"]
)
def test_nobody_else_writes_into_a_claim(release: Release, user: str, change: dict[str, Any]) -> None:
    assert not created(release, ACCOUNT, claim())
    assert ALONE in replaced(release, user, change)
    assert ALONE in patched(release, user, {"spec": change})


@pytest.mark.usefixtures("clean")
@pytest.mark.parametrize("metadata", [{"labels": {"freehold.dev/holder": "x"}}, {"finalizers": ["example.com/hold"]}])
def test_nobody_else_hides_or_holds_a_claim(release: Release, metadata: Manifest) -> None:
    assert not created(release, ACCOUNT, claim())
    assert ALONE in patched(release, EDITOR, {"metadata": metadata})


def test_a_claim_that_is_deleted_in_the_foreground_goes(release: Release) -> None:
    assert not created(release, ACCOUNT, claim(**PARTS))
    release.api(ADMINISTRATOR).delete(CLAIM, propagationPolicy="Foreground")
    until(lambda: release.api().get(CLAIM) is None, 60, "the claim to be gone")


@pytest.mark.usefixtures("clean")
def test_kubernetes_own_controllers_change_nothing_that_counts(release: Release) -> None:
    assert not created(release, ACCOUNT, claim())
    release.bind("collector", "cluster-admin", COLLECTOR)
    try:
        assert not replaced(release, COLLECTOR, {})
        assert ALONE in replaced(release, COLLECTOR, {"evidence": EVIDENCE})
    finally:
        release.api().delete(f"/apis/{RBAC}/v1/clusterrolebindings/collector")


@pytest.mark.usefixtures("clean")
def test_a_backup_restores_claims_where_it_may_and_changes_none(release: Release) -> None:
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
def test_a_tenant_can_not_pose_as_another_release(release: Release, domain: Domain) -> None:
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
def test_an_administrator_may_release_a_claim(release: Release) -> None:
    assert not created(release, ACCOUNT, claim(**PARTS))
    release.api(ADMINISTRATOR).delete(CLAIM)


@pytest.mark.usefixtures("clean")
def test_releases_that_know_of_one_another_share_the_claims(release: Release) -> None:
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
def test_a_controller_sets_and_clears(release: Release, controller: str) -> None:
    assert not created(release, controller, claim())
    assert not replaced(release, controller, PARTS)
    assert not replaced(release, controller, dict.fromkeys(PARTS))


@pytest.mark.usefixtures("clean")
@pytest.mark.parametrize("part", PARTS)
def test_the_webhook_creates_claims_without_evidence_mark_and_intent(release: Release, part: str) -> None:
    assert created(release, WEBHOOK, claim(**{part: PARTS[part]}))
    assert not created(release, WEBHOOK, claim())


@pytest.mark.usefixtures("clean")
@pytest.mark.parametrize("part", PARTS)
def test_the_webhook_neither_sets_nor_clears_for_the_same_holder(release: Release, part: str) -> None:
    assert not created(release, ACCOUNT, claim(**{part: PARTS[part]}))
    assert replaced(release, WEBHOOK, {part: None})
    assert replaced(release, WEBHOOK, {part: None, "holder": HOLDER | {"uid": "2"}})
    assert replaced(release, WEBHOOK, PARTS)
    assert not replaced(release, WEBHOOK, {"holder": HOLDER | {"uid": "2", "since": "2026-01-01T00:00:00Z"}})


@pytest.mark.usefixtures("clean")
@pytest.mark.parametrize("part", PARTS)
def test_the_webhook_gives_a_claim_to_another_holder_only_cleared(release: Release, part: str) -> None:
    assert not created(release, ACCOUNT, claim(**{part: PARTS[part]}))
    assert replaced(release, WEBHOOK, {"holder": OTHER})
    assert not replaced(release, WEBHOOK, {"holder": OTHER, part: None})


@pytest.mark.usefixtures("clean")
@pytest.mark.parametrize("part", PARTS)
def test_the_webhook_gives_back_no_claim_that_has_or_had_evidence_mark_or_intent(release: Release, part: str) -> None:
    assert not created(release, ACCOUNT, claim(**{part: PARTS[part]}))
    assert "only gives back a claim as it was created" in given_back(release)
    assert not replaced(release, WEBHOOK, {"holder": OTHER, part: None})
    assert "only gives back a claim as it was created" in given_back(release)


def test_the_webhook_gives_back_what_it_has_created(release: Release) -> None:
    assert not created(release, WEBHOOK, claim())
    assert not given_back(release)


def given_back(release: Release) -> str:
    """Delete the claim as the webhook, who may not look for it; what it is told when that is refused."""
    return refusal(lambda: release.api(WEBHOOK).delete(CLAIM))


@pytest.mark.usefixtures("clean")
@pytest.mark.parametrize("user", [ACCOUNT, WEBHOOK])
def test_a_claim_stays_with_its_object(release: Release, user: str) -> None:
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
    """Apply a part of the ProviderConfig's status as controllers do."""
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
def test_no_way_of_writing_it_lets_anybody_say_which_account_is_proven(release: Release, user: str) -> None:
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
def test_the_account_controller_alone_says_which_account_is_proven(release: Release) -> None:
    proven = {"key": "R.L", "name": "O.A", "region": "R", "locator": "L"}
    assert "account controller alone writes it" in report(release, ADMINISTRATOR, account=proven)
    assert report(release, SCHEMA, account=proven)
    assert not report(release, ACCOUNT, account=proven)
    assert report(release, ADMINISTRATOR, account=proven | {"key": "R.OTHER"})
    assert not report(release, ADMINISTRATOR, role="R")


@pytest.mark.usefixtures("provider_config")
@pytest.mark.parametrize("other", [{}, {"role": "OTHER"}, {"heldSecret": "mine"}])
def test_of_a_provider_configs_status_the_other_controllers_write_recent_drops_alone(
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
def test_claims_and_leases_have_queues_of_their_own(release: Release, user: str, path: str, schema: str) -> None:
    said = release.kubectl("get", "--raw", path, "-v=8", user=user, check=False).stderr
    found = release.api().request("GET", f"/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas/{schema}").json()
    assert f"X-Kubernetes-Pf-Flowschema-Uid: {found['metadata']['uid']}" in said
