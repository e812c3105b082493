"""The work of a plan with many renames."""

from __future__ import annotations

import cProfile
from typing import Any

import pytest

from freehold.kube.objects import Key
from freehold_cli.library.planning.output import PlanAction
from tests.harness.fakes.estate import Estate


async def _calls(count: int) -> int:
    """Return the number of calls to plan the rename of a database, and of `count` schemas with a sequence each."""

    def specs(prefix: str) -> dict[Key, dict[str, Any]]:
        declared: dict[Key, dict[str, Any]] = {Key("Database", "n", "d"): {"name": f"{prefix}D"}}
        for each in range(count):
            declared[Key("Schema", "n", f"s{each}")] = {"name": f"{prefix}S{each}", "databaseRef": {"name": "d"}}
            parents = {"databaseRef": {"name": "d"}, "schemaRef": {"name": f"s{each}"}}
            declared[Key("Sequence", "n", f"q{each}")] = {"name": "Q", **parents}
        return declared

    estate, old, new = Estate(["CREATE ROLE R", "GRANT CREATE DATABASE ON ACCOUNT TO ROLE R"]), specs("OLD_"), specs("")
    for key, spec in old.items():
        await estate.reconcile(estate.apply(key.kind, key.name, spec))
        new[key] |= {"previousName": spec["name"]} if key.kind != "Sequence" else {}
    with cProfile.Profile() as profile:
        entries = await estate.plan(new)
    expected = [PlanAction.RENAME] * (count + 1) + [PlanAction.NONE] * count
    assert [each.action for each in entries] == expected, [each.reason for each in entries]
    return sum(each.callcount for each in profile.getstats())


@pytest.mark.slow
async def test_work_is_linear_in_the_number_of_renames() -> None:
    await _calls(1)
    assert await _calls(40) < 5 * await _calls(10)
