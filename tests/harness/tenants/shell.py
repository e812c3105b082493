"""Runs the commands of the documentation."""

from __future__ import annotations

import subprocess
from pathlib import Path

from freehold_devstack.base.processes import GO_RUNTIME_ENV
from freehold_devstack.build import conda
from tests.harness.tenants.tenant import Tenant


def shell(tenant: Tenant, folder: Path, script: str) -> str:
    """Run a script with kubectl and freehold on PATH and return its output."""
    environment = GO_RUNTIME_ENV | tenant.control_plane.process_environment
    # PostgreSQL's environment provides openssl if the host has none.
    environment["PATH"] += f":{conda.POSTGRESQL[max(conda.POSTGRESQL)].ensure()}/bin"
    result = subprocess.run(
        ["/bin/sh", "-ec", script], cwd=folder, env=environment, check=False, capture_output=True, text=True
    )
    assert result.returncode == 0, f"{script}\n{result.stdout}\n{result.stderr}\n{tenant.describe()}"
    return result.stdout
