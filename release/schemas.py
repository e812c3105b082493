"""An MkDocs hook that publishes the CRDs as JSON Schemas, for editors and kubeconform."""

from __future__ import annotations

import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import yaml
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files

_CRDS = Path(__file__).parents[1] / "crds"
_DRAFT = {"$schema": "http://json-schema.org/draft-07/schema#"}

Schema = dict[str, Any]


def on_files(files: Files, *, config: MkDocsConfig) -> Files:
    """Add the schemas to the site, in the folder `schemas`."""
    for path, schema in schemas().items():
        files.append(File.generated(config, f"schemas/{path}", content=json.dumps(schema, separators=(",", ":"))))
    return files


def schemas() -> dict[str, Schema]:
    """Return the schemas by path: `<group>/<lowercase kind>_<version>.json`, and `all.json`, which selects one of them.

    `all.json` accepts any manifest that is not in an API group of Freehold.
    """
    by_path: dict[str, Schema] = {}
    kinds: dict[str, dict[str, str]] = {}
    for file in sorted(_CRDS.glob("*.yaml")):
        spec = yaml.load(file.read_text(), yaml.CSafeLoader)["spec"]
        group, kind = spec["group"], spec["names"]["kind"]
        for version in spec["versions"]:
            path, api_version = f"{group}/{kind.lower()}_{version['name']}.json", f"{group}/{version['name']}"
            schema = _convert(version["schema"]["openAPIV3Schema"])
            schema["properties"] |= {"apiVersion": {"const": api_version}, "kind": {"const": kind}}
            by_path[path] = {**_DRAFT, **schema, "required": ["apiVersion", "kind", *schema.get("required", ())]}
            kinds.setdefault(api_version, {})[kind] = path
    groups = [_when("apiVersion", api_version, _select_kind(paths)) for api_version, paths in kinds.items()]
    return by_path | {"all.json": {**_DRAFT, "allOf": groups}}


def _convert(node: Schema) -> Schema:
    """Return a node of a CRD as JSON Schema. As in kubectl's strict validation, an unknown field is an error."""
    schema = {key: value for key, value in node.items() if not key.startswith("x-kubernetes-")}
    if node.get("x-kubernetes-int-or-string"):
        schema["type"] = ["integer", "string"]
    for key in ("items", "additionalProperties"):
        if key in node:
            schema[key] = _convert(node[key])
    if "properties" in node:
        schema["properties"] = {name: _convert(child) for name, child in node["properties"].items()}
        schema["additionalProperties"] = False
    return schema


def _select_kind(paths: Mapping[str, str]) -> Schema:
    return {
        "properties": {"kind": {"enum": sorted(paths)}},
        "allOf": [_when("kind", kind, {"$ref": path}) for kind, path in paths.items()],
    }


def _when(field: str, value: str, schema: Schema) -> Schema:
    return {"if": {"type": "object", "required": [field], "properties": {field: {"const": value}}}, "then": schema}
