"""Rendered manifests have no empty value that the API server drops: GitOps tools would report it as drift.

`Release.dry_run` asserts this wherever it is used, as for the defaults and for every value. These are the other cases.
"""

from __future__ import annotations

import pytest

from tests.harness.chart import CHART, REGISTRY, parsed
from tests.integration.chart.release import Release

UNSET = ",".join(f"webhook.{each}=null" for each in ("resources", "securityContext", "podSecurityContext"))


@pytest.mark.parametrize("values", ["certificates.mode=selfManaged", f"certificates.mode=selfManaged,{UNSET}"])
def test_no_value_is_dropped_from_the_test_hooks_or_where_a_value_is_unset(release: Release, values: str) -> None:
    # In `default`, which has no Pod Security level. A pod needs a service account that exists.
    template = ("template", "empty", str(CHART), "--namespace=default", f"--set={REGISTRY},crds.enabled=false,{values}")
    manifests = parsed(release.control_plane.helm(*template).stdout)
    [pod] = (each for each in manifests if each["kind"] == "Pod")
    account = ("serviceaccount", pod["spec"]["serviceAccountName"], "--namespace=default")
    release.kubectl("create", *account)
    try:
        # Admission would add the token's volume to the pod's lists.
        pod["spec"]["automountServiceAccountToken"] = False
        release.dry_run(manifests)
    finally:
        release.kubectl("delete", *account)


@pytest.mark.parametrize(("field", "empty"), [("secrets", []), ("imagePullSecrets", None)])
def test_a_dropped_value_fails_the_dry_run(release: Release, field: str, empty: object) -> None:
    account = {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "empty", "namespace": "default"}}
    with pytest.raises(AssertionError, match=f"ServiceAccount/empty.{field}"):
        release.dry_run([account | {field: empty}])
