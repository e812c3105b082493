"""Load and validate Freehold manifests from YAML files."""

from __future__ import annotations

import sys
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import nullcontext
from pathlib import Path
from typing import Any

import yaml
from pydantic import ValidationError

from freehold import validation
from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.kind import Kind
from freehold.kinds.registry import KINDS, refused
from freehold.kinds.resource import Resource
from freehold.kinds.resources import UTILITIES


class ManifestError(ValueError):
    """A file is unreadable or does not contain manifests."""


class FaultyManifest(ValueError):
    """A manifest failed validation. `errors` has one message per problem."""

    def __init__(self, faults: Sequence[str]) -> None:
        super().__init__("; ".join(faults))
        self.faults = faults


def load(files: Iterable[Path], *further: Resource) -> list[dict[str, Any]]:
    """Load the manifests of Snowflake object kinds from files and directories. `-` is standard input.

    Args:
        extra_resources: Additional resource types to load.

    Raises:
        ManifestError: A file cannot be read.
    """
    wanted = {each.kind: each.path.group for each in (*(kind.resource for kind in KINDS.values()), *further)}
    return [each for file in files for each in _manifests(file, wanted)]


def _manifests(file: Path, wanted: Mapping[str, str]) -> Iterator[dict[str, Any]]:
    """Yield the manifests whose kind and API group are in `groups`. Other projects use the same kind names."""
    if file.is_dir():
        for each in sorted(file.glob("*.y*ml")):
            yield from _manifests(each, wanted)
        return
    for document in _documents(file):
        if document is None:
            continue
        if not isinstance(document, dict):
            raise ManifestError(f"{file}: not a manifest but a {type(document).__name__}")
        for each in document.get("items", [document]):
            group = wanted.get(each.get("kind"))
            if group and str(each.get("apiVersion", f"{group}/")).startswith(f"{group}/"):
                if not isinstance(each.get("metadata"), dict) or "name" not in each["metadata"]:
                    raise ManifestError(f"{file}: a {each['kind']} has no metadata.name")
                yield each


def _documents(file: Path) -> list[Any]:
    try:
        # Parse from a stream so that YAML errors include the file name.
        with nullcontext(sys.stdin) if str(file) == "-" else file.open() as stream:
            return list(yaml.safe_load_all(stream))
    except OSError as error:
        raise ManifestError(f"{file}: {error.strerror}") from error
    except UnicodeDecodeError as error:
        raise ManifestError(f"{file}: {error}") from error
    except yaml.YAMLError as error:
        raise ManifestError(str(error)) from error


def namespace_of(manifest: Mapping[str, Any]) -> str:
    """Return the namespace of a manifest: `default` if unset, or empty for a cluster-scoped kind."""
    utility = UTILITIES.get(manifest["kind"])
    if utility and not utility.resource.path.namespaced:
        return ""
    return str(manifest["metadata"].get("namespace", "default"))


def faults(kind: Kind, spec: SnowflakeSpec) -> tuple[str, ...]:
    """Return the errors for which admission would deny the spec, regardless of other resources."""
    unsupported = (f"spec.{field} isn't supported: {reason}" for field, reason in refused(spec))
    return (*unsupported, *validation.faults(kind, spec))


def reasons(error: ValueError | LookupError) -> Iterator[str]:
    """Yield one message per invalid field."""
    if isinstance(error, FaultyManifest):
        yield from error.faults
        return
    if not isinstance(error, ValidationError):
        yield str(error)
        return
    for each in error.errors(include_url=False):
        unknown = each["type"] == "extra_forbidden"
        yield f"spec.{'.'.join(str(part) for part in each['loc'])}: {'unknown field' if unknown else each['msg']}"
