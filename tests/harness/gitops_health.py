"""Resource health as GitOps tools compute it: kstatus (Flux, kubectl apply sets) and Argo CD."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import yaml
from lupa.lua51 import LuaRuntime

from tests.harness.paths import ROOT

GUIDE = ROOT / "docs/guides/gitops.md"


def kstatus(resource: Mapping[str, Any]) -> str:
    """Return the status of a resource by kstatus's generic rules.

    Source: kubernetes-sigs/cli-utils, `pkg/kstatus/status/generic.go` and `status.go`, in the order of `Compute`.
    """
    metadata, status = resource["metadata"], resource.get("status") or {}
    if metadata.get("deletionTimestamp"):
        return "Terminating"
    observed = status.get("observedGeneration")
    if observed is not None and "generation" in metadata and observed != metadata["generation"]:
        return "InProgress"
    conditions = status.get("conditions") or ()
    for condition in conditions:
        if condition["type"] == "Reconciling" and condition["status"] == "True":
            return "InProgress"
        if condition["type"] == "Stalled" and condition["status"] == "True":
            return "Failed"
    for condition in conditions:
        if condition["type"] == "Ready":
            return "Current" if condition["status"] == "True" else "InProgress"
    return "Current"


def argo_script() -> str:
    """Return the Lua health check for Argo CD from the GitOps guide."""
    blocks = GUIDE.read_text().split("```yaml\n")[1:]
    (config,) = (document for document in map(_parse_block, blocks) if document.get("kind") == "ConfigMap")
    customizations = yaml.safe_load(config["data"]["resource.customizations"])
    return str(customizations["snowflake.freehold.dev/*"]["health.lua"])


def _parse_block(block: str) -> Mapping[str, Any]:
    document: Mapping[str, Any] = yaml.safe_load(block.split("```", maxsplit=1)[0])
    return document


def argo_health(resource: Mapping[str, Any]) -> tuple[str, str]:
    """Return the status and message that Argo CD 3.6 shows for a resource. Argo CD uses Lua 5.1.

    For a resource that is being deleted, it ignores the script's `status` and `message`. Earlier versions do not run
    the script at all. Source: argoproj/argo-cd, pull request 27596.
    """
    runtime = LuaRuntime(unpack_returned_tuples=False)
    check: Any = runtime.execute(f"return function(obj) {argo_script()} end")
    health = check(runtime.table_from(resource, recursive=True))
    if resource["metadata"].get("deletionTimestamp"):
        return "Progressing", health.deletionMessage or "Pending deletion"
    return health.status, health.message
