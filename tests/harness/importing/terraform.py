"""A Terraform state with the most common resource types, and a helper that imports it."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import yaml
from typer.testing import CliRunner, Result

from freehold_cli.main import app

RESOURCES: dict[str, Any] = yaml.safe_load(Path(__file__).with_suffix(".yaml").read_text())


def type_of(address: str) -> str:
    """Return the resource type in an address."""
    return str(re.findall(r"\w+_\w+", address)[0])


def run_import(resources: Mapping[str, Any], *options: str) -> Result:
    """Run `freehold import terraform` on resources by address, in the form of `terraform show -json`."""
    root: dict[str, Any] = {"resources": [], "child_modules": [{"resources": []}]}
    for address, each in resources.items():
        module = root["child_modules"][0] if address.startswith("module.") else root
        mode = "data" if address.startswith("data.") else "managed"
        module["resources"].append({"address": address, "mode": mode, "type": type_of(address), **each})
    state = json.dumps({"format_version": "1.0", "values": {"root_module": root}})
    return CliRunner().invoke(app, ["import", "terraform", "-", *options], input=state)
