"""Tests that manifests have no empty values that the API server drops, which GitOps tools would report as drift.

Every call of `Release.dry_run` asserts this. Other modules cover the defaults and `every_value.yaml`.
"""

from __future__ import annotations

import pytest

from tests.harness.processes.chart import CHART, REGISTRY, parse_manifests
from tests.harness.processes.helm_release import Release

UNSET = ",".join(f"webhook.{each}=null" for each in ("resources", "securityContext", "podSecurityContext"))


@pytest.mark.parametrize("values", ["certificates.mode=selfManaged", f"certificates.mode=selfManaged,{UNSET}"])
def test_no_value_is_dropped_from_test_hooks_or_unset_values(release: Release, values: str) -> None:
    # The `default` namespace has no Pod Security level. The pod's service account must exist.
    template = ("template", "empty", str(CHART), "--namespace=default", f"--set={REGISTRY},crds.enabled=false,{values}")
    manifests = parse_manifests(release.control_plane.helm(*template).stdout)
    [pod] = (each for each in manifests if each["kind"] == "Pod")
    account = ("serviceaccount", pod["spec"]["serviceAccountName"], "--namespace=default")
    release.kubectl("create", *account)
    try:
        # Otherwise admission adds the token volume to the pod.
        pod["spec"]["automountServiceAccountToken"] = False
        release.dry_run(manifests)
    finally:
        release.kubectl("delete", *account)


@pytest.mark.parametrize(("field", "empty"), [("secrets", []), ("imagePullSecrets", None)])
def test_dropped_value_fails_dry_run(release: Release, field: str, empty: object) -> None:
    account = {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "empty", "namespace": "default"}}
    with pytest.raises(AssertionError, match=f"ServiceAccount/empty.{field}"):
        release.dry_run([account | {field: empty}])
