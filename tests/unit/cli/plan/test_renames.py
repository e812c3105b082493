"""Tests of the names that a plan with many renames uses."""

from __future__ import annotations

import cProfile

from freehold.base.identity import Identity, Name
from freehold.catalog.resolve import claim_store
from freehold.kube.objects import Key, Object
from freehold_cli.plan.renames import PlannedRenames
from tests.harness.fakes.memory_kube import MemoryKube


def _identity(*parts: str) -> Identity:
    return Identity("R.A", ("DATABASE", "SCHEMA", "TABLE")[len(parts) - 1], Name(parts))


async def _calls(count: int) -> int:
    """Rename a database and `count` schemas in it, and return the number of calls for a table in each schema."""
    names = {Key("Database", "n", "d"): ("D",)} | {Key("Schema", "n", f"s{n}"): ("D", f"S{n}") for n in range(count)}
    manifests = {}
    for key, parts in names.items():
        spec = {"name": parts[-1], "previousName": f"OLD_{parts[-1]}", **({"databaseName": "D"} if parts[1:] else {})}
        metadata = {"name": key.name, "namespace": "n"}
        manifests[key] = Object({"kind": key.kind, "metadata": metadata, "spec": spec})
    renames = PlannedRenames()
    with cProfile.Profile() as profile:
        await renames.find(claim_store(MemoryKube()), manifests, {key: (_identity(*names[key]),) for key in names})
        for number in range(count):
            table, old = _identity("D", f"S{number}", "T"), _identity("OLD_D", f"OLD_S{number}", "T")
            assert renames.current(table) == old
            assert renames.affecting([table]) == {Key("Database", "n", "d"), Key("Schema", "n", f"s{number}")}
            assert not list(renames.outdated_names([table]))
            assert len(list(renames.outdated_names([old]))) == 2
    return sum(each.callcount for each in profile.getstats())


async def test_work_is_linear_in_the_number_of_renames() -> None:
    await _calls(1)
    assert await _calls(40) < 5 * await _calls(10)
