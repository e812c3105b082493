"""The gate and the GitOps files of an imported repository, before the take-over and in its pull request."""

from __future__ import annotations

import shutil
import subprocess
from dataclasses import replace
from pathlib import Path

import pytest
import yaml

from freehold_devstack.build import conda
from tests.harness.clients.gate import PROVIDER_CONFIG, Gate, Verdict
from tests.harness.fakes.emulated_account import ACCOUNT_FACTS, OUR_ROLE
from tests.harness.fakes.grants import granted_account
from tests.harness.fakes.grants.granted_account import run_cli

pytestmark = pytest.mark.slow

SETUP = ("CREATE ROLE ANALYST", "CREATE USER JANE", "CREATE USER JOE", "GRANT ROLE ANALYST TO USER JANE")


@pytest.fixture
def gate(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Gate:
    """The gate for the repository in the working directory, of which `../base` is a copy."""
    gate = Gate(tmp_path, setup=(*SETUP, "GRANT USAGE ON DATABASE SALES TO ROLE ANALYST"))
    (tmp_path / "head").mkdir()
    monkeypatch.chdir(tmp_path / "head")
    # The import and the plan take the account from their sessions, and it must be that of the ProviderConfig.
    facts = replace(ACCOUNT_FACTS, organization="FREEHOLD", account_name="DEVSTACK")
    monkeypatch.setattr(granted_account, "ACCOUNT_FACTS", facts)
    monkeypatch.setattr("tests.harness.clients.gate.ACCOUNT_FACTS", facts)
    run(gate, "import", "--namespace=n", "--role=ANALYST")
    config = {**PROVIDER_CONFIG, "spec": {**PROVIDER_CONFIG["spec"], "account": "FREEHOLD-DEVSTACK"}}
    Path("manifests/providerconfig.yaml").write_text(yaml.safe_dump(config))
    shutil.copytree(".", "../base")
    return gate


def run(gate: Gate, *arguments: str) -> None:
    result = run_cli(gate.estate, *arguments, has_cluster=False, provider_role=OUR_ROLE, provider_user="FREEHOLD")
    assert result.exit_code == 0, result.output


def check(gate: Gate) -> Verdict:
    return gate.check_folders(Path("manifests"), Path("../base/manifests"), output="text")


def test_gate_passes_the_import_and_its_take_over(gate: Gate) -> None:
    assert check(gate).exit_code == 0
    Path("manifests/kustomization.yaml").unlink()
    shutil.rmtree("manifests/migration")
    verdict = check(gate)
    assert verdict.passes, verdict


def test_gate_stops_an_addition_of_the_import(gate: Gate) -> None:
    gate.by_hand("GRANT ROLE ANALYST TO USER JOE")
    run(gate, "import")
    verdict = check(gate)
    assert verdict.is_stopped, verdict
    assert "JOE" in verdict.stdout


@pytest.mark.usefixtures("gate")
def test_argo_cd_and_flux_build_the_folder_with_its_component() -> None:
    """Both run kustomize on their path if it has a kustomization."""
    application = yaml.safe_load(Path("gitops/argocd.yaml").read_text())["spec"]
    _, flux = yaml.safe_load_all(Path("gitops/flux.yaml").read_text())
    assert application["destination"]["namespace"] == flux["spec"]["targetNamespace"] == "n"
    # With `directory`, Argo CD would ignore the kustomization.
    assert "directory" not in application["source"]
    (folder,) = {Path(application["source"]["path"]), Path(flux["spec"]["path"])}
    kubectl = conda.KUBERNETES.ensure() / "bin/kubectl"
    built = subprocess.run([kubectl, "kustomize", folder], check=True, capture_output=True)
    policies = {found["kind"]: found["spec"].get("deletionPolicy") for found in yaml.safe_load_all(built.stdout)}
    assert policies == {"AccountRole": "Orphan", "RoleAccess": "Orphan", "ProviderConfig": None}
