"""The cluster and the namespace that the environment of the process selects."""

from __future__ import annotations

import os
from contextlib import suppress
from pathlib import Path

import yaml

_POD_NAMESPACE_FILE = Path("/var/run/secrets/kubernetes.io/serviceaccount/namespace")


def in_cluster() -> bool:
    """Return True if the process runs in a pod and $KUBECONFIG is unset, so that the service account is used."""
    return "KUBECONFIG" not in os.environ and "KUBERNETES_SERVICE_HOST" in os.environ


def has_cluster() -> bool:
    """Return True if there is a service account or a kubeconfig file, whether or not it is usable."""
    return in_cluster() or any(each.is_file() for each in _kubeconfig_files())


def _kubeconfig_files() -> list[Path]:
    return [Path(each).expanduser() for each in (os.environ.get("KUBECONFIG") or "~/.kube/config").split(os.pathsep)]


def context_namespace(context: str | None) -> str:
    """Return the namespace that kubectl would use. An unusable kubeconfig gives `default`; connecting reports it."""
    if context is None and in_cluster():
        with suppress(OSError):
            return _POD_NAMESPACE_FILE.read_text().strip()
    namespaces: dict[str, str | None] = {}
    # The first file that sets a value wins.
    for file in _kubeconfig_files():
        with suppress(OSError, ValueError, yaml.YAMLError, AttributeError, LookupError, TypeError):
            config = yaml.safe_load(file.read_text())
            context = context or config.get("current-context")
            for each in config.get("contexts") or ():
                namespaces.setdefault(each["name"], each["context"].get("namespace"))
    return namespaces.get(context or "") or "default"
