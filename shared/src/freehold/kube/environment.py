"""The cluster and the namespace that the environment of the process selects."""

from __future__ import annotations

import os
from contextlib import suppress
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import quote

import yaml
from yaml.reader import ReaderError

from freehold import input_files
from freehold.base.syntax_errors import explain_yaml_error, find_lookalike

MALFORMED_KUBECONFIG_ERRORS = (ValueError, yaml.YAMLError, AttributeError, LookupError, TypeError)
"""Exceptions for a kubeconfig that is not YAML or has the wrong structure."""

_POD_NAMESPACE_FILE = Path("/var/run/secrets/kubernetes.io/serviceaccount/namespace")


class InvalidKubeconfig(Exception):
    """A kubeconfig cannot be parsed. The message has the file and the cause, and nothing of the content."""


def in_cluster() -> bool:
    """Return True if the process runs in a pod and $KUBECONFIG is unset, so that the service account is used."""
    return "KUBECONFIG" not in os.environ and "KUBERNETES_SERVICE_HOST" in os.environ


def has_cluster() -> bool:
    """Return True if there is a service account or a kubeconfig, whether or not it is usable.

    A path in $KUBECONFIG counts even if it is missing, because it may be misspelled. The null device means no cluster.
    """
    if kubeconfig := os.environ.get("KUBECONFIG"):
        return kubeconfig != os.devnull
    return in_cluster() or any(each.is_file() for each in _kubeconfig_files())


def nonempty_kubeconfigs(kubeconfig: str) -> str:
    """Return a value of $KUBECONFIG without its missing and empty files.

    Raises:
        OSError: A file is unreadable.
        InvalidKubeconfig: A file is too large, or is not YAML in UTF-8.
    """
    return os.pathsep.join(str(each) for each in _kubeconfig_files(kubeconfig) if each.is_file() and _has_yaml(each))


def _has_yaml(file: Path) -> bool:
    try:
        text = input_files.read_text(file, input_files.KUBECONFIG)
        fault = find_lookalike(text)
        if fault is None:
            return yaml.compose(text, yaml.CSafeLoader) is not None
    except input_files.RefusedFile as error:
        raise InvalidKubeconfig(f"kubeconfig {file} is malformed: {error.strerror}") from None
    except (yaml.MarkedYAMLError, ReaderError) as error:
        fault = explain_yaml_error(text, error)
    raise InvalidKubeconfig(f"kubeconfig {file} is malformed: line {fault.line}: {fault.message}")


def _kubeconfig_files(kubeconfig: str = "") -> list[Path]:
    paths = kubeconfig or os.environ.get("KUBECONFIG") or "~/.kube/config"
    return [Path(each).expanduser() for each in paths.split(os.pathsep)]


def context_namespace(context: str | None) -> str:
    """Return the namespace that kubectl would use. An unusable kubeconfig gives `default`; connecting reports it."""
    if context is None and in_cluster():
        with suppress(OSError):
            return _POD_NAMESPACE_FILE.read_text().strip()
    return _read_context(_kubeconfig_files(), context).settings.get("namespace") or "default"


def context_name(context: str | None) -> str:
    """Return the name of the context that kubectl would use, or "" in a pod and for an unusable kubeconfig."""
    if context is None and in_cluster():
        return ""
    return _read_context(_kubeconfig_files(), context).name


def impersonation_headers(kubeconfig: str, context: str | None) -> list[tuple[str, str]]:
    """Return the HTTP headers for `as`, `as-uid`, `as-groups` and `as-user-extra` of a context's user.

    kubernetes_asyncio ignores these fields. See "User impersonation" in the Kubernetes documentation.
    """
    user = _read_context(_kubeconfig_files(kubeconfig), context).user
    headers = [("Impersonate-User", user.get("as")), ("Impersonate-Uid", user.get("as-uid"))]
    headers += (("Impersonate-Group", each) for each in user.get("as-groups") or ())
    for key, values in (user.get("as-user-extra") or {}).items():
        headers += ((f"Impersonate-Extra-{quote(key, safe='')}", each) for each in values)
    return [(name, str(value)) for name, value in headers if value]


class _Context(NamedTuple):
    """The name of a context, its settings and those of its user."""

    name: str
    settings: dict[str, Any]
    user: dict[str, Any]


def _read_context(files: list[Path], context: str | None) -> _Context:
    """Return a context, by default the current one. Its parts are empty if they cannot be read."""
    contexts: dict[str | None, dict[str, Any]] = {}
    users: dict[str | None, dict[str, Any]] = {}
    # The first file that sets a value wins.
    for file in files:
        with suppress(OSError, *MALFORMED_KUBECONFIG_ERRORS):
            config = yaml.safe_load(input_files.read_text(file, input_files.KUBECONFIG))
            context = context or config.get("current-context")
            for each in config.get("contexts") or ():
                contexts.setdefault(each["name"], dict(each.get("context") or {}))
            for each in config.get("users") or ():
                users.setdefault(each["name"], dict(each.get("user") or {}))
    settings = contexts.get(context, {})
    return _Context(str(context or ""), settings, users.get(settings.get("user"), {}))
