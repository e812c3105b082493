"""Renders the chart with helm, without a cluster."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path
from typing import Any

from freehold_devstack.cluster.controlplane import prebuilt_binaries
from tests.harness.processes.chart import CHART, NAMESPACE, REGISTRY, parse_manifests
from tests.harness.processes.helm_release import WITHOUT_CRDS


def helm(*arguments: str, check: bool = True) -> subprocess.CompletedProcess[str]:
    """Run helm without the user's kubeconfig and Helm variables. With `check`, it must succeed."""
    environment = {name: value for name, value in os.environ.items() if not name.startswith("HELM_")}
    command = (prebuilt_binaries().path("helm"), *arguments)
    result = subprocess.run(
        command, capture_output=True, text=True, env=environment | {"KUBECONFIG": os.devnull}, check=False
    )
    assert not check or result.returncode == 0, result.stdout + result.stderr
    return result


def render(*values: str, chart: Path = CHART, check: bool = True) -> subprocess.CompletedProcess[str]:
    """Run `helm template` with `key=value` pairs."""
    flags = (f"--set={each}" for each in (REGISTRY, *values))
    return helm("template", "freehold", str(chart), "--namespace", NAMESPACE, "--skip-tests", *flags, check=check)


def render_manifests(*values: str) -> list[dict[str, Any]]:
    """Return the rendered manifests. CRDs are omitted unless `values` contains `WITH_CRDS`."""
    return parse_manifests(render(WITHOUT_CRDS, *values).stdout)
