"""Tests for SQLStatement lifecycles with hostile strings, and for the FieldExport check that other lifecycles use."""

from __future__ import annotations

import pytest

from freehold.kinds.registry import KINDS
from freehold.kube.objects import Object
from tests.properties.utilities import check_exports, live_statements
from tests.properties.world import World


async def test_script_is_split_run_once_rerun_on_force_new_and_reverted(world: World) -> None:
    for number in range(25):
        await live_statements(world, str(number))


def test_secret_in_column_not_marked_sensitive_is_detected() -> None:
    spec = {"sqlStatement": 'CALL "P"(1234)'}
    check_exports(KINDS["Task"], Object({"spec": spec, "status": {"showOutput": {"definition": spec["sqlStatement"]}}}))
    with pytest.raises(AssertionError, match="shows a secret"):
        check_exports(KINDS["Task"], Object({"spec": spec, "status": {"showOutput": {"new": spec["sqlStatement"]}}}))
