"""Tests for the warning that an object is billed from its creation on."""

from __future__ import annotations

from typing import Any

import pytest

from freehold.admission.checks import spec_warnings
from freehold.admission.subject import Subject
from freehold.kube.objects import Object
from freehold.snowflake.kinds.registry import KINDS

POOL = {"instanceFamily": "CPU_X64_XS", "minNodes": 1, "maxNodes": 1}


@pytest.mark.parametrize("policies", [{}, {"adoptionPolicy": "adopt"}, {"observeOnly": True}])
@pytest.mark.parametrize(("kind", "fields"), [("Warehouse", {}), ("ComputePool", POOL)])
def test_only_a_new_object_is_said_to_start(kind: str, fields: dict[str, Any], policies: dict[str, Any]) -> None:
    resource = Object({"metadata": {"name": "x"}, "spec": {"name": "X", "managementPolicies": policies, **fields}})
    subject = Subject(KINDS[kind], resource, resource.parsed(KINDS[kind].spec))
    assert any("starts on creation" in each.message for each in spec_warnings(subject)) == (not policies)
    assert not list(spec_warnings(subject.replacing(resource)))
