"""Both workflows of `freehold init`, from the nightly report to the gate, with the roles that the docs give them."""

import asyncio
import os
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml
from cryptography.hazmat.primitives.asymmetric import rsa
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat, PublicFormat
from typer.testing import CliRunner

from freehold_cli.commands.init.command import FILES
from freehold_cli.library.platform.render import render
from freehold_cli.main import app
from freehold_devstack.snowflake.engine.dispatch import split_request
from tests.harness.clients.gate import PROVIDER_CONFIG
from tests.harness.fakes.emulated_account import OUR_ROLE
from tests.harness.fakes.estate import Estate
from tests.harness.processes.emulator import EmulatorProcess
from tests.integration.action.github import GitHubApi, Runner, for_job
from tests.integration.action.test_nightly import FILE, WORKFLOW, upload
from tests.integration.action.test_report import review
from tests.integration.action.test_steps import open_pull_request
from tests.unit.cli.library.planner.test_nightly import BASE, DATA, READS_MARTS, RULES, USERS, VIEW

KEY = rsa.generate_private_key(public_exponent=65537, key_size=2048)
PUBLIC_KEY = KEY.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo).decode()
PRIVATE_KEY = KEY.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()).decode()
SETUP = [f"CREATE ROLE {OUR_ROLE}", f"GRANT ROLE ACCOUNTADMIN TO ROLE {OUR_ROLE}", *USERS]
PLAN_STEP = yaml.safe_load((FILES / ".github/workflows/plan.yaml").read_text())["jobs"]["account"]["steps"][-1]
REPORT_STEP = yaml.safe_load(WORKFLOW.read_text())["jobs"]["rules"]["steps"][-3]
ROW = {"account": "ACME-PROD", "folder": "manifests", "warehouse": "REPORTING"}
GENERATED = "manifests/platform.generated.yaml"


def repository(source: str) -> dict[str, str]:
    output = render(source, source_name="../platform.yaml", read_key=lambda _: PUBLIC_KEY, existing_output=None).text
    config = {**PROVIDER_CONFIG, "metadata": {"name": "default", "namespace": "n"}}
    config["spec"] = {**config["spec"], "account": "ACME-PROD", "warehouse": "REPORTING"}
    files = {"platform.yaml": source, "rules.yaml": RULES, "keys/plan.pub": PUBLIC_KEY, GENERATED: output}
    return {**files, "manifests/providerconfig.yaml": yaml.safe_dump(config)}


def statements_of_controllers() -> list[str]:
    """Return the statements with which the controllers create the platform."""
    estate = Estate(SETUP)
    for manifest in filter(None, yaml.safe_load_all(repository(BASE)[GENERATED])):
        estate.apply(manifest["kind"], manifest["metadata"]["name"], manifest["spec"])
    return asyncio.run(estate.settle())


@pytest.fixture
def emulator(tmp_path: Path) -> Iterator[EmulatorProcess]:
    scripts = [*SETUP, f"USE ROLE {OUR_ROLE}", *statements_of_controllers(), *DATA, "USE ROLE ACCOUNTADMIN"]
    commands = ("role-script --report --user=FREEHOLD_REPORT --warehouse=REPORTING", "role-script --report --usage")
    scripts += (CliRunner().invoke(app, command, catch_exceptions=False).stdout for command in commands)
    statements = [statement.text for script in scripts for statement in split_request(script, 0)]
    users = {"FREEHOLD_REPORT": {"rsa_public_key": PUBLIC_KEY}}
    seed = {"organization": "ACME", "name": "PROD", "users": users, "statements": statements}
    started = EmulatorProcess(tmp_path, {"accounts": [seed]})
    yield started
    started.stop()


def login(step: dict[str, dict[str, str]], emulator: EmulatorProcess, folder: Path) -> dict[str, str]:
    """Return the environment of a workflow's step, with the emulator as its account."""
    (folder / "ca.pem").write_text(emulator.ca)
    ignored = ("SNOWFLAKE_", "GITHUB_", "KUBERNETES_", "PYTHON")
    return {
        **{name: value for name, value in os.environ.items() if not name.startswith(ignored)},
        **for_job(step["env"], ROW),
        "KUBECONFIG": os.devnull,
        "SNOWFLAKE_HOME": str(folder),
        "SNOWFLAKE_HOST": emulator.host,
        "SNOWFLAKE_PORT": str(emulator.port),
        "SNOWFLAKE_CUSTOM_ROOT_STORE_PATH": str(folder / "ca.pem"),
        "SNOWFLAKE_PRIVATE_KEY_RAW": PRIVATE_KEY,
    }


def test_grant_on_a_view_needs_approvals_without_the_nightly_file_and_fails_with_it(
    api: GitHubApi, emulator: EmulatorProcess, temp: Path, tmp_path: Path
) -> None:
    runner = Runner(api, tmp_path / "workspace", temp, login(PLAN_STEP, emulator, tmp_path))
    open_pull_request(runner, repository(BASE.replace(*READS_MARTS)), base=repository(BASE))
    inputs = for_job(PLAN_STEP["with"], ROW)

    job = runner.run(inputs | {"fail-on": "drops-data"})
    assert (job.passed, job.outputs["exit-code"]) == (False, "3"), job.log + job.summary
    assert "has 0 of 2" in job.summary
    assert f"! The gain on {VIEW}" in job.summary

    environment = login(REPORT_STEP, emulator, tmp_path) | {"RUNNER_TEMP": str(temp)}
    night = subprocess.run(["bash", "-ec", REPORT_STEP["run"]], cwd=runner.workspace, env=environment, check=False)
    assert night.returncode == 0, (temp / "report/output.txt").read_text()
    upload(api, (temp / FILE).read_bytes())
    api.reviews = [review(name, commit=api.head) for name in ("ana", "ben")]
    api.permissions = {"ana": "write", "ben": "admin"}

    job = runner.run(inputs)
    assert (job.passed, job.outputs["exit-code"]) == (False, "1"), job.log + job.summary
    assert f"(may read RAW.SHOP.CUSTOMERS through view {VIEW}," in " ".join(job.summary.split())
