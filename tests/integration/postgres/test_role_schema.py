"""The CRD of PostgresRole on a real API server."""

from __future__ import annotations

import json

from freehold.postgres.api.postgres_role import PostgresRoleSpec
from freehold_devstack.cluster.controlplane import ControlPlane
from tests.harness.paths import ROOT


def test_stored_role_is_readable_and_has_a_fixed_name(control_plane: ControlPlane, namespace: str) -> None:
    control_plane.kubectl("create", "-n", namespace, "-f", str(ROOT / "docs/samples/postgresrole.yaml"))

    def patch(**spec: object) -> str:
        arguments = ("postgresrole/kim", "-n", namespace, "--type=merge", f"--patch={json.dumps({'spec': spec})}")
        return control_plane.kubectl("patch", *arguments, check=False).stderr

    entry = {"name": "kvstore", "level": "Write"}
    assert "immutable" in patch(name="other")
    assert "until" in patch(databases=[{**entry, "until": "2027-02-01"}])
    assert "Unsupported value" in patch(databases=[{**entry, "level": "Owner"}])
    assert patch(databases=[{**entry, "until": "2027-02-01T17:00:00+01:00"}]) == ""
    listed = control_plane.kubectl(
        "get", "pgrole", "-n", namespace, "--field-selector=spec.clusterRef.name=orders", "-ojson"
    )
    (stored,) = json.loads(listed.stdout)["items"]
    parsed = PostgresRoleSpec.model_validate(stored["spec"]).databases or []
    assert [str(access.until) for access in parsed] == ["2027-02-01 17:00:00+01:00"]
