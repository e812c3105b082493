"""Helpers to search rendered manifests."""

from __future__ import annotations

from typing import Any

import yaml

from tests.harness.paths import ROOT

POSTGRES_ENABLED = "postgres.enabled=true,postgres.namespaces={default}"


def of_kind(manifests: list[dict[str, Any]], kind: str) -> list[dict[str, Any]]:
    return [manifest for manifest in manifests if manifest["kind"] == kind]


def containers(manifests: list[dict[str, Any]]) -> dict[str, dict[str, Any]]:
    """Return the containers of all Deployments by name."""
    templates = (deployment["spec"]["template"]["spec"] for deployment in of_kind(manifests, "Deployment"))
    return {container["name"]: container for template in templates for container in template["containers"]}


def pod_specs(manifests: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Return the spec of each Pod and of each pod template."""
    templates = [manifest["spec"]["template"] for manifest in manifests if "template" in manifest.get("spec", {})]
    return [pod["spec"] for pod in (*templates, *of_kind(manifests, "Pod"))]


def standalone_manifests(name: str) -> list[dict[str, Any]]:
    """Load a manifest file for installations without Helm."""
    return list(yaml.safe_load_all((ROOT / "certs" / name).read_text()))
