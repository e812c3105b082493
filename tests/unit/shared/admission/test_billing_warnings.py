"""Tests for the warning that an object is billed from its creation on."""

from __future__ import annotations

from typing import Any

import pytest

from freehold.snowflake.kinds.registry import KINDS

POOL = {"instanceFamily": "CPU_X64_XS", "minNodes": 1, "maxNodes": 1}


@pytest.mark.parametrize("policies", [{}, {"adoptionPolicy": "adopt"}, {"observeOnly": True}])
@pytest.mark.parametrize(("kind", "fields"), [("Warehouse", {}), ("ComputePool", POOL)])
def test_only_a_new_object_is_said_to_start(kind: str, fields: dict[str, Any], policies: dict[str, Any]) -> None:
    spec = KINDS[kind].spec.model_validate({"name": "X", "managementPolicies": policies, **fields})
    assert any("starts on creation" in each for each in KINDS[kind].warnings(spec)) == (not policies)
