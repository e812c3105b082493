"""The gate's remarks on names in mixed case, and on names that no longer exist."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.harness.clients.gate import Gate, Manifest
from tests.unit.cli.library.planner.review.test_gate import manifest

pytestmark = pytest.mark.slow

SETUP = ["CREATE ROLE A", 'CREATE ROLE "Nurses"', 'CREATE SCHEMA SALES."Wards"', "CREATE SCHEMA SALES.KEPT"]


def reading(*schemas: str) -> Manifest:
    return manifest("RoleAccess", "a", roleName="A", schemas=[{"name": name, "level": "Read"} for name in schemas])


def test_name_in_mixed_case_gets_a_warning_only_if_it_is_not_found(tmp_path: Path) -> None:
    gate = Gate(tmp_path, setup=SETUP)
    tables = [{"type": "TABLE", "name": "SALES.*.beds", "level": "Read"}]
    for access, is_doubted in (
        (reading("SALES.Wards"), False),
        (manifest("RoleAccess", "a", roleName="A", members={"roles": ["Nurses"]}), False),
        (manifest("RoleAccess", "a", roleName="A", members={"roles": ["Doctors"]}), True),
        (manifest("RoleAccess", "a", roleName="A", objects=tables), True),
        (reading("SALES.Kept"), True),
        (reading("Sales.*"), True),
    ):
        verdict = gate.check([access])
        assert ("You probably mean" in verdict.stdout) == is_doubted, verdict.stdout


def test_removed_line_of_a_dropped_schema_gets_one_short_remark(tmp_path: Path) -> None:
    gate = Gate(tmp_path, [reading("SALES.KEPT", "SALES.Wards")], setup=SETUP)
    gate.by_hand('DROP SCHEMA SALES."Wards"')
    verdict = gate.check([reading("SALES.KEPT")], output="text")
    assert verdict.exit_code == 0
    assert 'not found: schema "SALES"."Wards". If it was renamed or moved, access may be left\n' in verdict.stdout
    assert "administrator" not in verdict.stdout
