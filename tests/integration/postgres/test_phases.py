"""Tests of the CloudNativePG phase table against the source code of the installed release."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

import pytest

from freehold.postgres.phases import PHASE_MAPPINGS
from freehold_devstack import cnpg

CONSTANT = re.compile(r'^\s*(Phase\w+) = ("[^"]*")$', re.MULTILINE)
"""Matches a phase constant in the API package."""

SETTING = re.compile(r'(?:RegisterPhase\(\s*ctx,\s*cluster,|[cC]luster\.Status\.Phase =)\s*(?:apiv1\.)?(\w+|"[^"]*")')
"""Matches code that sets a phase, by constant or by literal."""

HANDED_ON = "phase"
"""Parameter name in functions that pass on their caller's phase."""


@pytest.mark.go
def test_every_cloudnativepg_phase_is_mapped() -> None:
    found = set(phases(cnpg.MODULE.source()))
    assert found == PHASE_MAPPINGS.keys() - {""}


def phases(source: Path) -> Iterator[str]:
    """Yield every phase that a Cluster can have."""
    constants = dict(CONSTANT.findall((source / "api/v1/cluster_types.go").read_text()))
    assert constants
    yield from (text.strip('"') for text in constants.values())
    for folder in ("api", "internal", "pkg"):
        for path in (source / folder).rglob("*.go"):
            if not path.name.endswith("_test.go"):
                for phase in set(SETTING.findall(path.read_text())) - {HANDED_ON}:
                    yield constants.get(phase, phase).strip('"')
