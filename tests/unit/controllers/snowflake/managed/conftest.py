"""Fixtures for the tests of the reconciler."""

from __future__ import annotations

import pytest

from tests.harness.tenants.memory_tenant import MemoryTenant


@pytest.fixture
def tenant() -> MemoryTenant:
    return MemoryTenant()
