"""Fixtures for admission tests."""

from __future__ import annotations

import pytest

from freehold.snowflake.provider.config import PROVIDER_CONFIG
from tests.harness.fakes.stub_kinds import ALL_KINDS


@pytest.fixture
def all_kinds(monkeypatch: pytest.MonkeyPatch) -> None:
    """Register the kinds of `tests.harness.fakes.stub_kinds`, which cover every class of identity, with admission."""
    for module in ("freehold.catalog.resolve", "freehold.claims.acquire", "freehold_webhook.admission"):
        monkeypatch.setattr(f"{module}.KINDS", ALL_KINDS)
    paths = (PROVIDER_CONFIG.path, *(kind.resource.path for kind in ALL_KINDS.values()))
    resources = frozenset((path.group, path.kind) for path in paths)
    monkeypatch.setattr("freehold_webhook.admission._ADMITTED_KINDS", resources)
