"""Tests that each Python distribution installs its required dependencies and no forbidden ones."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path

from tests.harness.paths import ROOT

UV = Path(sys.executable).with_name("uv")


def _install(folder: Path, *requirements: str) -> Path:
    """Install workspace packages into a new virtual environment, constrained by the lock file."""
    environment = folder / "environment"
    subprocess.run([UV, "venv", "--quiet", "--python", sys.executable, environment], check=True)
    subprocess.run(
        [UV, "pip", "install", "--quiet", "--python", environment, "--constraint", "requirements.lock", *requirements],
        check=True,
        cwd=ROOT,
    )
    return environment


def _packages(environment: Path) -> set[str]:
    listed = subprocess.run(
        [UV, "pip", "list", "--format", "json", "--python", environment], check=True, capture_output=True, text=True
    )
    return {each["name"] for each in json.loads(listed.stdout)}


def _verify_error(environment: Path) -> str:
    command = [str(environment / "bin/freehold"), "verify", "--prefix", "x"]
    return subprocess.run(command, check=False, capture_output=True, text=True).stderr


def test_webhook_installs_no_database_driver_or_operator_framework(tmp_path: Path) -> None:
    environment = _install(tmp_path, "./shared", "./webhook")
    assert _packages(environment) & {"snowflake-connector-python", "kopf", "psycopg"} == set()
    subprocess.run([environment / "bin/freehold-webhook", "--help"], check=True, capture_output=True)


def test_controllers_start_from_their_distribution(tmp_path: Path) -> None:
    environment = _install(tmp_path, "./shared[snowflake]", "./controllers")
    assert "snowflake-connector-python" in _packages(environment)
    for program in ("freehold-account", "freehold-schema", "freehold-postgres"):
        subprocess.run([environment / "bin" / program, "--help"], check=True, capture_output=True)
    assert next(environment.glob("lib/*/site-packages/freehold_controllers/verify/samples.yaml"), None)
    assert "invalid prefix" in _verify_error(environment)


def test_cli_works_without_snowflake_driver(tmp_path: Path) -> None:
    environment = _install(tmp_path, "./shared")
    assert "snowflake-connector-python" not in _packages(environment)
    sample = ROOT / "docs/samples/database.yaml"
    result = subprocess.run(
        [environment / "bin/freehold", "plan", "--offline", "-f", sample], check=True, capture_output=True, text=True
    )
    assert 'CREATE DATABASE "SALES"' in result.stdout
    assert "freehold[cel]" in result.stderr
    subprocess.run([environment / "bin/kubectl-freehold", "--version"], check=True, capture_output=True)
    assert "pip install freehold-controllers==" in _verify_error(environment)
