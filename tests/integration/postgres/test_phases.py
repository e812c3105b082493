"""The table of CloudNativePG's phases, against the sources of the release that is installed here."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

import pytest

from freehold.postgres.phases import PHASE_MAPPINGS
from freehold_devstack import cnpg

CONSTANT = re.compile(r'^\s*(Phase\w+) = ("[^"]*")$', re.MULTILINE)
"""In the API package."""

SETTING = re.compile(r'(?:RegisterPhase\(\s*ctx,\s*cluster,|[cC]luster\.Status\.Phase =)\s*(?:apiv1\.)?(\w+|"[^"]*")')
"""A phase that is set, by its constant or literally."""

HANDED_ON = "phase"
"""A parameter of functions that are themselves called with a phase."""


@pytest.mark.go
def test_every_phase_of_the_installed_release_has_a_meaning() -> None:
    found = set(phases(cnpg.MODULE.source()))
    assert found == PHASE_MAPPINGS.keys() - {""}


def phases(source: Path) -> Iterator[str]:
    """All phases that a Cluster can be in."""
    constants = dict(CONSTANT.findall((source / "api/v1/cluster_types.go").read_text()))
    assert constants
    yield from (text.strip('"') for text in constants.values())
    for folder in ("api", "internal", "pkg"):
        for path in (source / folder).rglob("*.go"):
            if not path.name.endswith("_test.go"):
                for phase in set(SETTING.findall(path.read_text())) - {HANDED_ON}:
                    yield constants.get(phase, phase).strip('"')
