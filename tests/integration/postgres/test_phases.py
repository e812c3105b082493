"""Tests of the CloudNativePG phase table against the source code of the installed release."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

import pytest

from freehold.postgres.cnpg.phases import PHASE_MAPPINGS
from freehold_devstack.cluster import cnpg

PHASE_CONSTANT = re.compile(r'^\s*(Phase\w+) = ("[^"]*")$', re.MULTILINE)
"""Matches a phase constant in the API package."""

PHASE_ASSIGNMENT = re.compile(
    r'(?:RegisterPhase\(\s*ctx,\s*cluster,|[cC]luster\.Status\.Phase =)\s*(?:apiv1\.)?(\w+|"[^"]*")'
)
"""Matches code that sets a phase, by constant or by literal."""

FORWARDED_PARAMETER = "phase"
"""Parameter name in functions that pass on their caller's phase."""


@pytest.mark.go
def test_every_cloudnativepg_phase_is_mapped() -> None:
    source_phases = set(phases(cnpg.MODULE.source()))
    assert source_phases == PHASE_MAPPINGS.keys() - {""}


def phases(source: Path) -> Iterator[str]:
    """Yield every phase that a Cluster can have."""
    constants = dict(PHASE_CONSTANT.findall((source / "api/v1/cluster_types.go").read_text()))
    assert constants
    yield from (text.strip('"') for text in constants.values())
    for folder in ("api", "internal", "pkg"):
        for path in (source / folder).rglob("*.go"):
            if not path.name.endswith("_test.go"):
                for phase in set(PHASE_ASSIGNMENT.findall(path.read_text())) - {FORWARDED_PARAMETER}:
                    yield constants.get(phase, phase).strip('"')
