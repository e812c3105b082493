"""Fixtures for the tests of names that appear, vanish or are replaced outside Freehold."""

from __future__ import annotations

import pytest

from tests.harness.fakes.clock import VirtualClock
from tests.harness.fakes.grants.spellings import AccessEstate


@pytest.fixture
def rig(virtual_clock: VirtualClock) -> AccessEstate:
    return AccessEstate(virtual_clock)
