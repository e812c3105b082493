"""The platform of `freehold init` under the real Argo CD, with its Application and the health check of the guide.

The tests share the platform, and each reverts its commits. The last one deletes the Application.
"""

from __future__ import annotations

from typing import Any

import pytest
import yaml
from typer.testing import CliRunner

from freehold_cli.main import app
from freehold_devstack.base.processes import wait_until
from freehold_devstack.cluster.controlplane import ControlPlane
from tests.harness.argocd import INIT_APPLICATION, SYNC_SECONDS, Application, ArgoCD
from tests.harness.processes.emulator import EmulatorProcess
from tests.harness.tenants.seed import PASSWORD
from tests.harness.tenants.tenant import Tenant
from tests.integration.gitops.platform import Platform

ArgoPlatform = Platform[Application]


@pytest.fixture(scope="module")
def platform(argo_cd: ArgoCD, control_plane: ControlPlane, emulator: EmulatorProcess) -> ArgoPlatform:
    """The platform after its first sync, with the default grace period."""
    application = argo_cd.application(yaml.safe_load(INIT_APPLICATION.read_text()))
    assert CliRunner().invoke(app, ["init", str(application.folder)]).exit_code == 0
    tenant = Tenant(control_plane, emulator, application.manifest["spec"]["destination"]["namespace"])
    tenant.create_namespace().setup_provider("ANNA", PASSWORD, deletion={"gracePeriod": None}, grantResyncInterval=None)
    platform = Platform(application, tenant)
    platform.write("adhoc.yaml", "Warehouse", "adhoc", {"name": "ADHOC"})
    platform.sync()
    # If dbt's access was Ready before the analyst's, it repeats its future grants on the analyst's schema just after.
    platform.freehold("reconcile", "roleaccess/dbt-prod")
    return platform


def test_first_sync_creates_the_platform_and_the_next_sends_nothing(platform: ArgoPlatform) -> None:
    assert platform.names("DATABASES") >= {"RAW", "ANALYTICS_DEV", "ANALYTICS_PROD"}
    assert platform.names("GRANTS TO ROLE ANALYST") >= {"REPORTING", "ANALYTICS_PROD.MARTS"}
    assert {each["health"]["status"] for each in platform.application.status["resources"]} == {"Healthy"}
    assert platform.sync() == []


def test_renamed_manifest_and_its_revert_send_nothing(platform: ArgoPlatform) -> None:
    platform.write("adhoc.yaml", "Warehouse", "adhoc-v2", {"name": "ADHOC"})
    assert platform.sync() == []
    # The time between the prune and the apply must not grow with the number of other resources.
    synced = platform.application.status["operationState"]["syncResult"]["resources"]
    assert sorted(each["name"] for each in synced) == ["adhoc", "adhoc-v2"]
    assert platform.revert() == []
    assert [each["holder"]["name"] for each in platform.tenant.claims("ADHOC")] == ["adhoc"]


def test_renamed_schema_and_its_revert_send_only_the_renames(platform: ArgoPlatform) -> None:
    platform.edit({"[STAGING, MARTS]": "{STAGING: {}, GOLD: {previousName: MARTS}}", "PROD.MARTS": "PROD.GOLD"})
    for writes, old, new in ((platform.sync(), "MARTS", "GOLD"), (platform.revert(), "GOLD", "MARTS")):
        assert sorted(writes) == [
            f'ALTER SCHEMA "{database}"."{old}" RENAME TO "{database}"."{new}"'
            for database in ("ANALYTICS_DEV", "ANALYTICS_PROD")
        ]


def test_renamed_role_and_its_revert_send_only_the_renames(platform: ArgoPlatform) -> None:
    platform.edit({"  ANALYST:\n": "  READER:\n    previousName: ANALYST\n"})
    assert platform.sync() == ['ALTER ROLE "ANALYST" RENAME TO "READER"']
    assert platform.revert() == ['ALTER ROLE "READER" RENAME TO "ANALYST"']


def test_removal_drops_the_role_and_keeps_the_schema(platform: ArgoPlatform) -> None:
    analyst = "  ANALYST:\n    warehouses: [REPORTING]\n    read: [ANALYTICS_PROD.MARTS]\n"
    since = platform.tenant.emulator.sequence
    platform.edit({analyst: "", "[STAGING, MARTS]": "[STAGING]"})
    platform.sync()
    wait_until(lambda: "ANALYST" not in platform.names("ROLES"), SYNC_SECONDS, "the role to be dropped")
    assert [each for each in platform.writes(since) if not each.startswith("REVOKE")] == ['DROP ROLE "ANALYST"']
    platform.revert()
    assert "ANALYTICS_PROD.MARTS" in platform.names("GRANTS TO ROLE ANALYST")


def test_denial_stops_only_its_resource_and_the_fix_does_not_wait_for_the_retries(platform: ArgoPlatform) -> None:
    application = platform.application
    platform.write("denied.yaml", "Warehouse", "second", {"name": "LOADING"})
    platform.write("allowed.yaml", "Warehouse", "allowed", {"name": "ALLOWED"})
    application.commit()
    application.wait_until(lambda status: "denied the request" in str(status.get("operationState")), "the denial")
    platform.tenant.wait_ready("Warehouse", "allowed")
    denied = application.status
    assert denied["sync"]["status"] == "OutOfSync"
    platform.write("denied.yaml", "Warehouse", "second", {"name": "SECOND"})
    platform.sync()
    assert "SECOND" in platform.names("WAREHOUSES")
    # The operation that was denied has applied the fix, instead of failing after its last retry.
    assert application.status["operationState"]["startedAt"] == denied["operationState"]["startedAt"]


def test_unknown_field_shows_only_in_the_sync_status(platform: ArgoPlatform) -> None:
    """This is why the guide says to alert on the sync status."""
    application, since = platform.application, platform.tenant.emulator.sequence
    platform.write("adhoc.yaml", "Warehouse", "adhoc", {"name": "ADHOC", "comment": "new", "autoSuspnd": 60})
    application.commit()
    application.wait_until(lambda status: "autoSuspnd" in str(status), "the error")
    assert application.status["sync"]["status"] != "Synced"
    assert application.status["health"]["status"] == "Healthy"
    platform.revert()
    assert platform.writes(since) == []


def test_pause_survives_self_heal(platform: ArgoPlatform) -> None:
    application, tenant = platform.application, platform.tenant
    application.manifest["spec"]["syncPolicy"]["automated"]["selfHeal"] = True
    platform.write("adhoc.yaml", "Warehouse", "adhoc", {"name": "ADHOC", "comment": "from Git"})
    platform.sync()
    since = tenant.emulator.sequence
    platform.freehold("pause", "warehouse/adhoc")
    tenant.patch("Warehouse", "adhoc", spec={"comment": "by hand"})

    def spec() -> dict[str, Any]:
        return dict((tenant.get("Warehouse", "adhoc") or {})["spec"])

    wait_until(lambda: spec()["comment"] == "from Git", SYNC_SECONDS, "self-heal", application.describe)
    application.wait_for(health="Suspended")
    assert spec()["paused"]
    platform.freehold("resume", "warehouse/adhoc")
    application.wait_for()
    assert platform.writes(since) == []
    del application.manifest["spec"]["syncPolicy"]["automated"]["selfHeal"]
    platform.revert()


def test_mask_whose_change_by_hand_is_not_corrected_is_degraded(platform: ArgoPlatform) -> None:
    application, tenant = platform.application, platform.tenant
    policy: dict[str, object] = {
        "schemaRef": {"name": "analytics-prod.marts"},
        "name": "HIDE",
        "signature": [{"name": "VAL", "type": "VARCHAR"}],
    }
    policy |= {"managementPolicies": {"driftPolicy": "detect-only"}}
    platform.write("mask.yaml", "MaskingPolicy", "hide", policy | {"body": "'***'"})
    platform.sync()
    tenant.emulator.sql("ALTER MASKING POLICY ANALYTICS_PROD.MARTS.HIDE SET BODY -> VAL", role="FREEHOLD")
    tenant.annotate("MaskingPolicy", "hide", reconcile_now="1")
    application.wait_for(health="Degraded")
    stalled = tenant.conditions("MaskingPolicy", "hide")["Stalled"]
    assert stalled["reason"] == "ChangedExternally"
    (health,) = (each["health"] for each in application.status["resources"] if each["name"] == "hide")
    assert health == {"status": "Degraded", "message": stalled["message"]}
    platform.write("mask.yaml", "MaskingPolicy", "hide", policy | {"body": "'###'"})
    assert len(platform.sync()) == 1


def test_deleting_the_application_deletes_nothing(platform: ArgoPlatform) -> None:
    since, resources = platform.tenant.emulator.sequence, platform.application.status["resources"]
    platform.application.delete()
    assert resources
    for each in resources:
        stored = platform.tenant.get(each["kind"], each["name"])
        assert stored is not None, each
        assert "deletionTimestamp" not in stored["metadata"], each
    assert platform.writes(since) == []
